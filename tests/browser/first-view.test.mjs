// `withFirstView` in React, with a real server and a real cached copy.
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { after, it } from 'node:test'
import { buildSync } from 'esbuild'
import express from 'express'
import { packageDir } from '../node/support.mjs'
import { appServer, siteOf } from '../relay/app-server.mjs'
import { hasCachedCopy } from './cached-copy.mjs'
import { launch, openPage } from './support.mjs'

const browser = await launch()
after(() => browser.close())

const rules = { methods: { add: (it) => it }, reduce: (all = '', it) => all + (it ?? '') }
const shared = {
  initial: { title: '', votes: 0, cards: [], tags: [] },
  merge: { votes: { kind: 'counter' } },
}
const seeded = { title: 'Plan', votes: 5, cards: [{ id: 1, text: 'a' }], tags: ['x'] }

const contents = `import { createElement } from 'react'
  import { createRoot } from 'react-dom/client'
  import * as hooks from './react.js'
  const { useConflux, useNode, useProvisional, useShared, withFirstView } = hooks
  const mount = (App) => createRoot(document.body).render(createElement(App))
  globalThis.seen = []
  globalThis.showNode = async (first) => {
    const { conflux } = await import('/browser.js')
    const rules = { methods: { add: ${rules.methods.add} }, reduce: ${rules.reduce} }
    mount(() => {
      globalThis.node = useNode(() => conflux({ channel: { room: 'text' }, optimistic: true, ...rules }))
      const view = withFirstView(node, first)
      const text = useConflux(view) + '/' + useProvisional(view)
      if (seen.at(-1) !== text) seen.push(text)
      return text
    })
  }
  globalThis.showDocument = async (first) => {
    const { createShared } = await import('/shared.js')
    const onRejected = ({ message }) => seen.push(message)
    globalThis.board = createShared({ room: 'board', onRejected, ...${JSON.stringify(shared)} })
    mount(() => {
      globalThis.keys = {}
      for (const key in first.state) keys[key] = useShared(withFirstView(board, first), key)
      return keys.title[0]
    })
  }`
const [script] = buildSync({
  stdin: { contents, resolveDir: packageDir },
  bundle: true,
  format: 'esm',
  external: ['/browser.js', '/shared.js'],
  write: false,
}).outputFiles

const setUp = async (t) => {
  const server = await appServer(t, {
    methods: undefined,
    reduce: undefined,
    authorize: () => ({ sub: 'ann', role: 'write' }),
    rooms: { text: { ...rules, seed: () => 'a' }, board: { shared, seed: () => seeded } },
  })
  const app = express().use(express.static(packageDir))
  app.get('/', (_, response) =>
    response.send('<body><script type="module" src="page.js"></script>'),
  )
  app.get('/page.js', (_, response) => response.type('js').send(script.text))
  const web = app.listen(0, '127.0.0.1')
  server.attach(web)
  await once(web, 'listening')
  const context = await browser.newContext()
  t.after(() => context.close().then(() => web.close().closeAllConnections()))
  /** Opens a page whose request for `held` waits for `route`. */
  const open = async (show, first, held = '**/token?*') => {
    const page = await openPage(context, siteOf(web))
    let hold
    const asked = new Promise((resolve) => (hold = resolve))
    await page.route(held, (route) => hold(route), { times: 1 })
    await page.evaluate(`${show}(${JSON.stringify(first)})`)
    const shows = (text) => page.waitForFunction((it) => document.body.textContent === it, text)
    return { page, shows, route: await asked }
  }
  return { server, open }
}

