// Passes a server's errors to the app's `onError`, or to the console.
import { inspect } from 'node:util'

/** @import { ConfluxError } from '../types/index.js' */
/** @typedef {(error: Error, room?: string) => void} Report */

/** In ms. */
const WINDOW = 10_000
const MAX_REPORTS = 20

/** Control characters, line separators and direction marks. */
const CONTROLS = /[\p{Cc}\p{Zl}\p{Zp}\p{Bidi_Control}]/gu
/** @param {string} text */
const escapeControls = (text) =>
  text.replace(CONTROLS, (it) => `\\u${it.charCodeAt(0).toString(16).padStart(4, '0')}`)

/**
 * A message can quote a user's text, which must not pass for a line of the log or control a
 * terminal. So the lines of the cause are indented.
 * @type {Report}
 */
const log = (error, room) => {
  const title = `conflux${room === undefined ? '' : ` in ${JSON.stringify(room)}`}: ${error.message}`
  const cause = error.cause === undefined ? [] : inspect(error.cause).split('\n')
  const { method, user, performId } = Object(error)
  const perform = performId ? [JSON.stringify({ method, user, performId })] : []
  console.error('%s', [title, ...perform, ...cause].map(escapeControls).join('\n  '))
}

/**
 * Wraps `onError`, whose own failure is logged.
 * @param {(error: ConfluxError, room?: string) => unknown} [onError]
 * @returns {Report}
 */
export const reporter =
  (onError = log) =>
  (error, room) =>
    void (async () => onError(/** @type {ConfluxError} */ (error), room))().catch((cause) =>
      log(new Error(`onError failed on: ${error.message}`, { cause }), room),
    )

/**
 * For errors that a user can trigger in a loop. Passes each error of a room on once in ten seconds,
 * and twenty at most. The next one says how many were left out.
 * @param {Report} report
 * @returns {Report}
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
