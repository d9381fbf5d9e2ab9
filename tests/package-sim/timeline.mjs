// Simulated time. Everything that happens is an event of one queue; after each, the pages'
// microtasks run until there are none.

/**
 * If more events than this happen without any time between them, something keeps a page busy for
 * ever.
 */
const MOST_AT_ONCE = 1_000

/** Waits until all microtasks have run. */
export const turn = () => new Promise((resolve) => setImmediate(resolve))

const isBefore = (a, b) => a.at < b.at || (a.at === b.at && a.number < b.number)

export class Timeline {
  /** In µs. */
  now = 1_000_000
  events = 0
  /** The pages whose code has run since the last turn. */
  entered = new Set()
  failure
  trace = []
  #queue = []
  #scheduled = 0
  #hash = 0x811c9dc5
  /** How many events have happened since time has passed. */
  #atOnce = 0

  schedule(delay, run) {
    const queue = this.#queue
    const event = { at: this.now + Math.max(0, Math.round(delay)), number: this.#scheduled++, run }
    let at = queue.push(event) - 1
    // A binary heap, the earliest event first.
    while (at > 0) {
      const above = (at - 1) >> 1
      if (isBefore(queue[above], event)) break
      queue[at] = queue[above]
      at = above
    }
    queue[at] = event
  }

  #next() {
    const queue = this.#queue
    const first = queue[0]
    const last = queue.pop()
    if (queue.length === 0 || last === first) return first
    let at = 0
    for (;;) {
      let below = 2 * at + 1
      if (below >= queue.length) break
      if (below + 1 < queue.length && isBefore(queue[below + 1], queue[below])) below += 1
      if (isBefore(last, queue[below])) break
      queue[at] = queue[below]
      at = below
    }
    queue[at] = last
    return first
  }

  /** Adds a line to the trace, and to the hash of everything that happened. */
  note(line) {
    const text = `${(this.now / 1000).toFixed(3).padStart(12)} ms  ${line}`
    if (this.isTraced) this.trace.push(text)
    for (let at = 0; at < text.length; at++)
      this.#hash = Math.imul(this.#hash ^ text.charCodeAt(at), 0x01000193)
  }

  get hash() {
    return (this.#hash >>> 0).toString(16)
  }

  /** Something does not hold. The first such thing ends the run. */
  fail(page, what, error) {
    const why = error?.stack ?? error
    this.failure ??= `${page ? `page ${page.name} ` : ''}${what}${why ? `: ${why}` : ''}`
    this.note(`FAILURE: ${this.failure}`)
  }

  async step() {
    const event = this.#next()
    this.#atOnce = event.at > this.now ? 0 : this.#atOnce + 1
    if (this.#atOnce > MOST_AT_ONCE)
      this.fail(
        undefined,
        `time stands still at ${this.now / 1000} ms: something happens again and again`,
      )
    this.now = event.at
    this.events += 1
    event.run()
    await this.#settle()
  }

  /** Lets so many ms pass, for tests that decide themselves what happens. */
  async pass(ms) {
    const until = this.now + ms * 1000
    await this.#settle()
    while (this.#queue.length > 0 && this.#queue[0].at <= until) await this.step()
    this.now = until
  }

  async #settle() {
    while (this.entered.size > 0) {
      await turn()
      const entered = [...this.entered]
      this.entered.clear()
      for (const page of entered) page.finishTask()
    }
  }
}
