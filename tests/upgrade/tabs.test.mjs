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
  site,
} from '../browser/saving.mjs'
import { openPage, unlocked } from '../browser/support.mjs'
import { relayWithTokens, sign } from '../node/tokens.mjs'
import { previous } from './previous.mjs'

const url = await relayWithTokens('--allow-origin', site.origin)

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

const unsentWork = `(async () => {
  node.simulate({ isolated: true })
  for (let i = 1; i <= 100; i++) await void node.perform('append', [i], { latest: 'text' }).catch(() => {})
  ${append('last')}
  await node[Symbol.for('conflux.context')].journals.stored()
})()`

for (const [at, [before, after]] of [
  [undefined, undefined],
  [undefined, 'ann'],
  ['ann', undefined],
  ['ann', 'ann'],
  ['team:ann', 'team:ann'],
].entries())
  it(`work of offline: ${before} reaches only its owner's room with ${after}`, async (t) => {
    const [context, name] = [await newContext(t), `doc:${at}`]
    const as = async (sub, offline) => {
      const token = await sign({ sub, role: 'judge', room: name })
      return { channel: { name: 'websocket', url, room: name, token }, offline }
    }
    const page = await openOld(
      context,
      await as('ann', before),
      "start().perform('append', ['first'])",
    )
    await page.evaluate(unsentWork)
    await page.goto(blank)
    await unlocked(page)
    const bob = await open(context, await as('bob', after && 'bob'))
    assert.deepEqual(await bob.evaluate('node.settled().then(() => node.getState())'), ['first'])
    await bob.waitForFunction('node.status().unsentByOthers === 2')
    await bob.close()
    const ann = await open(context, await as('ann', after))
    await expectState(ann, ['first', 100, 'last'])
  })

for (const kind of ['elastic', 'room'])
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
