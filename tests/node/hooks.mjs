// Mounts `useShared` and `useSharedItem` in the real frameworks, on happy-dom.
import { mkdtemp, rm } from 'node:fs/promises'
import os from 'node:os'
import path from 'node:path'
import { after } from 'node:test'
import { pathToFileURL } from 'node:url'
import { build } from 'esbuild'
import { Window } from 'happy-dom'
import { packageDir } from './support.mjs'

export const window = new Window()
globalThis.window = window
Object.defineProperty(globalThis, 'navigator', { value: window.navigator })
const folder = await mkdtemp(path.join(os.tmpdir(), 'conflux-hooks-'))
after(() => rm(folder, { recursive: true }))

let bundles = 0
/** Only the frameworks see a `document`, so that each `createShared` is another user's page. */
export const load = async (contents, options) => {
  const outfile = path.join(folder, `${++bundles}.mjs`)
  await build({
    stdin: { contents, loader: 'jsx', resolveDir: process.cwd() },
    nodePaths: [path.resolve('node_modules')],
    define: { document: 'window.document', 'process.env.NODE_ENV': '"production"' },
    jsx: 'automatic',
    bundle: true,
    format: 'esm',
    outfile,
    ...options,
    alias: { 'conflux-wasm': packageDir, ...options?.alias },
  })
  return import(pathToFileURL(outfile).href)
}

/** Its development build throws for what Solid 2 forbids. */
export const SOLID_2 = { alias: { 'solid-js': 'solid-2' }, conditions: ['development'] }

const SOLID = `
  import { useShared, useSharedItem } from 'conflux-wasm/solid'
  import { createRoot } from 'solid-js'
  export const mount = (board, key, id) => createRoot((unmount) => {
    const [read, set] = id ? useSharedItem(board, key, id) : useShared(board, key)
    return { read, set, unmount }
  })`

/** `mount(board, key, id)` returns `read` for the rendered value, the first `set`, and `unmount`. */
export const hooks = {
  React: await load(`
    import { useShared, useSharedItem } from 'conflux-wasm/react'
    import { flushSync } from 'react-dom'
    import { createRoot } from 'react-dom/client'
    export const mount = (board, key, id) => {
      const hook = { setters: new Set() }
      const App = () => {
        const [value, set] = id ? useSharedItem(board, key, id) : useShared(board, key)
        hook.read = () => value
        hook.set ??= set
        hook.setters.add(set)
      }
      const root = createRoot(document.createElement('div'))
      flushSync(() => root.render(<App />))
      return Object.assign(hook, { unmount: () => root.unmount() })
    }`),
  Solid: await load(SOLID),
  'Solid 2': await load(SOLID, SOLID_2),
}

/** Waits until React has rendered the page's own edits. */
export const rendered = async (hook, value) => {
  while (hook.read() !== value()) await new Promise(setImmediate)
}
