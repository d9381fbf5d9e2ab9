// Opens a page with a development build of a framework.
import { packageDir } from '../node/support.mjs'
import { FRAMEWORKS } from '../oldest-frameworks.mjs'
import { bundlePage } from './bundle-page.mjs'
import { serve } from './static.mjs'
import { openContext, openPage } from './support.mjs'

const VUE = FRAMEWORKS.vue ?? 'vue'
export const REACT_18 = { react: 'react-18', 'react-dom': 'react-dom-18' }

/**
 * The exports of the module `contents` become globals. `page.warnings` has what it logs, and
 * `page.openTab()` opens it again.
 */
export const openModule = async (t, browser, contents, alias) => {
  const script = await bundlePage(undefined, {
    entryPoints: undefined,
    stdin: { contents, loader: 'jsx', resolveDir: import.meta.dirname },
    alias: {
      vue: `${VUE}/dist/vue.esm-bundler.js`,
      'vue/server-renderer': `${VUE}/server-renderer`,
      ...alias,
    },
    define: {
      __VUE_OPTIONS_API__: 'true',
      __VUE_PROD_DEVTOOLS__: 'false',
      __VUE_PROD_HYDRATION_MISMATCH_DETAILS__: 'false',
    },
    jsx: 'automatic',
  })
  const origin = await serve(t, alias?.['conflux-wasm'] ?? packageDir, { '/app.js': script })
  const context = await openContext(t, browser)
  const openTab = async () => {
    const page = await openPage(context, origin)
    const warnings = []
    page.on('console', (it) => ['warning', 'error'].includes(it.type()) && warnings.push(it.text()))
    await page.evaluate("import('/app.js').then((app) => void Object.assign(globalThis, app))")
    return Object.assign(page, { warnings, openTab })
  }
  return openTab()
}
