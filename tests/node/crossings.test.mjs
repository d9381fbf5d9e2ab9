// Counts what one edit costs below the document: calls into and out of WebAssembly, and parses of its
// action. An edit's code runs once in a frame, with cold caches, so each call counts.
import assert from 'node:assert/strict'
import { createRequire } from 'node:module'
import path from 'node:path'
import { it } from 'node:test'
import { pathToFileURL } from 'node:url'
import { packageDir } from './support.mjs'

const require = createRequire(path.resolve(packageDir, 'package.json'))
const { createShared } = await import(pathToFileURL(path.join(packageDir, 'sharednode.js')))
const { createConflux } = require('./shell.cjs')
const { memoryRoom } = require('./memoryroom.cjs')

const EDITS = 20

/** Loads a new instance of the core. `onCall` gets the name of each import and export that is called. */
const loadCore = (onCall) => {
  const { Instance } = WebAssembly
  const watch = (functions) =>
    Object.fromEntries(
      Object.entries(functions).map(([name, it]) => [
        name,
        typeof it === 'function' ? (...args) => (onCall(name), it(...args)) : it,
      ]),
    )
  WebAssembly.Instance = function (module, imports) {
    const watched = Object.entries(imports).map(([name, functions]) => [name, watch(functions)])
    return { exports: watch(new Instance(module, Object.fromEntries(watched)).exports) }
  }
  delete require.cache[require.resolve('./conflux.cjs')]
  try {
    return require('./conflux.cjs')
  } finally {
    WebAssembly.Instance = Instance
  }
}

const { CoreRoom } = loadCore(() => {})

/** Opens a document on a core of its own, as in a page. */
const open = (t, options) => {
  const calls = []
  const { CoreNode } = loadCore((name) => calls.push(name))
  const conflux = createConflux(() => CoreNode, {
    missing: () => 'a browser',
    memoryRoom: (options, _platform, _report, _isRoom, core) => memoryRoom(options, CoreRoom, core),
  })
  const board = createShared({ conflux, initial: { x: 0, shapes: [] }, ...options })
  t.after(() => board.close())
  return { board, calls }
}

const openRoom = async (t) => {
  const pages = []
  for (const role of ['judge', 'write', 'read']) {
    pages.push(open(t, { room: t.name.replaceAll(/\W/g, '-'), channel: { name: 'memory', role } }))
    await pages.at(-1).board.ready()
  }
  return pages
}

/** Waits until a condition holds for each page, without listeners that would call the core. */
const untilAll = (pages, check) =>
  Promise.all(
    pages.map(
      ({ board }) =>
        new Promise((resolve) => {
          const stop = board.subscribe(() => check(board) && resolve(stop()))
        }),
    ),
  )

/** Returns the parses of the action, and the calls of each page, for the median edit. */
const countEdits = async (t, writer, pages) => {
  const parse = t.mock.method(JSON, 'parse')
  const counts = []
  for (let x = 1; x <= EDITS; x++) {
    parse.mock.resetCalls()
    for (const { calls } of pages) calls.length = 0
    writer.board.set('x', x)
    await untilAll(pages, (board) => board.get().x === x && !board.status().pending)
    const texts = parse.mock.calls.map((call) => call.arguments[0])
    const parses = texts.filter((text) => text.startsWith('{"type":"@@conflux/change"')).length
    counts.push([parses, ...pages.map(({ calls }) => calls.length)])
  }
  return counts[0].map((_, at) => counts.map((it) => it[at]).sort((a, b) => a - b)[EDITS / 2])
}

it('an edit in a room crosses into the core a few times, and each page parses it once', async (t) => {
  const pages = await openRoom(t)
  const [parses, judge, writer, watcher] = await countEdits(t, pages[1], pages)
  t.diagnostic(`judge ${judge}, writer ${writer}, watcher ${watcher}`)
  assert.equal(parses, pages.length)
  assert.ok(judge <= 34 && writer <= 34 && watcher <= 20)
})

it('an app that mutates a committed change does not change the document', async (t) => {
  const pages = await openRoom(t)
  const [, writer] = pages
  let mutated = 0
  const mutate = (value) => {
    if (value?.label === 'circle' && Reflect.set(value, 'label', 'mutated')) mutated++
    if (typeof value === 'object') Object.values(value ?? {}).forEach(mutate)
  }
  for (const { board } of pages) board.node.on('commit', ({ action }) => mutate(action))
  writer.board.set('shapes', [{ id: 'a', label: 'circle' }])
  await untilAll(pages, (board) => board.get().shapes.length > 0 && !board.status().pending)
  assert.equal(mutated, pages.length)
  for (const { board } of pages)
    assert.doesNotMatch(JSON.stringify([board.get(), board.node.getState()]), /mutated/)
})
