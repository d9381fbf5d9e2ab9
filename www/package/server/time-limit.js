// Runs synchronous code, and interrupts it when its time is up. Node.js starts a thread for each
// timer, so short steps share one.
import vm from 'node:vm'
import { withBudget } from '../common/work.js'

/** @typedef {{ value: any } | { error: any } | 'interrupted'} Result */
/**
 * @typedef {object} Step
 * @property {() => unknown} run Must not enter WebAssembly.
 * @property {(took: number) => void} [onInterrupted] Called before the next step begins.
 * @property {Result} [result] Set when the step begins.
 */

/** A timer runs so much longer than the timeout, in ms. Within that, further steps may begin. */
const SLACK = 10
const NO_BUDGET = { change: Infinity, document: 0 }

const sandbox = vm.createContext({})
const script = new vm.Script('run()')

/** @param {Step} step */
const attempt = (step) => {
  step.result = 'interrupted'
  try {
    step.result = { value: step.run() }
  } catch (error) {
    step.result = { error }
  }
}

/**
 * Runs the steps in order. Each one gets the whole `timeout`.
 * @param {Step[]} steps
 * @param {number} timeout In ms; 0 for none.
 */
export const runLimited = (steps, timeout) => {
  if (timeout === 0) return steps.forEach(attempt)
  for (let next = 0; next < steps.length;) {
    const began = performance.now()
    sandbox.run = () => {
      do attempt(steps[next])
      while (++next < steps.length && performance.now() - began < SLACK)
    }
    try {
      // An interruption skips the end of the step's own budget.
      withBudget(NO_BUDGET, () =>
        script.runInContext(sandbox, { timeout: timeout + SLACK, displayErrors: false }),
      )
    } catch (/** @type {any} */ error) {
      const step = steps[next]
      if (step && error?.code !== 'ERR_SCRIPT_EXECUTION_TIMEOUT') step.result = { error }
      if (step?.result) next++
      if (step?.result === 'interrupted') step.onInterrupted?.(performance.now() - began)
    } finally {
      sandbox.run = undefined
    }
  }
}
