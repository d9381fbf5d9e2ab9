// The package that is shipped, made into one script that a page's realm runs. Only mutants change it.
import { readFileSync } from 'node:fs'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import vm from 'node:vm'
import * as esbuild from 'esbuild'
import { modulesDir } from '../modules.mjs'

const here = path.dirname(fileURLToPath(import.meta.url))
export const packageDir = process.env.CONFLUX_PACKAGE ?? path.resolve(here, '../../target/npm/conflux-wasm')

/** The source of one of the package's files. */
export const sourceOf = (file) => readFileSync(path.join(modulesDir, file), 'utf8')

/** A named mutant's file and its source. The text that it replaces must be there exactly once. */
export const apply = ({ name, file, from, to }) => {
  const parts = sourceOf(file).split(from)
  if (parts.length !== 2) throw new Error(`mutant ${name}: its text is ${parts.length - 1} times in ${file}, and not once`)
  return { file, source: parts.join(to) }
}

let compiled

/** The WebAssembly module, which is compiled once and has an instance in each page. */
const wasm = () => {
  compiled ??= new WebAssembly.Module(readFileSync(path.join(packageDir, 'conflux_bg.wasm')))
  return compiled
}

/**
 * Bundles the package and the application.
 * @param {{ file: string, source: string }=} changed one of the package's files, with another source; or a list of those
 * @param {string} app the application's file
 */
export const bundle = async (changed, app = 'app.js') => {
  const folder = changed ? modulesDir : packageDir
  const read = (file) => [changed].flat().find((it) => it?.file === file)?.source ?? readFileSync(path.join(folder, file), 'utf8')
  const shipped = {
    name: 'shipped',
    setup(build) {
      build.onResolve({ filter: /^conflux-wasm$/ }, () => ({ path: path.join(folder, 'browser.js') }))
      build.onResolve({ filter: /^conflux-wasm\/background$/ }, () => ({ path: path.join(folder, 'background.js') }))
      build.onLoad({ filter: /\.js$/ }, ({ path: file }) => {
        const name = path.relative(folder, file).replaceAll(path.sep, '/')
        return name.startsWith('..') ? undefined : { contents: read(name).replace(/import\(.\.\/offline\.js.\)/g, 'download().then(() => $&)') }
      })
    },
  }
  const { outputFiles } = await esbuild.build({
    entryPoints: [path.join(here, app)], bundle: true, format: 'esm', write: false, plugins: [shipped],
    define: { 'import.meta.url': '"https://app.example/conflux/tabs.js"' }, logLevel: 'silent',
  })
  // The entry waits for the module at its top level, so the script is the body of an async function.
  const page = new vm.Script(`(async () => {${outputFiles[0].text}\n})()`, { filename: 'package.js' })
  const timer = `(setTimeout, clearTimeout, postMessage) => { let onmessage; ${read('timer.js')}; return onmessage }`
  const ports = `(MessageChannel) => { let onconnect; ${read('ports.js')}; return onconnect }`
  const [worker, shared] = [[timer, 'timer.js'], [ports, 'ports.js']].map(([text, filename]) => new vm.Script(text, { filename }))
  return { page, worker, ports: shared, wasm: wasm() }
}
