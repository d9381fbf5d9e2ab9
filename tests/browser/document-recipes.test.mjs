// The document recipes of rooms.md, life-of-a-change.md, presence.md, undo.md, testing.md and
// reference/documents.md, as they are written, with a real server.
/* global alerts, board, recipe */
import assert from 'node:assert/strict'
import path from 'node:path'
import { after, it } from 'node:test'
import { build } from 'esbuild'
import { packageDir } from '../node/support.mjs'
import { appServer, block, siteOf } from '../relay/app-server.mjs'
import { hasCachedCopy } from './cached-copy.mjs'
import { startConnection } from './connection.mjs'
import { serve } from './static.mjs'
import {
  closePage,
  eventually,
  launch,
  openContext,
  openInsecure,
  openPage,
  unlocked,
} from './support.mjs'

const browser = await launch()
after(() => browser.close())

const code = (page, text) => block(page, text, 'jsx?|ts')
const BOARD = await code('life-of-a-change', '// board.js')
const TABS = BOARD.replace('room:', 'name:')

/** The recipes expect their server at the page's origin, so these modules add its address. */
const WITH_ADDRESS = {
  'conflux-wasm/shared': `import * as real from '/shared.js'
    export const { avatars, cursors } = real
    export const createShared = (options) =>
      (globalThis.board = real.createShared({ ...options, ...(options.room && { channel: { url } }) }))`,
  'conflux-wasm/background': `import * as real from '/background.js'
    export const { logout, pendingInBackground } = real
    export const listUnsent = (conflux, owner) => real.listUnsent(conflux, { ...owner, url: url.replace('http', 'ws') + '/ws' })`,
  'conflux-wasm': "export { default } from '/browser.js'",
  'conflux-wasm/devtools': "export * from '/devtools.js'",
}

/** Bundles modules, which are given by their import path. The exports of `main` become `recipe`. */
const bundle = async (given) => {
  const modules = { ...WITH_ADDRESS, ...given }
  const setup = ({ onResolve, onLoad }) => {
    onResolve({ filter: /./ }, ({ path: name }) => {
      if (name in modules) return { path: name, namespace: 'recipe' }
      return name.startsWith('/') ? { external: true } : undefined
    })
    onLoad({ filter: /./, namespace: 'recipe' }, ({ path: name }) => ({
      contents: modules[name],
      loader: 'tsx',
      resolveDir: path.resolve('.'),
    }))
  }
  const { outputFiles } = await build({
    stdin: { contents: "import * as recipe from 'main'; globalThis.recipe = recipe" },
    alias: { 'conflux-wasm/react': path.join(packageDir, 'react.js') },
    nodePaths: [path.resolve('node_modules')],
    define: { 'import.meta.env.DEV': 'true' },
    plugins: [{ name: 'recipes', setup }],
    jsx: 'automatic',
    bundle: true,
    format: 'esm',
    write: false,
  })
  return outputFiles[0].text
}

const rendering = (component, element) => `${component}
  import { createRoot } from 'react-dom/client'
  createRoot(document.querySelector('main')).render(${element})`

/** Serves the modules as a page. With `options`, it also starts a server that has them. */
const setUp = async (t, modules, options) => {
  let url = ''
  const html = () => `<!doctype html><header></header><main></main>
    <script>var url = '${url}', alerts = []; alert = (text) => alerts.push(text)</script>
    <script type="module" src="app.js"></script>`
  const routes = { '/': html, '/blank.html': html, '/app.js': await bundle(modules) }
  const origin = await serve(t, packageDir, routes)
  const server =
    options &&
    (await appServer(t, {
      methods: undefined,
      reduce: undefined,
      shared: { initial: { cards: [] } },
      allowOrigins: [origin],
      authorize: () => ({ sub: 'ann', role: 'write' }),
      ...options,
    }))
  const connection = server && (await startConnection(t, siteOf(await server.listen(0))))
  url = `${connection?.origin}/conflux`
  const context = await openContext(t, browser)
  const open = async (profile = context) => {
    const page = await openPage(profile, origin)
    await page.waitForFunction('globalThis.recipe')
    return page
  }
  return { open, origin, context, server, connection }
}

const shows = (page, text) =>
  page.waitForFunction((text) => document.body.innerText.includes(text), text)
const addCard = (page, id) =>
  page.evaluate((id) => board.set('cards', (cards) => [...cards, { id, text: id }]), id)
