// Builds the examples that need no relay, and the page that lists them.
import { cpSync, existsSync, mkdirSync, readFileSync, readdirSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import * as esbuild from 'esbuild'
import { freeze } from './assets.mjs'

const source = (/** @type {string} */ name) => fileURLToPath(new URL(name, import.meta.url))
/** The package's files that a bundle loads by their URLs. */
export const RUNTIME = ['conflux_bg.wasm', 'timer.js', 'ports.js']
const EXAMPLES = ['redux', 'workspace']

/**
 * The editors are among the site's tools, and all of them must get one copy of Yjs.
 * @type {esbuild.Plugin}
 */
const libraries = {
  name: 'libraries',
  setup: (build) =>
    build.onResolve(
      { filter: /^(yjs|y-protocols|y-codemirror|@tiptap|@codemirror)/ },
      ({ path: name, kind, resolveDir }) =>
        resolveDir.startsWith(source('.').slice(0, -1))
          ? undefined
          : build.resolve(name, { kind, resolveDir: source('.') }),
    ),
}

/** @type {(site: string, conflux: string, options: esbuild.BuildOptions) => Promise<unknown>} */
export const buildExamples = (site, conflux, options) =>
  Promise.all(
    EXAMPLES.map(async (name) => {
      const [from, outdir] = [source(`../examples/${name}`), path.join(site, 'examples', name)]
      const page = readFileSync(path.join(from, 'index.html'), 'utf8')
      const files = [...page.matchAll(/(?:src|href)="\/?([\w/]+\.(?:jsx?|css))"/g)].map(
        ([, file]) => path.join(from, file),
      )
      mkdirSync(outdir, { recursive: true })
      const define = { 'import.meta.env': '{"BASE_URL":"./","MODE":"tabs"}' }
      await esbuild.build({
        ...options,
        entryPoints: files,
        outdir,
        jsx: 'automatic',
        splitting: true,
        define,
        plugins: [...(options.plugins ?? []), libraries],
      })
      for (const file of RUNTIME) cpSync(path.join(conflux, file), path.join(outdir, file))
      const assets = readdirSync(outdir)
      if (existsSync(path.join(from, 'public')))
        cpSync(path.join(from, 'public'), outdir, { recursive: true })
      writeFileSync(
        path.join(outdir, 'index.html'),
        page.replace(/"\/src\/(\w+)\.(js|css)x?"/g, '"$1.$2"'),
      )
      freeze(outdir, assets)
    }),
  )
