// Constraints on the package's layout: published file names, number of requests, shared module
// state and import direction.
import assert from 'node:assert/strict'
import { readFileSync, readdirSync } from 'node:fs'
import path from 'node:path'
import { it } from 'node:test'
import { bundle, checkSizes } from '../../xtask/size.mjs'
import { packageDir } from './support.mjs'

const read = (name) => readFileSync(path.join(packageDir, name), 'utf8')

/** The entries and every file that they can load: imports, workers and the WebAssembly module. */
const loadedBy = (...entries) => {
  const found = new Set(entries)
  for (const name of found) {
    if (name.startsWith('conflux_bg')) continue
    const code = read(name).replace(/\/\*\*[^]*?\*\//g, '')
    for (const [, file] of code.matchAll(
      /(?:from ?|import[ (]?|new URL\()["'](?:\.\/)?([\w.-]+\.(?:js|wasm))["']/g,
    ))
      found.add(file)
  }
  return [...found].sort()
}

it('a page loads at most five files, and a sixth for the offline option', () => {
  assert.deepEqual(loadedBy('browser.js'), [
    'browser.js',
    'conflux.js',
    'conflux_bg.wasm',
    'offline.js',
    'ports.js',
    'timer.js',
  ])
})

it('entries load only file names that deployed servers know', () => {
  const entries = [
    'browser',
    'inline',
    'slim',
    'react',
    'vue',
    'svelte',
    'solid',
    'angular',
    'redux',
    'undo',
    'effects',
    'devtools',
  ].map((name) => `${name}.js`)
  const released = [
    'bindings.js',
    'conflux.js',
    'conflux_bg.inline.js',
    'conflux_bg.wasm',
    'offline.js',
    'ports.js',
    'sharedmigration.js',
    'timer.js',
  ]
  assert.deepEqual(loadedBy(...entries), [...entries, ...released].sort())
})

it('entries that create nodes share one copy of each module that has state', () => {
  const sourcesOf = (name) => JSON.parse(read(`${name}.js.map`)).sources
  const ofTabs = sourcesOf('sharedtabs')
  const bundled = ['conflux', 'browser', 'inline', 'slim', 'offline']
    .flatMap(sourcesOf)
    .filter((name) => !ofTabs.includes(name))
  assert.ok(bundled.includes('channels.js') && ofTabs.includes('tabs.js'))
  assert.deepEqual(bundled, [...new Set(bundled)])
  for (const name of sourceNames.filter((it) => ofTabs.includes(path.basename(it))))
    assert.doesNotMatch(sourceOf(name), /^(export )?(let |const \w+ = new )/m, name)
})

/** The folders that each source folder may import, besides itself, `common` and `types`. */
const LAYERS = {
  entries: ['addons', 'api', 'bindings', 'browser', 'channels', 'server', 'storage', 'sync'],
  api: ['channels', 'storage'],
  browser: ['storage'],
  channels: [],
  storage: [],
  bindings: ['addons', 'sync'],
  sync: ['addons'],
  addons: [],
  history: ['storage'],
  files: ['channels', 'storage'],
  server: ['sync'],
  common: [],
}

const sources = new URL('../../www/package/', import.meta.url)
const sourceNames = readdirSync(sources, { recursive: true }).filter((name) => /\.c?js$/.test(name))
const sourceOf = (name) => readFileSync(new URL(name, sources), 'utf8')

it('source folders import only lower layers', () => {
  const folderOf = (url) => url.href.slice(sources.href.length).split('/')[0]
  const edges = new Set()
  for (const name of sourceNames) {
    const file = new URL(name, sources)
    const from = folderOf(file)
    assert.ok(from in LAYERS, `${name} is in no layer`)
    // An import of types loads nothing: a lower layer may name the type of what it is given.
    const code = sourceOf(name).replace(/@import [^']*'[^']*'/g, '')
    for (const [, target] of code.matchAll(/'(\.\.?\/[^']+\.c?js)'/g)) {
      const to = folderOf(new URL(target, file))
      assert.ok(
        [from, 'common', 'types', ...LAYERS[from]].includes(to),
        `${name} must not import ${target}`,
      )
      edges.add(`${from} > ${to}`)
    }
  }
  assert.ok(edges.has('api > channels'), 'the imports are found')
})

it("files, history, journals and bindings reach a node's inside only through its host", () => {
  const context =
    /\bcontextOf\b|'conflux\.context'|\bContext\b.*api\/context\.js|context\.js'\)\.Context/
  const users = sourceNames.filter(
    (name) => path.dirname(name) !== 'api' && context.test(sourceOf(name)),
  )
  assert.deepEqual(
    users.sort(),
    [
      'addons/devtools/start-over.js',
      'addons/effects.js',
      'addons/yjs/compaction.js',
      // These two only give a stand-in for a node a host.
      'addons/yjs/document-node.js',
      'bindings/first-view.js',
      'common/finishing.js',
      'common/host-of.js',
      'common/release.js',
      'entries/background.js',
      'server/isolate.js',
      'server/visit.js',
      'server/watchdog.js',
    ].map(path.normalize),
  )
})

it('only four source files use the IndexedDB API, apart from feature detection', () => {
  const detection = /typeof indexedDB|!globalThis\.indexedDB.*\s+throw .*/g
  // `Database.run` hands out object stores, and `done` takes a request.
  const api =
    /\bindexedDB\b|\bIDB[A-Z]|[oO]bjectStore|\.run\('read(only|write)'|\bdone\b.*database\.js/
  const users = sourceNames.filter((name) => api.test(sourceOf(name).replace(detection, '')))
  assert.deepEqual(
    users.sort(),
    [
      'history/tab-history.js',
      'storage/database.js',
      'storage/indexeddb.js',
      'storage/nodes.js',
    ].map(path.normalize),
  )
})

// The full run also checks the .wasm file, which needs the optimized build.
it('the entries stay within the size limits of xtask/size.mjs', (t) => {
  const exceeded = checkSizes(packageDir, { print: (line) => t.diagnostic(line), wasm: false })
  assert.deepEqual(exceeded, [])
})

it("the entries for documents, Vue and Svelte import none of the package's other files statically", () => {
  assert.doesNotMatch(read('shared.js'), /^(import|await) /m)
  for (const name of ['vue.js', 'svelte.js']) assert.doesNotMatch(read(name), /from "\./)
})

it('an app without avatars and cursors does not download them', () => {
  for (const entry of ['react', 'vue', 'svelte', 'solid']) {
    const hasWidgets = (names) =>
      /attachShadow|conflux:cursor|:host/.test(
        Buffer.from(bundle(packageDir, `export ${names} from './${entry}.js'`)).toString(),
      )
    assert.ok(hasWidgets('*'), entry)
    assert.ok(!hasWidgets('{ useDocument, usePresence, useShared, useStatus }'), entry)
  }
})

it('the main entry has no binding and no add-on', () => {
  const optional = ['bindings', 'sync', 'addons', 'files'].flatMap((folder) =>
    readdirSync(new URL(`../../www/package/${folder}`, import.meta.url), { recursive: true }),
  )
  const names = optional.map((file) => path.basename(file))
  const bundled = ['conflux', 'browser'].flatMap(
    (name) => JSON.parse(read(`${name}.js.map`)).sources,
  )
  assert.ok(names.includes('text-field.js'))
  assert.deepEqual(
    bundled.filter((name) => names.includes(name)),
    [],
  )
})
