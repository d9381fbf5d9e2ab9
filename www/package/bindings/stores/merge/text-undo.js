// Rewrites the inverses of a user's text edits for the current text. An inverse as it was recorded fits
// only while the state's history reaches back to it, or if nobody else has edited the text.
import { EditLog } from '../../../addons/text/edit-log.js'
import { previousId } from '../../../addons/text/edits.js'
import { Draft } from './draft.js'
import { fingerprint, nameOf } from './identity.js'
import { insertedBy, stepsOf, typingIn, withoutContext } from './text-edits.js'
import { historyOf } from './text-history.js'
import { viewAt } from './text-writer.js'

/** @import { Id } from '../data/scope.js' */
/** @import { Slices } from '../data/values.js' */
/** @import { PackedEdit } from './operations.js' */
/** @import { TextEdit } from './text-history.js' */

/** A page has logs for so many of the texts that it has edited last. */
const MAX_LOGS = 200

/** @type {(change?: { edits?: PackedEdit[] }) => TextEdit[]} */
export const textEditsOf = (change) => change?.edits?.filter((edit) => edit.op === 'text') ?? []

/**
 * Groups consecutive changes that type in the same text.
 * @param {PackedEdit[][]} changes
 */
const groupTyping = (changes) => {
  /** @type {PackedEdit[][][]} */
  const groups = []
  let last
  for (const edits of changes) {
    const name = typingIn(edits)
    if (name && name === last) groups[groups.length - 1].push(edits)
    else groups.push([edits])
    last = name
  }
  return groups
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
   * @type {(change: { edits?: PackedEdit[] }, before: Slices, isOwn: boolean) => void}
   */
  follow(change, before, isOwn) {
    for (const { path } of textEditsOf(change)) {
      const name = nameOf(path)
      if (!isOwn && !this.#logs.has(name)) continue
      const [old, cell] = [before, this.#committed()].map((state) => new Draft(state).find(path))
      if (!cell) continue
      const log = this.#logs.get(name)?.until(historyOf(old)) ?? new EditLog(historyOf(old))
      if (isOwn) this.#logs.delete(name)
      this.#keep(name, log.until(historyOf(cell)))
    }
  }

  /** @type {(name: Id, log: EditLog) => EditLog} */
  #keep(name, log) {
    const [oldest] = this.#logs.set(name, log).keys()
    if (this.#logs.size > MAX_LOGS) this.#logs.delete(oldest)
    return log
  }

  /**
   * Yields the edits of undos in turn, with one text edit for consecutive keys.
   * @param {PackedEdit[][]} undos
   * @param {() => Slices} state Returns the state after those that were yielded.
   */
  *rebase(undos, state) {
    for (const group of groupTyping(undos)) {
      const all = group.flat()
      const joined = group.length > 1 && this.#join(textEditsOf({ edits: all }), state())
      if (joined) yield [joined, ...all.filter(({ op }) => op !== 'text')]
      else
        for (const edits of group)
          yield edits.map((edit) => (edit.op === 'text' && this.#join([edit], state())) || edit)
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
    // The log lacks edits that have arrived in a snapshot, but the state may have them.
    const result =
      log.until(history).without(edits) ?? new EditLog(history, log.reversed).without(edits)
    if (!result) return undefined

    // An undo is named after its first key and a redo after its last, so that a field can restore the
    // selection of that moment.
    const [other = last.id] = log.reversed.get(previousId(last.id)) ?? []
    const id = `${other.split('.')[0]}.${last.id.split('.')[1]}`
    log.reversed.set(id, new Set(edits.keys()))
    const steps = stepsOf(history.text, ...result).map(withoutContext)
    return { ...last, id, ...viewAt(cell, committed), steps, expects: fingerprint(history.text) }
  }
}
