import type { RejectedChange } from 'conflux-wasm/shared'
import type { Card } from './state'

/** Shows the texts of a rejected edit until the user closes them. It leaves the focus where it is. */
export function offerCopy({ dropped = [], unconfirmed = [] }: RejectedChange) {
  // A value is the text of a card, or a list of added cards. Those may have the shape of the
  // release that made them, so if you rename `text`, read both names here.
  for (const value of [...dropped, ...unconfirmed].flatMap(({ value }) => value ?? [])) {
    const text = typeof value === 'string' ? value : (value as Card).text
    if (!text) continue
    const field = document.querySelector<HTMLTextAreaElement>('.unsaved textarea') ?? createField()
    if (!field.value.includes(`${text}\n`)) field.value += `${text}\n`
  }
}

function createField() {
  const panel = document.createElement('aside')
  panel.className = 'unsaved'
  panel.role = 'alert'
  panel.innerHTML = `
    <label>Not saved. Copy your text: <textarea readonly></textarea></label>
    <button>Close</button>`
  panel.querySelector('button')!.onclick = () => panel.remove()
  return document.body.appendChild(panel).querySelector('textarea')!
}
