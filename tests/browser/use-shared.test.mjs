// `useShared` in real frameworks, where the stored data or a second tab is involved.
import assert from 'node:assert/strict'
import { after, describe, it } from 'node:test'
import { compile } from 'svelte/compiler'
import { block } from '../relay/app-server.mjs'
import { REACT_18, openModule } from './framework-page.mjs'
import { launch } from './support.mjs'

const browser = await launch()
after(() => browser.close())

/** `code` has `board`, `body` and the list `calls`. */
const open = async (t, initial, code, alias) => {
  const module = `import { createShared } from 'conflux-wasm/shared'
    export const board = createShared({ name: 'board', initial: ${JSON.stringify(initial)} })
    export const [calls, body] = [[], document.body]
    await board.ready()
    ${code}`
  return openModule(t, browser, module, alias)
}
const shows = (page, text) =>
  page.waitForFunction((it) => document.body.textContent.includes(it), text)
const stored = (page) => page.evaluate('board.settled().then(board.getState)')

const VUE = `import * as vue from 'vue'
  import { createPinia, defineStore, mapState } from 'pinia'
  import { useDocument, useShared, useStatus } from 'conflux-wasm/vue'`
const vueApp = (options) => `${VUE}\nvue.createApp(${options}).mount(body)`
const svelteApp = (script, markup, start = 'mount(App, { target: body })') => {
  const source = `<script>import { useShared } from 'conflux-wasm/svelte'\n${script}</script>${markup}`
  return `import { hydrate, mount } from 'svelte'\n${compile(source, { name: 'App', dev: script.includes('$inspect') }).js.code}\n${start}`
}
const reactApp = (code) => `import * as React from 'react'
  import { createRoot } from 'react-dom/client'
  import { Avatars, Cursors, useDocument, useShared, useStatus } from 'conflux-wasm/react'
  ${code}
  createRoot(body.appendChild(document.createElement('div'))).render(<App />)`

for (const [name, code] of Object.entries({
  Vue: vueApp(`{
    components: { Row: {
      props: ['row'],
      updated() { calls.push(this.row.id) },
      template: '<button @click="row.at.x++">{{ row.id }}:{{ row.at.x }};</button>',
    } },
    setup() {
      const rows = useShared(board, 'rows')
      vue.watch(rows, () => calls.push('deep'), { deep: true })
      vue.watchEffect(() => JSON.stringify(rows.value) && calls.push('json'))
      return { rows }
    },
    updated: () => calls.push('list'),
    template: '<Row v-for="row in rows" :key="row.id" :row="row" />',
  }`),
  Svelte: svelteApp(
    `const rows = useShared(board, 'rows')
    const counted = (what, value) => calls.push(what) && value
    $effect(() => void counted('deep', $state.snapshot(rows.current)))
    $effect(() => void counted('json', JSON.stringify(rows.current)))`,
    `{#each counted('list', rows.current) as row (row.id)}
      <button onclick={() => row.at.x++}>{row.id}:{counted(row.id, row.at.x)};</button>{/each}`,
  ),
})) {
  it(`${name}: one edit among 1,000 rows renders one row and runs deep watchers, in every page`, async (t) => {
    const rows = Array.from({ length: 1000 }, (_, id) => ({ id, at: { x: 0 } }))
    const first = await open(t, { rows }, code)
    const pages = [first, await first.openTab()]
    for (const [i, writer] of pages.entries()) {
      for (const page of pages) await page.evaluate('calls.length = 0')
      await writer.locator('button').nth(500).click()
      await stored(writer)
      for (const page of pages) {
        await shows(page, `500:${i + 1};`)
        assert.deepEqual(await page.evaluate('calls.sort()'), [500, 'deep', 'json'])
      }
    }
  })
}

