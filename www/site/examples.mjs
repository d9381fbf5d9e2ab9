// Builds the examples that need no relay.
import { cpSync, existsSync, mkdirSync, readFileSync, readdirSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import * as esbuild from 'esbuild'
import { freeze } from './assets.mjs'

const source = (/** @type {string} */ name) => fileURLToPath(new URL(name, import.meta.url))
/** The package's files that a bundle loads by their URLs. */
export const RUNTIME = ['conflux_bg.wasm', 'conflux_room.wasm', 'timer.js', 'ports.js']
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

const BAR_HEIGHT = '36px'

/**
 * An example that fills the window gets what the bar leaves of it.
 * @type {esbuild.Plugin}
 */
const belowBar = {
  name: 'below-bar',
  setup: (build) =>
    build.onLoad({ filter: /\.css$/ }, (file) => ({
      contents: readFileSync(file.path, 'utf8').replaceAll(
        '100dvh',
        `calc(100dvh - ${BAR_HEIGHT})`,
      ),
      loader: 'css',
    })),
}

/**
 * A bar above an example, with the way back to the site. The shadow root keeps it from the
 * example's styles and selectors.
 * @param {string} name
 */
const barOf = (name) => `
<style>html { padding-top: ${BAR_HEIGHT}; }</style>
<site-bar><template shadowrootmode="open">
  <style>
    :host { position: absolute; inset: 0 0 auto; }
    nav { display: flex; justify-content: space-between; padding: 0 16px; background: #0f6e66; }
    a { color: #fff; font: 550 14px/${BAR_HEIGHT} system-ui, sans-serif; }
  </style>
  <nav aria-label="Site"><a href="../">← Conflux examples</a><a href="../${name}.html">Source</a></nav>
</template></site-bar>
`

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
        plugins: [...(options.plugins ?? []), libraries, belowBar],
      })
      for (const file of RUNTIME) cpSync(path.join(conflux, file), path.join(outdir, file))
      const assets = readdirSync(outdir)
      if (existsSync(path.join(from, 'public')))
        cpSync(path.join(from, 'public'), outdir, { recursive: true })
      writeFileSync(
        path.join(outdir, 'index.html'),
        page
          .replace(/"\/src\/(\w+)\.(js|css)x?"/g, '"$1.$2"')
          .replace(/(<\/body>\s*)?<\/html>/, `${barOf(name)}$&`),
      )
      freeze(outdir, assets)
    }),
  )
