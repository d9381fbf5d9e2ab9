import { readFile } from 'node:fs/promises'
import path from 'node:path'
import { build } from 'esbuild'
import { compile } from 'svelte/compiler'
import { packageDir } from '../node/support.mjs'
import { FRAMEWORKS } from '../oldest-frameworks.mjs'

const compileSvelte = async ({ path }) => ({
  contents: compile(await readFile(path, 'utf8'), { filename: path }).js.code,
})

/** Bundles a page's script with the frameworks. It loads `/conflux-wasm/*` from its server. */
export const bundlePage = async (file, options) => {
  const { outputFiles } = await build({
    entryPoints: [file],
    external: ['/conflux-wasm/*'],
    nodePaths: [path.resolve('node_modules')],
    plugins: [
      { name: 'svelte', setup: ({ onLoad }) => onLoad({ filter: /\.svelte$/ }, compileSvelte) },
    ],
    bundle: true,
    format: 'esm',
    write: false,
    ...options,
    alias: { 'conflux-wasm': packageDir, ...FRAMEWORKS, ...options?.alias },
  })
  return outputFiles[0].text
}
