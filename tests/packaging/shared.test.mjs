// The components of docs/documents.md as they are written, in each framework.
import assert from 'node:assert/strict'
import { after, describe, it } from 'node:test'
import { launch } from '../browser/support.mjs'
import { block } from '../relay/app-server.mjs'
import { run } from '../relay/support.mjs'
import { load, openProfile, waitFor } from './pages.mjs'
import { FRAMEWORKS, complaintsIn, createApp, shot } from './vite-app.mjs'

const guide = (text) => block('documents', text, 'jsx?|vue|svelte')
const board = `${await guide('// board.js')}\nglobalThis.board = board`
const browser = await launch()
after(() => browser.close())

const newProfile = async (t, colorScheme) => {
  const { context } = await openProfile(t, browser, {
    viewport: { width: 420, height: 120 },
    deviceScaleFactor: 2,
    colorScheme,
  })
  return context
}
const open = async (context, address) => {
  const page = await load(await context.newPage(), address)
  await page.waitForFunction('globalThis.board?.status().hasState')
  return page
}
const hasValue = (page, value, selector = 'input') =>
  page.waitForFunction(
    ([it, value]) => document.querySelector(it)?.value === value,
    [selector, value],
  )
const hasLikes = (page, count) => waitFor(page, 'button', { text: `${count} likes` })

/** Each has a list in a document that `show(id)` chooses, and edits the first card in its own idiom. */
const create = (id) =>
  `() => (globalThis.board = createShared({ name: ${id}, initial: { cards: [{ id: 1, text: '' }] } }))`
const imports = (framework) => `import { useDocument, useShared } from 'conflux-wasm/${framework}'
  import { createShared } from 'conflux-wasm/shared'`
const ROUTED = {
  react: `import { useState } from 'react'
    ${(await block('many-documents', '// Note.jsx', 'jsx')).replace('export default', '').replace('const note =', '$& globalThis.board =')}
    export default function App() {
      const [id, setId] = useState('a')
      globalThis.show = setId
      return <Note id={id} />
    }`,
  vue: `<script setup>${imports('vue')}
    import { ref } from 'vue'
    const id = ref('a')
    globalThis.show = (next) => (id.value = next)
    const cards = useShared(useDocument(${create('id.value')}), 'cards')
    </script><template><textarea v-for="card in cards" :key="card.id" v-model="card.text" /></template>`,
  svelte: `<script>${imports('svelte')}
    let id = $state('a')
    globalThis.show = (next) => (id = next)
    const list = useDocument(${create('id')}, () => id)
    const cards = useShared(() => list.current, 'cards')
    </script>{#each cards.current as card (card.id)}<textarea bind:value={card.text}></textarea>{/each}`,
  solid: `${imports('solid')}
    import { createSignal } from 'solid-js'
    export default function App() {
      const [id, setId] = createSignal('a')
      globalThis.show = setId
      const [cards, setCards] = useShared(useDocument(${create('id()')}), 'cards')
      return <textarea value={cards()[0].text} onInput={(e) => setCards([{ id: 1, text: e.target.value }])} />
    }`,
}

const RENDER = {
  react: `import { createElement } from 'react'; import { renderToString } from 'react-dom/server'
    console.log(renderToString(createElement(App)))`,
  vue: `import { createSSRApp } from 'vue'; import { renderToString } from 'vue/server-renderer'
    console.log(await renderToString(createSSRApp(App)))`,
  svelte: "import { render } from 'svelte/server'; console.log(render(App).body)",
}