describe('a watcher that writes', () => {
  const initial = { country: 'France', city: '' }
  const WARNING = /a watcher or effect has changed `city`/
  const KEYS = "['country', 'city'].map((key) => useShared(board, key))"
  const react = reactApp(`const App = () => {
    const [[country], [city, setCity]] = ${KEYS}
    React.useEffect(() => void (country !== 'France' && setCity('erased')), [country])
    return country + ' ' + city
  }`)
  for (const [name, code, alias] of [
    [
      'Vue',
      vueApp(`{ setup() {
      const [[country, city], status] = [${KEYS}, useStatus(board)]
      vue.watch(country, () => (city.value = 'erased'))
      return () => [country.value, city.value, status.value.hasState].join(' ')
    } }`),
    ],
    [
      'Svelte',
      svelteApp(
        `const [country, city] = ${KEYS}
      $effect(() => void (country.current !== 'France' && (city.current = 'erased')))`,
        '{country.current} {city.current}',
      ),
    ],
    ['React 18', react, REACT_18],
    ['React 19', react],
    [
      'Solid',
      `import { createEffect } from 'solid-js'
      import { render } from 'solid-js/web'
      import { useShared } from 'conflux-wasm/solid'
      render(() => {
        const [[country], [city, setCity]] = ${KEYS}
        createEffect(() => country() !== 'France' && setCity('erased'))
        return () => country() + ' ' + city()
      }, body)`,
    ],
  ]) {
    it(`${name}: it applies, and is named after a load or a remote change, but not after an own edit`, async (t) => {
      // The app shows a document that has not loaded yet.
      const app = `const other = createShared({ name: 'other', initial: ${JSON.stringify(initial)} })
        globalThis.other = other
        ${code.replaceAll('(board', '(other')}`
      const ann = await open(t, {}, app, alias)
      await ann.evaluate("other.ready().then(() => other.set('country', 'Italy'))")
      await shows(ann, 'Italy erased')
      await ann.evaluate("other.set('city', 'Rome'), other.settled()")
      assert.deepEqual(ann.warnings, [])

      const bob = await ann.openTab()
      await shows(ann, 'Italy erased')
      await stored(bob)
      assert.match(bob.warnings.join(), WARNING)

      await bob.close()
      await ann.evaluate("other.set('city', 'Rome'), other.settled()")
      const withoutApp = await ann.context().newPage()
      await withoutApp.goto(ann.url())
      await withoutApp.evaluate(`import('/shared.js').then(async ({ createShared }) => {
        const other = createShared({ name: 'other' })
        await other.ready()
        other.set('country', 'Spain')
      })`)
      await shows(ann, 'Spain erased')
      assert.match(ann.warnings.join(), WARNING)
    })
  }

  it("the guide's event handler erases nothing", async (t) => {
    const template = JSON.stringify(await block('documents', 'Address.vue', 'vue'))
    const setup = "() => ({ country: useShared(board, 'country'), city: useShared(board, 'city') })"
    const ann = await open(
      t,
      { ...initial, city: 'Paris' },
      vueApp(`{ setup: ${setup}, template: ${template} }`),
    )
    await ann.selectOption('select', 'Italy')
    assert.equal(await ann.inputValue('input'), '')
    await ann.fill('input', 'Rome')
    await stored(ann)
    const bob = await ann.openTab()
    assert.deepEqual([await stored(bob), bob.warnings], [{ country: 'Italy', city: 'Rome' }, []])
  })
})

