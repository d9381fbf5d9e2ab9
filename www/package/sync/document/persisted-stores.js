// An attached store may also save itself in the browser's storage, with any library. What it reads
// from there is no edit:
// - At its first attachment, it has the data of this device. That is set aside before the document
//   replaces it, and offered to `onUnshared` (sharedload.js).
// - From then on, the storage only mirrors the document. Another tab's copy arrives in a `storage`
//   event, earlier or later than the same change from the document.
import { listen } from '../../common/listen.js'
import { isSame } from '../data/same.js'
import { isEmpty } from '../data/values.js'

/** @import { Slices } from '../data/values.js' */
/** @import { SharedOptions } from '../../types/shared.js' */

/** A page has none if the user has blocked it. */
const localStorage = () => {
  try {
    return globalThis.document && globalThis.localStorage
  } catch {
    return undefined
  }
}

/**
 * Under this key, the storage has the JSON of a saved value, or `''` if there is none to offer.
 * @type {(options: SharedOptions<any>, path: string[]) => string}
 */
const keyOf = ({ name }, path) => `conflux:attached:${JSON.stringify([name, ...path])}`

/** @param {unknown} value */
const toJson = (value) =>
  JSON.stringify(value, (_, it) => {
    if (it instanceof Map) return Object.fromEntries(it)
    return it instanceof Set ? [...it] : it
  })

/** @type {(storage: Storage, key: string, value: unknown) => boolean} */
const isIn = (storage, key, value) => {
  const json = toJson(value)
  const part = typeof value === 'object' ? json : `${toJson(key)}:${json}`
  return Object.values(storage).some((it) => it === value || it === json || `${it}`.includes(part))
}

/**
 * Without its default in `initial`, a value counts as saved if the storage has it. Throws if the
 * storage has no room for the copy.
 * @type {(options: SharedOptions<any>, name: string, values: Slices) => void}
 */
export const setAside = (options, name, values) => {
  const [storage, defaults] = [localStorage(), Object(options.initial?.[name])]
  for (const [key, value] of Object.entries(values)) {
    if (!storage || storage.getItem(keyOf(options, [name, key])) !== null) continue
    const isSaved =
      !isEmpty(value) &&
      (key in defaults ? !isSame(value, defaults[key]) : isIn(storage, key, value))
    try {
      storage.setItem(keyOf(options, [name, key]), isSaved ? toJson(value) : '')
    } catch (error) {
      if (isSaved) throw error
    }
  }
}

/**
 * The values that were set aside, and a function that deletes them.
 * @type {(options: SharedOptions<any>, name: string, keys: string[]) => [Slices, () => void]}
 */
export const valuesAside = (options, name, keys) => {
  const storage = localStorage()
  const entries = keys.flatMap((key) => {
    const json = storage?.getItem(keyOf(options, [name, key]))
    return json ? [[key, JSON.parse(json)]] : []
  })
  const remove = () => entries.forEach(([key]) => storage?.setItem(keyOf(options, [name, key]), ''))
  return [Object.fromEntries(entries), remove]
}

/**
 * A corrected store saves again. Two tabs that show different data, for example offline, would so
 * correct each other for ever. After this many corrections, a tab waits for its user or its document.
 */
const MAX_CORRECTIONS = 10

/** Tells what a store takes from another tab, and when to correct it. */
export class StorageEvents {
  #corrections = 0
  /** @type {WeakMap<Event, string[]>} The keys of the store that each event has changed. */
  #changed = new WeakMap()
  #correct
  close

  /** @param {() => void} correct Gives the store the document's values. */
  constructor(correct) {
    this.#correct = correct
    const page = globalThis.document && globalThis
    this.close = listen(
      ['focus', 'pointerdown', 'keydown'].map((type) => [page, type, this.resume]),
      { capture: true },
    )
  }

  /**
   * Whether these keys change in another tab's event. Vue's watchers run before that has ended.
   * Libraries also dispatch such events themselves, for the user's edits. A key that changes again is
   * a watcher's answer to the correction.
   * @param {string[]} keys
   */
  brings(keys) {
    const { event } = globalThis
    if (event?.type !== 'storage' || !event.isTrusted) return false
    const earlier = this.#changed.get(event) ?? []
    this.#changed.set(event, [...earlier, ...keys])
    return keys.some((key) => !earlier.includes(key))
  }

  correct = () => {
    if (++this.#corrections <= MAX_CORRECTIONS) this.#correct()
  }

  resume = () => {
    const isDue = this.#corrections > MAX_CORRECTIONS
    this.#corrections = 0
    if (isDue) this.#correct()
  }
}
