// Runs an app's files in Vite, with a framework's own plugin. `CONFLUX_SHOTS=FOLDER` saves screenshots.
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { freePort } from '../node/support.mjs'
import { program, run, start } from '../relay/support.mjs'

const folder = process.env.CONFLUX_PACKAGING
const VITE = path.join(folder, 'node_modules/vite/bin/vite.js')

export const FRAMEWORKS = {
  react: {
    app: 'App.jsx',
    plugin: "import framework from '@vitejs/plugin-react'",
    main: `import { StrictMode, createElement as h } from 'react'
      import { createRoot, hydrateRoot } from 'react-dom/client'
      if (root.firstChild) hydrateRoot(root, h(App))
      else createRoot(root).render(h(StrictMode, null, h(App)))`,
  },
  vue: {
    app: 'App.vue',
    plugin: "import framework from '@vitejs/plugin-vue'",
    main: `import { createApp, createSSRApp } from 'vue'
      (root.firstChild ? createSSRApp : createApp)(App).mount(root)`,
  },
  svelte: {
    app: 'App.svelte',
    plugin: "import { svelte as framework } from '@sveltejs/vite-plugin-svelte'",
    main: `import { hydrate, mount } from 'svelte'
      (root.firstChild ? hydrate : mount)(App, { target: root })`,
  },
  solid: {
    app: 'App.jsx',
    plugin: "import framework from '@solidjs/vite-plugin'",
    main: "import { render } from '@solidjs/web'; render(App, root)",
  },
}

/** `files.app` is the component. `files.config` gets the framework's plugin. */
export const createApp = (
  framework,
  { app, config = 'export default { plugins: [] }', ...files },
) => {
  const { app: name, plugin, main } = FRAMEWORKS[framework]
  const cwd = mkdtempSync(path.join(folder, 'vite-app-'))
  const write = (name, text) => writeFileSync(path.join(cwd, name), text)
  Object.entries({
    'package.json': '{ "type": "module", "dependencies": { "conflux-wasm": "*" } }',
    'index.html': `<!doctype html><meta charset="utf-8"><meta name="color-scheme" content="light dark">
      <link rel="icon" href="data:,"><div id="root"></div><script type="module" src="main.js"></script>`,
    'main.js': `import App from './${name}'\n${main}`,
    'vite.config.js': `${plugin}\n${config.replace('plugins: [', '$&framework(), ')}`,
    [name]: app,
    ...files,
  }).forEach(([name, text]) => write(name, text))
  return {
    cwd,
    edit: (name, from, to) =>
      write(name, readFileSync(path.join(cwd, name), 'utf8').replace(from, to)),
    build: (...args) => run(process.execPath, [VITE, 'build', ...args], { cwd }),
    /** Returns the address. */
    async serve(t, command = 'dev') {
      const [port, env] = [
        await freePort(),
        { ...process.env, NO_COLOR: '1', CONFLUX_RELAY: program },
      ]
      const args = [VITE, command, '--host', '127.0.0.1', '--port', port]
      await start(t, process.execPath, args, { cwd, env }).logged(/Local:/)
      return `http://127.0.0.1:${port}/`
    },
  }
}

export const shot = (page, name) =>
  process.env.CONFLUX_SHOTS &&
  page.screenshot({ path: path.join(process.env.CONFLUX_SHOTS, `${name}.png`) })

/** Collects the warnings and errors of a profile's pages. */
export const complaintsIn = (context, all = []) => {
  context.on('console', (it) => ['warning', 'error'].includes(it.type()) && all.push(it.text()))
  return all
}
