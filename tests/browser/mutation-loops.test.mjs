// Loops of mutations where a real page is involved. See also tests/node/mutation-loops.test.mjs.
/* global board, calls, tick, todos */
import assert from 'node:assert/strict'
import { after, it } from 'node:test'
import { compile } from 'svelte/compiler'
import WebSocket from 'ws'
import { createShared } from '../node/documents.mjs'
import { imported as conflux, packageDir } from '../node/support.mjs'
import { appServer, siteOf } from '../relay/app-server.mjs'
import { bundlePage } from './bundle-page.mjs'
import { hasCachedCopy } from './cached-copy.mjs'
import { startConnection } from './connection.mjs'
import { openModule } from './framework-page.mjs'
import { serve } from './static.mjs'
import { launch, openContext, openPage } from './support.mjs'

const browser = await launch()
after(() => browser.close())

const todosOf = (length) => Array.from({ length }, (_, id) => ({ id, done: false }))
const shows = (page, text) => page.waitForFunction((it) => document.body.textContent === it, text)

/** `code` has `board`, `useShared` and the list `calls`. */
const open = (t, framework, options, code) =>
  openModule(
    t,
    browser,
    `import { createShared } from 'conflux-wasm/shared'
    import { useShared } from 'conflux-wasm/${framework}'
    export const board = createShared({ name: 'board', ...${JSON.stringify(options)} })
    export const calls = []
    await board.ready()
    ${code}`,
  )
const mountSvelte = (source, options) => `import { mount } from 'svelte'
  ${compile(source, { name: 'App', ...options }).js.code}
  mount(App, { target: document.body })`

/** A page with `offline` that has a room's todos, and has lost its connection. */
const openOffline = async (t, framework) => {
  const contents = `import { createShared } from 'conflux-wasm/shared'
    import { useShared } from 'conflux-wasm/${framework}'
    const channel = { url: document.documentElement.dataset.url }
    globalThis.board = createShared({ room: 'a', channel, offline: true, initial: { todos: [] } })
    const todos = useShared(board, 'todos')
    globalThis.tick = () => (todos.value ?? todos.current).forEach((todo) => (todo.done = true))`
  const stdin = { contents, resolveDir: import.meta.dirname }
  const script = await bundlePage(undefined, { entryPoints: undefined, stdin })
  let url
  const html = () => `<!doctype html><html data-url="${url}"><script type="module" src="/app.js">
    </script>`
  const origin = await serve(t, packageDir, { '/': html, '/blank.html': html, '/app.js': script })
  const shared = { initial: { todos: [] } }
  const server = await appServer(t, {
    methods: undefined,
    reduce: undefined,
    shared,
    allowOrigins: [origin],
    authorize: () => ({ sub: 'ann', role: 'write' }),
  })
  const site = siteOf(await server.listen(0))
  const connection = await startConnection(t, site)
  url = `${connection.origin}/conflux`
  const channel = { url: `${site}/conflux`, WebSocket }
  const bob = createShared({ ...shared, conflux, room: 'a', channel })
  t.after(bob.close)
  bob.set('todos', todosOf(100))
  await bob.settled()
  const page = await openPage(await openContext(t, browser), origin)
  await page.waitForFunction('globalThis.board?.get().todos.length > 0')
  await hasCachedCopy(page)
  connection.set('down')
  return { page, bob, connection }
}

for (const framework of ['vue', 'svelte'])
  for (const [when, leave] of Object.entries({
    'right before a reload': () => (tick(), location.reload()),
    'in `pagehide`': () => (addEventListener('pagehide', tick), location.reload()),
  }))
    it(`${framework}: an offline page keeps a loop that runs ${when}`, async (t) => {
      const { page, bob, connection } = await openOffline(t, framework)
      await Promise.all([page.waitForEvent('load'), page.evaluate(leave)])
      await page.waitForFunction('globalThis.board?.status().pending > 0')
      connection.set('up')
      await page.evaluate(() => board.node.reconnect())
      await page.evaluate(() => board.ready().then(board.settled))
      await bob.node.read()
      assert.equal(bob.getState().todos.filter(({ done }) => done).length, 100)
    })

