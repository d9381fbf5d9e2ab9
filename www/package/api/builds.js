// Decides which pages must reload when their reducers differ under one `version`
// (src/store/rerun.rs).
//
// If a server judges, its reducer is the current one. Among pages, the majority or the judge may
// well be the old build, so they compare when they started, and all but the newest
// emit `outdated`.
import { emit } from './events.js'

/** @import { Context } from './context.js' */

/** Marks the broadcast with a node's start. It is not JSON, so no broadcast of the app looks like it. */
const STARTED = 'started '

export class Builds {
  #context
  /** When the page got its code. */
  #startedAt
  #isTold = false
  /** The nodes that this one has answered. */
  #answered = new Set()

  /**
   * @param {Context} context
   * @param {boolean} isHot The code can be newer than the page.
   */
  constructor(context, isHot) {
    this.#startedAt = globalThis.document && !isHot ? performance.timeOrigin : Date.now()
    this.#context = context
  }

  /** In a room, on the relay's clock. */
  get #start() {
    return this.#startedAt + this.#context.now() - Date.now()
  }

  get #isAmongPages() {
    const { tabs, mayJudge, access } = this.#context
    return Boolean(tabs) || (mayJudge && access !== 'judge')
  }

  /** This node's reducer is not that of the majority or the judge. */
  handleDifference() {
    if (this.#isAmongPages) this.#announce()
    else this.#tell()
  }

  /**
   * Returns whether the broadcast was meant for this class.
   * @param {string} id
   * @param {string} text
   */
  handleBroadcast(id, text) {
    if (!text.startsWith(STARTED)) return false
    if (!this.#isAmongPages) return true
    if (Number(text.slice(STARTED.length)) > this.#start) this.#tell()
    else if (!this.#isTold && !this.#answered.has(id)) {
      this.#answered.add(id)
      this.#announce()
    }
    return true
  }

  #announce() {
    this.#context.core.broadcast(`${STARTED}${this.#start}`)
  }

  #tell() {
    if (this.#isTold) return
    this.#isTold = true
    emit(this.#context, 'outdated', this.#context.options.version ?? 1)
  }
}
