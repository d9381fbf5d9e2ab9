// Tabs of the previous release and of this build in one browser: they work together, and this
// build sends what the others have stored.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import {
  KINDS,
  PAUSED,
  append,
  blank,
  expectState,
  newContext,
  open,
  prepare,
} from '../browser/saving.mjs'
import { openPage, unlocked } from '../browser/support.mjs'
import { previous } from './previous.mjs'

/** Like `open`, with the previous release's package. */
const openOld = async (context, options, script = 'start().ready') => {
  const page = await openPage(context, blank)
  let isServed = false
  await page.route('**/conflux-wasm/*', (route) => {
    const name = route.request().url().split('/').pop()
    isServed ||= name === 'conflux_bg.wasm'
    return route.fulfill({ path: `${previous.packageDir}/${name}` })
  })
  await prepare(page, options)
  await page.evaluate(script)
  assert.ok(isServed, 'the page runs the previous release')
  return page
}

for (const [name, openFirst, openNext] of [
  ['a new tab sends the journal of an old one', openOld, open],
  ['an old tab sends the journal of a new one', open, openOld],
])
  it(`${name}, with replaced performs`, async (t) => {
    const [context, options] = [await newContext(t), KINDS.offline(name.replaceAll(' ', '-'))]
    const page = await openFirst(context, options, "start().perform('append', ['first'])")
    await page.evaluate(`(async () => {
      node.simulate({ isolated: true })
      for (let i = 1; i <= 100; i++) await void node.perform('append', [i], { latest: 'text' }).catch(() => {})
      ${append('last')}
      await node[Symbol.for('conflux.context')].journals.stored()
      await node.close()
    })()`)
    await unlocked(page)
    await expectState(await openNext(context, options), ['first', 100, 'last'])
  })

for (const kind of ['elastic', 'room', 'offline'])
  for (const [first, openers] of [
    ['an old', [openOld, open]],
    ['a new', [open, openOld]],
  ])
    it(`${kind}: the last clicks of both builds arrive once, with ${first} tab leading`, async (t) => {
      const [context, options] = [await newContext(t), KINDS[kind](`${kind}-${first.at(-1)}`)]
      const pages = []
      for (const opener of openers)
        pages.push(await opener(context, options, "start().perform('append', ['open'])"))
      const words = ['open', 'open']
      for (const opener of openers) {
        words.push(`left-${words.length}`)
        await (await opener(context, options, `${PAUSED}; ${append(words.at(-1))}`)).close()
        for (const page of pages) await expectState(page, words)
      }
    })