for (const runes of [true, false])
  it(`Svelte ${runes ? 'with' : 'without'} runes renders a loop from few versions`, async (t) => {
    const app = `<script>
        const todos = useShared(board, 'todos')
        function tick() { for (let i = 0; i < 500; i++) todos.current[i].done = true }
      </script>
      <button onclick={tick}>{#each todos.current as todo}{+todo.done}{/each}</button>`
    const code = `${mountSvelte(app, { runes, dev: true })}
      const { queue } = board[Symbol.for('conflux.shared')].document
      const add = queue.addEdit.bind(queue)
      queue.addEdit = (edit) => (calls.push(0), add(edit))`
    const page = await open(t, 'svelte', { initial: { todos: todosOf(500) } }, code)
    await page.click('button')
    await shows(page, '1'.repeat(500))
    assert.ok((await page.evaluate('calls.length')) < 30)
  })

it("another framework's hook shows a loop at the end of its handler", async (t) => {
  // A held gesture keeps a change of `pending` from updating the hook.
  const code = `import { createRoot } from 'solid-js'
    import * as solid from 'conflux-wasm/solid'
    const [shown] = createRoot(() => solid.useShared(board, 'count'))
    const count = useShared(board, 'count')
    board.gesture({ hold: true })
    for (let i = 0; i < 50; i++) count.value++
    await undefined
    calls.push(shown())`
  const page = await open(t, 'vue', { initial: { count: 0 } }, code)
  assert.deepEqual(await page.evaluate(() => calls), [50])
})

it("Vue: a history's listener reads current computed values", async (t) => {
  const code = `import { computed } from 'vue'
    import { openHistory, recordHistory } from 'conflux-wasm/history'
    recordHistory(board)
    for (const title of ['one', 'two']) {
      board.set('title', title)
      await board.settled()
    }
    const past = await openHistory(board)
    past.subscribe(() => calls.push([shown.value, past.get().title]))
    const title = useShared(past, 'title')
    const shown = computed(() => title.value)
    void shown.value
    await past.goTo((await past.entries()).at(-2).index)`
  const page = await open(t, 'vue', { initial: { title: '' } }, code)
  const seen = await page.evaluate(() => calls)
  assert.deepEqual(seen.at(-1), ['one', 'one'])
  for (const [shown, current] of seen) assert.equal(shown, current)
})

for (const [kind, attributes] of Object.entries({
  'an ordinary': ':value="shown" @input="tick(), (note = $event.target.value), tick()"',
  'a bound': ':ref="bind" @input="tick" @beforeinput="tick"',
}))
  it(`Vue: ${kind} field merges its input between two loops`, async (t) => {
    const code = `import { createApp } from 'vue'
      import { bindText } from 'conflux-wasm/text'
      export const [note, todos] = ['note', 'todos'].map((key) => useShared(board, key))
      const tick = () => todos.value.forEach((todo) => (todo.done += 1))
      const bind = (field) => bindText(field, board, ['note'])
      createApp({
        setup: () => ({ note, tick, bind, shown: note.value }),
        template: '<textarea ${attributes} />',
      }).mount(document.body)`
    const initial = { note: 'milk', todos: todosOf(50) }
    const page = await open(t, 'vue', { initial, merge: { note: { kind: 'text' } } }, code)
    await page.focus('textarea')
    await page.keyboard.press('End')
    await page.evaluate(() => (board.set('note', 'Buy milk'), board.settled()))
    await page.keyboard.insertText('!')
    const { note } = await page.evaluate(() => board.settled().then(board.getState))
    assert.equal(note, 'Buy milk!')
    assert.ok(await page.evaluate(() => todos.value.every(({ done }) => done === 2)))
  })
