// The events that concern a page's journals: it leaves or comes back, its user logs out, or another
// page stores something.
import { jobs } from '../../common/finishing.js'
import { listen } from '../../common/listen.js'
import { LOGIN_KEY } from '../../common/login.js'

/**
 * When Firefox closes the last tab of a process, it aborts the script that is running, which is
 * usually the first listener of `pagehide`. So many listeners try.
 */
const TRIES = 3

/**
 * Returns a function that stops watching.
 * @param {object} handlers
 * @param {() => void} handlers.draft The page may be about to close, and its core to be aborted.
 * @param {(mayReturn: boolean) => void} handlers.leave
 * @param {() => void} handlers.resume
 * @param {() => void} handlers.show Safari and Firefox have no other event for a tab that they have
 *   suspended in the background.
 * @param {(id?: string) => void} handlers.login Called with the id of the login after a logout.
 * @param {(key: string) => unknown} handlers.stored
 */
export const watchLifeCycle = ({ draft, leave, resume, show, login, stored }) => {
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
  /** @param {StorageEvent} event */
  const handleStorage = ({ key, newValue }) => {
    // The app may have cleared localStorage since.
    if (key === LOGIN_KEY) login(JSON.parse(newValue ?? '{}').id)
    else if (key) stored(key)
  }
  const isFirefox = /Firefox/.test(globalThis.navigator?.userAgent)
  const logouts = (jobs().onLogout ??= new Set()).add(login)
  const unlisten = listen([
    ...tries,
    [isFirefox ? globalThis : undefined, 'beforeunload', draft],
    [globalThis, 'pageshow', resume],
    [globalThis.document, 'freeze', () => leave(true)],
    [globalThis.document, 'resume', resume],
    [globalThis.document, 'visibilitychange', () => document.hidden || show()],
    [globalThis, 'storage', handleStorage],
  ])
  return () => {
    logouts.delete(login)
    unlisten()
  }
}