for (const [framework, { app: file }] of Object.entries(FRAMEWORKS)) {
  const component = await guide(`'conflux-wasm/${framework}'`)

  describe(framework, () => {
    it('two devices lose no key or click on a slow link, and see cursors and avatars', async (t) => {
      const app = createApp(framework, {
        app: component,
        'board.js': board.replace('name:', 'room:'),
        'server.js': await guide('// server.js'),
        config: await guide('// vite.config.js'),
      })
      const address = await app.serve(t)
      const profiles = [await newProfile(t), await newProfile(t, 'dark')]
      const complaints = complaintsIn(profiles[0])
      const [ann, bob] = [await open(profiles[0], address), await open(profiles[1], address)]
      await ann.evaluate('board.node.simulate({ latency: 120 })')
      await ann.fill('input', 'the  fox')
      for (let i = 0; i < 4; i++) await ann.keyboard.press('ArrowLeft')
      const click = (page) => page.click('button', { clickCount: 10, delay: 25 })
      await Promise.all([ann.keyboard.type('quick brown', { delay: 50 }), click(bob)])
      await Promise.all([click(ann), click(bob)])
      for (const [name, page] of Object.entries({ light: ann, dark: bob })) {
        await hasValue(page, 'the quick brown fox')
        await hasLikes(page, 30)
        await page.waitForSelector('[part=arrow]')
        assert.equal(await page.locator('[part~=avatar]').count(), 2)
        await shot(page, `shared-${framework}-${name}`)
      }
      assert.deepEqual(complaints, [])
    })

    it('hot reloading adds a key, and keeps the node and the undo history', async (t) => {
      const app = createApp(framework, { app: component, 'board.js': board })
      const [address, context] = [await app.serve(t), await newProfile(t)]
      const complaints = complaintsIn(context)
      const [page, other] = [await open(context, address), await open(context, address)]
      await page.click('button')
      await hasLikes(other, 1)
      await page.evaluate('void (globalThis.first = board.node)')
      app.edit('board.js', "title: ''", "title: 'New', tags: []")
      await hasValue(page, 'New')
      assert.deepEqual(await page.evaluate('[board.node === first, board.get().tags]'), [true, []])
      await page.evaluate('board.undo()')
      await hasLikes(other, 0)
      assert.deepEqual([await page.locator('conflux-cursors').count(), complaints], [1, []])
    })

    it('cursors and avatars still load after a new import of another entry', async (t) => {
      const app = createApp(framework, { app: component, 'board.js': board })
      const page = await open(await newProfile(t), await app.serve(t))
      app.edit(
        'main.js',
        /$/,
        `\nimport * as main from 'conflux-wasm'
        import * as undo from 'conflux-wasm/undo'
        globalThis.added = [main, undo]`,
      )
      await page.waitForFunction('globalThis.added && board.status().hasState')
      await page.waitForSelector('[part~=avatar]')
    })

    it('useDocument saves and releases the document that it leaves', async (t) => {
      const address = await createApp(framework, { app: ROUTED[framework] }).serve(t)
      const context = await newProfile(t)
      const complaints = complaintsIn(context)
      const [other, page] = [await open(context, address), await open(context, address)]
      await page.evaluate('(globalThis.first = board.node).simulate({ latency: 200 })')
      await page.fill('textarea', 'in a')
      await page.evaluate("void show('b')")
      await hasValue(page, '', 'textarea')
      await page.fill('textarea', 'in b')
      await page.waitForFunction("first.status().phase === 'closed'")
      await hasValue(other, 'in a', 'textarea')
      await other.evaluate("void show('b')")
      await hasValue(other, 'in b', 'textarea')
      assert.deepEqual(complaints, [])
    })

    if (!RENDER[framework]) return
    it('a server renders `initial`, and a page hydrates that after the data has come', async (t) => {
      const renderer = `import App from './${file}'\n${RENDER[framework]}`
      const app = createApp(framework, { app: component, 'board.js': board, 'render.js': renderer })
      await app.build('--ssr', 'render.js')
      const html = await run(process.execPath, ['dist/render.js'], { cwd: app.cwd })
      assert.match(html, />0(<!-- -->)? likes/)
      app.edit('index.html', '</div>', `${html}</div>`)
      app.edit('main.js', /^/, "await board.ready(); board.set('likes', 5)\n")
      const context = await newProfile(t)
      const complaints = complaintsIn(context)
      await hasLikes(await open(context, await app.serve(t)), 5)
      assert.deepEqual(
        complaints.filter((it) => !/before any user input/.test(it)),
        [],
      )
    })
  })
}

it('a built page works before its engine has come, and reports an engine that does not', async (t) => {
  const component = (await guide("'conflux-wasm/react'"))
    .replace('useShared }', 'usePending, usePresence, useShared, useStatus }')
    .replace(
      '</Cursors>',
      '<i>{usePending(board)}/{usePresence(board).length}/{useStatus(board).error?.code}</i>$&',
    )
  const app = createApp('react', { app: component, 'board.js': board })
  await app.build()
  const [address, context] = [await app.serve(t, 'preview'), await newProfile(t)]
  const first = await open(context, address)
  await first.fill('input', 'Stored')
  await first.click('button')
  await waitFor(first, 'i', { text: '0/1/' })
  await first.close()

  const page = await context.newPage()
  let release
  const held = new Promise((resolve) => (release = resolve))
  await page.route(/\.wasm|sharedengine/, (route) => held.then(() => route.continue()))
  await page.goto(address, { waitUntil: 'commit' })
  await page.dblclick('button')
  await waitFor(page, 'i', { text: '2/0/' })
  assert.equal(await page.evaluate('board.node'), undefined)
  release()
  await hasLikes(page, 3)
  await hasValue(page, 'Stored')
  await waitFor(page, 'i', { text: '0/1/' })

  for (const missing of [/\.wasm/, /sharedengine/]) {
    const broken = await context.newPage()
    await broken.route(missing, (route) => route.abort())
    const [error] = await Promise.all([broken.waitForEvent('pageerror'), broken.goto(address)])
    assert.match(error.message, /cannot be loaded/)
    await broken.click('button')
    await waitFor(broken, 'i', { text: '1/0/CANNOT_LOAD' })
  }
})

it("the quick start's component works in two tabs", async (t) => {
  const address = await createApp('react', {
    app: await block('quick-start', 'useShared', 'jsx'),
  }).serve(t)
  const context = await newProfile(t)
  const [one, two] = [
    await load(await context.newPage(), address),
    await load(await context.newPage(), address),
  ]
  await one.fill('input', 'Hello')
  await hasValue(two, 'Hello')
})
