import type { HandedBack } from 'conflux-wasm'
import { useStatus } from 'conflux-wasm/react'
import { useEffect, useState } from 'react'
import { useBoard } from './board'
import type { Card } from './state'

type Columns = Record<string, Card[]>

const KEY = `unsaved:${location.pathname}`

/**
 * An edit's value is the text of a card, or a list of added cards. Those may have the shape of the
 * release that made them, so if you rename `text`, read both names here.
 */
const textsOf = ({ dropped = [], unconfirmed = [] }: HandedBack) =>
  [...dropped, ...unconfirmed]
    .flatMap(({ value }) => value ?? [])
    .map((value) => (typeof value === 'string' ? value : (value as Card).text))
    .filter(Boolean)

/** The texts that the server does not have, including those in the fields for new cards. */
function unsentTexts(shown: Columns, saved: Columns) {
  const stored = new Map(Object.values(saved).flatMap((it) => it.map(({ id, text }) => [id, text])))
  const cards = Object.values(shown).flat()
  const changed = cards.filter(({ id, text }) => stored.get(id) !== text)
  const drafts = [...document.querySelectorAll<HTMLInputElement>('main [name=text]')]
  return [...changed.map(({ text }) => text), ...drafts.map(({ value }) => value)].filter(Boolean)
}

/**
 * What a user was typing when they lost the board. Conflux does not know their drafts, and keeps the
 * edits of one who was offline pending, in case they are invited again.
 */
function useStrandedTexts() {
  const board = useBoard()
  const [texts, setTexts] = useState<string[]>([])
  useEffect(() => {
    let last: { shown: Columns; saved: Columns } | undefined
    const offered = new Set<string>()
    function update() {
      const { hasState, connected, denial, error } = board.status()
      if (board.node?.status().hasState)
        last = { shown: board.get().columns, saved: board.getState().columns }
      if (!hasState) last = undefined // the user has logged out
      if (connected && last && offered.size > 0) {
        // The user was invited again, so their pending edits are on the board.
        const cards = Object.values(last.shown).flat()
        setTexts((texts) => texts.filter((text) => !cards.some((card) => card.text === text)))
        offered.clear()
      }
      if (connected) sessionStorage.removeItem(KEY)
      if (denial !== 'forbidden' && error?.code !== 'ROOM_DELETED') return
      const stored: string[] = JSON.parse(sessionStorage.getItem(KEY) ?? '[]')
      const found = last ? unsentTexts(last.shown, last.saved) : []
      const fresh = [...stored, ...found].filter((text) => !offered.has(text))
      if (fresh.length === 0) return
      for (const text of fresh) offered.add(text)
      const all = [...new Set([...stored, ...fresh])]
      sessionStorage.setItem(KEY, JSON.stringify(all))
      setTexts(all)
    }
    update()
    return board.subscribe(update)
  }, [board])
  function forget() {
    sessionStorage.removeItem(KEY)
    setTexts([])
  }
  return [texts, forget] as const
}

/** Shows the text that could not be saved until the user closes it, also after a reload. */
export function Unsaved() {
  const { handedBack } = useStatus(useBoard())
  const [stranded, forgetStranded] = useStrandedTexts()
  useEffect(() => {
    // `onRejected` has said all there is to say about these, such as a fourth vote.
    for (const entry of handedBack) if (textsOf(entry).length === 0) entry.dismiss()
  }, [handedBack])

  const texts = new Set([...handedBack.flatMap(textsOf), ...stranded])
  if (texts.size === 0) return null
  const isCertain = handedBack.every(({ unconfirmed }) => !unconfirmed?.length)
  function close() {
    for (const entry of handedBack) entry.dismiss()
    forgetStranded()
  }
  return (
    <aside className="unsaved" role="alert">
      <label>
        {isCertain ? 'Not saved' : 'Possibly not saved'}. Copy your text:{' '}
        <textarea value={[...texts].join('\n')} readOnly />
      </label>
      <button onClick={close}>Close</button>
    </aside>
  )
}
