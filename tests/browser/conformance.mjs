// Runs the conformance suite in real pages that have `offline: true`. That takes too long for one
// test file, so two run half of it each.
import { after } from 'node:test'
import { build } from 'esbuild'
import { ENTRIES } from '../conformance/suite.mjs'
import { packageDir } from '../node/support.mjs'
import { serve } from './static.mjs'
import { closePage, launch, openContext, openPage } from './support.mjs'

const { outputFiles } = await build({
  stdin: {
    resolveDir: import.meta.dirname,
    contents: `
      import conflux from 'conflux-wasm/browser.js'
      ${ENTRIES.map((name) => `import * as ${name} from 'conflux-wasm/${name}.js'`).join('\n')}
      import { App } from '../conformance/app.js'
      const createField = () => document.body.appendChild(document.createElement('textarea'))
      export const start = (settings) => new App({ conflux, createField, ${ENTRIES} }, settings)`,
  },
  alias: { 'conflux-wasm': packageDir },
  bundle: true,
  format: 'esm',
  minify: true,
  write: false,
})
const origin = await serve({ after }, packageDir, { '/app.js': outputFiles[0].text })
const browser = await launch()
after(() => browser.close())

export const inPages = {
  hasStorage: true,
  relayArgs: ['--allow-origin', origin],
  concurrency: 3,
  async device(t) {
    const context = await openContext(t, browser)
    return {
      async open(settings) {
        const page = await openPage(context, origin)
        await page.evaluate(
          async (settings) => (globalThis.app = (await import('/app.js')).start(settings)).started,
          { ...settings, offline: true },
        )
        return {
          call: (...call) =>
            page.evaluate(([method, ...args]) => globalThis.app[method](...args), call),
          close: () => closePage(page),
        }
      },
    }
  },
}
