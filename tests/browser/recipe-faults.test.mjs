// The recipes that hold a user's work, as they are written, under a lost connection, a reload and a
// rejection.
import { resolve } from 'node:path'
import { it } from 'node:test'
import { build } from 'esbuild'
import { packageDir, snippets } from '../node/support.mjs'
import { ADD_ONS } from '../redux-add-ons.mjs'
import { MAIN, STORE } from './list-page.mjs'
import { openPage, openSite } from './support.mjs'

const { site, browser } = await openSite()

/** The first code block of a page that has this text. */
const block = async (page, text) =>
  (await snippets(`docs/${page}.md`, 'jsx?|ts')).find(({ code }) => code.includes(text)).code
/** The first code block of a section of reducer-features.md. */
const feature = async (section) =>
  (await snippets('docs/reducer-features.md')).find(({ name }) => name === section).code
const withoutStore = (code) => code.replace("import { node } from './store.js'", '')

const REDUCER = `
  import { combineSlices, createSlice } from '@reduxjs/toolkit'
  const notes = createSlice({ name: 'notes', initialState: { items: [] }, reducers: { added: ({ items }, { payload }) => void items.push({ id: payload }) } })
  const cartSlice = createSlice({ name: 'cart', initialState: [], reducers: { added: (items, { payload }) => void items.push(payload) } })
  const [reducer, fetchNotes] = [combineSlices(notes, cartSlice), 'notes/fetch']`
const withReducer = (code) => code.replace(/.*reducer\.js'/, REDUCER)
let rooms = 0
/** Moves an example for tabs into a room of the test's relay. */
const inOwnRoom = (code) =>
  code.replace(
    /cluster:[^}]*}/,
    `channel: { name: 'websocket', url: '/ws', room: 'recipe-${++rooms}' }`,
  )
const withoutBoard = (code) => code.replace("import { board } from './board.js'", '')

const TYPING = [
  "(input.focus(), input.setSelectionRange(1e9, 1e9), document.execCommand('insertText', false, ` ${word}`))",
  "input.value.split(' ').slice(1)",
]
const bound = (options) =>
  `\nimport { bindText } from 'conflux-wasm/text'\nconst input = document.querySelector('input')\nbindText(input, ${options})`
const chat = (await block('reference/reducers', "cluster: 'chat'")).replace(
  /await node.perform.*/,
  '',
)
const withApp = (app) =>
  `import conflux from 'conflux-wasm'\nconst node = conflux({ cluster: 'app', channel: { name: 'broadcast' }, ${app} })\n`
/** Runs a document's `perform` call on a node, which takes the same options. */
const asFunction = (name, code) =>
  `const board = node\nconst add = (${name}) => ${code.trim()}.catch(() => {})`

/** Each recipe, and its `node`, how a user adds a word, and the words that the page shows. */
const RECIPES = {
  'document, list': [
    (await block('reference/merging', '// shapes.ts')).replace('const add', 'const addShape'),
    'board.node',
    'addShape(word)',
    'board.get().shapes.map(({ id }) => id)',
  ],
  'Zustand, sync': [
    await block('zustand', 'useBoard'),
    'useBoard.conflux.node',
    'useBoard.getState().add(word)',
    'useBoard.getState().cards.map(({ text }) => text)',
  ],
  'Zustand, keys': [
    await block('zustand', 'usePoll'),
    'usePoll.conflux.node',
    'usePoll.getState().rename(`${usePoll.getState().title} ${word}`)',
    "usePoll.getState().title.split(' ').slice(1)",
  ],
  'Redux, sync': [
    withReducer(await block('redux', 'load: fetchNotes')),
    'store.node',
    'store.dispatch(notes.actions.added(word))',
    'store.getState().notes.items.map(({ id }) => id)',
  ],
  'Redux, shared': [
    withReducer(await block('redux', "cluster: 'shop'")),
    'store.node',
    'store.dispatch(cartSlice.actions.added(word))',
    'store.getState().cart',
  ],
  collection: [
    `const drawn = new Map(); const draw = (key, shape) => drawn.set(key, shape)\n${await block('reducers', "cluster: 'canvas'")}`,
    'node',
    "node.perform('add', [word, 0])",
    '[...drawn.values()].map(({ x }) => x).sort()',
  ],
  effects: [
    `const fetch = async (_, { body }) => new Response(localStorage[JSON.parse(body)] = 'mailed')\n${await block('reducer-features', 'runEffects(node')}`,
    'node',
    "node.perform('order', [word])",
    'node.getState().orders.map(({ product }) => product).filter((product) => localStorage[product])',
  ],
  'loading screen': [
    STORE + withoutStore(MAIN),
    'node',
    "node.perform('add', [word])",
    '[...list.children].map(({ textContent }) => textContent)',
  ],
  'form control': [
    inOwnRoom(await feature('Optimistic updates')) +
      withoutStore(await block('reducer-features', "field.addEventListener('input'")),
    'node',
    "(field.value += ` ${word}`, field.dispatchEvent(new Event('input')))",
    "field.value.split(' ').slice(1)",
  ],
  'text field': [inOwnRoom(await feature('Shared text')) + bound('title'), 'node', ...TYPING],
  'text field with undo': [
    inOwnRoom(await block('reducer-features', "cluster: 'card'")) + bound('title'),
    'node',
    ...TYPING,
  ],
  'Redux, text field': [ADD_ONS + bound('titleField'), 'store.node', ...TYPING],
  'quick start': [
    `import conflux from 'conflux-wasm'\n${await block('quick-start', "cluster: 'seats'")}`,
    'node',
    "node.perform('book', [word])",
    'Object.keys(node.getState())',
  ],
  'tab ids': [
    chat,
    'node',
    "node.perform('say', [me, word])",
    'node.getState().map(({ text }) => text)',
  ],
  latest: [
    withApp("methods: { setVolume: (text) => text }, reduce: (state = '', text) => text ?? state") +
      asFunction('volume', await block('reference/documents', "latest: 'volume'")),
    'node',
    'add(`${node.getState()} ${word}`)',
    "node.getState().split(' ').slice(1)",
  ],
  // Adding strings shows the order and any repetition.
  combine: [
    withApp("methods: { moveBy: (by) => by }, reduce: (state = '', by) => state + (by ?? '')") +
      asFunction('distance', await block('reference/documents', 'combine:')),
    'node',
    "(add(' '), add(word))",
    "node.getState().split(' ').filter(Boolean)",
  ],
  devtools: [
    `${STORE}const board = node\n` +
      withoutBoard(await block('testing', 'devtools(board')).replace('import.meta.env.DEV', 'true'),
    'node',
    "node.perform('add', [word])",
    'node.getState()',
  ],
  'restoring a version': [
    `${await block('reducer-features', '// restore.js')}\n${withApp('methods, reduce')}`,
    'node',
    'restore(node, { getState: () => ({ items: [...node.getState().items, word] }) })',
    'node.getState().items',
  ],
}

