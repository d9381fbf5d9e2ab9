// Keeps rooms within the heap of Node.js, which aborts the whole process when that is full.
//
// A room's weight is an estimate, from its JSON, of what its state takes in the heap. Saving, reading
// and mirroring a state each need about as much again for a moment. So an open room must leave its
// weight free, and it grows only while it leaves twice that. Such a room can be opened again, and
// always leaves space for smaller ones.
import v8 from 'node:v8'
import vm from 'node:vm'
import { fail } from '../common/errors.js'

/**
 * In bytes, with the caches that the package keeps for a value. A character takes up to two, but each
 * copy of the state's JSON has it too.
 */
const WEIGHTS = { container: 72, part: 16, string: 16, character: 3, id: 64 }
/** The share of the heap that may be filled. The rest is for changes, sockets and garbage. */
const USABLE = 7 / 8
/** Fewer bytes need no check. */
const LIGHT = 2 ** 16
/** Forced collections take at most one part of the time in so many. */
const COLLECTION_RATIO = 10

const [QUOTE, COMMA, COLON, BACKSLASH, BRACKET, BRACE] = Buffer.from('",:\\[{')
const DIGIT = /\d/

/**
 * The index of the quote that ends the string whose text starts at `from`.
 * @type {(json: string, from: number) => number}
 */
const endOfString = (json, from) => {
  for (let end = json.indexOf('"', from); ; end = json.indexOf('"', end + 1)) {
    let escapes = 0
    while (json.charCodeAt(end - 1 - escapes) === BACKSLASH) escapes++
    if (escapes % 2 === 0) return end < 0 ? json.length : end
  }
}

/**
 * Whether a key is probably an id. Objects share the memory for their other keys.
 * @param {string} key
 */
const isId = (key) => key.length > 16 || DIGIT.test(key)

/** @param {string} json A value, or a piece of one that ends between tokens. */
const weigh = (json) => {
  let weight = 0
  for (let i = 0; i < json.length; i++) {
    const code = json.charCodeAt(i)
    if (code === COMMA) weight += WEIGHTS.part
    else if (code === BRACKET || code === BRACE) weight += WEIGHTS.container
    else if (code === QUOTE) {
      const start = i + 1
      i = endOfString(json, start)
      const ofText = WEIGHTS.string + WEIGHTS.character * (i - start)
      if (json.charCodeAt(i + 1) !== COLON) weight += ofText
      else if (isId(json.slice(start, i))) weight += ofText + WEIGHTS.id
    }
  }
  return weight
}

/**
 * V8's own limit includes the space for new objects, which holds nothing for long. That is a small
 * share by default, but the flag leaves it at up to 192 MB.
 */
const readLimit = () => {
  const flags = [process.env.NODE_OPTIONS, ...process.execArgv].join(' ')
  const [, megabytes] = /.*--max[-_]old[-_]space[-_]size=(\d+)/.exec(flags) ?? []
  return Math.min(Number(megabytes) * 2 ** 20 || Infinity, v8.getHeapStatistics().heap_size_limit)
}

/** @type {number | undefined} */
let limit
const freeBytes = () => USABLE * (limit ??= readLimit()) - v8.getHeapStatistics().used_heap_size

/** What the last forced collection left free, less what rooms have taken since, and when it expires. */
let collected = { free: 0, until: 0 }

/** Node.js has `gc` only in a context that is created while this flag is set. */
const collectGarbage = () => {
  const began = performance.now()
  v8.setFlagsFromString('--expose-gc')
  const gc = vm.runInNewContext('gc')
  v8.setFlagsFromString('--no-expose-gc')
  gc()
  collected = { free: freeBytes(), until: began + COLLECTION_RATIO * (performance.now() - began) }
}

/**
 * Whether so many bytes are free, apart from garbage.
 * @param {number} bytes
 * @param {number} taken What the caller adds to the heap if so.
 */
const hasSpace = (bytes, taken) => {
  let fits = bytes < LIGHT || bytes <= freeBytes()
  if (!fits && performance.now() >= collected.until) collectGarbage()
  fits ||= bytes <= collected.free
  if (fits) collected.free -= taken
  return fits
}

/** @type {(what: string, bytes: number) => Error} */
const tooLarge = (what, bytes) => {
  const [needed, free] = [bytes, Math.max(0, freeBytes())].map((it) => Math.round(it / 2 ** 20))
  return fail(
    'TOO_LARGE',
    `the server's heap is too small to ${what}: that needs about ${needed} MB, and ${free} MB are free. Start Node.js with a higher --max-old-space-size`,
  )
}

/** The checks for one node of a service. */
export class RoomHeap {
  #listener
  weigh = weigh

  /**
   * @param {object} listener
   * @param {(error: Error) => void} listener.close The node must stop.
   * @param {(error: Error) => void} listener.report
   */
  constructor(listener) {
    this.#listener = listener
  }

  /**
   * Closes the node before it downloads a snapshot whose text alone is too large.
   * @param {number} bytes
   */
  checkDownload(bytes) {
    this.#closeUnlessFree(2 * bytes, 0)
  }

  /** @param {number} weight Of a state that is about to be parsed. Throws after closing the node. */
  checkLoad(weight) {
    const error = this.#closeUnlessFree(2 * weight, weight)
    if (error) throw error
  }

  /**
   * @param {number} weight Of the state after a committed action.
   * @param {number} added By that action.
   */
  checkReplay(weight, added) {
    if (added > 0) this.#closeUnlessFree(weight, added)
  }

  /**
   * Throws to refuse a new action.
   * @param {number} weight Of the state after it.
   * @param {number} added By that action.
   * @param {() => boolean} mayUseReserve
   */
  checkGrowth(weight, added, mayUseReserve) {
    if (hasSpace(2 * weight, added) || (mayUseReserve() && hasSpace(weight, added))) return
    const error = tooLarge('let this room grow', 2 * weight)
    this.#listener.report(error)
    throw error
  }

  /** @type {(bytes: number, taken: number) => Error | undefined} */
  #closeUnlessFree(bytes, taken) {
    if (hasSpace(bytes, taken)) return undefined
    const error = tooLarge('open this room', bytes)
    this.#listener.close(error)
    return error
  }
}
