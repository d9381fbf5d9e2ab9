// Tests of the bindings for Vue, Svelte and Solid, with the real frameworks on a DOM that is
// written in JavaScript (happy-dom), and as a server renders them. What React does is tested in
// bindings.test.mjs, and text fields in Chromium in tests/packaging/fields.test.mjs.
import assert from 'node:assert/strict'
import { mkdtemp, rm } from 'node:fs/promises'
import os from 'node:os'
import path from 'node:path'
import { after, describe, it } from 'node:test'
import { pathToFileURL } from 'node:url'
import * as esbuild from 'esbuild'
import { Window } from 'happy-dom'
import { compile } from 'svelte/compiler'
import { FRAMEWORKS } from '../oldest-frameworks.mjs'
import { cluster, imported as conflux, packageDir, until } from './support.mjs'

const window = new Window()
for (const name of [
  'document',
  'Node',
  'Element',
  'HTMLElement',
  'Text',
  'Comment',
  'SVGElement',
  'MathMLElement',
  'DocumentFragment',
  'Event',
]) {
  globalThis[name] = window[name]
}
globalThis.window = window

const folder = await mkdtemp(path.join(os.tmpdir(), 'conflux-frameworks-'))
after(() => rm(folder, { recursive: true }))

/**
 * Each shows the same page: the first letters of the words, whether there is a node, who is there,
 * and the newest word.
 */
const programs = {
  vue: {
    browser: `
      import { createApp, h, ref } from 'vue'
      import { useConflux, useNode, usePending, usePresence, useProvisional, useStatus } from 'conflux-wasm/vue'
      export const mount = (make, target) => {
        const app = createApp({ setup() {
          const node = useNode(make)
          const letters = useConflux(node, (words) => words.map((word) => word[0]), (a, b) => String(a) === String(b))
          const [status, people, pending, newest] = [useStatus(node), usePresence(node, (all) => all.length), usePending(node), useProvisional(node, (words) => words.at(-1))]
          return () => h('p', [letters.value, status.value?.phase, people.value, pending.value, newest.value].join(' '))
        } })
        app.mount(target)
        return () => app.unmount()
      }
      export const select = async (node) => {
        const at = ref(0)
        const word = useConflux(node, (words) => words[at.value])
        const seen = [word.value]
        at.value = 1
        return [...seen, word.value]
      }`,
    server: `
      import { createSSRApp, h } from 'vue'
      import { renderToString } from 'vue/server-renderer'
      import { useConflux, useNode } from 'conflux-wasm/vue'
      export const render = (node, make) => renderToString(createSSRApp({ setup() {
        const words = useConflux(node)
        useNode(make)
        return () => h('p', words.value.join(' '))
      } }))`,
  },
  solid: {
    browser: `
      import { createRoot, createSignal } from 'solid-js'
      import { render } from 'solid-js/web'
      import { useConflux, useNode, usePending, usePresence, useProvisional, useStatus } from 'conflux-wasm/solid'
      export const mount = (make, target) => render(() => {
        const node = useNode(make)
        const letters = useConflux(node, (words) => words.map((word) => word[0]), (a, b) => String(a) === String(b))
        const [status, people, pending, newest] = [useStatus(node), usePresence(node, (all) => all.length), usePending(node), useProvisional(node, (words) => words.at(-1))]
        return () => [letters(), status()?.phase, people(), pending(), newest()].join(' ')
      }, target)
      export const select = (node) => createRoot((dispose) => {
        const [at, setAt] = createSignal(0)
        const word = useConflux(node, (words) => words[at()])
        const seen = [word()]
        setAt(1)
        return [...seen, word()]
      })`,
    server: `
      import { renderToString } from 'solid-js/web'
      import { useConflux, useNode } from 'conflux-wasm/solid'
      export const render = (node, make) => renderToString(() => {
        const words = useConflux(node)
        useNode(make)
        return words().join(' ')
      })`,
  },
  svelte: {
    browser: `
      import { flushSync, mount as begin, unmount } from 'svelte'
      import { useConflux } from 'conflux-wasm/svelte'
      import Page from 'browser.svelte'
      export const mount = (make, target) => {
        const page = begin(Page, { target, props: { make } })
        flushSync()
        return () => unmount(page)
      }
      export const select = (node) => {
        let at = 0
        const word = useConflux(node, (words) => words[at])
        const seen = [word.current]
        at = 1
        return [...seen, word.current]
      }`,
    server: `
      import { render as write } from 'svelte/server'
      import Page from 'server.svelte'
      export const render = (node, make) => write(Page, { props: { node, make } }).body`,
  },
}
const pages = {
  browser: `<script>
    import { useConflux, useNode, usePending, usePresence, useProvisional, useStatus } from 'conflux-wasm/svelte'
    const { make } = $props()
    const node = useNode(make)
    const now = () => node.current
    const letters = useConflux(now, (words) => words.map((word) => word[0]), (a, b) => String(a) === String(b))
    const [status, people, pending, newest] = [useStatus(now), usePresence(now, (all) => all.length), usePending(now), useProvisional(now, (words) => words.at(-1))]
  </script>
  <p>{[letters.current, status.current?.phase, people.current, pending.current, newest.current].join(' ')}</p>`,
  server: `<script>
    import { useConflux, useNode } from 'conflux-wasm/svelte'
    const { node, make } = $props()
    const words = useConflux(node)
    useNode(make)
  </script>
  <p>{words.current.join(' ')}</p>`,
}

