// `node www/site/build.mjs FOLDER PACKAGE LAB`: builds the website from the packed package and the
// built lab.
import { cpSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import * as esbuild from 'esbuild'
import * as vitepress from 'vitepress'
import { project } from '../../xtask/project.mjs'
import { freeze, listAssets } from './assets.mjs'
import { RUNTIME, buildExamples } from './examples.mjs'
import { buildSources } from './example-sources.mjs'
import { withHeader } from './header.js'
import { relocateFiles } from './docs/.vitepress/relocate.js'

const [site, conflux, lab] = process.argv.slice(2).map((folder) => path.resolve(folder))
const { homepage, repository } = project()
const source = (/** @type {string} */ name) => fileURLToPath(new URL(name, import.meta.url))
/** @type {(from: string, to: string, names: string[]) => void} */
const copy = (from, to, names) =>
  names.forEach((name) => cpSync(path.join(from, name), path.join(to, name)))

/** @type {esbuild.BuildOptions} */
const options = {
  bundle: true,
  minify: true,
  format: 'esm',
  logLevel: 'warning',
  plugins: [
    {
      name: 'conflux',
      setup: (build) =>
        build.onResolve({ filter: /(^|\/)conflux-wasm($|\/)/ }, (args) => ({
          path: path.join(
            conflux,
            `${path.basename(args.path, '.js').replace('conflux-wasm', 'browser')}.js`,
          ),
        })),
    },
  ],
}

const home = async () => {
  copy(source('home'), site, ['index.html', 'style.css'])
  copy(source('../demo'), site, ['icon.svg'])
  copy(conflux, site, [...RUNTIME, 'NOTICES.txt'])
  copy(source('home'), path.join(site, 'examples'), ['style.css'])
  cpSync(source('home/examples.html'), path.join(site, 'examples/index.html'))
  await esbuild.build({
    ...options,
    entryPoints: [source('home/app.js')],
    outdir: site,
    splitting: true,
  })
}

/** Bundled, and with everything preloaded, because each level of imports costs a round trip. */
const demo = async () => {
  const outdir = path.join(site, 'demo')
  copy(source('../demo'), outdir, ['board.css', 'crashed.html', 'icon.svg', 'style.css'])
  for (const name of readdirSync(source('../demo')).filter((name) => name.endsWith('.js')))
    cpSync(source(`../demo/${name}`), path.join(outdir, 'source', `${name}.txt`))
  const code = readFileSync(source('../demo/code.html'), 'utf8')
  writeFileSync(path.join(outdir, 'code.html'), code.replace('NAME.js', 'source/$&.txt'))
  copy(conflux, outdir, RUNTIME)
  const { metafile } = await esbuild.build({
    ...options,
    entryPoints: [source('../demo/app.js')],
    outdir,
    splitting: true,
    metafile: true,
  })
  const imports =
    Object.entries(metafile.outputs).find(([name]) => path.basename(name) === 'app.js')?.[1]
      .imports ?? []
  const preloads = [
    ...imports
      .filter(({ kind }) => kind === 'import-statement')
      .map((chunk) => `<link rel="modulepreload" href="${path.basename(chunk.path)}" />`),
    '<link rel="preload" href="conflux_bg.wasm" as="fetch" crossorigin />',
  ]
  const page = readFileSync(source('../demo/index.html'), 'utf8')
  writeFileSync(
    path.join(outdir, 'index.html'),
    page
      .replace('</head>', `${preloads.join('')}</head>`)
      .replace('data-part="lab"', '$& data-href="../lab/"'),
  )
  writeFileSync(path.join(outdir, 'parts.json'), JSON.stringify({ rooms: 'absent', lab: 'ready' }))
}

const playground = async () => {
  const outdir = path.join(site, 'playground')
  copy(source('playground'), outdir, ['index.html', 'style.css', 'example.txt', 'shared.txt'])
  cpSync(source('../demo/style.css'), path.join(outdir, 'base.css'))
  await esbuild.build({ ...options, entryPoints: [source('playground/app.js')], outdir })
  // A classic script, because Chromium starts no module worker in a sandboxed frame. Only pages use
  // the URL.
  await esbuild.build({
    ...options,
    entryPoints: [source('playground/worker.js')],
    outdir,
    format: 'iife',
    target: 'es2022',
    define: { 'import.meta.url': '""', 'process.env.NODE_ENV': '"development"' },
  })
}

const docs = async () => {
  const outDir = path.join(site, 'docs')
  await vitepress.build(source('docs'), { outDir })
  copy(source('../../docs'), outDir, ['benchmarks.json'])
  // Hosts serve this page at any depth, where its relative URLs would be wrong.
  rmSync(path.join(outDir, '404.html'))
  relocateFiles(outDir, homepage && `${homepage}docs/`)
  writeFileSync(
    path.join(site, 'llms.txt'),
    readFileSync(path.join(outDir, 'llms.txt'), 'utf8').replaceAll('](./', '](docs/'),
  )
}

rmSync(site, { recursive: true, force: true })
cpSync(lab, path.join(site, 'lab'), { recursive: true })
await Promise.all([home(), demo(), buildExamples(site, conflux, options), playground(), docs()])
await buildSources(path.join(site, 'examples'), repository)
for (const name of ['', 'demo/', 'examples/', 'playground/', 'lab/']) {
  const [folder, page] = [path.join(site, name), path.join(site, name, 'index.html')]
  copy(source('.'), folder, ['header.css'])
  writeFileSync(page, withHeader(readFileSync(page, 'utf8'), name, repository))
  freeze(
    folder,
    readdirSync(folder).filter((name) => /\.(js|css|wasm)$|^(example|shared)\.txt$/.test(name)),
  )
}
listAssets(site)
