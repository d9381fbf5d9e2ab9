// Limits how often the app's bugs are reported, because any user can trigger one in a loop.

/** In ms. */
const WINDOW = 10_000
const MAX_REPORTS = 20

/**
 * Passes each error of a room on once in ten seconds, and twenty at most. The next one says how
 * many were left out.
 * @param {(error: Error, room: string) => void} report
 * @returns {typeof report}
 */
export const throttle = (report) => {
  const seen = new Set()
  let [until, skipped] = [0, 0]
  return (error, room) => {
    if (performance.now() > until) {
      until = performance.now() + WINDOW
      seen.clear()
    }
    const key = JSON.stringify([room, error.message])
    if (seen.has(key) || seen.size >= MAX_REPORTS) return void skipped++
    seen.add(key)
    if (skipped > 0) error.message += ` (${skipped} earlier errors were not reported)`
    skipped = 0
    report(error, room)
  }
}
