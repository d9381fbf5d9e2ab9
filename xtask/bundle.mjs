// Bundles the flattened ES modules, so that a page without a bundler needs few requests. Deployed
// servers list the package's files by name, so each chunk has a fixed name.
import { rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { build } from 'esbuild'
import manifest from '../package.json' with { type: 'json' }

/** Has the libraries that are bundled into the package, wherever that is built. */
export const NODE_MODULES = fileURLToPath(new URL('../node_modules', import.meta.url))
/** These get all shared code from conflux.js, so that its module state exists once. */
const ENTRIES = ['browser.js', 'inline.js', 'slim.js', 'offline.js', 'sharedtabs.js']
/** These replace the global functions, also in the core's generated bindings. */
const TIMERS = 'requestAnimationFrame, setInterval, setTimeout'
/** What conflux.js exports for them, by source file. */
const SHARED = {
  './conflux.js': 'default, initSync, CoreNode',
  './download-core.js': 'downloadCore, downloadRoomCore',
  './shell.js': 'createConflux',
  './platform.js': 'browser',
  './page.js': 'joinedClusters',
  './workers.js': 'wrapWorker',
  './args.js': 'decodeArgs, encodeArgs, keepUndefined, withNulls',
  './backoff.js': 'backoff',
  './byte-text.js': 'toBytes, toText',
  './errors.js': 'INTERRUPTIONS, cannotLoad, fail, nameOfCall, report, withApplied',
  './channel.js': 'bytes, drawSecret, joined, place, unreachable',
  './database.js':
    'CONFLICT, Database, OVER, databaseNames, deleteDatabase, describeError, done, historyName, within',
  './file-database.js': 'clearFiles, findFiles, readFile, writeFiles',
  './indexeddb.js': 'claim',
  './journal.js': 'lockName',
  './journal-state.js': 'transition',
  './schedule.js': 'afterOthers',
  './login.js': 'ENDED',
  './ownership.js': 'authorOf',
  './tails.js':
    'QUEUE_PREFIX, TAIL_PREFIX, keysWith, placeOf, queueName, readAll, readTails, removeTail, writeTail',
  './web-lock.js': 'requestLock, tryLock',
  './zone-timers.js': TIMERS,
}
/** The engine of documents gets these from conflux.js too, so that a page downloads them once. */
const FOR_ENGINE = ['difference', 'errors', 'freeze', 'login', 'options', 'schedule', 'work'].map(
  (name) => `./${name}.js`,
)
/** These must not load the core, so each has its own copy of the stateless helpers. */
const STANDALONE = [
  'background.js',
  'bindings.js',
  'devtools.js',
  'edge.js',
  'redux.js',
  'zustand.js',
  'undo.js',
  'text.js',
  'collection.js',
  'history.js',
  'files.js',
  'effects.js',
  'methods.js',
  'sharedfirstview.js',
  'sharedload.js',
  'sharedmigration.js',
  'view.js',
  'yjs.js',
]
/** The files that are imported on demand. */
export const ON_DEMAND = [
  './offline.js',
  ...['engine', 'firstview', 'load', 'migration', 'tabs'].map((part) => `./shared${part}.js`),
]
/** Published only as part of a CommonJS bundle. */
const NODE_ONLY = ['memoryroom.js', 'redis.js']

/**
 * Imports these source files from conflux.js.
 * @param {string[]} files
 * @returns {import('esbuild').Plugin}
 */
const useShared = (files) => ({
  name: 'shared',
  setup: ({ onResolve }) =>
    onResolve({ filter: /^\./ }, (file) =>
      files.includes(file.path) ? { path: './conflux.js', external: true } : undefined,
    ),
})

/**
 * Replaces the modules in a folder with bundles and source maps.
 * @param {string} folder An absolute path.
 */
export const bundle = async (folder) => {
  // An injected file cannot be external, but what it imports can.
  writeFileSync(path.join(folder, 'injected.js'), `export { ${TIMERS} } from './zone-timers.js'`)
  const common = /** @type {const} */ ({
    absWorkingDir: folder,
    bundle: true,
    format: 'esm',
    sourcemap: true,
    metafile: true,
    write: false,
    allowOverwrite: true,
    nodePaths: /** @type {string[]} */ ([NODE_MODULES]),
    inject: /** @type {string[]} */ (['./injected.js']),
    // Left for the app's bundler to replace.
    define: { 'process.env.NODE_ENV': 'process.env.NODE_ENV' },
  })
  // Names stay, for readable stack traces.
  const compact = { minifyWhitespace: true, minifySyntax: true }
  const contents = Object.entries(SHARED)
    .map(([file, names]) => `export { ${names} } from '${file}'`)
    .concat(FOR_ENGINE.map((file) => `export * from '${file}'`))
    .join('\n')
  const results = await Promise.all([
    build({
      ...common,
      stdin: { contents, resolveDir: folder },
      outfile: 'conflux.js',
      external: ['./offline.js'],
      ...compact,
    }),
    build({
      ...common,
      entryPoints: ENTRIES,
      outdir: '.',
      external: ['./conflux_bg.inline.js'],
      plugins: [useShared(Object.keys(SHARED))],
    }),
    build({
      ...common,
      entryPoints: ['sharedengine.js'],
      outdir: '.',
      external: ON_DEMAND,
      plugins: [useShared(['./download-core.js', './zone-timers.js', ...FOR_ENGINE])],
    }),
    build({
      ...common,
      entryPoints: STANDALONE,
      outdir: '.',
      external: [...ON_DEMAND, 'yjs', 'y-protocols'],
    }),
    build({
      ...common,
      entryPoints: [
        'shared.js',
        'sharedinline.js',
        'sharednode.js',
        'react.js',
        'solid.js',
        'angular.js',
      ],
      outdir: '.',
      external: [
        './inline.js',
        ...ON_DEMAND,
        './bindings.js',
        'react',
        'solid-js',
        '@angular/core',
      ],
    }),
    build({
      ...common,
      entryPoints: ['vue.js', 'svelte.js'],
      outdir: '.',
      external: ['vue', 'svelte'],
      inject: [],
    }),
    build({
      ...common,
      entryPoints: ['server.js', 'backend.js', 'vite.js', 'cli.js'],
      outdir: '.',
      platform: 'node',
      inject: [],
      external: ['./node.cjs', './relaysocket.cjs', 'vite', ...Object.keys(manifest.dependencies)],
    }),
  ])
  const inputs = results
    .flatMap(({ metafile }) => Object.keys(metafile.inputs))
    .filter((name) => name !== '<stdin>' && !name.includes('node_modules/'))
  for (const name of new Set([...inputs, ...NODE_ONLY])) rmSync(path.join(folder, name))
  for (const file of results.flatMap(({ outputFiles }) => outputFiles))
    writeFileSync(file.path, file.contents)
}
