// The limits for what browsers download of the package.
//
// `node xtask/size.mjs FOLDER [--check]` prints each size beside its limit. With --check, it fails
// if one is exceeded.
import { readFileSync } from 'node:fs'
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import { gzipSync } from 'node:zlib'
import { buildSync } from 'esbuild'
import { ON_DEMAND } from './bundle.mjs'

const FRAMEWORKS = ['react', 'vue', 'svelte', 'solid']
const NODE_HOOKS =
  'useConflux, useNode, usePending, usePresence, useProvisional, useStatus, useUndo'
const ENHANCER = 'confluxEnhancer, sharedOptions, sharedChanged, actionRejected, invertSync'
/** The budget for a document's page before its first paint. */
const FIRST_PAINT = 15_000
/** These miss that budget, because their mutable state and the head start must load at once. */
const MUTABLE = ['vue', 'svelte']

/** @param {string} entry */
const documentPage = (entry) => `export { createShared } from './shared.js'
  export { useDocument, useShared, useStatus } from './${entry}.js'`

/**
 * The limits, in bytes after minifying and gzip -9. `code` is what an app imports. The other rows
 * have `files`, and are checked in an optimized build.
 * @type {{ name: string, limit: number, code?: string, files?: (folder: string) => Uint8Array[] }[]}
 */
const LIMITS = [
  { name: 'the main entry with its .wasm', limit: 246_500, files: (folder) => downloads(folder) },
  { name: "a room's document in total", limit: 276_500, files: (folder) => roomDownloads(folder) },
  {
    name: 'the script of a first view, in addition',
    limit: 7_500,
    files: (folder) => [minified({ entryPoints: [path.join(folder, 'sharedfirstview.js')] })],
  },
  ...FRAMEWORKS.map((entry) => ({
    name: `${entry}: a document before its first paint`,
    limit: MUTABLE.includes(entry) ? 21_100 : FIRST_PAINT,
    code: documentPage(entry),
  })),
  ...FRAMEWORKS.map((entry) => {
    const people = ['react', 'vue'].includes(entry) ? 'Avatars, Cursors' : 'avatars, cursors'
    return {
      name: `${entry}: the same with avatars and cursors`,
      limit: MUTABLE.includes(entry) ? 25_000 : 18_800,
      code: `${documentPage(entry)}\nexport { ${people} } from './${entry}.js'`,
    }
  }),
  ...FRAMEWORKS.map((entry) => ({
    name: `${entry}: the hooks for nodes`,
    limit: 3_400,
    code: `export { ${NODE_HOOKS} } from './${entry}.js'`,
  })),
  {
    name: 'angular: a document with avatars and cursors',
    limit: 20_200,
    code: `export { avatars, createShared, cursors } from './shared.js'
      export { injectDocument, sharedSignal, sharedStatus } from './angular.js'`,
  },
  { name: 'undo', limit: 3_450, code: "export * from './undo.js'" },
  { name: 'text', limit: 15_900, code: "export * from './text.js'" },
  { name: 'history', limit: 12_500, code: "export * from './history.js'" },
  { name: 'files', limit: 15_000, code: "export * from './files.js'" },
  { name: 'redux: the enhancer', limit: 68_500, code: `export { ${ENHANCER} } from './redux.js'` },
  { name: 'zustand', limit: 64_100, code: "export { shared } from './zustand.js'" },
]

/** @param {import('esbuild').BuildOptions} options */
const minified = (options) =>
  buildSync({
    ...options,
    bundle: true,
    minify: true,
    format: 'esm',
    write: false,
    logLevel: 'error',
  }).outputFiles[0].contents

/**
 * What a page with the main entry downloads: the module, the entry with its imports, and two
 * workers. A room's page also loads offline.js.
 * @param {string} folder The package.
 */
export const downloads = (folder) => [
  readFileSync(path.join(folder, 'conflux_bg.wasm')),
  ...['browser.js', 'timer.js', 'ports.js'].map((name) =>
    minified({ entryPoints: [path.join(folder, name)], external: ['./offline.js'] }),
  ),
]

/**
 * What a room's document downloads until its first edit is saved, as chunks of a production build.
 * @param {string} folder The package.
 * @param {string} contents What the app imports.
 */
export const roomDownloads = (folder, contents = "export { createShared } from './shared.js'") => {
  const { outputFiles } = buildSync({
    stdin: { contents, resolveDir: folder },
    packages: 'external',
    external: ON_DEMAND.filter((name) => !/engine|offline/.test(name)),
    define: { 'process.env.NODE_ENV': '"production"' },
    ...{ bundle: true, minify: true, splitting: true, format: 'esm', outdir: '/', write: false },
  })
  const scripts = outputFiles.map(({ contents }) => contents)
  return [readFileSync(path.join(folder, 'conflux_room.wasm')), ...scripts]
}

/**
 * What `code` adds to an app's bundle, without what it imports on demand.
 * @param {string} folder The package.
 * @param {string} code
 */
export const bundle = (folder, code) =>
  minified({
    stdin: { contents: code, resolveDir: folder },
    packages: 'external',
    external: ON_DEMAND,
  })

/** @param {Uint8Array} bytes */
export const gzipped = (bytes) => gzipSync(bytes, { level: 9 }).length

/**
 * Prints each size, and returns the names of those that exceed their limit.
 * @param {string} folder The package.
 * @param {object} options
 * @param {(line: string) => void} options.print
 * @param {boolean} options.wasm False leaves out the rows for an optimized build.
 */
export const checkSizes = (folder, { print, wasm }) => {
  const exceeded = []
  for (const { name, limit, code = '', files } of LIMITS.filter(({ code }) => code || wasm)) {
    const bytes = (files?.(folder) ?? [bundle(folder, code)]).reduce(
      (sum, file) => sum + gzipped(file),
      0,
    )
    print(`${String(bytes).padStart(8)} of ${String(limit).padStart(6)} bytes  ${name}`)
    if (bytes > limit) exceeded.push(name)
  }
  return exceeded
}

if (import.meta.url === pathToFileURL(process.argv[1]).href) {
  console.log('what a browser downloads, minified, gzip -9:')
  const exceeded = checkSizes(path.resolve(process.argv[2]), { print: console.log, wasm: true })
  for (const name of exceeded) console.log(`over its limit in xtask/size.mjs: ${name}`)
  if (exceeded.length > 0 && process.argv.includes('--check')) process.exitCode = 1
}
