// `useSharedIds` and `useSharedItem`, with the real React and Solid on happy-dom.
import assert from 'node:assert/strict'
import { describe, it } from 'node:test'
import { createShared, openDocuments } from './documents.mjs'
import { load, window } from './hooks.mjs'
import { generator } from './random-edits.mjs'
import { settle } from './stores.mjs'
import { snippets } from './support.mjs'

/** Each shows a row for each record, and calls `rendered` for the list and for each row. */
const frameworks = {
  react: await load(`
    import { useSharedIds, useSharedItem } from 'conflux-wasm/react'
    import { memo } from 'react'
    import { flushSync } from 'react-dom'
    import { createRoot } from 'react-dom/client'
    import { renderToString } from 'react-dom/server.edge'
    const Row = memo(({ id, page }) => {
      const [row, setRow] = useSharedItem(page.board, page.key, id)
      page.setters[id] = setRow
      page.rendered(id)
      return <p>{row.text}</p>
    })
    const List = ({ page }) => {
      page.rendered('list')
      return useSharedIds(page.board, page.key).map((id) => <Row key={id} id={id} page={page} />)
    }
    export const html = (page) => renderToString(<List page={page} />)
    export const mount = (page, target) => {
      const root = createRoot(target)
      flushSync(() => root.render(<List page={page} />))
      return () => root.unmount()
    }`),
  solid: await load(`
    import { useSharedIds, useSharedItem } from 'conflux-wasm/solid'
    import { For, createComponent, createEffect, createRenderEffect, createRoot, createSignal } from 'solid-js'
    import { render } from 'solid-js/web'
    export const mount = (page, target) => render(() => {
      const ids = useSharedIds(page.board, page.key)
      createEffect(() => ids() && page.rendered('list'))
      return createComponent(For, { get each() { return ids() }, children(id) {
        const [row, setRow] = useSharedItem(page.board, page.key, id)
        const element = document.createElement('p')
        page.setters[id] = setRow
        createRenderEffect(() => {
          page.rendered(id)
          element.textContent = row().text
        })
        return element
      } })
    }, target)
    export const select = (board, first) => createRoot(() => {
      const [id, setId] = createSignal(first)
      return [...useSharedItem(board, 'rows', id), setId]
    })`),
}

const rowsOf = (length) => Array.from({ length }, (_, id) => ({ id, text: `row ${id}` }))

const show = (t, framework, board, key) => {
  const [target, renders, setters] = [window.document.createElement('div'), [], {}]
  const page = { board, key, setters, rendered: (what) => renders.push(what) }
  t.after(frameworks[framework].mount(page, target))
  const texts = () => Array.from(target.children, ({ textContent }) => textContent)
  return { setters, texts, takeRenders: () => renders.splice(0) }
}

