import { readFile } from 'node:fs/promises'
import path from 'node:path'
import { build } from 'esbuild'
import { compile } from 'svelte/compiler'
import { packageDir } from '../node/support.mjs'
import { FRAMEWORKS } from '../oldest-frameworks.mjs'

const compileSvelte = async ({ path }) => ({
  contents: compile(await readFile(path, 'utf8'), { filename: path }).js.code,
})

/** Returns esbuild's files. The scripts load `/conflux-wasm/*` from their server. */
export const bundleFiles = async (options) => {
  const { outputFiles } = await build({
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
  return outputFiles
}

/** Bundles a page's script with the frameworks. */
export const bundlePage = async (file, options) =>
  (await bundleFiles({ entryPoints: [file], ...options }))[0].text