/** The browser has "a" in its cache, the server has rendered "ab", and the room has "abc" by now. */
const returnToRoom = async (t, getFirst = (first) => first) => {
  const { server, open } = await setUp(t)
  const earlier = await open('showNode', await server.read('text'))
  await earlier.route.continue()
  await hasCachedCopy(earlier.page)
  await earlier.page.evaluate('node.ready.then(() => node.close())')
  await server.perform('text', 'add', ['b'])
  const first = getFirst(await server.read('text'))
  await server.perform('text', 'add', ['c'])
  const opened = await open('showNode', first)
  await opened.page.waitForFunction('node?.status().hasState')
  assert.equal(await opened.page.evaluate('node.getState()'), 'a')
  return { server, ...opened }
}

it('hides an older cached copy until the node has caught up', async (t) => {
  const { page, route, shows } = await returnToRoom(t)
  await route.continue()
  await shows('abc/abc')
  assert.deepEqual(await page.evaluate('seen'), ['ab/ab', 'abc/abc'])
})

it('shows the cached copy when the node is offline', async (t) => {
  const { page, route, shows } = await returnToRoom(t)
  await page.context().setOffline(true)
  await route.abort()
  await shows('a/a')
})

it('shows a cached copy that is newer', async (t) => {
  const { shows } = await returnToRoom(t, () => ({ state: 'old', index: 1 }))
  await shows('a/a')
})

it('shows pending work at once, and sends nothing of the view', async (t) => {
  const { server, page, route, shows } = await returnToRoom(t, (it) => ({ ...it, state: 'view' }))
  await shows('view/view')
  await page.evaluate("void node.perform('add', ['d'])")
  await shows('a/ad')
  await route.continue()
  await shows('abcd/abcd')
  assert.equal((await server.read('text')).state, 'abcd')
})

it('stays while a node without a cached copy is offline or has pending work', async (t) => {
  const { server, open } = await setUp(t)
  const { page, route } = await open('showNode', await server.read('text'))
  await page.context().setOffline(true)
  await route.abort()
  await page.evaluate("void node.perform('add', ['b'])")
  await page.waitForFunction('/cannot be reached/.test(node.status().reason)')
  assert.deepEqual(await page.evaluate('seen'), ['a/a'])
})

for (const [when, held, isCached] of [
  ['before its engine', '**/sharedengine.js'],
  ['before its state'],
  ['over a cached copy', undefined, true],
]) {
  it(`a document sends only the edits of its first view, ${when}`, (t) =>
    editView(t, held, isCached))
  it(`and also an earlier edit without the view, ${when}`, (t) => editView(t, held, isCached, true))
}

async function editView(t, held, isCached, isEdited = false) {
  const { server, open } = await setUp(t)
  const first = await server.read('board')
  if (isCached) {
    const earlier = await open('showDocument', first)
    await earlier.route.continue()
    await hasCachedCopy(earlier.page)
    await earlier.page.evaluate('board.ready().then(() => board.close())')
  }
  first.index += 100
  first.state.votes = 40
  first.state.cards.push({ id: 2, text: 'deleted since' })
  const { page, route, shows } = await open('showDocument', first, held)
  await shows('Plan')
  if (isCached) await page.waitForFunction('board.status().hasState')
  await page.evaluate((isEdited) => {
    if (isEdited) globalThis.board.set('votes', (votes) => votes + 10)
    const { title, votes, cards, tags } = globalThis.keys
    title[1](`${title[0]}s`)
    // A plain value would replace the earlier edit, as in any document.
    votes[1](isEdited ? (votes) => votes + 1 : votes[0] + 1)
    cards[1]([{ id: 1, text: 'b' }, cards[0][1], { id: 3 }])
    tags[1]([...tags[0], 'y'])
  }, isEdited)
  await shows('Plans')
  await route.continue()
  await page.evaluate('board.ready().then(() => board.node.settled())')
  const expected = {
    title: 'Plans',
    votes: isEdited ? 16 : 6,
    cards: [{ id: 1, text: 'b' }, { id: 3 }],
    tags: ['x', 'y'],
  }
  assert.deepEqual(
    [(await server.read('board')).state, await page.evaluate('seen')],
    [expected, []],
  )
  assert.deepEqual(await page.evaluate('board.get()'), expected)
}
