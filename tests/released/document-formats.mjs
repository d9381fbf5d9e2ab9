// The formats that d5a1734 added: `sync` patches, Yjs documents, collections, a room's history and
// deleted rooms.
//   node document-formats.mjs --package=FOLDER --relay=PROGRAM --in=FOLDER [--modules=FOLDER] [--make=yes]
// `modules` also needs redux, yjs and y-protocols. Exits with 1 if something is missing.
import { cp, mkdtemp, rm, symlink, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import { WebSocket, arguments_, check, checkSoon, key, load, relay } from './common.mjs'
import * as app from './app.mjs'

const { package: source, relay: program, in: at, make, modules = process.cwd() } = arguments_
const work = await mkdtemp(join(tmpdir(), 'conflux-fixtures-'))
// A copy beside `modules`, so that the package and this script import the same Yjs.
const folder = join(work, 'package')
await cp(source, folder, { recursive: true })
await symlink(resolve(modules, 'node_modules'), join(work, 'node_modules'), 'junction')
await writeFile(
  join(folder, 'peers.js'),
  "export * as Y from 'yjs'\nexport * as Redux from 'redux'\n",
)
const entry = (name) => import(pathToFileURL(join(folder, `${name}.js`)))
const conflux = await load(folder)
const [
  { Y, Redux },
  { confluxEnhancer },
  { ConfluxProvider },
  collection,
  { openHistory },
  { signToken },
] = await Promise.all(['peers', 'redux', 'yjs', 'collection', 'history', 'server'].map(entry))

const [kept, data] = [join(at, 'document-data'), join(work, 'data')]
await writeFile(join(work, 'key'), key)
if (!make) await cp(kept, data, { recursive: true })
const running = await relay(
  program,
  24110,
  '--data',
  data,
  '--judges',
  'all',
  '--auth-key',
  join(work, 'key'),
  '--history',
  '36500',
)
const token = (room, role = 'write') =>
  signToken({ key, room, sub: 'ann', role, claims: { history: true } })
const guest = (room) => ({
  channel: {
    name: 'websocket',
    url: 'ws://127.0.0.1:24110/ws',
    room,
    token: token(room),
    WebSocket,
  },
})
const request = (method, room, path = '') =>
  fetch(`http://127.0.0.1:24110/api/rooms/${room}${path}`, {
    method,
    headers: { authorization: `Bearer ${token(room, 'judge')}` },
  })
const pause = (ms) => new Promise((done) => setTimeout(done, ms))

const reducer = (state = { board: { cards: [], tags: [], title: '' } }, { type, change }) =>
  type === 'edit' ? { board: { ...state.board, ...change(state.board) } } : state
// Patches were written by `sync` without `merge`, which only releases up to c293a28 have.
const upgrade = make ? {} : { merge: true, version: 2 }
const [ann, bob] = [0, 1].map(() =>
  Redux.legacy_createStore(
    reducer,
    confluxEnhancer(conflux, { sync: ['board'], ...upgrade, ...guest('sync') }),
  ),
)
const doc = new Y.Doc()
const provider = new ConfluxProvider(conflux, doc, guest('yjs'))
const shapes = conflux({
  ...guest('collection'),
  methods: { put: (key, x) => ({ key, x }) },
  reduce: (state = collection.empty, action) =>
    action ? collection.set(state, action.key, action.x) : state,
})
const words = conflux({ ...guest('words'), methods: app.methods, reduce: app.reduce })
const nodes = [ann.node, bob.node, provider.node, shapes, words]
const settle = async () => {
  await pause(300)
  await Promise.all(nodes.map((node) => node.settled()))
  await Promise.all(nodes.map((node) => node.read()))
  await pause(300)
}
await settle()

const edit = (store, change) => store.dispatch({ type: 'edit', change })
if (make) {
  edit(ann, () => ({
    cards: ['a', 'b', 'c'].map((id) => ({ id, text: id })),
    tags: ['red'],
    title: 'Plan',
  }))
  await settle()
  // Concurrent patches, whose stored result must stay the same under any later merge rules.
  edit(ann, ({ cards: [a, b, c] }) => ({
    cards: [c, a, b],
    tags: ['red', 'blue'],
    title: 'Plan B',
  }))
  edit(bob, ({ cards: [a, , c] }) => ({
    cards: [a, { ...c, text: 'edited' }],
    tags: ['red', 'blue'],
    title: 'Plan B',
  }))
  for (let i = 0; i < 300; i++) {
    doc.getText('body').insert(i, `${i % 10}`)
    await provider.node.settled()
  }
  doc.getText('body').delete(0, 10)
  await Promise.all(
    Array.from({ length: 3000 }, (_, i) => shapes.perform('put', [`shape-${i}`, i])),
  )
  for (const word of ['one', 'two', 'three']) await words.perform('add', [word])
  const gone = conflux({ ...guest('gone'), methods: app.methods, reduce: app.reduce })
  await gone.perform('add', ['secret'])
  await gone.close()
  await request('DELETE', 'gone')
  await settle()
}

const cards = [
  { id: 'c', text: 'edited' },
  { id: 'a', text: 'a' },
]
const board = { cards, tags: ['red', 'blue'], title: 'Plan B' }
await checkSoon('sync patches', () => ann.getState().board, board)
if (!make) {
  edit(ann, ({ cards: [c, a] }) => ({ cards: [{ ...a, text: 'more' }, c] }))
  await checkSoon('one more edit', () => bob.getState().board, {
    ...board,
    cards: [{ id: 'a', text: 'more' }, cards[0]],
  })
}
check('a Yjs document', doc.getText('body').toString(), '0123456789'.repeat(29))
check(
  'a collection',
  [collection.size(shapes.getState()), collection.get(shapes.getState(), 'shape-1234')],
  [3000, 1234],
)
const history = await openHistory(words)
const indexes = (await history.entries({ limit: 10 }))
  .map(({ index }) => index)
  .sort((a, b) => a - b)
await history.goTo(indexes[1])
check('a history', [indexes.length, history.getState().words], [3, ['one', 'two']])
check('a deleted room', (await request('GET', 'gone')).status, 410)

await Promise.all(nodes.map((node) => node.close()))
await running.stop()
if (make) await cp(data, kept, { recursive: true })
await rm(work, { recursive: true, force: true })
process.exit()
