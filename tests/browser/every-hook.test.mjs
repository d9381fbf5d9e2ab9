// Every export of the entries for React, Vue, Svelte and Solid, with a history in place of its
// document or node. A new export fails here until it has a row in one of the tables.
/* global FRAMEWORKS, board, createShared, openHistory, past, target */
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { after, describe, it } from 'node:test'
import express from 'express'
import { packageDir } from '../node/support.mjs'
import { appServer, siteOf } from '../relay/app-server.mjs'
import { bundlePage } from './bundle-page.mjs'
import { eventually, launch, openContext, openPage } from './support.mjs'

const FIRST_VIEW = "{ index: 0, state: { cards: [{ id: 'rendered' }] } }"
const ids = (cards) => `${cards}.map(({ id }) => id)`

/**
 * For each hook: its arguments, what to show of its `value`, and the result at the last moment and
 * at the first one. `write` is a value for its setter.
 */
const HOOKS = {
  useShared: {
    args: "past, 'cards'",
    show: ids('value'),
    last: ['a', 'b'],
    first: ['a'],
    write: [],
  },
  useSharedIds: { args: "past, 'cards'", last: ['a', 'b'], first: ['a'] },
  useSharedItem: {
    args: "past, 'cards', 'a'",
    show: 'value.text',
    last: 'new',
    first: 'old',
    write: { id: 'a', text: 'edited' },
  },
  useConflux: { args: 'past', show: ids('value.cards'), last: ['a', 'b'], first: ['a'] },
  useProvisional: { args: 'past, ({ cards }) => cards.length', last: 2, first: 1 },
  useStatus: {
    args: 'past',
    show: `['hasState', 'connected', 'pending', 'canUndo', 'canRedo', 'user', 'access', 'outdated', 'error']
      .map((key) => String(value[key])).join(' ')`,
    last: 'true true 0 false false ann read false null',
  },
  useUndo: { args: 'past', show: '[value.canUndo, value.canRedo]', last: [false, false] },
  usePending: { args: 'past', last: 0 },
  usePresence: { args: 'past', last: [] },
  useView: { args: 'past, ({ cards }) => cards', show: 'typeof value', last: 'undefined' },
  useDocument: { args: '() => past', show: 'value === past', last: true },
  useNode: { args: '() => past', show: 'value === past', last: true },
  withFirstView: {
    hook: 'useShared',
    args: `entry.withFirstView(past, ${FIRST_VIEW}), 'cards'`,
    show: ids('value'),
    last: ['a', 'b'],
    first: ['a'],
    write: [],
  },
}
const WIDGETS = ['Avatars', 'Cursors', 'avatars', 'cursors']
/** These take a store, and no document. */
const ADAPTERS = ['fromAtoms', 'fromPinia', 'fromWritables']

const flags = ['OPTIONS_API', 'PROD_DEVTOOLS', 'PROD_HYDRATION_MISMATCH_DETAILS']
const define = Object.fromEntries(flags.map((it) => [`__VUE_${it}__`, 'false']))
const script = await bundlePage('tests/browser/hooks/page.js', { define })
const browser = await launch()
after(() => browser.close())

const suite = { after }
const server = await appServer(suite, {
  methods: undefined,
  reduce: undefined,
  shared: { initial: { cards: [] } },
  history: '1d',
  authorize: () => ({ sub: 'ann', role: 'write', claims: { history: true } }),
  view: ({ cards }) => cards.length,
})
const httpServer = express()
  .get('/', (_, response) =>
    response.send('<!doctype html><script type="module" src="page.js"></script>'),
  )
  .get('/favicon.ico', (_, response) => response.end())
  .get('/page.js', (_, response) => response.type('js').send(script))
  .use('/conflux-wasm', express.static(packageDir))
  .listen(0, '127.0.0.1')
server.attach(httpServer)
await once(httpServer, 'listening')
after(() => httpServer.close().closeAllConnections())

const page = await openPage(await openContext(suite, browser), siteOf(httpServer))
await eventually(page, 'Boolean(globalThis.FRAMEWORKS)')
// The document has undo steps, a user who is present and a view, none of which its history shows.
const entries = await page.evaluate(async () => {
  globalThis.board = createShared({ room: 'r', initial: { cards: [] } })
  await board.ready()
  board.presence.set({ name: 'Ann' })
  for (const cards of [[{ id: 'a', text: 'old' }], [{ id: 'a', text: 'new' }, { id: 'b' }]]) {
    board.set('cards', cards)
    await board.settled()
  }
  return Object.entries(FRAMEWORKS).map(([name, { entry }]) => [name, Object.keys(entry)])
})

const reset = () =>
  page.evaluate(async () => {
    globalThis.past = await openHistory(board)
    globalThis.target = document.createElement('div')
    document.body.replaceChildren(target)
  })
const goToFirst = () => page.evaluate(async () => past.goTo((await past.entries())[0].index))
const shows = (value) =>
  eventually(page, (text) => target.textContent === text, JSON.stringify(value))

const checkHook = async (framework, name) => {
  const { hook = name, args, show = 'value', last, first = last, write } = HOOKS[name]
  await page.evaluate(`{
    const { entry, hook, pair, read } = FRAMEWORKS.${framework}
    globalThis.unmount = hook(target, () => {
      const result = entry.${hook}(${args})
      const [get, set] = ${write ? 'pair(result)' : '[() => read(result)]'}
      globalThis.write = set
      return () => JSON.stringify(((value) => ${show})(get()))
    })
  }; undefined`)
  await shows(last)
  await goToFirst()
  await shows(first)
  if (write) {
    await page.evaluate((value) => void globalThis.write(value), write)
    await page.evaluate('board.settled().then(() => new Promise(requestAnimationFrame))')
    assert.equal(await page.evaluate('target.textContent'), JSON.stringify(first))
    assert.deepEqual(await page.evaluate('board.get().cards.map(({ text }) => text)'), [
      'new',
      undefined,
    ])
  }
  await page.evaluate('unmount()')
}

/** Mounts a widget, and returns whether it is there in the same task. */
const mountWidget = (framework, name, source) =>
  page.evaluate(`{
    const { entry, widget } = FRAMEWORKS.${framework}
    globalThis.unmount = widget(target, entry.${name}, { of: ${source} })
    globalThis.root = target.querySelector('conflux-${name.toLowerCase()}')?.shadowRoot
    Boolean(root)
  }`)

const checkWidget = async (framework, name) => {
  await mountWidget(framework, name, 'past')
  await goToFirst()
  await page.evaluate(`root.host.parentNode.dispatchEvent(new PointerEvent('pointermove'))
    new Promise(requestAnimationFrame)`)
  assert.equal(await page.evaluate('root.childElementCount'), 0)
  await page.evaluate('unmount()')
}

for (const [framework, names] of entries) {
  describe(framework, () => {
    for (const name of names.filter((name) => !ADAPTERS.includes(name))) {
      it(`${name} takes a history`, async () => {
        assert.ok(name in HOOKS || WIDGETS.includes(name), `add ${name} to a table in this file`)
        await reset()
        await (name in HOOKS ? checkHook : checkWidget)(framework, name)
      })
    }

    for (const name of names.filter((name) => WIDGETS.includes(name))) {
      it(`${name} is there after mounting`, async () => {
        await reset()
        assert.ok(await mountWidget(framework, name, 'board'))
        if (/avatars/i.test(name)) await eventually(page, 'root.childElementCount === 1')
        await page.evaluate('unmount()')
      })
    }
  })
}