/** Opens two tabs that run this code. */
const openTabs = async (t, contents) => {
  // The provider is bundled, because it imports Yjs.
  const locate = (entry = 'browser') =>
    entry === 'yjs'
      ? { path: resolve(packageDir, 'yjs.js') }
      : { path: `/conflux-wasm/${entry}.js`, external: true }
  const served = {
    name: 'served',
    setup: ({ onResolve }) =>
      onResolve({ filter: /^conflux-wasm/ }, ({ path }) => locate(path.split('/')[1])),
  }
  const {
    outputFiles: [{ text }],
  } = await build({
    stdin: { contents, loader: 'tsx', resolveDir: '.' },
    nodePaths: [resolve('node_modules')],
    bundle: true,
    format: 'esm',
    minify: true,
    write: false,
    plugins: [served],
  })
  const context = await browser.newContext()
  t.after(() => context.close())
  const load = async (page) => {
    await page.evaluate("document.body.innerHTML = '<p></p><ul></ul><input>'")
    await page.addScriptTag({ type: 'module', content: text })
    await page.waitForFunction('globalThis.app?.node?.status().hasState')
    return page
  }
  const open = async () => load(await openPage(context, `${site.origin}/blank.html`))
  return [await open(), await open(), (page) => page.reload().then(() => load(page))]
}
const isolate = (page, isolated) =>
  page.evaluate((isolated) => globalThis.app.node.simulate({ isolated }), isolated)

/** Opens a recipe, and adds `a` during a lost connection and `b` before a reload. */
const addThroughFaults = async (t, [code, node, add, shown]) => {
  const [other, own, reload] = await openTabs(
    t,
    `${code}\nglobalThis.app = { get node() { return ${node} }, add: (word) => void ${add}, shown: () => String(${shown}) }`,
  )
  const allShow = (words) =>
    Promise.all(
      [own, other].map((page) =>
        page.waitForFunction(`app.shown() === '${words}' && app.node.status().pending === 0`),
      ),
    )
  await isolate(own, true)
  await own.evaluate("app.add('a')")
  await isolate(own, false)
  await allShow('a')
  await isolate(own, true)
  await own.evaluate("app.add('b')")
  await reload(own)
  await allShow('a,b')
  return { other, own, allShow }
}

for (const [name, recipe] of Object.entries(RECIPES)) {
  it(`${name}: keeps what was done offline or before a reload, and drops only what was rejected`, async (t) => {
    const { own, allShow } = await addThroughFaults(t, recipe)
    // A recipe without a handler reports the rejection as an uncaught error.
    await own.evaluate("void (onerror = (...all) => all[4]?.code === 'TOO_LARGE')")
    await own.evaluate(
      "new Promise((resolve) => { app.node.on('rejected', () => resolve()); app.add('x'.repeat(6 * 2 ** 20)) })",
    )
    await allShow('a,b')
    await own.evaluate("app.add('c')")
    await allShow('a,b,c')
  })
}

it('a document inside the state: keeps what was typed offline or before a reload, and continues after a rejection', async (t) => {
  const article = (await block('reducer-features', "cluster: 'article'")).replace(
    /cluster: .*\n.*/,
    `channel: { name: 'websocket', url: '${site.origin.replace('http', 'ws')}/ws', room: 'article' },`,
  )
  const code = `${article}\nconst text = doc.getText()\nglobalThis.provider = provider`
  const { other, own, allShow } = await addThroughFaults(t, [
    code,
    'node',
    'text.insert(text.length, word)',
    '[...String(text)]',
  ])
  await other.evaluate("app.node.perform('lock', [true])")
  await own.evaluate(
    "new Promise((resolve) => { provider.on('rejected', () => resolve()); app.add('c') })",
  )
  await other.evaluate("app.node.perform('lock', [false])")
  await own.evaluate('provider.retry()')
  await allShow('a,b,c')
})
