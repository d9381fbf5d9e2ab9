// The formats that 4dcc88e added: the folder of `createServer`, `merge` changes with hidden keys, files, and the archive CfxRoom2.
//   node server-formats.mjs --package=FOLDER --relay=PROGRAM --in=FOLDER [--modules=FOLDER] [--make=yes]
// `modules` also needs redux. Exits with 1 if something is missing.
import { execFileSync } from 'node:child_process'
import { cp, mkdtemp, rm, symlink, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import { WebSocket, arguments_, check, key, load } from './common.mjs'

const { package: source, relay: program, in: at, make, modules = process.cwd() } = arguments_
process.env.CONFLUX_RELAY = program
const work = await mkdtemp(join(tmpdir(), 'conflux-fixtures-'))
const folder = join(work, 'package')
await cp(source, folder, { recursive: true })
await symlink(resolve(modules, 'node_modules'), join(work, 'node_modules'))
await writeFile(join(folder, 'peers.js'), "export * as Redux from 'redux'\n")
const conflux = await load(folder)
const [{ Redux }, { confluxEnhancer, sharedOptions }, { openFiles }, { createServer }] =
  await Promise.all(
    ['peers', 'redux', 'files', 'server'].map(
      (name) => import(pathToFileURL(join(folder, `${name}.js`))),
    ),
  )

const [kept, archive, data] = [join(at, 'server-data'), join(at, 'files.room'), join(work, 'data')]
if (!make) {
  await cp(kept, data, { recursive: true })
  execFileSync('chmod', ['-R', 'u+w', data])
  execFileSync(program, ['room', 'import', archive, '--name', 'imported', '--data', data])
}
const rules = { sync: ['board'], merge: true }
const server = await createServer({
  ...sharedOptions(rules),
  data,
  key,
  relayArgs: ['--files', '100000000'],
  authorize: () => ({ sub: 'ann', role: 'write' }),
})
const url = `http://127.0.0.1:${(await server.listen(0)).address().port}/conflux`

const reducer = (state = { board: {} }, { type, change }) =>
  type === 'edit' ? { board: { ...state.board, ...change(state.board) } } : state
const stores = []
const open = async (room) => {
  const store = Redux.legacy_createStore(
    reducer,
    confluxEnhancer(conflux, { ...rules, channel: { room, url, WebSocket } }),
  )
  stores.push(store)
  await store.node.ready
  return store
}
const edit = (store, change) => store.dispatch({ type: 'edit', change })
const turn = () => new Promise((done) => setTimeout(done, 50))
const settle = async () => {
  await turn()
  await Promise.all(stores.map(({ node }) => node.settled()))
  await Promise.all(stores.map(({ node }) => node.read()))
  await turn()
}
const content = 'a file of several parts '.repeat(30_000)
const story = 'Once upon a time. '.repeat(200)

if (make) {
  const [ann, bob] = [await open('board'), await open('board')]
  const file = await openFiles(ann.node).add(new Blob([content], { type: 'text/plain' }))
  edit(ann, () => ({
    todo: [{ id: 'a', text: 'a' }],
    done: [],
    rows: [{ n: 'one' }, { n: 'two' }],
    story,
    file,
  }))
  // Enough bytes for a snapshot, so that the changes below refer to keys inside it.
  for (let i = 0; i < 12; i++)
    await settle(edit(ann, () => ({ filler: `${i % 10}`.repeat(50_000) })))
  await settle(edit(ann, () => ({ filler: '' })))
  edit(ann, ({ todo, rows }) => ({
    todo: [],
    done: todo,
    rows: [{ n: 'zero' }, ...rows],
    story: `${story}The end.`,
  }))
  edit(bob, ({ todo, rows }) => ({
    todo: [{ ...todo[0], text: 'edited' }],
    rows: [rows[0], { n: 'TWO' }],
  }))
  await settle()
}

const rows = ['zero', 'one', 'TWO'].map((n) => ({ n }))
for (const room of make ? ['board'] : ['board', 'imported']) {
  const store = await open(room)
  await settle()
  const { file, ...board } = store.getState().board
  check(`${room}: merged changes`, board, {
    todo: [],
    done: [{ id: 'a', text: 'edited' }],
    rows,
    story: `${story}The end.`,
    filler: '',
  })
  check(
    `${room}: a file`,
    await (await openFiles(store.node).get(file, { signal: AbortSignal.timeout(20_000) })).text(),
    content,
  )
  if (make) continue
  await settle(edit(store, ({ rows }) => ({ rows: rows.slice(1) })))
  const other = await open(room)
  await settle()
  check(`${room}: one more change`, other.getState().board.rows, rows.slice(1))
}

await Promise.all(stores.map((store) => store.disconnect()))
await server.close()
if (make) {
  execFileSync(program, ['room', 'export', 'board', archive, '--data', data])
  await cp(data, kept, { recursive: true })
}
await rm(work, { recursive: true, force: true })
process.exit()
