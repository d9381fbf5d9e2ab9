// `createShared` without a bundler. This runs in all three engines.
import assert from 'node:assert/strict'
import { after, it } from 'node:test'
import { packageDir } from '../node/support.mjs'
import { serve } from './static.mjs'
import { launch, openContext, openPage } from './support.mjs'

const browser = await launch()
after(() => browser.close())

it('two documents load the engine at once, and share early edits, a cursor and avatars', async (t) => {
  const origin = await serve(t, packageDir, {
    '/': `<!doctype html><body style="height: 200px"><script type="module">
      import { avatars, createShared, cursors } from './shared.js'
      const options = { initial: { visits: 0 }, merge: { visits: { kind: 'counter' } } }
      globalThis.boards = ['a', 'b'].map((name) => createShared({ name, ...options }))
      for (const board of boards) board.set('visits', (visits) => visits + 1)
      for (const show of [avatars, cursors]) show(document.body, { of: boards[0] })
      globalThis.parts = (name) => document.querySelector('conflux-' + name).shadowRoot.children
    </script>`,
  })
  const context = await openContext(t, browser)
  const [first, second] = [await openPage(context, origin), await openPage(context, origin)]
  const until = (page, code) => page.waitForFunction(code, null, { polling: 50 })
  for (const page of [first, second])
    await until(page, 'globalThis.boards?.every((board) => board.get().visits === 2)')
  await first.evaluate(
    "document.body.dispatchEvent(new PointerEvent('pointermove', { clientX: 70, clientY: 90 }))",
  )
  await until(second, "parts('avatars').length === 2 && parts('cursors').length === 1")
  const tip = await second.evaluate(
    "parts('cursors')[0].firstChild.getBoundingClientRect().toJSON()",
  )
  assert.deepEqual([tip.x, tip.y, tip.width].map(Math.round), [70, 90, 15])
})
