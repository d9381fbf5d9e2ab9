// The page of fetched-view-bindings.test.mjs. Each binding has a section with one button, which
// shows a list and adds the binding's name to it.
import '@angular/compiler'
import * as ng from '@angular/core'
import { bootstrapApplication } from '@angular/platform-browser'
import { sharedSignal } from 'conflux-wasm/angular'
import * as react from 'conflux-wasm/react'
import * as solid from 'conflux-wasm/solid'
import * as vue from 'conflux-wasm/vue'
import { createPinia, defineStore } from 'pinia'
import { StrictMode, createElement } from 'react'
import { createRoot } from 'react-dom/client'
import { createEffect, createRoot as createSolidRoot } from 'solid-js'
import { mount as mountSvelte } from 'svelte'
import { createApp, h } from 'vue'
import { create } from 'zustand'
import List from './List.svelte'

const describe = (cards) => cards.map(({ id }) => id).join()

const renderReact = (target, id, useCards) => {
  const Button = () => {
    const [cards, setCards] = useCards()
    return createElement('button', { onClick: () => setCards([...cards, { id }]) }, describe(cards))
  }
  createRoot(target).render(createElement(StrictMode, null, createElement(Button)))
}

const renderVue = (target, id, setUp) => {
  const setup = () => {
    const cards = setUp()
    return () => h('button', { onClick: () => cards().push({ id }) }, describe(cards()))
  }
  createApp({ setup }).use(createPinia()).mount(target)
}

const MOUNT = {
  react: (target, board) => renderReact(target, 'react', () => react.useShared(board, 'cards')),
  vue: (target, board) =>
    renderVue(target, 'vue', () => {
      const cards = vue.useShared(board, 'cards')
      return () => cards.value
    }),
  svelte: (target, board) => mountSvelte(List, { target, props: { board, describe } }),
  solid: (target, board) =>
    createSolidRoot(() => {
      const [cards, setCards] = solid.useShared(board, 'cards')
      const button = target.appendChild(document.createElement('button'))
      button.onclick = () => setCards([...cards(), { id: 'solid' }])
      createEffect(() => (button.textContent = describe(cards())))
    }),
  angular(target, board) {
    target.append(document.createElement('app-root'))
    const template = '<button (click)="add()">{{ text() }}</button>'
    const Root = ng.Component({ selector: 'app-root', template })(
      class {
        cards = sharedSignal(board, 'cards')
        text = ng.computed(() => describe(this.cards()))
        add = () => this.cards.update((cards) => [...cards, { id: 'angular' }])
      },
    )
    return bootstrapApplication(Root, { providers: [ng.provideZonelessChangeDetection()] })
  },
  zustand(target, board) {
    const useList = create(() => ({ cards: [] }))
    board.attach('zustand', useList, ['cards'])
    renderReact(target, 'zustand', () => [useList().cards, (cards) => useList.setState({ cards })])
  },
  pinia: (target, board) =>
    renderVue(target, 'pinia', () => {
      const store = defineStore('list', { state: () => ({ cards: [] }) })()
      board.attach('pinia', vue.fromPinia(store), ['cards'])
      return () => store.cards
    }),
  rendered: (target, board, first) =>
    renderReact(target, 'rendered', () =>
      react.useShared(first ? react.withFirstView(board, first) : board, 'cards'),
    ),
}

/** `first` is a state that a server has rendered. */
export const mount = async (board, first) => {
  for (const [id, start] of Object.entries(MOUNT)) {
    const section = Object.assign(document.createElement('section'), { id })
    await start(document.body.appendChild(section), board, first)
  }
}
