// Rewrites the inverses of a user's text edits for the current text. An inverse as it was recorded
// fits only while the state's history reaches back to it, or if nobody else has edited the text.
import { EditLog } from '../../addons/text/edit-log.js'
import { previousId } from '../../addons/text/edits.js'
import { groupBy } from '../data/values.js'
import { Draft } from './draft.js'
import { fingerprint, nameOf } from './identity.js'
import { insertedBy, stepsOf, textEditsIn, withoutContext } from './text-edits.js'
import { historyOf, textAfter } from './text-history.js'
import { baselineAt } from './text-writer.js'

/** @import { Id } from '../data/scope.js' */
/** @import { Slices } from '../data/values.js' */
/** @import { PackedEdit } from './operations.js' */
/** @import { TextEdit } from './text-history.js' */

/** A page keeps logs for this many of the texts that it has edited most recently. */
const MAX_LOGS = 200

/** @param {PackedEdit[]} edits */
const byText = (edits) => groupBy(textEditsIn(edits), ({ path }) => nameOf(path))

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
      const log = this.#logs.get(name)?.until(historyOf(old)) ?? new EditLog(historyOf(old))
      if (isOwn) this.#logs.delete(name)
      // Undoing the first keystroke also removes the string, with its history.
      const next = typeof cell.value !== 'string' && old && textAfter(old, edit)
      this.#keep(name, log.until(next || historyOf(cell)))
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
    if (!cell) return undefined
    const [history, committed] = [historyOf(cell), this.#committed()]
    const stored = historyOf(new Draft(committed).find(last.path))
    const log = this.#logs.get(name)?.until(stored) ?? this.#keep(name, new EditLog(stored))
    const edits = new Map(inverses.map((it) => [previousId(it.id), insertedBy(it)]))
    const result = log.until(history).without(edits)
    if (!result) return undefined

    // An undo derives its id from the first keystroke that it reverts, and a redo from the last, so
    // that a bound field can restore the selection of that moment.
    const [other = last.id] = log.reversed.get(previousId(last.id)) ?? []
    const id = `${other.split('.')[0]}.${last.id.split('.')[1]}`
    log.reversed.set(id, new Set(edits.keys()))
    const steps = stepsOf(history.text, ...result).map(withoutContext)
    return {
      ...last,
      id,
      ...baselineAt(cell, committed),
      steps,
      expects: fingerprint(history.text),
    }
  }
}
