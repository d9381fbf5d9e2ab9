// Tests of the React hook, with the real React, on a DOM that is written in JavaScript (happy-dom).
import assert from 'node:assert/strict'
import { cp, mkdtemp, rm, symlink } from 'node:fs/promises'
import os from 'node:os'
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import { after, before, describe, it } from 'node:test'
import { createRequire } from 'node:module'
import { Window } from 'happy-dom'
import { closeAll, cluster, imported as conflux, packageDir } from './support.mjs'

const window = new Window()
Object.assign(globalThis, { window, document: window.document, IS_REACT_ACT_ENVIRONMENT: true })
globalThis.navigator ??= window.navigator
const { createElement: h, useState, act, StrictMode } = await import('react')
const { createRoot, hydrateRoot } = await import('react-dom/client')
const { renderToString } = await import('react-dom/server')

// Install the package next to React, as an application does, so that the package finds the same React as the test.
const folder = await mkdtemp(path.join(os.tmpdir(), 'conflux-bindings-'))
await cp(packageDir, path.join(folder, 'node_modules/conflux-wasm'), { recursive: true })
await symlink(path.resolve('node_modules/react'), path.join(folder, 'node_modules/react'), 'junction')
const require = createRequire(path.join(folder, 'index.js'))
const module = (name) => import(pathToFileURL(path.join(folder, 'node_modules/conflux-wasm', `${name}.js`)).href)
const { useConflux, useNode } = await module('react')
after(async () => {
  await rm(folder, { recursive: true })
})

/** Renders an element into the document. Returns functions that read its text, render it again and remove it. */
const render = async (element) => {
  const container = document.createElement('div')
  document.body.append(container)
  const root = createRoot(container)
  await act(() => root.render(element))
  return { text: () => container.textContent, rerender: (element) => act(() => root.render(element)), unmount: () => act(() => root.unmount()) }
}

describe('useConflux', () => {
  let nodes
  before(() => {
    nodes = cluster(conflux, 3)
  })
  after(() => closeAll(nodes))

  it('shows the committed state, and renders again only when the selection changes', async () => {
    const [node] = nodes
    let renders = 0
    const Count = () => {
      renders++
      return useConflux(node, (state) => state.filter((value) => value === 'a').length)
    }
    const All = () => useConflux(node).join(' ')
    const page = await render(h('p', null, h(Count), ': ', h(All)))
    assert.equal(page.text(), '0: ')
    await act(() => node.perform('append', ['a']))
    assert.equal(page.text(), '1: a')
    const before = renders
    await act(() => node.perform('append', ['b']))
    assert.equal(page.text(), '1: a b')
    assert.equal(renders, before, 'the number is what it was')
    await page.unmount()
    await node.perform('append', ['c'])
    assert.equal(renders, before)
  })

  it('does not render again when the given equality says that a new selection equals the last one', async () => {
    const node = nodes[1]
    const same = (a, b) => a.length === b.length && a.every((value, i) => value === b[i])
    let renders = 0
    const Letters = () => {
      renders++
      return useConflux(node, (state) => state.filter((value) => value === 'a'), same).join(' ')
    }
    const page = await render(h(Letters))
    const before = renders
    await act(() => node.perform('append', ['z']))
    assert.equal(renders, before)
    await act(() => node.perform('append', ['a']))
    assert.equal(page.text(), 'a a')
    await page.unmount()
  })

  it('never shows two different states in one render', async () => {
    const node = nodes[2]
    const seen = []
    const One = () => useConflux(node, (state) => state.length)
    const Pair = () => {
      const [left, right] = [One(), One()]
      seen.push([left, right])
      return `${left}-${right}`
    }
    const page = await render(h(StrictMode, null, h(Pair)))
    await act(() => Promise.all(Array.from({ length: 20 }, (_, i) => node.perform('append', [i]))))
    assert.ok(seen.every(([left, right]) => left === right))
    await page.unmount()
  })

  it('works without a node, and follows a change of the node and of the selector', async () => {
    await Promise.all(nodes.map((node) => node.read()))
    let set
    const Switch = () => {
      const [{ node, select }, change] = useState({ node: null, select: (state) => state.length })
      set = change
      return String(useConflux(node, select))
    }
    const page = await render(h(Switch))
    assert.equal(page.text(), 'undefined')
    const { length } = nodes[0].getState()
    await act(() => set({ node: nodes[0], select: (state) => state.length }))
    assert.equal(page.text(), String(length))
    await act(() => set({ node: nodes[0], select: (state) => state[0] }))
    assert.equal(page.text(), 'a')
    await page.unmount()
  })

  it('can own a node: of several that StrictMode makes one stays, another room has another, and none is left over', async () => {
    const made = []
    const make = (room) => {
      const node = conflux({ id: 'a', clusterSize: 1, channel: { name: 'memory', channel: `owned-${room}` }, methods: {}, reduce: () => room })
      made.push(node)
      return node
    }
    let set
    const Room = () => {
      const [room, change] = useState('one')
      set = change
      return String(useConflux(useNode(() => make(room), [room])))
    }
    const page = await render(h(StrictMode, null, h(Room)))
    const open = () => made.filter((node) => !['closing', 'closed'].includes(node.status().phase)).map((node) => node.getState())
    assert.deepEqual([page.text(), open()], ['one', ['one']])
    await act(() => set('two'))
    assert.deepEqual([page.text(), open()], ['two', ['two']])
    await page.unmount()
    assert.deepEqual(open(), [])
    await Promise.all(made.map((node) => node.close()))
  })

  it('renders on a server, and hydrates to the same HTML in a browser', async () => {
    const [node] = nodes
    const Page = () => h('b', null, useConflux(node, (state) => state[0]))
    const html = renderToString(h(Page))
    assert.equal(html, '<b>a</b>')
    const container = document.createElement('div')
    container.innerHTML = html
    const errors = []
    const root = await act(() => hydrateRoot(container, h(Page), { onRecoverableError: (error) => errors.push(error) }))
    assert.deepEqual([container.innerHTML, errors], [html, []])
    await act(() => root.unmount())
  })
})

it('can be loaded through require, too', () => {
  assert.equal(require('conflux-wasm/react').useConflux.name, 'useConflux')
})
