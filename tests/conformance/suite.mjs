// Runs every scenario for every adapter. A driver says where the pages run.
// `CONFLUX_SEEDS` says how many mixed runs each adapter gets, and `CONFLUX_ONLY=Yjs` selects cells.
import { setMaxListeners } from 'node:events'
import path from 'node:path'
import { it } from 'node:test'
import { pathToFileURL } from 'node:url'
import WebSocket from 'ws'
import { imported as conflux, packageDir } from '../node/support.mjs'
import { createAdapters } from './adapters.js'
import { App } from './app.js'
import { mix } from './mix.mjs'
import { Room, startRelay } from './room.mjs'
import { SCENARIOS } from './scenarios.mjs'

export const ENTRIES = [
  'background',
  'collection',
  'files',
  'history',
  'redux',
  'shared',
  'text',
  'yjs',
  'zustand',
]

const only = new RegExp(process.env.CONFLUX_ONLY ?? '')

// A field's listeners share one `AbortSignal`, and Node.js warns of more than ten.
setMaxListeners(20)

class Field extends EventTarget {
  value = ''
  setSelectionRange(selectionStart, selectionEnd) {
    Object.assign(this, { selectionStart, selectionEnd })
  }
}
const lib = { conflux, WebSocket, createField: () => new Field() }
for (const name of ENTRIES)
  lib[name] = await import(pathToFileURL(path.join(packageDir, `${name}.js`)).href)

/** Pages in this process. They store nothing. */
export const inNode = {
  hasStorage: false,
  relayArgs: [],
  concurrency: 12,
  device: (t) => ({
    async open(settings) {
      const app = new App(lib, settings)
      t.after(() => app.close())
      await app.started
      return { call: async (method, ...args) => app[method](...args), close: () => app.close() }
    },
  }),
}

/** The table: a row for each scenario and seed, and a column for each adapter. */
const allCells = Object.entries(createAdapters(lib)).flatMap(([name, adapter], column, columns) => {
  const mixes = Array.from({ length: Number(process.env.CONFLUX_SEEDS ?? 1) }, (_, row) => {
    const seed = 1 + column + row * columns.length
    return [`mixed, seed ${seed}`, { run: (room) => mix(room, seed) }]
  })
  return [...mixes, ...Object.entries(SCENARIOS)]
    .map(([title, scenario]) => ({ title: `${name}: ${title}`, name, adapter, ...scenario }))
    .filter(({ title }) => only.test(title))
})

export const runSuite = (driver, selects = () => true) =>
  it('every way to hold state', { concurrency: driver.concurrency }, async (t) => {
    // The stores also log the rejections that they report.
    t.mock.method(console, 'warn', () => {})
    const [server, cells] = [await startRelay(t, driver), allCells.filter(selects)]
    const test = ({ title, name, adapter, skip, run }) =>
      t.test(title, { skip: skip?.(driver, adapter) }, (t) =>
        run(new Room(t, { driver, visitors: inNode, adapter: name, server }), adapter),
      )
    // In Node.js, `logout()` reaches the pages of all cells.
    await Promise.all(cells.filter(({ logsOut }) => !logsOut).map(test))
    for (const cell of cells.filter(({ logsOut }) => logsOut)) await test(cell)
  })
