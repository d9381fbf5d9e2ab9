// Passes each verdict of a room's judge to `onPerform`, and the bugs among them to `onError`.
import { fail } from '../common/errors.js'

/** @import { Verdict } from '../types/server.js' */
/** @import { Report } from './reporting.js' */
/** @typedef {(method: string, claims: string, performId: string, error?: any) => void} OnJudged */

/** With these codes, the node has refused what a method or the reducer returned. */
const BAD_RESULTS = ['NOT_JSON', 'ASYNC_METHOD', 'REDUCER_FAILED']

/**
 * @param {string} room
 * @param {object} listeners
 * @param {((verdict: Verdict) => unknown) | undefined} listeners.onPerform
 * @param {Report} listeners.report
 * @param {() => { bug?: Error } | undefined} listeners.takeThrown See watchdog.js.
 * @returns {OnJudged}
 */
export const watchVerdicts =
  (room, { onPerform, report, takeThrown }) =>
  (method, claims, performId, error) => {
    const thrown = takeThrown()
    const isServersFault = thrown
      ? error?.code === 'MISSING_KEY'
      : BAD_RESULTS.includes(error?.code)
    const bug = thrown?.bug ?? (isServersFault ? error : undefined)
    if (!bug && !onPerform) return
    const details = { room, user: JSON.parse(claims || '{}').sub, method, performId }
    // The hooks must not run while the core is on the stack.
    queueMicrotask(async () => {
      if (bug) report(Object.assign(bug, details), room)
      try {
        await onPerform?.({ ...details, error: bug ?? error })
      } catch (/** @type {any} */ cause) {
        const failed = fail('HOOK_FAILED', `\`onPerform\` failed: ${cause?.message ?? cause}`)
        report(Object.assign(failed, details, { cause }), room)
      }
    })
  }
