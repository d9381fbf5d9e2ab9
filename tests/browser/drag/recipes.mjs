// Turns the recipes of docs/drag-and-drop.md into modules that export `board` and `mount(target)`,
// which returns the function that unmounts.
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import os from 'node:os'
import path from 'node:path'
import { after } from 'node:test'
import { compileScript, parse } from 'vue/compiler-sfc'
import { snippets } from '../../node/support.mjs'

const folder = await mkdtemp(path.join(os.tmpdir(), 'conflux-drag-'))
after(() => rm(folder, { recursive: true }))

const compileVue = (code) =>
  compileScript(parse(code).descriptor, { id: 'column', inlineTemplate: true }).content

for (const { code } of await snippets('docs/drag-and-drop.md', 'jsx?|vue|svelte')) {
  const file = path.join(folder, /\w+\.\w+/.exec(code)[0])
  if (file.endsWith('.vue')) await writeFile(`${file}.js`, compileVue(code))
  else await writeFile(file, code)
}

const recipe = (name) => JSON.stringify(path.join(folder, name))

export const DND_KIT = `
  import { StrictMode } from 'react'
  import { createRoot } from 'react-dom/client'
  import Kanban from ${recipe('Kanban.jsx')}
  export * from ${recipe('board.js')}
  export const mount = (target) => {
    const root = createRoot(target)
    root.render(<StrictMode><Kanban /></StrictMode>)
    return () => root.unmount()
  }`

export const VUEDRAGGABLE = `
  import { createApp, h } from 'vue'
  import Column from ${recipe('Column.vue.js')}
  export * from ${recipe('board.js')}
  export const mount = (target) => {
    const app = createApp(() => ['todo', 'done'].map((name) => h(Column, { name })))
    app.mount(target)
    return () => app.unmount()
  }`

export const SVELTE_DND_ACTION = `
  import * as svelte from 'svelte'
  import Column from ${recipe('Column.svelte')}
  export * from ${recipe('board.js')}
  export const mount = (target) => {
    const columns = ['todo', 'done'].map((name) => svelte.mount(Column, { target, props: { name } }))
    return () => columns.forEach((column) => svelte.unmount(column))
  }`
