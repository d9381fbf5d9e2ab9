// Turns the values that the app assigns into branches. A branch has only one position in the
// document. So assigning an object that is already in the document copies it, and assigning one
// that was removed moves it back in.
import { MAX_DEPTH, groupBy, isContainer, shallowCopy } from '../../sync/data/values.js'
import { Branch } from '../../sync/data/branch.js'
import { forward } from './traps.js'
import { toData } from '../../sync/data/without-proxies.js'

/** @import { MutableState } from './mutable-state.js' */

/** @param {Branch} branch */
const isInList = ({ parent }) => Boolean(parent?.isList)

/** Stands for the app's own cyclic object, which the document would freeze. */
const createCycle = (cycle = {}) => Object.assign(cycle, { '…': cycle })

export class Assignments {
  #state
  /**
   * The branches that the running handler has copied from the app's own objects, each with the
   * object's contents at that time.
   * @type {Map<Branch, any>}
   */
  #drafts = new Map()
  /**
   * The running handler's copies of other branches. A copy becomes a move if the original is then
   * removed from the document.
   * @type {Set<{ original: Branch, copy: Branch, data: object }>}
   */
  #copies = new Set()
  /**
   * The branches that the running handler has moved.
   * @type {Set<Branch>}
   */
  #moved = new Set()

  /** @param {MutableState} state */
  constructor(state) {
    this.#state = state
  }

  /**
   * Turns the values that were assigned to these keys into branches. It works level by level, so
   * that in `[{ ...card }, card]`, the original card keeps its nested objects and the copy gets new
   * ones.
   * @type {(branch: Branch, keys: string[]) => void}
   */
  adopt(branch, keys) {
    const queue = [{ parent: branch, keys }]
    for (const { parent, keys } of queue) {
      parent.markChanged(keys)
      for (const key of keys) {
        const part = this.#place(parent, key)
        if (!part?.hasForeignParts) continue
        part.hasForeignParts = false
        for (const inner of Object.values(part.parts)) part.release(inner)
        queue.push({ parent: part, keys: Object.keys(part.parts) })
      }
    }
  }

  /**
   * Copies or moves the value at `key` into `parent`. Returns the resulting branch, if any.
   * @type {(parent: Branch, key: string) => Branch | undefined}
   */
  #place(parent, key) {
    const { root, branches } = this.#state
    const value = parent.parts[key]
    if (typeof value !== 'object') return undefined
    const original = value instanceof Branch ? value : branches.get(value)
    if (original?.root === root && parent.root !== root) {
      // A list that has left the document only refers to the items that are still in it.
      parent.parts[key] = original
      return void parent.markForeignParts()
    }
    let part
    if (!original) part = isContainer(value) ? this.#copyDraft(value, parent) : toData(value)
    else part = original.root === parent.root ? this.#copy(original) : this.#move(original)
    parent.put(key, part)
    return part instanceof Branch ? part : undefined
  }

  /** @param {Branch} branch */
  #move(branch) {
    this.#waitForHandler()
    this.#moved.add(branch)
    return branch.takeOut()
  }

  /** @param {Branch} original */
  #copy(original) {
    const copy = Object.assign(new Branch(original.data), { origin: this.#state.expose(original) })
    this.#waitForHandler()
    this.#copies.add({ original, copy, data: copy.data })
    return copy
  }

  /** @type {(value: object, parent: Branch) => unknown} */
  #copyDraft(value, { path }) {
    const origin = this.#state.reactivity.wrap(value)
    const isCycle = path.some((outer) => outer.origin === origin && this.#drafts.has(outer))
    // The engine reports a cycle, and data that is too deep.
    if (isCycle || path.length > MAX_DEPTH) return createCycle()
    const contents = shallowCopy(origin)
    const copy = new Branch(contents, shallowCopy(contents))
    this.#waitForHandler()
    this.#drafts.set(copy, contents)
    return Object.assign(copy, { origin, hasForeignParts: true })
  }

  #waitForHandler() {
    if (this.#drafts.size + this.#copies.size + this.#moved.size > 0) return
    queueMicrotask(() => {
      for (const branch of this.#drafts.keys()) this.complete(branch)
      this.#copies.clear()
      this.#moved.clear()
    })
  }

  /**
   * Turns a copy into a move once its original has left the document, as after `done.push(card)`
   * and then `todo.splice(index, 1)`, or after a swap.
   * @param {boolean} hasRemoved Whether the last write has removed or replaced a branch.
   */
  finishMoves(hasRemoved) {
    const state = this.#state
    if (this.#copies.size === 0 || (!hasRemoved && this.#moved.size === 0)) return
    // An item that the handler has put both into a property and into a list belongs in the list.
    for (const { original, copy } of this.#moved.size > 0 ? this.#copies : []) {
      const { parent, key, data } = original
      if (parent && !isInList(original) && isInList(copy) && this.#moved.delete(original))
        state.expose(parent)[key] = data
    }
    const moves = [...this.#copies].filter(
      ({ original, copy, data }) =>
        original.root !== state.root && copy.root === state.root && copy.data === data,
    )
    for (const move of moves) this.#copies.delete(move)
    moves.sort((a, b) => Number(isInList(a.copy)) - Number(isInList(b.copy)))
    const latest = new Map(moves.map((move) => [move.original, move]))
    for (const [parent, some] of groupBy([...latest.values()], ({ copy }) => Object(copy.parent))) {
      state.mutate(parent, (exposed) => {
        for (const { original, copy } of some) exposed[copy.key] = state.expose(original)
      })
      for (const { original, copy } of some) forward(state, copy, original)
    }
  }

  /**
   * Applies what the handler has changed in its own object after assigning it, as in
   * `(card.tags ??= []).push(tag)`. From then on, the branch is independent of that object.
   * @param {Branch} branch
   */
  complete(branch) {
    const contents = this.#drafts.get(branch)
    if (!contents) return
    this.#drafts.delete(branch)
    const { origin } = branch
    const keys = [...Object.keys({ ...contents, ...origin }), 'length'].filter(
      (key) => !Object.is(contents[key], origin[key]),
    )
    if (keys.length > 0)
      this.#state.mutate(branch, (exposed) => {
        for (const key of keys)
          if (key in origin) exposed[key] = origin[key]
          else delete exposed[key]
      })
    for (const part of Object.values(branch.parts)) this.complete(part)
  }
}
