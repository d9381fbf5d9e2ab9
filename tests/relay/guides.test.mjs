// The guides' examples for `channel: { room }` that need no browser, with a real `createServer`.
import assert from 'node:assert/strict'
import path from 'node:path'
import { it } from 'node:test'
import { pathToFileURL } from 'node:url'
import WebSocket from 'ws'
import { freePort, imported, until } from '../node/support.mjs'
import { answers, block, entry, listening, project, toJs, visitor } from './app-server.mjs'
import { eventually } from './support.mjs'

const recipe = async (page, text) => toJs(await block(page, text))
const load = (cwd, name) => import(pathToFileURL(path.join(cwd, name)).href)

/** Runs a page's code as Ann, with these variables in place of its imports. Returns its `node`. */
const runPage = async (t, site, [page, text], variables) => {
  const server = { url: `${site}/conflux`, headers: { cookie: 'ann' }, WebSocket }
  const conflux = (options) => imported({ ...options, channel: { ...options.channel, ...server } })
  const code = (await recipe(page, text))
    .replace(/^import .*|^export /gm, '')
    .replace('import.meta.hot', 'undefined')
  const scope = { conflux, ...variables }
  const node = new Function(...Object.keys(scope), `${code}; return node`)(...Object.values(scope))
  t.after(() => node.close())
  return node
}

it("a reducer's timer adds to a second outbox, also without users", async (t) => {
  const [{ runEffects }, { serverOnly }] = await Promise.all(
    ['effects.js', 'methods.js'].map(entry),
  )
  const methods = {
    start() {
      return { timers: [{ id: this.performId, endsAt: this.now + 1000 }] }
    },
    timeUp: serverOnly((id) => ({ timers: [], announcements: [{ id }] })),
    announced: serverOnly(() => ({ announcements: [] })),
  }
  const reduce = (state = { timers: [], announcements: [] }, action) => ({ ...state, ...action })
  const announced = []
  const { site } = await listening(t, {
    methods,
    reduce,
    onOpen({ node }) {
      const due = (timer) => timer.endsAt
      runEffects(node, { outbox: (state) => state.timers, due, run() {}, done: 'timeUp' })
      const run = ({ id }) => announced.push(id)
      runEffects(node, { outbox: (state) => state.announcements, run, done: 'announced' })
    },
  })
  const ann = visitor(t, site, 'ann', {}, { reduce })
  await assert.rejects(ann.perform('timeUp', ['a']), { code: 'FORBIDDEN' })
  const { timers } = await ann.perform('start')
  await ann.close()
  await eventually(() => announced.length > 0)
  const bob = visitor(t, site, 'bob', {}, { reduce })
  await bob.ready
  await until([bob], () => bob.getState().announcements.length === 0)
  assert.deepEqual([bob.getState().timers, announced], [[], [timers[0].id]])
})

it('docs/reducers.md joins a room, whose state stays when the connection is lost', async (t) => {
  const methods = { add: (text) => ({ type: 'ADD', text }) }
  const reduce = (state = [], action) => (action ? [...state, action.text] : state)
  const server = await listening(t, { methods, reduce })
  const node = await runPage(t, server.site, ['reducers', 'import.meta.hot'], { methods, reduce })
  assert.equal(node.status().hasState, false)
  await node.perform('add', ['milk'])
  await server.close()
  await until([node], () => !node.status().connected)
  assert.deepEqual([node.status().hasState, node.getState()], [true, ['milk']])
})

it('docs/life-of-a-change.md is right that a user whom `authorize` turns away is not `refused`', async (t) => {
  const node = visitor(t, (await listening(t)).site)
  await eventually(() => node.errors.length > 0)
  const { phase, hasState } = node.status()
  assert.deepEqual([node.errors[0].code, phase, hasState], ['UNAUTHORIZED', 'forming', false])
})