describe('Vue', () => {
  const initial = { cards: [{ id: 1, text: 'rendered' }] }
  const newer = [
    { id: 2, text: 'new' },
    { id: 1, text: 'stored' },
  ]
  const PRELUDE = `${VUE}\nboard.set('cards', ${JSON.stringify(newer)})`

  for (const isLate of [false, true]) {
    it(`an item from setup() shares its edits, if the component hydrates ${isLate ? 'late' : 'first'}`, async (t) => {
      const page = await open(
        t,
        initial,
        `${PRELUDE}
        if (${isLate}) useShared(board, 'cards').value
        body.innerHTML = '<p>rendered at 0<input></p>'
        vue.createSSRApp({
          setup() {
            const cards = useShared(board, 'cards')
            const [card] = cards.value
            globalThis.isSame = () => card === useShared(board, 'cards').value[1]
            return { cards, card }
          },
          template: '<p>{{ card.text }} at {{ cards.indexOf(card) }}<input v-model="card.text"></p>',
        }).mount(body)`,
      )
      await shows(page, 'stored at 1')
      await page.fill('input', 'typed')
      await shows(page, 'typed at 1')
      assert.deepEqual((await stored(page)).cards, [newer[0], { id: 1, text: 'typed' }])
      assert.ok(isLate || (await page.evaluate('isSame()')))
      assert.deepEqual(page.warnings, [])
    })
  }

  it('a loop builds few versions after a component has hydrated late', async (t) => {
    const page = await open(
      t,
      initial,
      `${PRELUDE}
      const cards = useShared(board, 'cards')
      void cards.value
      body.innerHTML = '<p>rendered</p>'
      vue.createSSRApp({
        setup: () => ({ card: useShared(board, 'cards').value[0] }),
        template: '<p>{{ card.text }}</p>',
      }).mount(body)
      const { queue } = board[Symbol.for('conflux.shared')].document
      const add = queue.addEdit.bind(queue)
      queue.addEdit = (edit) => (calls.push(0), add(edit))
      for (let i = 1; i <= 500; i++) cards.value[1].text = 'write ' + i`,
    )
    await shows(page, 'write 500')
    assert.ok((await page.evaluate('calls.length')) < 30)
  })

  const RENDER = "render: () => vue.h('p', useBoard().text)"
  for (const [where, component] of Object.entries({
    'in setup()': `setup: () => void useBoard(), ${RENDER}`,
    'through mapState': "computed: mapState(useBoard, ['text']), template: '<p>{{ text }}</p>'",
    'in onMounted': "mounted: () => void useBoard(), template: '<p>rendered</p>'",
  })) {
    it(`a Pinia store follows its document and overwrites nothing, if it is first used ${where}`, async (t) => {
      const page = await open(
        t,
        initial,
        `${PRELUDE}
        const useBoard = defineStore('board', () => {
          const cards = useShared(board, 'cards')
          return { cards, status: useStatus(board), text: vue.computed(() => cards.value[0].text) }
        })
        for (const createApp of [vue.createSSRApp, vue.createApp]) {
          const pinia = createPinia()
          pinia.state.value = { board: ${JSON.stringify(initial)} }
          body.innerHTML = '<p>rendered</p>'
          const app = createApp({ ${component} }).use(pinia)
          app.mount(body)
          await vue.nextTick()
          app.unmount()
          const store = useBoard(pinia)
          store.cards.push({ id: store.cards.length + 1 })
          await board.settled()
          calls.push([store.text, store.status === board.status()])
        }`,
      )
      assert.deepEqual(await page.evaluate('calls'), Array(2).fill(['new', true]))
      assert.deepEqual((await stored(page)).cards, [...newer, { id: 3 }, { id: 4 }])
      assert.deepEqual(page.warnings, [])
    })
  }

  for (const steps of [
    'await release(); await logout()',
    'await logout(); await release()',
    'await release(); await note.close()',
  ]) {
    it(`a released document keeps no data after \`${steps}\``, async (t) => {
      const page = await open(
        t,
        {},
        `${VUE}
        import { logout } from 'conflux-wasm/background'
        const scope = vue.effectScope()
        export const note = scope.run(() => useDocument(() => createShared({ name: 'note' })).value)
        const release = () => new Promise((done) => scope.stop(void note.subscribe(() => note.node || done())))
        await note.ready()
        note.set('text', 'secret')
        await note.settled()
        ${steps}`,
      )
      assert.deepEqual(await page.evaluate('[note.get(), note.status().hasState]'), [{}, false])
    })
  }

  it('an async setup() can wait for its own document', async (t) => {
    const page = await open(
      t,
      {},
      vueApp(`{
      components: { Note: { async setup() {
        const note = useDocument(() => createShared({ name: 'note' }))
        const status = useStatus(note)
        await note.value.ready()
        return () => 'has state: ' + status.value.hasState
      } } },
      template: '<Suspense><Note /></Suspense>',
    }`),
    )
    await shows(page, 'has state: true')
  })
})

