// Rewrites the inverses of a user's text edits for the current text. The page logs where its texts
// are edited. That log outlasts the history in the state, so an undo still knows which characters
// are this user's after minutes of typing together.
import { previousId } from '../../addons/text/edits.js'
import { editAt, oldestRevision } from '../../addons/text/ranges.js'
import { MAX_ENTRIES, entriesOf, revert } from '../../addons/text/revert.js'
import { groupBy } from '../data/values.js'
import { Draft } from './draft.js'
import { fingerprint, nameOf } from './identity.js'
import { insertedBy, textEditsIn } from './text-edits.js'
import { historyOf, textAfter } from './text-history.js'
import { baselineAt } from './text-writer.js'

/** @import { Entry, Undos } from '../../addons/text/revert.js' */
/** @import { TextHistory } from '../../addons/text/spans.js' */
/** @import { Id } from '../data/scope.js' */
/** @import { Slices } from '../data/values.js' */
/** @import { PackedEdit } from './operations.js' */
/** @import { TextEdit, TextStep } from './text-history.js' */
/** @typedef {{ history: TextHistory, entries: Entry[], undos: Undos }} EditLog */

/** A page keeps logs for this many of the texts that it has edited most recently. */
const MAX_LOGS = 200

/** @param {PackedEdit[]} edits */
const byText = (edits) => groupBy(textEditsIn(edits), ({ path }) => nameOf(path))

/**
 * The log up to a later version of the text. It starts again if edits in between are unknown.
 * @type {(log: EditLog | undefined, history: TextHistory) => EditLog}
 */
const logUntil = (log, history) => {
  if (!log) return { history, entries: entriesOf(history), undos: new Map() }
  const [{ revision, edits, text }, { undos }] = [log.history, log]
  if (history.revision === revision && history.text === text) return log
  const [last, known] = [edits.at(-1), editAt(history, revision)]
  const isInReach = revision < history.revision && oldestRevision(history) <= revision
  const continues = isInReach && (!last || !known || last === known)
  // Comparing the two texts could take another user's word for this user's.
  if (!continues && history.text !== text)
    return { history, entries: entriesOf(history, undos), undos }
  const added = continues ? entriesOf(history, undos, revision) : []
  return { history, entries: log.entries.slice(-MAX_ENTRIES).concat(added), undos }
}

/**
 * Inserts after the first character that a step removes. At the start of the range, the insertion
 * would come before whatever another user types there until the undo arrives.
 * @type {(step: TextStep) => TextStep[]}
 */
const insertingWithin = ({ length, at, remove, insert }) => {
  const [first = ''] = remove
  const rest = remove.slice(first.length)
  if (!insert || !rest) return [{ length, at, remove, insert }]
  return [
    { length, at: at + first.length, remove: rest, insert },
    { length: length - rest.length + insert.length, at, remove: first, insert: '' },
  ]
}

export class TextUndo {
  /** @type {Map<Id, EditLog>} */
  #logs = new Map()
  #committed

  /** @param {() => Slices} committed */
  constructor(committed) {
    this.#committed = committed
  }

  /**
   * Call this with each committed change.
   * @type {(change: { edits: PackedEdit[] }, before: Slices, isOwn: boolean) => void}
   */
  follow(change, before, isOwn) {
    for (const [name, [edit]] of byText(change.edits)) {
      if (!isOwn && !this.#logs.has(name)) continue
      const [old, cell] = [before, this.#committed()].map((state) =>
        new Draft(state).find(edit.path),
      )
      if (!cell) continue
      const log = logUntil(this.#logs.get(name), historyOf(old))
      if (isOwn) this.#logs.delete(name)
      else if (Array.isArray(edit.reverses))
        log.undos.set(edit.id, { reverses: new Set(edit.reverses), isForeign: true })
      // Undoing the first keystroke also removes the string, with its history.
      const next = typeof cell.value !== 'string' && old && textAfter(old, edit)
      this.#keep(name, logUntil(log, next || historyOf(cell)))
    }
  }

  /** @type {(name: Id, log: EditLog) => EditLog} */
  #keep(name, log) {
    const [oldest] = this.#logs.set(name, log).keys()
    if (this.#logs.size > MAX_LOGS) this.#logs.delete(oldest)
    return log
  }

  /**
   * Yields the edits of each undo in turn. Where possible, all inverses for one text are joined
   * into a single edit, which takes the place of the first.
   * @param {PackedEdit[][]} undos
   * @param {() => Slices} state Returns the state after the edits that have been yielded so far.
   */
  *rebase(undos, state) {
    const inverses = byText(undos.flat())
    const isJoined = new Set()
    /** @type {(edit: PackedEdit) => PackedEdit | PackedEdit[]} */
    const rebase = (edit) => {
      if (edit.op !== 'text') return edit
      const all = inverses.get(nameOf(edit.path)) ?? []
      if (isJoined.has(all)) return []
      const joined = edit === all[0] && this.#join(all, state())
      if (joined) isJoined.add(all)
      return joined || edit
    }
    for (const undo of undos) {
      const edits = undo.flatMap(rebase)
      if (edits.length > 0) yield edits
    }
  }

  /** @type {(inverses: TextEdit[], state: Slices) => TextEdit | undefined} */
  #join(inverses, state) {
    const last = inverses[inverses.length - 1]
    const [name, cell] = [nameOf(last.path), new Draft(state).find(last.path)]
    // An edit with `reverses` has been joined already.
    if (!cell || last.reverses) return undefined
    const [history, committed] = [historyOf(cell), this.#committed()]
    const stored = historyOf(new Draft(committed).find(last.path))
    const log = this.#keep(name, logUntil(this.#logs.get(name), stored))
    const edits = new Map(inverses.map((it) => [previousId(it.id), insertedBy(it)]))
    const steps = revert(logUntil(log, history).entries, history.text, edits)
    if (!steps) return undefined

    // An undo derives its id from the first keystroke that it reverts, and a redo from the last, so
    // that a bound field can restore the selection of that moment.
    const [other = last.id] = log.undos.get(previousId(last.id))?.reverses ?? []
    const id = `${other.split('.')[0]}.${last.id.split('.')[1]}`
    log.undos.set(id, { reverses: new Set(edits.keys()) })
    return {
      ...last,
      id,
      ...baselineAt(cell, committed),
      steps: steps.flatMap(insertingWithin),
      reverses: [...edits.keys()],
      expects: fingerprint(history.text),
    }
  }
}
