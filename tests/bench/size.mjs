// What a browser downloads.
import { builtinModules } from 'node:module'
import { build } from 'esbuild'
import { bundle as firstBundle, downloads, gzipped, roomDownloads } from '../../xtask/size.mjs'
import { packageDir } from '../node/support.mjs'

export const compares =
  'The JavaScript and WebAssembly that a browser downloads, bundled and minified by esbuild, with gzip -9. conflux ' +
  '1.1.8 excludes Redis and the Node.js polyfills that it needs. A document is in a room, and has `createShared` and `useShared`, without React.'

const OWN = 'conflux-wasm'

/** The code of a page that uses another package, by name. */
const PAGES = {
  'yjs and y-webrtc': "export * from 'yjs'; export * from 'y-webrtc'",
  'conflux 1.1.8': "export { default } from 'conflux'",
  automerge: "export * from '@automerge/automerge'",
}

/** The files that esbuild makes of the code. */
const bundle = async (contents) => {
  const { outputFiles } = await build({
    stdin: { contents, resolveDir: process.env.CONFLUX_COMPETITORS },
    bundle: true,
    minify: true,
    format: 'esm',
    write: false,
    outdir: 'out',
    logLevel: 'error',
    loader: { '.wasm': 'file' },
    nodePaths: [process.env.CONFLUX_COMPETITORS],
    external: [...builtinModules, 'redis'],
  })
  return outputFiles.map(({ contents }) => Buffer.from(contents))
}

const kilobytes = (files) => files.reduce((sum, bytes) => sum + gzipped(bytes), 0) / 1000

const DOCUMENT =
  "export { createShared } from './shared.js'; export { useShared } from './react.js'"

export default async ({ results, rounds }) => {
  for (const _ of rounds(1)) {
    const first = firstBundle(packageDir, DOCUMENT)
    const withField = firstBundle(packageDir, `${DOCUMENT}; export { textRef } from './text.js'`)
    results.add('gzipped', OWN, 'KB', kilobytes(downloads(packageDir)), OWN)
    results.add('gzipped', 'a document', 'KB', kilobytes(roomDownloads(packageDir, DOCUMENT)), OWN)
    results.add('gzipped', 'a document, before its first paint', 'KB', kilobytes([first]), OWN)
    results.add(
      'gzipped',
      'a text field, before its first paint',
      'KB',
      kilobytes([withField]),
      OWN,
    )
    for (const [who, contents] of Object.entries(PAGES))
      results.add('gzipped', who, 'KB', kilobytes(await bundle(contents)), OWN)
  }
}
