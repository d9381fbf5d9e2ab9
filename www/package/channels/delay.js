// A slow line, for demos and tests.

export class Delay {
  /** How much longer each message takes, in ms. */
  ms = 0
  /**
   * The messages that are under way, in order, each with the time at which it arrives.
   * @type {[at: number, send: () => void][]}
   */
  #waiting = []

  /**
   * Passes a message on.
   * @param {() => void} send
   */
  pass(send) {
    if (this.ms <= 0 && this.#waiting.length === 0) return send()
    this.#waiting.push([performance.now() + this.ms, send])
    if (this.#waiting.length === 1) this.#wait()
    return undefined
  }

  /** Forgets what is under way: the connection was lost. */
  drop() {
    this.#waiting = []
  }

  #wait() {
    const [[at]] = this.#waiting
    setTimeout(
      () => {
        while (this.#waiting.length > 0 && this.#waiting[0][0] <= performance.now())
          this.#waiting.shift()?.[1]()
        if (this.#waiting.length > 0) this.#wait()
      },
      Math.max(0, at - performance.now()),
    )
  }
}
