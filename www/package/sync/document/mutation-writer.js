// Saves the mutations of Vue's and Svelte's `useShared`, and keeps a loop of them linear. Each new
// version of a list is a copy of it, so a handler's later writes are only staged: the document
// builds one version for all of them when somebody reads its state, or at the end of the handler.
import { freeze } from '../../common/freeze.js'
import { MAX_ACTION_BYTES } from '../../common/limits.js'
import { internalsOf } from '../../common/source.js'
import { pick, shallowCopy } from '../data/values.js'
import { DATA } from '../data/without-proxies.js'
import { sizeOfWrite } from './write-size.js'

/** @import { SharedSource } from '../../types/shared.js' */
/** @import { Branch } from '../data/branch.js' */
/** @import { Slices } from '../data/values.js' */
/** @import { SharedDocument } from './shared-document.js' */
/** @typedef {{ source: SharedSource<any>, root: Branch }} Tree */
/**
 * @typedef {object} Write One assignment, deletion, or call of a list's method.
 * @property {Branch} branch
 * @property {any[]} keys The keys of `branch` that it has changed.
 * @property {(key: any) => unknown} before A key's data before the write, or `ABSENT`.
 * @property {(key: any) => unknown} after
 */

export const ABSENT = /* @__PURE__ */ Symbol()

/** This many of a handler's writes are never staged, so most handlers need no staging at all. */
const UNSTAGED = 20
/** Caps the limit for staged writes, in bytes. Without it, sizing a cyclic value might never end. */
const MAX_STAGED = 2 ** 24

/**
 * The tree's data without its last write.
 * @type {(write: Write) => Slices}
 */
const dataBefore = ({ branch, keys, before }) => {
  let parts = keys.map((key) => [key, before(key)])
  for (const { data, key } of branch.path) {
    const copy = shallowCopy(data)
    for (const [name, part] of parts)
      if (part === ABSENT) delete copy[name]
      else copy[name] = part
    parts = [[key, copy]]
  }
  return parts[0][1]
}

export class MutationWriter {
  #tree
  /** @type {SharedDocument | undefined} A history has none. */
  #document
  /** The number of writes in the running handler. */
  #count = 0
  /** The estimated size of the staged writes since the last other one. */
  #size = 0
  /**
   * The top-level keys that have staged writes.
   * @type {Set<string>}
   */
  #keys = new Set()

  /** @param {Tree} tree */
  constructor(tree) {
    this.#tree = tree
    this.#document = /** @type {SharedDocument} */ (internalsOf(tree.source)?.document)
  }

  get hasStaged() {
    return this.#keys.size > 0
  }

  /**
   * Saves a write that the tree has made.
   * @param {Write} write
   */
  save(write) {
    const { branch, keys, before, after } = write
    // For example, an item has replaced its own copy.
    if (keys.every((key) => Object.is(before(key), after(key)))) return
    const { source, root } = this.#tree
    const document = this.#document
    const key = branch.path.at(-2)?.key ?? keys[0]
    if (this.#count++ === 0) queueMicrotask(() => this.#endHandler())
    // An attached store must show the write at once, and `undefined` must become the key's default.
    const mustSet = document?.attachments.has(key) || (branch === root && after(key) === undefined)
    if (this.#count > UNSTAGED && !mustSet && document && this.#canStage(document, write)) {
      this.#keys.add(key)
      return document.stage(this.#take)
    }
    this.#size = 0
    // The write may be too large to be sent with the staged ones.
    if (this.hasStaged) document?.buildStaged(() => this.#take(dataBefore(write)))
    const data = root.data[key]
    // Pass the data in the form of a proxy, so that `set` does not search it for proxies.
    source.set(key, { [DATA]: () => data })
  }

  /**
   * Staged writes become one edit, and a change that is too large can be split only between edits.
   * The estimate is rough, and a character has up to six bytes.
   * @type {(document: SharedDocument, write: Write) => boolean}
   */
  #canStage({ held, queue, connection, options }, write) {
    if (held) return true
    if ((queue.open?.edits.length ?? 0) < UNSTAGED) return false
    const maxBytes = connection?.host.maxBytes ?? options.maxActionBytes ?? MAX_ACTION_BYTES
    const limit = Math.min(maxBytes, MAX_STAGED) / 8
    return (this.#size += sizeOfWrite(write, limit)) < limit
  }

  /**
   * Runs `write`, and returns a function that calls the app's listeners for it, if there are any.
   * @param {() => void} write
   */
  withoutListeners(write) {
    return this.#document ? this.#document.listeners.postpone(write) : write()
  }

  /** @param {Branch} branch It was written while it was outside the document. */
  checkUnsaved(branch) {
    this.#document?.connection?.checks?.afterUnsavedWrite(branch, this.#tree.root)
  }

  #take = (data = this.#tree.root.data) => {
    const keys = [...this.#keys]
    this.#keys.clear()
    // Frozen data is not searched for proxies.
    return freeze(pick(data, keys), this.#document?.state, this.#document?.connection?.compare)
  }

  #endHandler() {
    this.#count = this.#size = 0
    // Vue does not trigger every write, such as `delete toRaw(card).note`.
    this.#document?.listeners.callPostponed()
    this.#document?.notify()
  }
}
