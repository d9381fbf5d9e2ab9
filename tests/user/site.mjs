// Builds the editor with one framework, and starts a relay that serves it.
import { cp, mkdtemp, readFile, rename, rm, writeFile } from 'node:fs/promises'
import os from 'node:os'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { build } from 'esbuild'
import { freePort, packageDir, startRelay } from '../node/support.mjs'

const here = (name) => fileURLToPath(new URL(name, import.meta.url))
const svelte = {
  name: 'svelte',
  setup: ({ onLoad }) =>
    onLoad({ filter: /\.svelte$/ }, async (file) => {
      const { compile } = await import('svelte/compiler')
      return { contents: compile(await readFile(file.path, 'utf8'), {}).js.code }
    }),
}
// Laying out a megabyte of text would take most of the test's time.
const PAGE =
  '<!doctype html><style>textarea { display: none }</style><div></div><script type="module" src="app.js"></script>'

export const startSite = async (kind, framework) => {
  const folder = await mkdtemp(path.join(os.tmpdir(), 'conflux-user-'))
  const file = (name) => path.join(folder, 'site', name)
  await cp(packageDir, file(''), { recursive: true })
  await build({
    entryPoints: [here(`app/${framework}.js`)],
    outfile: file('app.js'),
    alias: { 'conflux-wasm': packageDir },
    nodePaths: [here('../../node_modules')],
    plugins: [svelte],
    bundle: true,
    minify: true,
    format: 'esm',
  })
  await writeFile(file('index.html'), PAGE)
  await writeFile(file('blank.html'), '<!doctype html>')
  let version = 0
  const deploy = async () => {
    await writeFile(file('next.json'), JSON.stringify({ version: ++version, kind }))
    await rename(file('next.json'), file('deployment.json'))
  }
  await deploy()
  const port = await freePort()
  // Sockets arrive through each user's proxy, so the relay does not recognize its own origin.
  const relay = await startRelay({
    port,
    args: [
      '--allow-origin',
      `http://127.0.0.1:${port}`,
      '--static-dir',
      file(''),
      '--data',
      path.join(folder, 'rooms'),
    ],
  })
  return { port, deploy, stop: () => relay.stop().then(() => rm(folder, { recursive: true })) }
}
