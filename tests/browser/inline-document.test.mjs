// A document with `conflux-wasm/inline`, as docs/bundlers.md describes it.
import { after, it } from 'node:test'
import { buildSync } from 'esbuild'
import { packageDir } from '../node/support.mjs'
import { serve } from './static.mjs'
import { launch, openContext, openPage } from './support.mjs'

const browser = await launch()
after(() => browser.close())

it('a plain script shares a document without the WebAssembly file', async (t) => {
  const contents = `import conflux from './inline.js'
    import { createShared } from './shared.js'
    globalThis.board = createShared({ conflux, name: 'board', initial: { title: '' } })`
  const { outputFiles } = buildSync({
    stdin: { contents, resolveDir: packageDir },
    bundle: true,
    format: 'iife',
    write: false,
    logLevel: 'error',
  })
  // This folder has none of the package's files.
  const origin = await serve(t, 'docs', {
    '/': '<!doctype html><script src="app.js"></script>',
    '/app.js': outputFiles[0].text,
  })
  const context = await openContext(t, browser)
  const [first, second] = [await openPage(context, origin), await openPage(context, origin)]
  await first.evaluate("board.ready().then(() => board.set('title', 'Plan'))")
  await second.waitForFunction("board.get().title === 'Plan'", null, { polling: 50 })
})
