// A Zustand store with `sync` in real tabs: what a page changes offline is shown after a reload,
// and merges when it is back.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { buildSync } from 'esbuild'
import { blank, newContext, room } from './saving.mjs'
import { openPage } from './support.mjs'

const [{ text: zustand }] = buildSync({
  entryPoints: ['zustand/vanilla'],
  bundle: true,
  globalName: 'zustand',
  write: false,
}).outputFiles

const start = async (page, options, isOffline = false) => {
  await page.addScriptTag({ content: zustand })
  await page.evaluate(
    async ([options, isOffline]) => {
      const [{ default: conflux }, { shared }] = await Promise.all([
        import('/conflux-wasm/browser.js'),
        import('/conflux-wasm/zustand.js'),
      ])
      const store = globalThis.zustand.createStore(
        shared(() => ({ cards: [{ id: 'first', text: '' }] }), {
          conflux,
          sync: ['cards'],
          local: ['cards.*.width'],
          ...options,
        }),
      )
      const change = (edit) => store.setState({ cards: edit(store.getState().cards) })
      const shown = () =>
        store
          .getState()
          .cards.map(({ id, text }) => `${id}:${text}`)
          .join()
      Object.assign(globalThis, { node: store.conflux.node, change, shown })
      if (isOffline) store.conflux.node.simulate({ isolated: true })
      // As a layout effect does, from the defaults.
      change((cards) => cards.map((card) => ({ ...card, width: 100 })))
    },
    [options, isOffline],
  )
  return page
}

it('keeps offline changes over a reload, and merges them with those of another device', async (t) => {
  const options = { ...room('synced'), offline: true }
  const [ann, bob] = await Promise.all(
    [0, 1].map(async () => start(await openPage(await newContext(t), blank), options)),
  )
  await ann.evaluate(
    "node.ready.then(() => change((cards) => [...cards, { id: 'second', text: '' }]))",
  )
  await bob.waitForFunction("shown() === 'first:,second:'")
  await ann.evaluate(`node.settled().then(() => {
    node.simulate({ isolated: true })
    change(([first, second]) => [{ ...first, text: 'ann' }, second, { id: 'offline', text: '' }])
    return node.close()
  })`)
  await ann.reload()
  await start(ann, options, true)
  await ann.waitForFunction("shown() === 'first:ann,second:,offline:'")
  await bob.evaluate("change(([first, second]) => [{ ...second, text: 'bob' }, first])")
  await ann.evaluate('node.simulate({ isolated: false })')
  for (const page of [ann, bob])
    await page.waitForFunction("shown() === 'second:bob,first:ann,offline:'")
  assert.doesNotMatch(await bob.evaluate('JSON.stringify(node.getState())'), /width/)
})
