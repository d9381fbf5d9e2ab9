// Each cause in "Find out why a change vanished" of docs/operations.md, with that section's hook.
// A page that closes while disconnected needs a browser: see browser/own-server.test.mjs.
import assert from 'node:assert/strict'
import path from 'node:path'
import { it } from 'node:test'
import WebSocket from 'ws'
import { openBoard } from '../node/deploy-pages.mjs'
import { concurrently } from '../node/documents.mjs'
import { appServer, block } from './app-server.mjs'
import { serveDocument } from './document-recipes.mjs'
import { eventually, folderWith, program, run } from './support.mjs'

const hookFor = new Function('console', `return { ${await block('operations', 'onPerform')} }`)
const CARD = { id: 'a7', text: 'Milk', color: 'blue', tags: [] }
const rules = {
  initial: { cards: [] },
  merge: { 'cards.*.text': { kind: 'text' } },
  methods: { reset: () => ({ cards: [CARD] }) },
  validate: (change, state, performer, { cards }) => cards[0]?.color !== 'red' || 'Not red',
}
const edit = (page, fields) => page.set('cards', ([card]) => [{ ...card, ...fields }])

/** `lines()` has the hook's lines about the card, and `relay` runs a room command. */
const setUp = async (t) => {
  t.mock.method(console, 'warn', () => {})
  const [data, logged] = [folderWith(), []]
  const options = {
    data,
    shared: rules,
    seed: () => ({ cards: [CARD] }),
    authorize: ({ headers: { cookie: sub } }) => ({
      sub,
      name: sub,
      role: sub === 'reader' ? 'read' : 'write',
    }),
    ...hookFor({ log: (line) => logged.push(line) }),
  }
  const server = await serveDocument(t, options)
  const open = async (cookie) => {
    const codes = []
    const channel = { url: `${server.site}/conflux`, headers: { cookie }, WebSocket }
    const onRejected = ({ code }) => codes.push(code)
    const page = openBoard(t, { ...rules, room: 'r', channel, onRejected })
    await page.ready()
    return Object.assign(page, { codes })
  }
  const summary = ({ user, method, paths, error = 'ok' }) =>
    `${user} ${method} ${paths.map((it) => it.join('.'))} ${error}`
  const lines = () => logged.filter((it) => it.includes('a7')).map((it) => summary(JSON.parse(it)))
  const relay = (...args) => run(program, ['room', ...args, '--data', data])
  const roomLog = async () =>
    (await relay('log', 'r'))
      .split('\n')
      .filter(Boolean)
      .map((line) => {
        const [, , user, action] = line.split('\t')
        return { user, ...JSON.parse(action) }
      })
  return { server, options, open, lines, relay, roomLog }
}

it('`validate` has refused it', async (t) => {
  const { open, lines, roomLog } = await setUp(t)
  const bob = await open('bob')
  edit(bob, { color: 'red' })
  await bob.settled()
  assert.deepEqual([bob.codes, lines()], [['REJECTED'], ['bob dispatch cards.a7.color Not red']])
  assert.deepEqual(await roomLog(), [])
})

for (const [key, value, changed, codes] of [
  ['text', 'Milk!', 'text', ['SYNC_CONFLICT']],
  ['tags', [{ id: 't' }], 'tags.t', ['SYNC_CONFLICT']],
  ['color', 'green', 'color', []],
]) {
  it(`somebody has deleted the card whose \`${key}\` it edits, and undone that`, async (t) => {
    const { open, lines, roomLog } = await setUp(t)
    const [ann, bob] = [await open('ann'), await open('bob')]
    await concurrently(ann, bob, () => [ann.set('cards', []), edit(bob, { [key]: value })])
    ann.undo()
    await ann.settled()
    assert.deepEqual([ann.get().cards, bob.codes], [[CARD], codes])
    const whole = 'ann dispatch cards.a7 ok'
    assert.deepEqual(lines(), [whole, `bob dispatch cards.a7.${changed} ok`, whole])
    const [, lost, undo] = await roomLog()
    assert.deepEqual([lost.user, undo.user, undo.label], ['bob', 'ann', '@@conflux/undo'])
    if (key === 'text') assert.equal(lost.dropped[0].value, '!')
  })
}

for (const [cause, replace, line] of [
  ['edit', ({ ann }) => edit(ann, { color: 'blue' }), 'ann dispatch'],
  ['method', ({ ann }) => ann.perform('reset'), 'ann reset'],
  ['undo', ({ bob }) => bob.undo(), 'bob dispatch'],
  ['restore', ({ ann }) => ann.set('cards', structuredClone([CARD])), 'ann dispatch'],
]) {
  it(`a later ${cause} has replaced it`, async (t) => {
    const { open, lines } = await setUp(t)
    const [ann, bob] = [await open('ann'), await open('bob')]
    edit(bob, { color: 'green' })
    await eventually(() => ann.get().cards[0].color === 'green')
    await replace({ ann, bob })
    await Promise.all([ann.settled(), bob.settled()])
    await eventually(() => bob.get().cards[0].color === 'blue')
    assert.deepEqual(lines(), ['bob dispatch cards.a7.color ok', `${line} cards.a7.color ok`])
    assert.deepEqual(bob.codes, [])
  })
}

it('an operator has restored the room', async (t) => {
  const { open, lines, relay } = await setUp(t)
  const [bob, file, events] = [await open('bob'), path.join(folderWith(), 'r.room'), []]
  bob.node.on('error', ({ code }) => events.push(code))
  await relay('export', 'r', file)
  edit(bob, { color: 'green' })
  await bob.settled()
  await relay('import', '--replace', file)
  await eventually(() => bob.get().cards[0]?.color === 'blue')
  assert.deepEqual([bob.codes, lines()], [[], ['bob dispatch cards.a7.color ok']])
  assert.ok(events.includes('ROOM_ROLLED_BACK'), `${events}`)
})

it('a reader has made it', async (t) => {
  const { open, lines, roomLog } = await setUp(t)
  const reader = await open('reader')
  edit(reader, { color: 'green' })
  await reader.settled()
  assert.deepEqual([reader.codes, lines(), await roomLog()], [['FORBIDDEN'], [], []])
})

it('an outdated page has made it', async (t) => {
  const { server, options, open, lines, roomLog } = await setUp(t)
  const bob = await open('bob')
  await server.close()
  edit(bob, { color: 'green' })
  const shared = { ...rules, version: 2 }
  const next = await appServer(t, { ...options, methods: undefined, reduce: undefined, shared })
  await next.listen(Number(new URL(server.site).port))
  bob.node.reconnect()
  await bob.settled()
  assert.deepEqual([bob.codes, lines(), await roomLog()], [['OUTDATED'], [], []])
})