for (const framework of Object.keys(frameworks)) {
  describe(framework, () => {
    it('one edit among 10,000 rows renders one row in each page, and reads no other', async (t) => {
      const { ann, bob } = await openDocuments(t, { initial: { rows: [] } })
      let reads = 0
      const counting = (row) =>
        Object.defineProperty({ ...row }, 'id', { enumerable: true, get: () => (reads++, row.id) })
      ann.set('rows', rowsOf(10_000).map(counting))
      await settle(ann, bob)
      const views = [ann, bob].map((page) => show(t, framework, page, 'rows'))
      const rendersOf = async (edit) => {
        for (const view of views) view.takeRenders()
        edit()
        await settle(ann, bob)
        return views.map((view) => view.takeRenders())
      }
      assert.ok(reads >= 10_000)
      reads = 0
      const [ofAnn, ofBob] = views
      const rename = (text) => (row) => ({ ...row, text })
      assert.deepEqual(await rendersOf(() => ofAnn.setters[7000](rename('Ann'))), [[7000], [7000]])
      assert.deepEqual(await rendersOf(() => ofBob.setters[9](rename('Bob'))), [[9], [9]])
      assert.ok(reads < 200, `${reads} ids were read`)
      assert.deepEqual(await rendersOf(() => ofBob.setters[8](undefined)), [['list'], ['list']])
      assert.deepEqual(await rendersOf(() => ofAnn.setters[8]({ id: 8, text: 'late' })), [[], []])
      for (const { texts } of views)
        assert.deepEqual([texts()[8], texts()[6999], texts().length], ['Bob', 'Ann', 9999])
    })

    it('follows random edits of a list with named ids, an object and a Map', async (t) => {
      const merge = { list: 'name', map: { kind: 'map' } }
      const initial = { list: [], object: {}, map: new Map() }
      const { ann, bob } = await openDocuments(t, { initial, merge })
      const random = generator(1)
      const row = (name) => ({ name, text: name })
      const add = (names) =>
        ann.set(({ list, object, map }) => ({
          list: list.toSpliced(random(list.length + 1), 0, ...names.map(row)),
          object: { ...object, ...Object.fromEntries(names.map((name) => [name, row(name)])) },
          map: new Map([...map, ...names.map((name) => [name, row(name)])]),
        }))
      add(rowsOf(100).map(({ text }) => text))
      const views = [ann, bob].flatMap((page) =>
        Object.keys(initial).map((key) => ({ page, key, ...show(t, framework, page, key) })),
      )
      const valuesOf = ({ page, key }) => [
        ...(page.get()[key].values?.() ?? Object.values(page.get()[key])),
      ]
      for (let step = 0; step < 60; step++) {
        await settle(ann, bob)
        for (const view of views)
          assert.deepEqual(
            view.texts(),
            valuesOf(view).map(({ text }) => text),
          )
        const view = views[random(views.length)]
        const { name } = valuesOf(view)[random(50)]
        const edits = [
          () => view.setters[name]({ name, text: `edit ${step}` }),
          () => view.setters[name](undefined),
          () => add([`new ${step}`]),
          () => view.page.set('list', ([first, ...rest]) => rest.toSpliced(random(50), 0, first)),
          () => view.page.undo(),
        ]
        edits[random(view.page === ann ? 4 : 5)]()
      }
    })

    it('shows one row for an id that repeats, and none for an item without an id', async (t) => {
      const { ann } = await openDocuments(t, { initial: { rows: rowsOf(2) } })
      const view = show(t, framework, ann, 'rows')
      ann.set('rows', (rows) => [...rows, { id: 0, text: 'twin' }, { text: 'no id' }])
      await settle(ann)
      assert.deepEqual(view.texts(), ['twin', 'row 1'])
      view.setters[0](undefined)
      await settle(ann)
      assert.deepEqual(view.texts(), ['row 0', 'row 1'])
    })
  })
}

it("finds ids by a wildcard rule, keeps their type, and follows the order of an object's keys", async (t) => {
  const row = (name) => ({ name, text: `${typeof name} ${name}` })
  const initial = { list: [row(1), row('1')], object: { a: row('a'), b: row('b') } }
  const { ann } = await openDocuments(t, { initial, merge: { '*': 'name' } })
  const [list, object] = Object.keys(initial).map((key) => show(t, 'solid', ann, key))
  assert.deepEqual(list.texts(), ['number 1', 'string 1'])
  ann.set('object', ({ a, ...rest }) => ({ ...rest, a: { ...a, text: 'last' } }))
  assert.deepEqual(object.texts(), ['string b', 'last'])
})

it('React renders the initial records on a server, and names a wrong argument', () => {
  const board = createShared({ name: 'server', initial: { rows: rowsOf(2) } })
  const page = { board, key: 'rows', setters: {}, rendered() {} }
  assert.equal(frameworks.react.html(page), '<p>row 0</p><p>row 1</p>')
  for (const wrong of [{ board: undefined }, { key: undefined }])
    assert.throws(() => frameworks.react.html({ ...page, ...wrong }), { code: 'INVALID_ARGUMENT' })
})

it('in Solid, the id can be an accessor', async (t) => {
  const { ann } = await openDocuments(t, { initial: { rows: rowsOf(2) } })
  const [row, setRow, setId] = frameworks.solid.select(ann, 0)
  setId(1)
  setRow({ id: 1, text: 'second' })
  assert.deepEqual([row().text, ann.get().rows[0].text], ['second', 'row 0'])
  setId(2)
  assert.equal(row(), undefined)
})

it("the guide's list works as written", async (t) => {
  const blocks = await snippets('docs/documents.md', 'jsx')
  const { code } = blocks.find(({ code }) => code.includes('useSharedIds'))
  const { ann, bob } = await openDocuments(t, { initial: { todos: [] } })
  globalThis.createShared = () => ann
  const { mount } = await load(`${code.replace(/import \{ createShared.*/, '')}
    import { flushSync } from 'react-dom'
    import { createRoot } from 'react-dom/client'
    export const mount = (target) => flushSync(() => createRoot(target).render(<Todos />))`)
  const target = window.document.body.appendChild(window.document.createElement('div'))
  mount(target)
  bob.set(
    'todos',
    ['milk', 'tea'].map((text, id) => ({ id, text, done: false })),
  )
  await settle(bob, ann)
  target.querySelectorAll('input')[1].click()
  target.querySelector('button').click()
  await settle(ann, bob)
  assert.deepEqual(bob.get().todos, [{ id: 1, text: 'tea', done: true }])
  assert.equal(target.textContent, 'teaDelete')
})
