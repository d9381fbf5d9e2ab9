// The page of every-hook.test.mjs: mounts one export of a framework's entry in a component.
import { openHistory } from '/conflux-wasm/history.js'
import { createShared } from '/conflux-wasm/shared.js'
import * as react from 'conflux-wasm/react'
import * as solid from 'conflux-wasm/solid'
import * as svelte from 'conflux-wasm/svelte'
import * as vue from 'conflux-wasm/vue'
import { StrictMode, createElement } from 'react'
import { flushSync } from 'react-dom'
import { createRoot } from 'react-dom/client'
import { render } from 'solid-js/web'
import { flushSync as flushSvelte, mount, unmount } from 'svelte'
import { createApp, h } from 'vue'
import Hook from './Hook.svelte'

const mountReact = (target, element) => {
  const root = createRoot(target)
  flushSync(() => root.render(createElement(StrictMode, null, element)))
  return () => root.unmount()
}

const mountVue = (target, component) => {
  const app = createApp(component)
  app.mount(target)
  return () => app.unmount()
}

const mountSvelte = (target, props) => {
  const component = mount(Hook, { target, props })
  flushSvelte()
  return () => unmount(component)
}

/**
 * `read` returns the value in a hook's result, and `pair` a getter and a setter for a writable one.
 * `hook` mounts a component whose text comes from the function that `use` returns. Both it and
 * `widget` return a function that unmounts.
 */
const FRAMEWORKS = {
  react: {
    entry: react,
    read: (result) => result,
    pair: ([value, set]) => [() => value, set],
    hook: (target, use) =>
      mountReact(
        target,
        createElement(() => use()()),
      ),
    widget: (target, widget, options) => mountReact(target, createElement(widget, options)),
  },
  vue: {
    entry: vue,
    read: (result) => result.value,
    pair: (ref) => [() => ref.value, (value) => (ref.value = value)],
    hook: (target, use) => mountVue(target, { setup: use }),
    widget: (target, widget, options) => mountVue(target, { render: () => h(widget, options) }),
  },
  svelte: {
    entry: svelte,
    read: (result) => result.current,
    pair: (box) => [() => box.current, (value) => (box.current = value)],
    hook: (target, use) => mountSvelte(target, { use }),
    widget: (target, widget, options) => mountSvelte(target, { widget, options }),
  },
  solid: {
    entry: solid,
    read: (result) => result(),
    pair: (pair) => pair,
    hook: (target, use) => render(use, target),
    widget: (target, widget, options) => render(() => void widget(() => options)(target), target),
  },
}

Object.assign(globalThis, { FRAMEWORKS, createShared, openHistory })
