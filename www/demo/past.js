// Replays how the board was drawn, and goes back to any point.
import { values } from './conflux-wasm/collection.js'
import { openHistory, timeline } from './conflux-wasm/history.js'
import { plainText } from './conflux-wasm/text.js'
import { $ } from './dom.js'
import { fail, tell } from './messages.js'
import { isSame } from './shared.js'

/** @import { Entry } from '../package/types/history.js' */
/** @import { App, Call, Source } from './board.js' */
/** @import { Board, Note, Stroke } from './shared.js' */

/** So many strokes go into one action, whose size has a limit. */
const BATCH = 100

/** @type {(board: Board) => Stroke[]} */
const strokesOf = ({ strokes }) => values(strokes)

/**
 * The strokes of one board that another lacks, in batches.
 * @type {(board: Board, other: Board) => Stroke[][]}
 */
const strokesOnlyIn = (board, other) => {
  const known = new Set(strokesOf(other).map(({ id }) => id))
  const strokes = strokesOf(board).filter(({ id }) => !known.has(id))
  return Array.from({ length: Math.ceil(strokes.length / BATCH) }, (_, i) =>
    strokes.slice(i * BATCH, (i + 1) * BATCH),
  )
}

/** @type {(board: Board, other: Board) => Note[]} */
const notesOnlyIn = ({ notes }, other) =>
  notes.filter((note) => !other.notes.some((it) => it.id === note.id && isSame(it, note)))

/**
 * A restore is a list of ordinary performs. So it, and its undo, leave alone what others do later.
 * @type {(now: Board, then: Board) => Call[]}
 */
const callsBetween = (now, then) =>
  /** @type {Call[]} */ ([
    ...strokesOnlyIn(now, then).map((strokes) => ['erase', [strokes.map(({ id }) => id)]]),
    ...strokesOnlyIn(then, now).map((strokes) => ['redraw', [strokes]]),
    ...notesOnlyIn(now, then).map((note) => ['remove', [note.id, note]]),
    ...notesOnlyIn(then, now).map((note) => ['put', [{ ...note, text: plainText(note.text) }]]),
  ])

/** @type {(app: App, show: (source: Source) => void, isRoom: boolean) => void} */
export const offerHistory = ({ node, act }, show, isRoom) => {
  const button = $('history')
  /** @type {Source | undefined} */
  let past
  /** @type {Map<unknown, { name?: string, hue?: number }>} */
  const people = new Map()
  const personOf = (/** @type {Entry} */ { performer, action }) => {
    if (action.by) people.set(performer?.id, action.by)
    return people.get(performer?.id) ?? {}
  }

  /** @type {(next?: any) => void} */
  const turnTo = (next) => {
    past?.close()
    past = next
    // The history ends here, so a restore keeps the later work, which its user has not seen.
    const seen = node.getProvisionalState()
    const options = {
      nameOf: (/** @type {Entry} */ entry) => personOf(entry).name,
      colorOf: (/** @type {Entry} */ entry) => `oklch(0.65 0.16 ${personOf(entry).hue ?? 0})`,
      onRestore() {
        act(...callsBetween(seen, next.getState()))
        turnTo()
      },
    }
    $('timeline').replaceChildren(next ? timeline(next, options) : '')
    button.textContent = next ? 'Back to now' : 'History'
    document.body.classList.toggle('past', Boolean(next))
    show(next ?? node)
  }

  addEventListener('keydown', ({ key }) => key === 'Escape' && past && turnTo())
  button.onclick = async () => {
    if (past) return turnTo()
    if (isRoom && !node.status().connected) return tell('The history needs a connection.')
    if (button.ariaBusy) return
    button.ariaBusy = 'true'
    await openHistory(node).then(turnTo, fail)
    button.ariaBusy = null
  }
}
