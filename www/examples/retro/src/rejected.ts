import type { ConfluxError } from 'conflux-wasm'
import type { RejectedChange } from 'conflux-wasm/shared'
import type { Card } from './state'

export function onRejected(error: ConfluxError, change: RejectedChange) {
  offerCopy(change)
  // `Status` explains these.
  if (['OUTDATED', 'ROOM_DELETED'].includes(error.code)) return
  // These have the message of a method or of `validate`. Other messages are for developers.
  if (['METHOD_FAILED', 'REJECTED'].includes(error.code)) return toast(error.message)
  console.warn(error)
  if (error.code === 'FORBIDDEN') toast('You may not edit this board')
  else if (error.code === 'SYNC_CONFLICT') toast('Somebody else has changed or deleted that card')
  else toast('Please check your last change')
}

/** Shows a message for a few seconds. */
export function toast(message: string) {
  const element = document.createElement('p')
  element.className = 'toast'
  element.role = 'alert'
  element.textContent = message
  document.querySelector('.toast')?.remove()
  // An open dialog covers everything outside it.
  const parent = document.querySelector('dialog[open]') ?? document.body
  parent.append(element)
  setTimeout(() => element.remove(), 4000)
}

function offerCopy({ dropped = [], unconfirmed = [] }: RejectedChange) {
  // A value is the text of a card, or a list of added cards. Those may have the shape of the
  // release that made them, so if you rename `text`, read both names here.
  for (const value of [...dropped, ...unconfirmed].flatMap(({ value }) => value ?? []))
    offerText(typeof value === 'string' ? value : (value as Card).text)
}

/** Shows a text until the user closes it, and does not take the focus. */
export function offerText(text?: string) {
  if (!text) return
  const field = document.querySelector<HTMLTextAreaElement>('.unsaved textarea') ?? createField()
  if (!field.value.includes(`${text}\n`)) field.value += `${text}\n`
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
