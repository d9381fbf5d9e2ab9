// The part of a replica that a bound text field uses. The field gets this object from
// the node, because `conflux-wasm/text` is bundled without the merge engine.
import { decodeKey, encodeKey } from '../data/map-keys.js'
import { enter, idOf, isLocal, kindOf } from '../data/scope.js'
import { sharedTextOf } from '../merge/text-history.js'
import { baselineAt } from '../merge/text-writer.js'

/** @import { Id, Scope } from '../data/scope.js' */
/** @import { Cell } from '../merge/cell.js' */
/** @import { Path } from '../merge/identity.js' */
/** @import { Input } from '../merge/text-writer.js' */
/** @import { Replica } from './replica.js' */

/** @type {(cell: Cell) => Id[]} */
export const idPathOf = (cell) => {
  const { parent, key, value } = cell
  if (!parent) return `${key}`.split('.')
  if (kindOf(parent.scope) === 'map') return [...idPathOf(parent), decodeKey(`${key}`)]
  const step = parent.isList ? (idOf(value, parent.scope) ?? parent.read().keys.indexOf(key)) : key
  return [...idPathOf(parent), step]
}

export class TextAccess {
  #model
  #writer
  #replica

  /** @param {Replica} replica */
  constructor(replica) {
    this.#model = replica.model
    this.#writer = replica.sender.writer
    this.#replica = replica
  }

  get rules() {
    return this.#model.merge
  }

  /** Whether the running handler has changed the store. Such a change is sent in a microtask. */
  get hasUnsent() {
    return this.#replica.queue.open !== undefined
  }

  /** The app's data as JSON, without the edits that have not been sent. */
  get state() {
    const [{ state }, { root }] = [this.#writer.draft, this.#model]
    return root ? state[root.name] : state
  }

  /**
   * The synced part that a path leads into, and the rest of the path.
   * @param {Id[]} keys
   */
  #split(keys) {
    const { root, parts } = this.#model
    const all = root ? [root.name, ...keys] : keys
    const part = parts.find(
      ({ path, isSynced }) => isSynced && path.every((it, i) => it === all[i]),
    )
    return { part, rest: part ? all.slice(part.path.length) : [] }
  }

  /**
   * The steps of a path inside its synced part, each with the scope of its container.
   * @type {(ids: Id[]) => { id: Id, scope: Scope }[] | undefined}
   */
  #stepsOf(ids) {
    const { part, rest } = this.#split(ids)
    return part && rest.map((id, i) => ({ id, scope: rest.slice(0, i).reduce(enter, part.scope) }))
  }

  /**
   * Whether an edit at this path is sent to the room.
   * @param {Id[]} ids
   */
  isSynced(ids) {
    return this.#stepsOf(ids)?.every(({ id, scope }) => !isLocal(scope, `${id}`)) ?? false
  }

  /**
   * Converts a path in the app's data to one in `state`, where the keys of a `Map` are encoded.
   * @param {Id[]} ids
   */
  toJsonPath(ids) {
    const inPart = (this.#stepsOf(ids) ?? []).map(({ id, scope }) =>
      kindOf(scope) === 'map' ? encodeKey(id) : id,
    )
    return [...ids.slice(0, ids.length - inPart.length), ...inPart]
  }

  /** @param {Id[]} keys The properties and indexes that lead to a text in `state`. */
  describe(keys) {
    const { part, rest } = this.#split(keys)
    if (!part) return undefined
    let cell = this.#writer.draft.root(part.name)
    for (const key of rest) {
      // A cell or a row of a grid may not exist yet.
      if (typeof key === 'number' && cell.value?.[key] === undefined) return undefined
      cell = cell.isList ? cell.at(Number(key)) : cell.field(`${key}`)
    }
    const { path } = cell
    const baseline = baselineAt(cell, this.#replica.writeContext().committed)
    return { shared: sharedTextOf(cell), baseline, path }
  }

  /**
   * Where a text is after its item has moved, as a path with ids.
   * @param {Path} path From `describe`.
   */
  follow(path) {
    const cell = this.#writer.draft.find(path)
    return cell && this.#replica.layout.appPath(idPathOf(cell))
  }

  /**
   * Starts an undo step or continues the last one, and returns a function that ends it.
   * @param {boolean} continuesStep
   */
  group(continuesStep) {
    return Object(this.#replica.undo).group?.({ continuesStep })
  }

  /**
   * Sends the change that `set` makes in the store.
   * @type {(input: Input, set: () => void) => void}
   */
  send(input, set) {
    this.#writer.input = input
    try {
      set()
      this.#replica.queue.flush()
    } finally {
      this.#writer.input = undefined
    }
  }
}
