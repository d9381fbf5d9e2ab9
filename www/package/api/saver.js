// Serializes a state for the core over several tasks (`WebHost::must_postpone`).

/** @param {(state: unknown) => Iterator<string>} pieces */
export const createSaver = (pieces) => {
  /** @type {Iterator<string> | undefined} */
  let rest
  /** @type {Uint8Array[]} */
  const ready = []
  /** @type {{ error: unknown } | undefined} */
  let failure
  const advance = () => {
    try {
      const next = rest?.next()
      return next?.value && ready.push(new TextEncoder().encode(next.value))
    } catch (error) {
      failure = { error }
    }
  }
  return {
    /**
     * Returns the next piece as UTF-8, and nothing after the last one. Every call until then must
     * pass the same state.
     * @param {unknown} state
     */
    next(state) {
      rest ??= pieces(state)
      advance()
      const [piece, failed] = [ready.shift(), failure]
      if (piece) return piece
      rest = failure = undefined
      if (failed) throw failed.error
    },
    /** Reads the rest of the state now, because it may be about to change. */
    finish() {
      while (advance());
    },
  }
}
