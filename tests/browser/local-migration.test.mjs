// An app update that is first opened without a connection.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { launch, openPage, startSite } from './support.mjs'

it('shows the stored copy migrated, and never stores or sends that state', async (t) => {
  const [site, browser] = [await startSite(), await launch()]
  t.after(async () => {
    await browser.close()
    await site.stop()
  })
  const page = await openPage(await browser.newContext(), `${site.origin}/blank.html`)
  const start = async (version) => {
    await page.evaluate(async (version) => {
      await globalThis.node?.close()
      const { default: conflux } = await import('/conflux-wasm/browser.js')
      globalThis.node = conflux({
        channel: { name: 'websocket', url: `ws://${location.host}/ws`, room: 'update' },
        version,
        optimistic: true,
        migrate: (state) => ({ ...state, migratedAs: globalThis.node.status().role }),
        methods: { add: (text) => text },
        reduce: (state = { texts: [] }, text) =>
          text ? { ...state, texts: [...state.texts, text] } : state,
      })
    }, version)
    await page.waitForFunction('node.status().hasState')
    return page.evaluate('node.getState()')
  }
  await start(1)
  await page.evaluate("node.perform('add', ['a'])")
  await site.restart('SIGKILL', async () => {
    assert.deepEqual(await start(2), { texts: ['a'], migratedAs: 'guest' })
    assert.deepEqual(await start(1), { texts: ['a'] })
    await start(2)
    assert.deepEqual(
      await page.evaluate(
        "globalThis.pending = node.perform('add', ['b']), node.getProvisionalState().texts",
      ),
      ['a', 'b'],
    )
  })
  assert.deepEqual(await page.evaluate('pending.then(() => node.getState())'), {
    texts: ['a', 'b'],
    migratedAs: 'judge',
  })
})
