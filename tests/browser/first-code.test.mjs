// Ordinary code in real tabs: stores that save themselves, Suspense, and a changed rule.
import assert from 'node:assert/strict'
import { after, describe, it } from 'node:test'
import { packageDir } from '../node/support.mjs'
import { bundlePage } from './bundle-page.mjs'
import { serve } from './static.mjs'
import { eventually, launch, openContext, openPage } from './support.mjs'

const browser = await launch()
after(() => browser.close())

/** Returns a function that opens a tab, which runs `before` and then the app. */
const setUp = async (t, contents) => {
  const script = await bundlePage(undefined, {
    entryPoints: undefined,
    stdin: { contents, loader: 'jsx', resolveDir: import.meta.dirname },
    external: ['/shared.js'],
    define: { 'process.env.NODE_ENV': '"development"' },
    jsx: 'automatic',
  })
  const origin = await serve(t, packageDir, { '/app.js': script })
  const context = await openContext(t, browser)
  return async (before = '') => {
    const page = await openPage(context, origin)
    await page.evaluate(`${before}; import('/app.js').then(() => {})`)
    return page
  }
}

/** Each saves its `post` in `localStorage`, and follows what other tabs save there. */
const STORES = {
  Pinia: `
    import { fromPinia } from 'conflux-wasm/vue'
    import { createPinia, defineStore } from 'pinia'
    import { watch } from 'vue'
    const store = defineStore('app', { state: () => ({ post: read() }) })(createPinia())
    watch(() => store.post, save, { deep: true })
    addEventListener('storage', ({ key }) => key === 'post' && (store.post = read()))
    const adapter = fromPinia(store)`,
  Svelte: `
    import { fromWritables } from 'conflux-wasm/svelte'
    import { writable } from 'svelte/store'
    const post = writable(read())
    post.subscribe(save)
    addEventListener('storage', ({ key }) => key === 'post' && post.set(read()))
    const adapter = fromWritables({ post })`,
}
const persistedApp = (store) => `
  import { createShared } from '/shared.js'
  const empty = { likes: 0, notes: [] }
  const read = () => JSON.parse(localStorage.post ?? JSON.stringify(empty))
  const save = (post) => (localStorage.post = JSON.stringify(post))
  ${store}
  const offers = []
  const board = createShared({
    name: 'board',
    initial: globalThis.hasNoInitial ? {} : { app: { post: empty } },
    merge: { 'app.post.likes': { kind: 'counter' } },
    onUnshared: (offer) => offers.push(offer),
  })
  if (!globalThis.isDetached) board.attach('app', adapter, ['post'])
  Object.assign(globalThis, { board, offers, shown: () => adapter.getState().post, events: 0 })
  addEventListener('storage', ({ key }) => key === 'post' && globalThis.events++)`

const NOTES = { likes: 0, notes: [{ id: 'a', text: 'A year of notes' }] }
const SAVE_NOTES = `localStorage.post = ${JSON.stringify(JSON.stringify(NOTES))}`
const caughtUp = (page, then) =>
  page.evaluate(
    `board.ready().then(board.settled).then(() => board.node.read()).then(() => ${then})`,
  )

