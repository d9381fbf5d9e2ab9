// Runs synchronous code, and interrupts it when its time is up. Node.js starts a thread for each such
// call. docs/internals/profiling.md has its cost, and that of the alternatives.
import vm from 'node:vm'

const sandbox = vm.createContext({})
const script = new vm.Script('run()')

/**
 * Returns what `run` has returned or thrown, or nothing if it was interrupted.
 * @param {() => unknown} run
 * @param {number} timeout In ms; 0 for none.
 * @returns {{ value: unknown } | { error: any } | undefined}
 */
export const runLimited = (run, timeout) => {
  try {
    if (timeout === 0) return { value: run() }
    sandbox.run = run
    return { value: script.runInContext(sandbox, { timeout, displayErrors: false }) }
  } catch (/** @type {any} */ error) {
    return error?.code === 'ERR_SCRIPT_EXECUTION_TIMEOUT' ? undefined : { error }
  } finally {
    sandbox.run = undefined
  }
}