/** Bundles a program as a browser or a server would load it, and returns what it exports. */
const load = async (framework, where) => {
  const outfile = path.join(folder, `${framework}-${where}.mjs`)
  const svelte = {
    name: 'svelte',
    setup(build) {
      build.onResolve({ filter: /^\w+\.svelte$/ }, ({ path }) => ({ path, namespace: 'page' }))
      build.onLoad({ filter: /.*/, namespace: 'page' }, ({ path: filename }) => {
        const generate = where === 'browser' ? 'client' : 'server'
        const { js } = compile(pages[path.parse(filename).name], { generate, filename })
        return { contents: js.code, resolveDir: process.cwd() }
      })
    },
  }
  await esbuild.build({
    stdin: { contents: programs[framework][where], resolveDir: process.cwd() },
    alias: {
      ...FRAMEWORKS,
      [`conflux-wasm/${framework}`]: path.join(packageDir, `${framework}.js`),
    },
    nodePaths: [path.resolve('node_modules')],
    conditions: where === 'browser' ? ['browser'] : ['node'],
    platform: where === 'browser' ? 'browser' : 'node',
    banner:
      where === 'browser'
        ? {}
        : {
            js: "import { createRequire } from 'node:module'; const require = createRequire(import.meta.url)",
          },
    plugins: [svelte],
    define: {
      __VUE_OPTIONS_API__: 'false',
      __VUE_PROD_DEVTOOLS__: 'false',
      __VUE_PROD_HYDRATION_MISMATCH_DETAILS__: 'true',
    },
    bundle: true,
    format: 'esm',
    outfile,
  })
  return import(pathToFileURL(outfile).href)
}

for (const framework of Object.keys(programs)) {
  describe(`conflux-wasm/${framework}`, () => {
    it('owns a node, shows what it has, and closes it when the component goes', async () => {
      const { mount } = await load(framework, 'browser')
      const target = document.createElement('div')
      document.body.append(target)
      let node
      const unmount = mount(() => ([node] = cluster(conflux, 1, { optimistic: true }))[0], target)
      const shows = async (text) => {
        await until([node], () => node.status().phase === 'member')
        // What a framework does later, it does in microtasks.
        await new Promise(setImmediate)
        assert.equal(target.textContent, text)
      }
      await shows(' member 0 0 ')
      node.presence.set('here')
      const done = node.perform('append', ['word'])
      await Promise.resolve()
      await new Promise((resolve) => queueMicrotask(resolve))
      assert.match(target.textContent, /word$/, 'an optimistic perform shows at once')
      await done
      await shows('w member 1 0 word')
      await node.perform('append', ['other'])
      await shows('w,o member 1 0 other')
      unmount()
      await until([node], () => node.status().phase === 'closed')
    })

    it('only reads on a server', async () => {
      const { render } = await load(framework, 'server')
      const html = await render({ getState: () => ['served'] }, () =>
        assert.fail('a server makes no node'),
      )
      assert.match(html, /served/)
    })

    it('selects anew when what the selector uses has changed', async () => {
      const { select } = await load(framework, 'browser')
      const [node] = cluster(conflux, 1)
      await node.perform('append', ['a'])
      await node.perform('append', ['b'])
      assert.deepEqual(await select(node), ['a', 'b'])
      await node.close()
    })
  })
}
