// A returning user works on a server-rendered page, while the browser has an older copy of the room.
import assert from 'node:assert/strict'
import { once } from 'node:events'
import path from 'node:path'
import { after, it } from 'node:test'
import express from 'express'
import { packageDir } from '../node/support.mjs'
import { appServer, siteOf } from '../relay/app-server.mjs'
import { bundlePage } from './bundle-page.mjs'
import { hasCachedCopy } from './cached-copy.mjs'
import { eventually, launch, openContext, openPage } from './support.mjs'

const browser = await launch()
after(() => browser.close())

const script = await bundlePage(path.join(import.meta.dirname, 'first-view/page.js'))
const RULES = `{
  initial: { todos: [], title: '', tags: [] },
  merge: { title: { kind: 'text' } },
  methods: {
    put: (changes) => changes,
    tick(id) {
      const { todos } = this.getProvisionalState()
      if (!todos.some((it) => it.id === id)) return new Error('no such item')
      return { todos: todos.map((it) => (it.id === id ? { ...it, done: true } : it)) }
    },
    add() {
      return { todos: [...this.getProvisionalState().todos, { id: this.performId }] }
    },
  },
}`
const todosOf = (...ids) => ids.map((id) => ({ id }))
const CACHED = { todos: todosOf('milk', 'deleted'), title: 'old list', tags: ['a', 'b'] }
const RENDERED = { todos: todosOf('milk', 'eggs'), title: 'the shop list', tags: ['b', 'c', 'd'] }

/** Requests wait at a gate until it is opened. */
const createGate = () => {
  let open
  return Object.assign(new Promise((resolve) => (open = resolve)), { open })
}

/** The browser has `CACHED`, the page shows `RENDERED`, and somebody has added "tea" since. */
const returnToPage = async (t, { framework = 'react', isCached = true, earlier, keys } = {}) => {
  const server = await appServer(t, {
    methods: undefined,
    reduce: undefined,
    authorize: () => ({ sub: 'ann', role: 'write' }),
    shared: new Function(`return ${RULES}`)(),
    seed: () => CACHED,
  })
  let [engine, token] = []
  const web = express()
    .get('/conflux-wasm/sharedengine.js', async (_, __, next) => next(await engine))
    .use('/conflux-wasm', express.static(packageDir))
    .get('/page.js', (_, response) => response.type('js').send(script))
    .get('/', (_, response) => response.send('<!doctype html><body>'))
    .listen(0, '127.0.0.1')
  server.attach(web)
  await once(web, 'listening')
  const context = await openContext(t, browser)
  t.after(() => web.close().closeAllConnections())
  let isOnline = true
  await context.route('**/token?*', async (route) => {
    await token
    await (isOnline ? route.continue() : route.abort())
  })
  const open = async () => {
    const page = await openPage(context, siteOf(web))
    await page.evaluate(`import('/page.js').then(() => openBoard(${RULES}))`)
    return page
  }
  if (isCached) {
    const page = await open()
    await page.evaluate('board.ready()')
    await hasCachedCopy(page)
    if (earlier) await page.evaluate(`board.node.simulate({ isolated: true }); ${earlier}`)
    await page.evaluate('Promise.resolve().then(() => board.node.close())')
  }
  await server.perform('board', 'put', [RENDERED])
  const first = await server.read('board')
  if (keys) first.state = Object.fromEntries(keys.map((key) => [key, first.state[key]]))
  await server.perform('board', 'put', [{ todos: todosOf('tea', 'milk', 'eggs') }])

  ;[engine, token] = [createGate(), createGate()]
  const page = await open()
  await page.evaluate(`mount('${framework}', (first = ${JSON.stringify(first)}))`)
  const shows = (text) => eventually(page, `seen.at(-1) === '${text}'`)
  await shows('milk,eggs')
  return {
    page,
    shows,
    server,
    async loadEngine() {
      engine.open()
      await eventually(page, isCached ? 'board.node?.status().hasState' : 'Boolean(board.node)')
    },
    async goOffline() {
      isOnline = false
      token.open()
      await eventually(page, '/cannot be reached/.test(board.node.status().reason)')
    },
    /** Resolves with all that the page has shown. */
    async connect() {
      isOnline = true
      token.open()
      await page.evaluate('board.ready().then(() => board.settled())')
      assert.deepEqual(await page.evaluate('rejected'), [])
      assert.deepEqual(await page.evaluate('board.get()'), (await server.read('board')).state)
      await eventually(page, "seen.at(-1).startsWith('tea')")
      return page.evaluate('seen')
    },
  }
}

const TICKED = ['milk,eggs', 'milk,eggs!', 'tea,milk,eggs!']

for (const framework of ['react', 'vue', 'svelte', 'solid'])
  for (const [name, click] of Object.entries({
    'a hook': `clicks.${framework}()`,
    "the document's set": "board.set('todos', tickLast)",
    'a method': "void board.perform('tick', ['eggs'])",
  }))
    it(`${framework}: a click with ${name} before the engine stays on the view`, async (t) => {
      const { page, shows, loadEngine, connect } = await returnToPage(t, { framework })
      await page.evaluate(click)
      if (name !== 'a method') await shows('milk,eggs!')
      await loadEngine()
      await shows('milk,eggs!')
      assert.deepEqual(await connect(), TICKED)
    })

