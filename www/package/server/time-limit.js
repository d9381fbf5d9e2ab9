// Runs synchronous code, and interrupts it when its time is up. Node.js starts a thread for each
// timer, so two short steps share one. docs/internals/server.md says why not more.
import vm from 'node:vm'

/** @typedef {{ value: unknown } | { error: any } | 'interrupted'} Result */

/** A timer runs so much longer than the timeout, in ms. Within that, a second step may begin. */
const SLACK = 2

const sandbox = vm.createContext({})
const script = new vm.Script('run()')

/** @type {(step: () => unknown) => Exclude<Result, string>} */
const attempt = (step) => {
  try {
    return { value: step() }
  } catch (error) {
    return { error }
  }
}

/**
 * Returns the result of each step that has begun. Each one gets the whole `timeout`.
 * @param {() => unknown} step
 * @param {number} timeout In ms; 0 for none.
 * @param {(value: unknown) => (() => unknown) | undefined} [getNext] Returns a second step for the
 *   value of the first. It runs only if it can share the timer.
 * @returns {Result[]}
 */
export const runLimited = (step, timeout, getNext) => {
  if (timeout === 0) return [attempt(step)]
  /** @type {Result[]} */
  const results = ['interrupted']
  const began = performance.now()
  const hasSlack = () => performance.now() - began < SLACK
  sandbox.run = () => {
    const first = (results[0] = attempt(step))
    const next = 'value' in first && hasSlack() && getNext?.(first.value)
    if (!next || !hasSlack()) return
    results[1] = 'interrupted'
    results[1] = attempt(next)
  }
  try {
    script.runInContext(sandbox, { timeout: timeout + SLACK, displayErrors: false })
  } catch (/** @type {any} */ error) {
    if (error?.code !== 'ERR_SCRIPT_EXECUTION_TIMEOUT') return [{ error }]
  } finally {
    sandbox.run = undefined
  }
  return results
}