const saved = (page) => page.evaluate('board.ready().then(board.settled)')
const alerted = async (page) => (await page.waitForFunction('alerts[0]')).jsonValue()
const disconnect = async (page, connection) => {
  connection.set('down')
  await page.waitForFunction('!board.status().connected')
}
const stored = (page) =>
  page.evaluate("board.loaded().then((it) => it[Symbol.for('conflux.context')].journals.stored())")

const LOADING = rendering(await code('life-of-a-change', '// App.jsx'), '<App />')

it('life-of-a-change.md never shows an empty list, and says when the page is outdated or stopped', async (t) => {
  const versioned = TABS.replace('initial:', 'version: +localStorage.version || 1, initial:')
  const { open } = await setUp(t, { './board.js': versioned, main: LOADING })
  const page = await open()
  await addCard(page, 'milk')
  await saved(page)
  await page.addInitScript(() => {
    const look = () => (globalThis.wasEmpty ||= Boolean(document.querySelector('ul:empty')))
    new MutationObserver(look).observe(document, { subtree: true, childList: true })
  })
  await page.reload()
  await shows(page, 'milk')
  assert.equal(await page.evaluate('wasEmpty'), false)

  await page.evaluate('localStorage.version = 2')
  const [newer, other] = [await open(), await open()]
  await shows(page, 'Please reload')
  await closePage(page)
  await shows(newer, 'milk')
  await other.evaluate('board.loaded().then((node) => node.destroy())')
  await shows(newer, 'cannot be opened')
})

it('reference/documents.md shows a shared link before the engine has loaded', async (t) => {
  const modules = { './board.js': await code('reference/documents', 'firstView'), main: LOADING }
  const seed = () => ({ cards: [{ id: 'a', text: 'milk' }] })
  const { open, context, server } = await setUp(t, modules, { seed })
  await server.read('board')
  await context.route('**/*.wasm', () => {})
  await shows(await open(), 'milk')
})

it('life-of-a-change.md shows a message without the engine, and on plain HTTP', async (t) => {
  const { origin, context } = await setUp(t, { './board.js': TABS, main: LOADING })
  await context.route('**/*.wasm', (route) => route.abort())
  // The document also reports its error as an uncaught one.
  const withoutEngine = await context.newPage()
  await withoutEngine.goto(origin)
  for (const [page, expected] of [
    [withoutEngine, 'CANNOT_LOAD'],
    [await openInsecure(t, origin), 'UNSUPPORTED'],
  ]) {
    await shows(page, 'cannot be opened')
    assert.equal(await page.evaluate('board.status().error.code'), expected)
  }
})

it('rooms.md and reducer-features.md show an outage, a denial and a deleted room', async (t) => {
  let [sub, role] = ['ann']
  const main = `${rendering(await code('rooms', '// Connection.jsx'), '<Connection />')}
    board.loaded().then((node) => { ${await code('reducer-features', 'UNAUTHORIZED')} })`
  const { open, connection, server } = await setUp(
    t,
    { './board.js': await code('rooms', '// board.js'), main },
    { authorize: () => ({ sub, role }) },
  )
  const page = await open()
  await shows(page, 'You cannot open this board')
  assert.equal(await alerted(page), 'You cannot join this room')
  sub = undefined
  await page.route('**/login.html', (route) => route.fulfill({ status: 204 }))
  await page.evaluate('board.node.reconnect()')
  await shows(page, 'Log in')
  sub = 'ann'
  role = 'write'
  await page.evaluate('board.node.reconnect()')
  await shows(page, 'Online')
  connection.set('down')
  await shows(page, 'Offline')
  await addCard(page, 'milk')
  connection.set('up')
  await shows(page, 'Online')
  await saved(page)
  assert.equal((await server.read('board')).state.cards.length, 1)
  await server.fetch('/api/rooms/board', { method: 'DELETE' })
  await shows(page, 'no longer available')
})

it('life-of-a-change.md shows an edit at once, shares a slider, and reports a rejection', async (t) => {
  const player = await code('life-of-a-change', '// player.ts')
  const { open } = await setUp(t, {
    './player.js': player.replace('console.log(', 'globalThis.first = ('),
    main: rendering(await code('life-of-a-change', '// Speed.jsx'), '<Speed />'),
  })
  const [page, other] = [await open(), await open()]
  assert.equal(await page.evaluate('first'), 2)
  for (const each of [page, other]) await saved(each)
  await page.fill('input', '40')
  await other.waitForFunction("document.querySelector('input').value === '40'")
  await page.evaluate("alerts.length = 0, void board.perform('setVolume', [11])")
  assert.equal(await alerted(page), 'Too loud')
})

