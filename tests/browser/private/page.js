// The page of private-view.test.mjs: hydrates the server's `<p>` with each framework's `useView`.
import conflux from '/conflux-wasm/browser.js'
import * as react from 'conflux-wasm/react'
import * as solid from 'conflux-wasm/solid'
import * as vue from 'conflux-wasm/vue'
import { StrictMode, createElement, useState } from 'react'
import { hydrateRoot } from 'react-dom/client'
import { getNextElement, hydrate as hydrateSolid, insert, template } from 'solid-js/web'
import { hydrate as hydrateSvelte } from 'svelte'
import { createSSRApp, h } from 'vue'
import Note from './Note.svelte'

const target = document.querySelector('main')
const HYDRATE = {
  react(source) {
    const Text = () => {
      globalThis.rerender = useState()[1]
      const note = react.useView(source, (state, user) => [state.notes[user.sub]])
      return createElement('p', null, note ?? 'none')
    }
    hydrateRoot(target, createElement(StrictMode, null, createElement(Text)))
  },
  vue(source) {
    const setup = () => {
      const note = vue.useView(source, (state, user) => [state.notes[user.sub]])
      return () => h('p', note.value ?? 'none')
    }
    createSSRApp({ setup }).mount(target)
  },
  svelte: (node) => hydrateSvelte(Note, { target, props: { node }, recover: false }),
  solid(source) {
    globalThis._$HY = { events: [], completed: new WeakSet(), r: {} }
    hydrateSolid(() => {
      const note = solid.useView(source, (state, user) => [state.notes[user.sub]])
      const p = getNextElement(template('<p>'))
      insert(p, () => note() ?? 'none')
      return p
    }, target)
  },
}

/** Each text that the page has shown. */
const texts = [target.textContent]
new MutationObserver(() => {
  if (texts.at(-1) !== target.textContent) texts.push(target.textContent)
}).observe(target, { subtree: true, childList: true, characterData: true })

const { library, room, first, reduce } = globalThis.rendered
const node = conflux({ channel: { room }, methods: {}, reduce })
node.on('error', () => {})
HYDRATE[library](react.withFirstView(node, first))

const readWithoutAdmission = () => {
  const channel = { room: 'next', token: () => new Promise(() => {}) }
  return [conflux({ channel, methods: {}, reduce }), undefined].map(
    (next) => vue.useView(vue.withFirstView(next, first), () => null).value ?? null,
  )
}
Object.assign(globalThis, { node, texts, readWithoutAdmission })