it('docs/reducer-features.md tells a user whom `authorize` denies', async (t) => {
  const { site } = await listening(t, { authorize: ({ headers }) => ({ sub: headers.cookie }) })
  const code = (await recipe('reducer-features', 'UNAUTHORIZED')).replace(/^import .*/gm, '')
  const listen = new Function('node', 'location', 'alert', code)
  for (const [user, expected] of [
    [undefined, '/login.html'],
    ['ann', 'You cannot join this room'],
  ]) {
    const node = visitor(t, site, user)
    const shown = await new Promise((resolve) => listen(node, { assign: resolve }, resolve))
    const { phase, connected, access } = node.status()
    assert.deepEqual([shown, phase, connected, access], [expected, 'forming', false, null])
  }
})

it('docs/reference/documents.md sends typed cursors and reactions', async (t) => {
  const { site } = await listening(t)
  const code = (await recipe('reference/documents', 'type Reaction')).replace(
    /^import .*|^export /gm,
    '',
  )
  const use = new Function('node', `${code}; return { node, point, cursors, react, onReaction }`)
  const [ann, bob] = ['ann', 'bob'].map((user) => use(visitor(t, site, user)))
  await Promise.all([ann.node.ready, bob.node.ready])
  const reaction = new Promise((resolve) => bob.onReaction(resolve))
  ann.react({ emoji: '👏' })
  assert.deepEqual((await reaction).value, { emoji: '👏' })
  ann.point(1, 2)
  await eventually(() => bob.cursors().length > 0)
  assert.deepEqual(bob.cursors(), [{ x: 1, y: 2 }])
})

it('docs/history.md is right that the server can delete the past, and a user cannot', async (t) => {
  const { openHistory } = await entry('history.js')
  let onOpen
  const opened = new Promise((resolve) => (onOpen = resolve))
  const server = await listening(t, {
    relayArgs: ['--history', '30'],
    onOpen,
    authorize: () => ({ sub: 'ann', role: 'write', claims: { history: true } }),
  })
  const node = visitor(t, server.site, 'ann')
  for (const word of ['secret', 'private', 'later']) await node.perform('append', [word])
  const history = await openHistory(node)
  t.after(() => history.close())
  const { index } = (await history.entries()).at(-1)
  await assert.rejects(history.forget(index), { code: 'FORBIDDEN' })

  const onServer = await openHistory((await opened).node)
  t.after(() => onServer.close())
  await onServer.forget((await history.entries()).at(-2).index)
  const actions = async () => (await history.entries()).map(({ action }) => action)
  assert.deepEqual(await actions(), ['private', 'later'])
  await onServer.goTo(index)
  assert.deepEqual(onServer.getState(), ['secret', 'private', 'later'])

  const deleted = await server.fetch(`/api/rooms/r/history?before=${index}`, { method: 'DELETE' })
  assert.equal(deleted.status, 200)
  assert.deepEqual(await actions(), ['later'])
})

it('docs/backend.md publishes once, and only for a user whom the database allows', async (t) => {
  const cwd = project({
    'a.js': await recipe('backend', '// publishing.ts'),
    'accounts.js': `export const userOf = ({ headers }) => ({ sub: headers.cookie })
      export const mayPublish = async ({ sub }) => sub === 'ann'`,
  })
  const publish = (await entry('methods.js')).serverOnly(function () {
    return this.performer.claims.sub
  })
  const [server, port] = [await listening(t, { methods: { publish } }), await freePort()]
  const web = (await load(cwd, 'a.js')).publishing(server).listen(port, '127.0.0.1')
  t.after(() => web.close().closeAllConnections())
  const url = `http://127.0.0.1:${port}/api/documents/r/publish`
  await answers(url)
  const post = async (cookie) =>
    (await fetch(url, { method: 'POST', headers: { cookie, 'idempotency-key': 'a' } })).status
  assert.deepEqual([await post('bob'), await post('ann'), await post('ann')], [403, 204, 204])
  assert.deepEqual((await server.read('r')).state, ['ann'])
})