it("on a first visit, a method's new item shows on the view, and can be edited", async (t) => {
  const { page, loadEngine, connect } = await returnToPage(t, { isCached: false })
  await page.evaluate("void board.perform('add')")
  await loadEngine()
  await eventually(page, 'seen.length === 2')
  await page.evaluate('clicks.react()')
  const id = await page.evaluate('board.get().todos[2].id')
  const shown = ['milk,eggs', `milk,eggs,${id}`, `milk,eggs,${id}!`, `tea,milk,eggs,${id}!`]
  assert.deepEqual(await connect(), shown)
})

it('offline, an edited view stays, and takes more work', async (t) => {
  const { page, shows, server, loadEngine, goOffline, connect } = await returnToPage(t)
  const type = (from, to) =>
    page.evaluate(`board.set('title', (title) => title.replace('${from}', '${to}'))`)
  await page.evaluate('clicks.react()')
  await type('shop', 'shops')
  await loadEngine()
  await type('shops', 'shopsX')
  await goOffline()
  await type('X', ' X')
  await type('list', 'list!')
  await page.evaluate("board.set('tags', (tags) => [...tags, 'e'])")
  await page.evaluate("void board.perform('tick', ['milk'])")
  await shows('milk!,eggs!')
  assert.deepEqual(await connect(), [...TICKED.slice(0, 2), 'milk!,eggs!', 'tea,milk!,eggs!'])
  const { title, tags } = (await server.read('board')).state
  assert.deepEqual([title, tags], ['the shops X list!', ['b', 'c', 'd', 'e']])
})

it('a bound field keeps the rendered text and the typing, while the engine loads', async (t) => {
  const { page, server, loadEngine, goOffline, connect } = await returnToPage(t)
  await page.evaluate(
    "bindText(document.body.appendChild(document.createElement('input')), withFirstView(board, first), 'title')",
  )
  await page.focus('input')
  await page.keyboard.press('Home')
  for (const [step, text] of [
    [() => {}, 'See '],
    [loadEngine, 'all '],
    [goOffline, 'of '],
  ]) {
    await step()
    await page.keyboard.type(text)
  }
  assert.equal(await page.inputValue('input'), 'See all of the shop list')
  await connect()
  assert.equal((await server.read('board')).state.title, 'See all of the shop list')
})

it('a held gesture on the view is sent as its difference from the view', async (t) => {
  const { page, shows, loadEngine, connect } = await returnToPage(t)
  await page.evaluate("end = board.gesture({ hold: true }); board.set('todos', tickLast)")
  await shows('milk,eggs!')
  await loadEngine()
  await page.evaluate('end()')
  assert.deepEqual(await connect(), TICKED)
})

it('offline, an untouched view gives way to the cached copy', async (t) => {
  const { shows, loadEngine, goOffline } = await returnToPage(t)
  await loadEngine()
  await goOffline()
  await shows('milk,deleted')
})

it('offline, an undo is shown', async (t) => {
  const { page, shows, loadEngine, goOffline } = await returnToPage(t)
  await page.evaluate("board.set('todos', (todos) => [...todos, { id: 'jam' }])")
  await loadEngine()
  await goOffline()
  await shows('milk,eggs,jam')
  await page.evaluate('void board.undo()')
  await shows('milk,deleted')
})

const earlier = "board.set('todos', ([milk, ...rest]) => [{ ...milk, done: true }, ...rest])"

it("after a click, an earlier visit's work appears with the room's state", async (t) => {
  const { page, loadEngine, connect } = await returnToPage(t, { earlier })
  await page.evaluate('clicks.react()')
  await loadEngine()
  assert.deepEqual(await connect(), [...TICKED.slice(0, 2), 'tea,milk!,eggs!'])
})

it("after a click, an earlier visit's work appears when the page is offline", async (t) => {
  const { page, shows, loadEngine, goOffline, connect } = await returnToPage(t, { earlier })
  await page.evaluate('clicks.react()')
  await loadEngine()
  await goOffline()
  await shows('milk!,deleted')
  assert.equal((await connect()).at(-1), 'tea,milk!,eggs!')
})

it("without a click, an earlier visit's work appears at once", async (t) => {
  const { shows, loadEngine } = await returnToPage(t, { earlier })
  await loadEngine()
  await shows('milk!,deleted')
})

it('keys that the server has not rendered come from the cached copy', async (t) => {
  const { page, server, loadEngine, connect } = await returnToPage(t, { keys: ['todos'] })
  await page.evaluate('clicks.react()')
  await loadEngine()
  assert.equal(await page.evaluate('board.get().title'), CACHED.title)
  await page.evaluate("board.set('title', (title) => `${title}!`)")
  assert.equal(await page.evaluate('board.get().title'), `${CACHED.title}!`)
  assert.deepEqual(await connect(), TICKED)
  assert.equal((await server.read('board')).state.title, `${RENDERED.title}!`)
})

it('a second view adds its keys, and replaces no edit', async (t) => {
  const { page, loadEngine, connect } = await returnToPage(t, { keys: ['todos'] })
  await page.evaluate('clicks.react()')
  const second = "{ index: first.index + 1, state: { ...first.state, title: 'second' } }"
  assert.equal(await page.evaluate(`withFirstView(board, ${second}).get().title`), 'second')
  await loadEngine()
  assert.deepEqual(await connect(), TICKED)
})
