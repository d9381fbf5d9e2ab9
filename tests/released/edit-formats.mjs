// The formats that 76d9548 added to a document's log: added rules, orders of keys and bulk changes,
// each behind a barrier. `edit-data/rested` is the folder of a server that was closed, and
// `edit-data/crashed` a copy from before it saved its state.
//   node edit-formats.mjs --package=FOLDER --relay=PROGRAM --in=FOLDER [--make=yes]
// Exits with 1 if something is missing.
import { cp, mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { WebSocket, arguments_, attempt, check, checkSoon, key, load } from './common.mjs'
import { afterEdits, beforeEdits, empty, laterRules, newerEdits } from './newer-edits.mjs'

const { package: folder, relay: program, in: at, make } = arguments_
process.env.CONFLUX_RELAY = program
const conflux = await load(folder)
const [{ createShared }, { createServer }] = await Promise.all(
  ['shared', 'server'].map((name) => import(pathToFileURL(join(folder, `${name}.js`)))),
)
const work = await mkdtemp(join(tmpdir(), 'conflux-fixtures-'))

const start = async (data, merge) => {
  const [shared, boards] = [{ initial: empty, merge }, []]
  const authorize = () => ({ sub: 'ann', role: 'write' })
  const server = await createServer({ shared, data, key, authorize })
  const url = `http://127.0.0.1:${(await server.listen(0)).address().port}/conflux`
  const open = (options) => {
    const place = { name: `${boards.length}`, room: 'board', channel: { url, WebSocket } }
    boards.push(createShared({ ...shared, ...place, conflux, ...options }))
    return boards.at(-1)
  }
  const stop = () => Promise.all(boards.map((it) => it.close())).then(() => server.close())
  return { server, open, stop }
}

const edit = async (board, changes) => {
  await board.ready()
  for (const change of changes) {
    board.set(change)
    await board.settled()
  }
}

const write = async () => {
  const data = join(work, 'data')
  const filter = (file) => !file.endsWith('.gitignore')
  const keep = (name) => cp(data, join(at, 'edit-data', name), { recursive: true, filter })
  const first = await start(data)
  await edit(first.open(), [beforeEdits])
  await first.stop()
  const second = await start(data, laterRules)
  await edit(second.open(), newerEdits)
  await keep('crashed')
  await second.stop()
  await keep('rested')
}

const read = async (name) => {
  const data = join(work, name)
  await cp(join(at, 'edit-data', name), data, { recursive: true })
  const { server, open, stop } = await start(data, laterRules)
  const [one, two] = [open(), open()]
  await Promise.all([one.ready(), two.ready()])
  // As JSON, because the order of keys matters.
  check(`${name}: the edits`, JSON.stringify(one.get()), JSON.stringify(afterEdits))
  // Before any edit, which would add the rules again.
  const old = open({ merge: undefined })
  await checkSoon(`${name}: a page without the rules`, () => old.status().outdated, true)

  await Promise.all([
    edit(one, [{ title: '> Our Plan', likes: 4 }]),
    edit(two, [{ title: 'Our Plan!', likes: 5 }]),
  ])
  check(
    `${name}: more edits merge`,
    JSON.stringify((await server.read('board')).state),
    JSON.stringify({ ...afterEdits, title: '> Our Plan!', likes: 6 }),
  )
  await stop()
}

if (make) await attempt('edit-data', write)
else for (const name of ['rested', 'crashed']) await attempt(name, () => read(name))
await rm(work, { recursive: true, force: true })
process.exit()