it('life-of-a-change.md counts unsaved changes, also of other rooms, and reports a stored one', async (t) => {
  const main = rendering(await code('life-of-a-change', '// Saved.jsx'), '<Saved />')
  const board = BOARD.replace("room: 'board'", "room: localStorage.room ?? 'board'")
  const validate = (_change, _state, _performer, { cards }) => cards.length < 2 || 'Only one card'
  const { open, connection } = await setUp(
    t,
    { './board.js': board, main },
    { shared: { initial: { cards: [] }, validate } },
  )
  const page = await open()
  const visit = async (room) => {
    await page.evaluate((room) => localStorage.setItem('room', room), room)
    await page.reload()
  }
  await saved(page)
  await disconnect(page, connection)
  for (const id of ['a', 'b']) await addCard(page, id)
  await shows(page, '2 unsaved')
  await stored(page)

  await visit('other')
  connection.set('up')
  await page.waitForFunction('globalThis.board?.status().connected')
  await shows(page, '2 unsaved')
  await visit('board')
  assert.equal(await alerted(page), 'Only one card')
  await shows(page, 'Saved')
  assert.equal(await page.evaluate('board.get().cards.length'), 1)
})

it('life-of-a-change.md gives back what was typed and added offline, until the user closes it', async (t) => {
  const shared = { initial: { cards: [] }, merge: { 'cards.*.text': { kind: 'text' } } }
  const modules = {
    './board.js': BOARD.replace('initial:', `merge: ${JSON.stringify(shared.merge)}, initial:`),
    main: rendering(await code('life-of-a-change', '// Unsaved.jsx'), '<Unsaved />'),
  }
  let isLocked = false
  const { open, connection } = await setUp(t, modules, {
    shared: { ...shared, validate: () => !isLocked },
  })
  const page = await open()
  await page.evaluate('board.ready()')
  await addCard(page, 'Milk')
  await saved(page)
  await hasCachedCopy(page)
  await disconnect(page, connection)
  isLocked = true
  await page.evaluate("board.set('cards', [{ id: 'Milk', text: 'Milk and eggs' }])")
  await addCard(page, 'Tea')
  await stored(page)
  await page.reload()
  await page.waitForFunction('globalThis.board?.get().cards.length === 2')
  connection.set('up')
  await saved(page)

  await page.reload()
  const other = await open()
  for (const each of [page, other])
    await each.waitForFunction(
      "document.querySelector('textarea')?.value === 'Milk and eggs\\nTea'",
    )
  await page.click('text=Close')
  for (const each of [page, other]) await each.waitForSelector('aside', { state: 'detached' })
})

const SEATS = `{
  initial: { taken: [] },
  methods: {
    book(seat) {
      const { taken } = this.getState()
      return taken.includes(seat) ? new Error('Seat ' + seat + ' is taken') : { taken: [...taken, seat] }
    },
  },
}`

/** An app with the recipe of "Sending unsent work", and a server that has its rules. */
const setUpSeats = async (t) => {
  const boards = `import { createShared } from 'conflux-wasm/shared'
    export const openBoard = (room = 'seats') =>
      createShared({ ...${SEATS}, room, onRejected: (error) => alert(error.message) })`
  const main = `${await code('reference/documents', '// send-all.js')}\nexport { openBoard }`
  return setUp(t, { './boards.js': boards, main }, { shared: new Function(`return ${SEATS}`)() })
}

it('reference/documents.md sends the offline work of rooms that the user does not open again', async (t) => {
  const { open, connection, server } = await setUpSeats(t)
  const page = await open()
  await page.evaluate('recipe.openBoard().ready()')
  await hasCachedCopy(page)
  await disconnect(page, connection)
  await page.evaluate("['7', '8'].forEach((seat) => board.perform('book', [seat]))")
  await stored(page)
  await closePage(page)
  connection.set('up')
  await server.perform('seats', 'book', ['7'])

  const next = await open()
  await unlocked(next)
  await next.evaluate('recipe.sendAll()')
  assert.deepEqual((await server.read('seats')).state.taken, ['7', '8'])
  assert.equal(await alerted(next), 'Seat 7 is taken')
})