describe('Svelte', () => {
  it("a list in a component without runes shows its items' changes", async (t) => {
    const script = "export let unit = 'kg'; const rows = useShared(board, 'rows')"
    const page = await open(
      t,
      { rows: [{ id: 1, n: 0 }] },
      svelteApp(script, '{#each rows.current as row}{row.n} {unit}{/each}'),
    )
    for (const n of [1, 2]) {
      await page.evaluate(`board.set('rows', [{ id: 1, n: ${n} }])`)
      await shows(page, `${n} kg`)
    }
  })

  it('`$inspect` follows a shared value', async (t) => {
    const script = `const rows = useShared(board, 'rows')
      $inspect(rows.current).with((_, [{ n }]) => calls.push(n))`
    // This makes Svelte's `DEV` true.
    const alias = { 'esm-env/development': 'esm-env/browser' }
    const page = await open(t, { rows: [{ id: 1, n: 0 }] }, svelteApp(script, ''), alias)
    await page.evaluate("board.set('rows', [{ id: 1, n: 1 }])")
    await page.waitForFunction("calls.join() === '0,1'")
    assert.deepEqual(page.warnings, [])
  })

  it("hydration repairs an item's `src`", async (t) => {
    const start = `board.set('photo', { url: 'data:,new' })
      body.innerHTML = '<!--[--><img alt="" src="data:,old"><!--]-->'
      hydrate(App, { target: body, recover: false })`
    const script = "const photo = useShared(board, 'photo').current"
    const page = await open(
      t,
      { photo: { url: 'data:,old' } },
      svelteApp(script, '<img alt="" src={photo.url}>', start),
    )
    await page.waitForFunction("document.images[0].src === 'data:,new'")
  })

  it("the guide's store shares what a component binds", async (t) => {
    const recipe = (await block('stores', 'fromWritables', 'js')).replace(
      /export |import \{ createShared.*/g,
      '',
    )
    const markup = `<button onclick={() => ($cards = [{ id: 1, text: '' }])}>add</button>
      {#each $cards as card (card.id)}<input bind:value={card.text}>{card.text}{/each}`
    const ann = await open(t, {}, svelteApp(recipe, markup))
    const bob = await ann.openTab()
    await ann.click('button')
    await bob.fill('input', 'from Bob')
    await shows(ann, 'from Bob')
    await ann.fill('input', 'from Ann')
    await shows(bob, 'from Ann')
  })
})

describe('React', () => {
  it('an edit in an action shows before the action ends', async (t) => {
    const page = await open(
      t,
      { title: '' },
      reactApp(`const App = () => {
      const [title, setTitle] = useShared(board, 'title')
      return <form action={() => new Promise(() => setTitle('Sent'))}><button>{title}</button></form>
    }`),
    )
    await page.click('button')
    await shows(page, 'Sent')
  })

  it('a hidden Activity comes back with its data, takes an edit at once, and catches up', async (t) => {
    const page = await open(
      t,
      { title: '' },
      reactApp(`
      const Note = React.memo(() => {
        const initial = { text: '', tags: [] }
        const note = (globalThis.note = useDocument(() => createShared({ name: 'note', initial })))
        const [[text], [tags], [title]] = [useShared(note, 'text'), useShared(note, 'tags'), useShared(board, 'title')]
        const { hasState } = useStatus(note)
        React.useLayoutEffect(() => void calls.push(hasState && text))
        React.useEffect(() => globalThis.onShow?.(), [])
        return <p>{text} {tags.toSorted().join()} {title}</p>
      })
      const App = () => {
        const [mode, setMode] = React.useState('visible')
        globalThis.setMode = setMode
        return <React.Activity mode={mode}><Note /></React.Activity>
      }`),
    )
    const other = await page.openTab()
    await other.waitForFunction('globalThis.note?.status().hasState')
    await other.evaluate("note.set({ text: 'Stored', tags: ['a'] })")
    await shows(page, 'Stored a')
    await page.evaluate("setMode('hidden')")
    await page.waitForFunction('!note.node')
    await other.evaluate("note.set('tags', ['a', 'b']), note.settled()")
    await page.evaluate(`board.set('title', 'Title')
      globalThis.onShow = () => note.set('tags', (tags) => [...tags, 'c'])
      calls.length = 0
      setMode('visible')`)
    for (const it of [page, other]) await shows(it, 'Stored a,b,c Title')
    assert.deepEqual([await page.evaluate('[...new Set(calls)]'), page.warnings], [['Stored'], []])
  })

  for (const [version, alias] of [[18, REACT_18], [19]]) {
    it(`${version}: Cursors and Avatars forward their ref`, async (t) => {
      const page = await open(
        t,
        {},
        reactApp(`const App = () => (
        <Cursors id="c" of={board} ref={(globalThis.ref = React.useRef())}>
          <Avatars id="a" of={board} ref={(it) => void calls.push(it.id)} />
        </Cursors>)`),
        alias,
      )
      await page.waitForSelector('[part~=avatar]')
      assert.deepEqual(await page.evaluate('[ref.current.id, calls]'), ['c', ['a']])
    })
  }
})
