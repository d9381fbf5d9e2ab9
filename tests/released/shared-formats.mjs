// The formats that 802b3c9 added: documents of `createShared` with every kind of rule, states that
// were saved at rest, and sealed values. `shared-data/rested` is the folder of a server that was
// closed, and `shared-data/crashed` a copy from before it saved the last edits.
//   node shared-formats.mjs --package=FOLDER --relay=PROGRAM --in=FOLDER [--modules=FOLDER] [--make=yes]
// Exits with 1 if something is missing.
import { execFileSync } from 'node:child_process'
import { cp, mkdtemp, rm, symlink } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { pathToFileURL } from 'node:url'
import { WebSocket, arguments_, check, key, load } from './common.mjs'

const { package: source, relay: program, in: at, make, modules = process.cwd() } = arguments_
process.env.CONFLUX_RELAY = program
const work = await mkdtemp(join(tmpdir(), 'conflux-fixtures-'))
const folder = join(work, 'package')
await cp(source, folder, { recursive: true })
await symlink(resolve(modules, 'node_modules'), join(work, 'node_modules'), 'junction')
const conflux = await load(folder)
const [{ createShared }, { createServer }] = await Promise.all(
  ['shared', 'server'].map((name) => import(pathToFileURL(join(folder, `${name}.js`)))),
)

const serve = async (name, options) => {
  const data = join(work, name)
  if (!make) {
    await cp(join(at, 'shared-data', name), data, { recursive: true })
    execFileSync('chmod', ['-R', 'u+w', data])
  }
  const server = await createServer({
    ...options,
    data,
    key,
    authorize: () => ({ sub: 'ann', name: 'Ann', role: 'write' }),
  })
  return {
    server,
    data,
    url: `http://127.0.0.1:${(await server.listen(0)).address().port}/conflux`,
  }
}
const keep = (data, name) => cp(data, join(at, 'shared-data', name), { recursive: true })

const rules = {
  initial: {
    title: 'Untouched',
    likes: 0,
    steps: [0, 0, 0],
    cards: [],
    stroke: [],
    due: null,
    tags: new Set(),
    seats: new Map(),
  },
  merge: {
    likes: { kind: 'counter' },
    steps: { kind: 'positional' },
    stroke: { kind: 'whole' },
    due: { kind: 'date' },
    tags: { kind: 'set' },
    seats: { kind: 'map' },
  },
}
const points = (count) => Array.from({ length: count }, (_, i) => [i, i * i])
const expected = {
  title: 'Untouched',
  likes: 3,
  steps: [1, 0, 2],
  cards: [
    { id: 'b', text: 'two' },
    { id: 'a', text: 'edited' },
  ],
  stroke: points(201),
  due: new Date(1e12),
  tags: new Set(['x']),
  seats: new Map([[5, 'Ann']]),
}
for (const name of make ? ['rested'] : ['rested', 'crashed']) {
  const { server, data, url } = await serve(name, { shared: rules })
  const board = createShared({ ...rules, conflux, room: 'board', channel: { url, WebSocket } })
  await board.ready()
  const edit = async (changes) => {
    board.set(changes)
    await board.node.settled()
  }
  if (make) {
    await edit({
      likes: 1,
      steps: [1, 0, 0],
      cards: [
        { id: 'a', text: 'one' },
        { id: 'b', text: 'two' },
      ],
      stroke: points(200),
    })
    await new Promise((done) => setTimeout(done, 2500))
    await edit(({ cards }) => ({
      likes: 3,
      steps: [1, 0, 2],
      cards: [cards[1], { ...cards[0], text: 'edited' }],
      stroke: points(201),
    }))
    await edit({ due: expected.due, tags: expected.tags, seats: expected.seats })
    await keep(data, 'crashed')
  }
  check(`${name}: a document`, board.get(), expected)
  if (!make) {
    await edit(({ likes, cards }) => ({ likes: likes + 1, cards: cards.slice(1) }))
    check(`${name}: one more change`, (await server.read('board')).state, {
      ...expected,
      likes: 4,
      cards: expected.cards.slice(1),
    })
  }
  await board.close()
  await server.close()
  if (make) await keep(data, 'rested')
}

const { server, data } = await serve('sealed', {
  sealKeys: ['0123456789abcdef'.repeat(4)],
  methods: {
    hide(value) {
      return { secret: this.seal(value, 'the place') }
    },
  },
  reduce: (state = {}, action) => action ?? state,
  view: ({ secret }, _user, { unseal }) => unseal(secret, 'the place'),
})
if (make) await server.perform('game', 'hide', [{ cards: ['ace', 7] }])
check('a sealed value', (await server.read('game', { as: { sub: 'ann' } })).view, {
  cards: ['ace', 7],
})
await server.close()
if (make) await keep(data, 'sealed')
await rm(work, { recursive: true, force: true })
process.exit()
