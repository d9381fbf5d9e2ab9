// The formats that 430e2c1 added: texts with their history of edits, and the changes of a document's methods.
// `method-data/rested` is the folder of a server that was closed, and `method-data/crashed` a copy from before it saved its state.
//   node method-formats.mjs --package=FOLDER --relay=PROGRAM --in=FOLDER [--modules=FOLDER] [--make=yes]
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

const keep = (data, name) => cp(data, join(at, 'method-data', name), { recursive: true })

const rules = {
  initial: { title: 'Plan', todo: [], done: [], votes: [] },
  merge: {
    title: { kind: 'text' },
    'todo.*.text': { kind: 'text' },
    'done.*.text': { kind: 'text' },
  },
  methodsOnly: ['votes'],
  methods: {
    vote(id, card) {
      return {
        votes: [...this.getProvisionalState().votes, { id, card, user: this.performer.user }],
      }
    },
    append(text) {
      return { title: this.getProvisionalState().title + text }
    },
  },
}
const expected = {
  title: 'Our Plan for 🙂 Monday',
  todo: [{ id: 'b', text: 'two' }],
  done: [{ id: 'a', text: 'one, typed twice' }],
  votes: [{ id: 'v', card: 'a', user: 'ann' }],
}
for (const name of make ? ['rested'] : ['rested', 'crashed']) {
  const data = join(work, name)
  if (!make) {
    await cp(join(at, 'method-data', name), data, { recursive: true })
    execFileSync('chmod', ['-R', 'u+w', data])
  }
  const server = await createServer({
    shared: rules,
    data,
    key,
    history: '3650d',
    authorize: () => ({ sub: 'ann', role: 'write' }),
  })
  const url = `http://127.0.0.1:${(await server.listen(0)).address().port}/conflux`
  const [one, two] = [0, 1].map(() =>
    createShared({
      ...rules,
      conflux,
      room: 'board',
      channel: { url, headers: () => ({}), WebSocket },
    }),
  )
  await Promise.all([one.ready(), two.ready()])
  const settle = async () => {
    await Promise.all([one.settled(), two.settled()])
    await Promise.all([one.node.read(), two.node.read()])
    await new Promise((done) => setTimeout(done, 100))
  }
  if (make) {
    one.set({
      todo: [
        { id: 'a', text: 'one' },
        { id: 'b', text: 'two' },
      ],
    })
    await settle()
    one.set('title', 'Our Plan')
    two.set('title', 'Plan for 🙂')
    one.set('todo', ([a, b]) => [{ ...a, text: 'one, typed' }, b])
    await settle()
    await two.perform('append', [' Monday'])
    await one.perform('vote', ['v', 'a'])
    await settle()
    one.set(({ todo }) => ({ todo: todo.slice(1), done: [todo[0]] }))
    await settle()
    two.set('done', ([a]) => [{ ...a, text: `${a.text} twice` }])
    await settle()
    await keep(data, 'crashed')
  }
  check(`${name}: texts and the results of methods`, one.get(), expected)
  if (!make) {
    one.set('title', `> ${expected.title}`)
    two.set('title', `${expected.title}!`)
    await settle()
    check(`${name}: two more edits merge`, (await server.read('board')).state, {
      ...expected,
      title: `> ${expected.title}!`,
    })
  }
  await Promise.all([one.close(), two.close()])
  await server.close()
  if (make) await keep(data, 'rested')
}
await rm(work, { recursive: true, force: true })
process.exit()