for (const [library, store] of Object.entries(STORES))
  describe(`a persisted store of ${library}`, () => {
    it('sends nothing of what another tab saves, and keeps showing the document', async (t) => {
      const open = await setUp(t, persistedApp(store))
      const [ann, other] = [await open(), await open()]
      await caughtUp(other, 0)
      await ann.evaluate(`(async () => {
        await board.ready()
        for (let i = 0; i < 20; i++) {
          board.update(({ app }) => app.post.likes++)
          await new Promise((resolve) => setTimeout(resolve))
        }
      })()`)
      await eventually(other, 'events > 0 && board.get().app.post.likes >= 20')
      for (const page of [ann, other, ann])
        assert.deepEqual(
          await caughtUp(page, '[board.get().app.post.likes, shown().likes]'),
          [20, 20],
        )
      assert.equal(await other.evaluate('board.status().canUndo'), false)
    })

    it('does not argue with a tab that shows other data', async (t) => {
      const open = await setUp(t, persistedApp(store))
      const [ann, other] = [await open(), await open()]
      await caughtUp(other, 'board.gesture({ hold: true })')
      await caughtUp(ann, 'board.update(({ app }) => app.post.likes++)')
      await eventually(other, 'events > 0')
      // Each round trip would let a loop go on for at least one event.
      for (let i = 0; i < 50; i++) await caughtUp(ann, 0)
      await other.mouse.click(5, 5)
      const [hers, others] = await Promise.all(
        [ann, other].map((it) => it.evaluate('[board.get().app.post.likes, events]')),
      )
      assert.deepEqual([hers[0], others[0], hers[1] + others[1] < 30], [1, 0, true])
      assert.equal(await other.evaluate('shown().likes'), 0)
    })

    for (const hasNoInitial of [false, true])
      it(`offers what it had saved, on each visit, ${hasNoInitial ? 'without' : 'with'} \`initial\``, async (t) => {
        const open = await setUp(t, persistedApp(store))
        const bob = await open('globalThis.isDetached = true')
        await caughtUp(bob, "board.set('app', { post: { likes: 0, notes: [{ id: 'b' }] } })")
        await caughtUp(bob, 0)
        await bob.close()
        const visit = async (before) => {
          const page = await open(`globalThis.hasNoInitial = ${hasNoInitial}; ${before}`)
          await caughtUp(page, 0)
          return page
        }
        const ids = 'shown().notes.map(({ id }) => id)'
        for (const before of [SAVE_NOTES, '']) {
          const page = await visit(before)
          await eventually(page, 'offers.length > 0')
          assert.deepEqual(await page.evaluate(`[offers[0].data, ${ids}]`), [
            { app: { post: NOTES } },
            ['b'],
          ])
          if (!before)
            assert.deepEqual(await page.evaluate(`offers[0].add().then(() => ${ids})`), ['b', 'a'])
          await page.close()
        }
        // From now on, the storage has a copy of the document.
        const page = await visit('')
        assert.deepEqual(await page.evaluate(`board.load({}).then((isDone) => [isDone, offers])`), [
          true,
          [],
        ])
      })
  })

it('`use(board.ready())` ends under a Suspense above `useDocument`, also in a transition', async (t) => {
  const open = await setUp(
    t,
    `import { useDocument, useShared } from 'conflux-wasm/react'
    import { StrictMode, Suspense, startTransition, use, useState } from 'react'
    import { createRoot } from 'react-dom/client'
    import { createShared } from '/shared.js'
    const openNote = (name) => createShared({ name, initial: { title: '' } })
    for (const name of ['first', 'second', 'home']) {
      const note = openNote(name)
      await note.ready()
      note.set('title', name)
      await note.close()
    }
    const home = openNote('home')
    const notes = (globalThis.notes = {})
    const Title = ({ note }) => {
      use(note.ready())
      return useShared(note, 'title')[0] || 'not loaded'
    }
    const Note = ({ id }) => <Title note={(notes[id] = useDocument(() => openNote(id), [id]))} />
    const App = () => {
      const [id, setId] = useState('first')
      globalThis.go = (id) => startTransition(() => setId(id))
      return <Suspense fallback="Loading"><Title note={home} /> <Note id={id} /></Suspense>
    }
    globalThis.texts = []
    new MutationObserver(() => texts.push(document.body.innerText)).observe(document.body, { subtree: true, childList: true, characterData: true })
    createRoot(document.body).render(<StrictMode><App /></StrictMode>)`,
  )
  const page = await open()
  for (const id of ['first', 'second', 'first']) {
    await page.evaluate(`globalThis.go?.('${id}')`)
    await eventually(page, `document.body.innerText === 'home ${id}'`)
    // Only the mounted component keeps its document open.
    await eventually(
      page,
      `Object.keys(notes).every((id) => Boolean(notes[id].node) === (id === '${id}'))`,
    )
  }
  assert.deepEqual(await page.evaluate('[...new Set(texts)]'), [
    'Loading',
    'home first',
    'home second',
  ])
})

it('in development, the page says that a rule needs a `version`', async (t) => {
  const open = await setUp(
    t,
    `import { createShared } from '/shared.js'
    globalThis.board = createShared({ name: 'board', initial: { cards: [] }, merge: globalThis.merge })`,
  )
  const first = await open()
  await first.evaluate("board.set('cards', [{ key: 'a' }]), board.ready().then(board.close)")
  await first.close()
  const page = await open(
    "Object.assign(globalThis, { merge: { cards: 'key' }, process: { env: { NODE_ENV: 'development' } } })",
  )
  await eventually(page, "document.querySelector('[role=alert]') !== null")
  assert.match(
    await page.textContent('[role=alert]'),
    /`merge` has changed at `cards`: raise `version`/,
  )
  await page.evaluate('board.close()')
  assert.equal(await page.textContent('body'), '')
})
