// `node xtask/pack.mjs FOLDER VERSION [--between-releases]`: makes an npm package of a folder that
// has the WebAssembly bindings, and packs it into a tarball beside the folder.
import { createHash } from 'node:crypto'
import { cpSync, readFileSync, readdirSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { buildSync } from 'esbuild'
import { NODE_MODULES, bundle } from './bundle.mjs'
import { flatten } from './flatten.mjs'
import { linkCore } from './link-core.mjs'
import { npmPack } from './npm.mjs'
import { links } from './project.mjs'

const [folder, release, ...flags] = process.argv.slice(2)
const root = fileURLToPath(new URL('..', import.meta.url))
/** @param {string} name */
const inside = (name) => path.join(folder, name)

flatten(folder)
linkCore(folder)
// `require` gets these as one file each, because Jest's cannot load modules.
for (const name of [
  'shell',
  'redis',
  'memoryroom',
  'background',
  'react',
  'redux',
  'zustand',
  'sharednode',
  'undo',
  'text',
  'collection',
  'effects',
  'methods',
  'view',
  'files',
  'yjs',
  'server',
  'backend',
]) {
  buildSync({
    entryPoints: [inside(`${name}.js`)],
    // files.cjs is the storage in a folder.
    outfile: inside(name === 'files' ? 'openfiles.cjs' : `${name}.cjs`),
    bundle: true,
    format: 'cjs',
    platform: 'node',
    external: ['react', 'yjs', 'y-protocols', './node.cjs', './relaysocket.cjs'],
    nodePaths: [NODE_MODULES],
  })
}
buildSync({
  entryPoints: [inside('relaysocket.cjs')],
  outfile: inside('relaysocket.cjs'),
  allowOverwrite: true,
  bundle: true,
  platform: 'node',
  nodePaths: [NODE_MODULES],
  // Removes the optional native add-ons of `ws`, which an app's bundler would look for.
  define: { 'process.env.WS_NO_BUFFER_UTIL': 'true', 'process.env.WS_NO_UTF_8_VALIDATE': 'true' },
  minifySyntax: true,
})
// Timers must neither keep a test runner waiting nor stand still when a test replaces the global
// ones.
for (const name of ['conflux.cjs', 'shell.cjs', 'redis.cjs', 'memoryroom.cjs']) {
  const own =
    "const { clearTimeout, performance, queueMicrotask, setImmediate, setTimeout } = require('./idle.cjs')"
  writeFileSync(inside(name), `${own}\n${readFileSync(inside(name), 'utf8')}`)
}
// For tools that cannot copy files, the WebAssembly module is also a script.
buildSync({
  entryPoints: [inside('conflux_bg.wasm')],
  outfile: inside('conflux_bg.inline.js'),
  bundle: true,
  format: 'esm',
  target: 'es2022',
  loader: { '.wasm': 'binary' },
})
/** The libraries that are bundled into entries. */
const BUNDLED = { text: 'diff', files: '@noble/hashes', server: 'ws' }
const licenseOf = (/** @type {string} */ place) => readFileSync(path.join(place, 'LICENSE'), 'utf8')
const notices = Object.entries(BUNDLED).map(
  ([entry, name]) =>
    `The entry \`conflux-wasm/${entry}\`, like those that share its code, includes a part of the package \`${name}\`, under this license:\n\n${licenseOf(path.join(NODE_MODULES, name))}`,
)
writeFileSync(inside('LICENSE'), [licenseOf(root), ...notices].join('\n---\n\n'))

/** Builds between two releases differ, so that npm replaces one by the other. */
const version = () => {
  const hash = createHash('sha256')
  hash.update(readFileSync(new URL('bundle.mjs', import.meta.url)))
  const files = readdirSync(folder, { recursive: true, withFileTypes: true }).filter((entry) =>
    entry.isFile(),
  )
  const names = files.map(({ parentPath, name }) =>
    path.relative(folder, path.join(parentPath, name)),
  )
  for (const name of names.sort()) hash.update(name).update(readFileSync(inside(name)))
  return `${release}-dev-${hash.digest('hex').slice(0, 8)}`
}

// The repository is a package, too, for whoever installs it from git; there the same files are in
// `dist`.
const source = readFileSync(path.join(root, 'package.json'), 'utf8').replaceAll('"./dist/', '"./')
const manifest = { ...JSON.parse(source), ...links() }
delete manifest.scripts
delete manifest.devDependencies
delete manifest.overrides
manifest.version = flags.includes('--between-releases') ? version() : release
manifest.files = ['*']
writeFileSync(inside('package.json'), `${JSON.stringify(manifest, null, 2)}\n`)

// Unit tests and mutants need the separate modules, so an unbundled copy stays beside the package.
const modules = `${path.resolve(folder)}-modules`
cpSync(folder, modules, { recursive: true })
await bundle(path.resolve(folder))

console.log(npmPack(folder, path.dirname(folder)))
