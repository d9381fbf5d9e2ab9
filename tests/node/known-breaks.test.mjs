// The code under "Known breaks" in docs/upgrading.md restores what programs of earlier releases rely on.
import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { readFileSync } from 'node:fs'
import path from 'node:path'
import { it } from 'node:test'
import { build, transform } from 'esbuild'
import { Window } from 'happy-dom'
import { act, createElement } from 'react'
import { createRoot } from 'react-dom/client'
import { renderToString } from 'react-dom/server'
import { compileModule } from 'svelte/compiler'
import { computed, ref, watch } from 'vue'
import { z } from 'zod'
import { createShared, entry, openDocuments } from './documents.mjs'
import { openStore, settle } from './stores.mjs'
import { imported as conflux, packageDir } from './support.mjs'

const [react, { useShared }] = await Promise.all([entry('react'), entry('vue')])
const page = readFileSync('docs/upgrading.md', 'utf8')
const [mock, methods, render, svelteEffect, vueEffect, editing, onUnshared, owner, ...others] = [
  ...page.matchAll(/^ +```[jt]s\n([^]*?)```/gm),
].map(([, code]) => code)

/** Runs a step with these variables, and returns its export. */
const run = (code, scope = {}) =>
  new Function(...Object.keys(scope), code.replace(/export const \w+ =/, 'return'))(
    ...Object.values(scope),
  )

/** Bundles a module for a browser, and imports it. */
const importBundle = async (contents) => {
  const { outputFiles } = await build({
    stdin: { contents, resolveDir: process.cwd() },
    alias: { 'conflux-wasm/svelte': path.join(packageDir, 'svelte.js') },
    nodePaths: [path.resolve('node_modules')],
    bundle: true,
    format: 'esm',
    write: false,
  })
  return import(`data:text/javascript,${encodeURIComponent(outputFiles[0].text)}`)
}

/** Renders an element in a simulated page. */
const textOf = async (element) => {
  const window = new Window()
  const container = window.document.createElement('div')
  Object.assign(globalThis, { window, IS_REACT_ACT_ENVIRONMENT: true })
  const root = createRoot(container)
  await act(async () => root.render(element))
  const { textContent } = container
  await act(async () => root.unmount())
  delete globalThis.window
  return textContent
}

it('has only steps that are run', () => assert.deepEqual(others, []))

// tests/types compiles this step.
it('a mock has its own status, and leaves the real document alone', async (t) => {
  const { code } = await transform(mock.replace(/import .*/, ''), { loader: 'ts' })
  const offline = run(code, { createShared })
  t.after(offline.close)
  const Status = () => react.useStatus(offline).pending + react.useShared(offline, 'count')[0]
  assert.equal(await textOf(createElement(Status)), '3')

  const { ann } = await openDocuments(t, { initial: { count: 1 } })
  for (const source of [{ ...offline, set() {} }, ann]) useShared(source, 'count').value++
  await settle(ann)
  assert.deepEqual([offline.get(), ann.get()], [{ count: 1 }, { count: 2 }])
})

it("methods read and return the document's keys", async (t) => {
  const options = { initial: { seats: 0, pings: 0 }, methods: run(methods) }
  const { ann } = await openDocuments(t, options)
  await assert.rejects(ann.perform('check'), /Sold out/)
  ann.set('seats', 3)
  for (const name of ['check', 'ping']) await ann.perform(name)
  assert.deepEqual(ann.get(), { seats: 3, pings: 1 })
})

it('`Cursors` and `Avatars` render through `createElement`', async (t) => {
  const { ann } = await openDocuments(t, { initial: {} })
  for (const Cursors of [react.Cursors, react.Avatars]) {
    const element = createElement(run(render, { createElement, Cursors }), { of: ann }, 'hi')
    assert.equal(renderToString(element), '<div>hi</div>')
  }
})

/** Another user adds an item, and then edits it. */
const EDITS = [(all) => [...all, { id: 'b' }], ([a, b]) => [a, { ...b, text: 'edited' }]]

it("a Svelte effect runs for another user's new and edited messages", async (t) => {
  const source = `import { useShared } from 'conflux-wasm/svelte'
    export { flushSync } from 'svelte'
    export const follow = (board, scroll) => $effect.root(() => {
      const messages = useShared(board, 'messages')
      ${svelteEffect}
    })`
  const { follow, flushSync } = await importBundle(compileModule(source, {}).js.code)
  const { ann, bob } = await openDocuments(t, { initial: { messages: [{ id: 'a' }] } })
  const scroll = t.mock.fn()
  t.after(follow(ann, scroll))
  flushSync()
  for (const edit of EDITS) {
    scroll.mock.resetCalls()
    bob.set('messages', edit)
    await settle(bob, ann)
    flushSync()
    assert.equal(scroll.mock.callCount(), 1)
  }
})

it("a Vue watcher and a `computed` follow another user's new and edited cards", async (t) => {
  const { ann, bob } = await openDocuments(t, { initial: { cards: [{ id: 'a' }] } })
  const scroll = t.mock.fn()
  const exported = run(vueEffect, { computed, watch, scroll, cards: useShared(ann, 'cards') })
  for (const edit of EDITS) {
    scroll.mock.resetCalls()
    bob.set('cards', edit)
    await settle(bob, ann)
    assert.deepEqual([scroll.mock.callCount(), JSON.parse(exported.value)], [1, bob.get().cards])
  }
})

it('a card that is held by its id is saved after it was replaced with a copy', async (t) => {
  const { ann, bob } = await openDocuments(t, { initial: { cards: [{ id: 'a', text: 'old' }] } })
  const card = run(editing, { computed, cards: useShared(ann, 'cards'), editingId: ref('a') })
  assert.equal(card.value.text, 'old')
  const inToolbar = useShared(ann, 'cards')
  inToolbar.value = inToolbar.value.map((it) => ({ ...it, done: true }))
  await settle(ann)
  card.value.text = 'typed'
  await settle(ann, bob)
  assert.deepEqual(bob.get().cards, [{ id: 'a', text: 'typed', done: true }])
})

for (const library of ['redux', 'zustand']) {
  it(`${library}: a new device adds its saved rows, and not its default row with a random id`, async (t) => {
    const channel = { name: 'memory', room: randomUUID() }
    const openDevice = async (text = 'Welcome') => {
      let resolve
      const promise = new Promise((done) => (resolve = done))
      const initial = { notes: [{ id: randomUUID(), text }] }
      const options = { channel, merge: true, onUnshared: (it) => resolve(run(onUnshared)(it)) }
      const store = openStore(t, library, initial, options)
      await settle(store)
      return Object.assign(store, { decided: promise })
    }
    const laptop = await openDevice()
    laptop.set(() => ({ notes: [{ id: 'a', text: 'Buy milk' }] }))
    await settle(laptop)
    for (const text of ['Welcome', 'Welcome', 'Saved']) await (await openDevice(text)).decided
    await settle(laptop)
    assert.deepEqual(
      laptop.get().notes.map(({ text }) => text),
      ['Buy milk', 'Saved'],
    )
  })
}

it('an `undefined` argument clears a field', async (t) => {
  const { withArgs } = await entry('methods')
  const node = conflux({
    channel: { name: 'memory', room: randomUUID() },
    methods: { assign: withArgs([run(owner, { z })], (owner) => ({ changes: { owner } })) },
    reduce: (task = {}, action) => ({ ...task, ...action?.changes }),
  })
  t.after(() => node.close())
  for (const args of [[undefined], [null], []]) {
    await node.perform('assign', ['ann'])
    await node.perform('assign', args)
    assert.deepEqual(node.getState(), { owner: null })
  }
})