it('life-of-a-change.md is right that users can edit a room that was created offline', async (t) => {
  const { open, connection, server } = await setUpSeats(t)
  connection.set('down')
  const page = await open()
  await page.evaluate("recipe.openBoard('new').set({ taken: ['1'], title: 'Train' })")
  await stored(page)
  await closePage(page)

  const next = await open()
  await unlocked(next)
  await next.evaluate("void recipe.openBoard('new')")
  await next.waitForFunction("board.get().title === 'Train'")
  assert.equal(await next.evaluate('board.status().hasState'), false)
  connection.set('up')
  await saved(next)
  assert.deepEqual((await server.read('new')).state, { taken: ['1'], title: 'Train' })
  assert.deepEqual(await next.evaluate(() => alerts), [])
})

it('life-of-a-change.md is right about a document without storage that closes during an outage', async (t) => {
  const main = "import './board.js'; export * from 'conflux-wasm/background'"
  const board = BOARD.replace('initial:', "storage: 'memory', initial:")
  const { open, connection } = await setUp(t, { './board.js': board, main }, {})
  const page = await open()
  // The fake `clearTimeout` cannot cancel a real timer, so the page must start with this clock.
  await page.clock.install()
  await page.reload()
  await saved(page)
  await disconnect(page, connection)
  await addCard(page, 'milk')
  await page.evaluate('void board.close()')
  await eventually(page, () => recipe.pendingInBackground() === 1)
  await page.clock.fastForward(10_000)
  assert.equal(await alerted(page), 'Please check your last change')
})

it('presence.md shows avatars and every reaction, and a selector saves renders', async (t) => {
  const editors = (await code('presence', '// Editors.jsx')).replace(
    'return <small>',
    'globalThis.renders = (globalThis.renders ?? 0) + 1; return <small>',
  )
  const { open } = await setUp(t, {
    './board.js': TABS,
    people: await code('presence', 'avatars(header'),
    reactions: await code('presence', '// reactions.js'),
    main: `import 'people'; import 'reactions'\n${rendering(editors, '<Editors card="a" />')}`,
  })
  const [page, other] = [await open(), await open()]
  await page.locator('[part~=avatar]').nth(1).waitFor()
  await other.evaluate("board.presence.update({ name: 'Ann', card: 'a' })")
  await shows(page, 'Editing: Ann')
  const renders = await page.evaluate('renders')
  for (let x = 1; x <= 10; x++) {
    await other.evaluate((x) => board.presence.update({ x }), x)
    await page.waitForFunction((x) => board.presence.all().some(({ value }) => value.x === x), x)
  }
  assert.equal(await page.evaluate('renders'), renders)

  await page.evaluate("for (let i = 0; i < 20; i++) document.querySelector('button').click()")
  await other.waitForFunction("document.body.innerText.split('Somebody: 👏').length === 21")
})

it("undo.md undoes with buttons and keys, and keeps another user's later edit", async (t) => {
  const buttons = rendering(
    await code('undo', '// UndoButtons.jsx'),
    '<><UndoButtons /><input /></>',
  )
  const { open } = await setUp(t, {
    './board.js': TABS,
    shortcuts: await code('undo', '// shortcuts.js'),
    main: `import 'shortcuts'\n${buttons}`,
  })
  const [bob, ann] = [await open(), await open()]
  const count = () => ann.evaluate('board.get().cards.length')
  await saved(ann)
  assert.ok(await ann.isDisabled('text=Undo'))
  await addCard(ann, 'milk')
  await ann.click('text=Undo')
  assert.equal(await count(), 0)
  await ann.click('text=Redo')
  await ann.press('input', 'Control+z')
  assert.equal(await count(), 1)
  await ann.evaluate('document.activeElement.blur()')
  await ann.keyboard.press('Control+z')
  assert.equal(await count(), 0)
  await ann.keyboard.press('Control+Shift+z')
  assert.equal(await count(), 1)

  for (const [page, other, color] of [
    [ann, bob, 'red'],
    [bob, ann, 'blue'],
  ]) {
    await page.evaluate((color) => board.set('cards', ([card]) => [{ ...card, color }]), color)
    await other.waitForFunction((color) => board.get().cards[0]?.color === color, color)
  }
  await ann.click('text=Undo')
  await saved(ann)
  assert.equal(await ann.evaluate('board.get().cards[0].color'), 'blue')
})

it('testing.md adds the devtools to a document', async (t) => {
  const { open } = await setUp(t, { './board.js': TABS, main: await code('testing', 'devtools(') })
  const page = await open()
  await saved(page)
  await addCard(page, 'milk')
  await page.keyboard.press('Alt+Shift+D')
  await page.getByText('cards').first().waitFor()
})
