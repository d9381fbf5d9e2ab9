// The events with which a page leaves and comes back.
import { listen } from '../../common/listen.js'

/**
 * When Firefox closes the last tab of a process, it aborts the script that is running, which is
 * usually the first listener of `pagehide`. So many listeners try.
 */
const TRIES = 3

/**
 * Returns a function that stops watching.
 * @param {object} handlers
 * @param {(mayReturn: boolean) => void} handlers.leave
 * @param {() => void} handlers.resume
 * @param {() => void} handlers.show Safari and Firefox have no other event for a tab that they have
 *   suspended in the background.
 */
export const watchLifeCycle = ({ leave, resume, show }) => {
  /** @type {Event | undefined} */
  let handled
  /** @type {import('../../common/listen.js').Listeners} */
  const tries = Array.from({ length: TRIES }, () => [
    globalThis,
    'pagehide',
    (event) => {
      if (event !== handled) leave(event.persisted)
      handled = event
    },
  ])
  return listen([
    ...tries,
    [globalThis, 'pageshow', resume],
    [globalThis.document, 'freeze', () => leave(true)],
    [globalThis.document, 'resume', resume],
    [globalThis.document, 'visibilitychange', () => document.hidden || show()],
  ])
}
