// What keeps Node.js running while a node is open: a server must not end. In a test of Jest or
// Vitest, nothing does: those wait for their tests by themselves, and a test that forgets to close
// its nodes must not keep them waiting.
//
// The package's files for Node.js get their timers and clocks here. A test may replace the global
// ones by others that stand still, and a node must go on nevertheless.
'use strict'
const { clearTimeout, setImmediate, setTimeout: begin } = require('node:timers')
const { queueMicrotask } = globalThis
const performance = { now: globalThis.performance.now.bind(globalThis.performance) }

const { JEST_WORKER_ID, VITEST } = process.env
/** Programs that a test starts inherit its environment, but have no `expect`. */
const isTest = () =>
  (JEST_WORKER_ID ?? VITEST) !== undefined && Symbol.for('$$jest-matchers-object') in globalThis

/**
 * A node has opened something that keeps the process running.
 * @template {{ unref(): unknown }} T
 * @param {T} handle
 */
const opened = (handle) => {
  if (isTest()) handle.unref()
  return handle
}

/**
 * @param {() => void} callback
 * @param {number} ms
 */
const setTimeout = (callback, ms) => opened(begin(callback, ms))

module.exports = { opened, setTimeout, clearTimeout, setImmediate, queueMicrotask, performance }
