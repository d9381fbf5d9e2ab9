// Tabs of an earlier release and of this build in one browser: they work together, and finish each
// other's stored performs.
import assert from 'node:assert/strict'
import { describe, it } from 'node:test'
import { RELEASES, release } from '../releases.mjs'
import {
  KINDS,
  PAUSED,
  append,
  blank,
  expectState,
  newContext,
  open,
  prepare,
  room,
} from './saving.mjs'
import { openPage, unlocked } from './support.mjs'

/** Like `open`, with an earlier release's package. */
const openOld = async ({ packageDir }, context, options, script = 'start().ready') => {
  const page = await openPage(context, blank)
  let isServed = false
  await page.route('**/conflux-wasm/*', (route) => {
    const name = route.request().url().split('/').pop()
    isServed ||= name === 'conflux_bg.wasm'
    // 1d45822 has no such entry.
    return route.fulfill(
      name === 'background.js'
        ? { contentType: 'text/javascript', body: '' }
        : { path: `${packageDir}/${name}` },
    )
  })
  await prepare(page, options)
  await page.evaluate(script)
  assert.ok(isServed, 'the page runs the earlier release')
  return page
}

const as = (sub, name) => ({
  ...room(name, `e30.${Buffer.from(JSON.stringify({ sub })).toString('base64url')}.x`),
  offline: true,
})

for (const old of RELEASES) {
  it(
    `a tab of ${old.name} sends a journal with replaced performs`,
    { skip: old.skip },
    async (t) => {
      const [context, options] = [await newContext(t), KINDS.offline(`earlier-${old.name}`)]
      const page = await open(context, options, "start().perform('append', ['first'])")
      await page.evaluate(`(async () => {
      node.simulate({ isolated: true })
      for (let i = 1; i <= 100; i++) await void node.perform('append', [i], { latest: 'text' }).catch(() => {})
      ${append('last')}
      await node[Symbol.for('conflux.context')].journals.stored()
      await node.close()
    })()`)
      await unlocked(page)
      await expectState(await openOld(old, context, options), ['first', 100, 'last'])
    },
  )
}

const outbox = "Object.keys(localStorage).filter((key) => key.startsWith('conflux:outbox:')).length"

for (const old of ['65ffa68', 'd5a1734', '4dcc88e', '802b3c9', '430e2c1'].map(release)) {
  for (const kind of ['elastic', 'room', 'offline']) {
    for (const isOldFirst of [true, false]) {
      it(
        `${kind}: the last clicks of ${old.name} and this build arrive once, with ${isOldFirst ? 'an old' : 'a new'} tab leading`,
        { skip: old.skip },
        async (t) => {
          const [context, options] = [
            await newContext(t),
            KINDS[kind](`mixed-${old.name}-${kind}-${isOldFirst}`),
          ]
          const openers = [
            (...more) => openOld(old, context, options, ...more),
            (...more) => open(context, options, ...more),
          ]
          const pages = []
          for (const opener of isOldFirst ? openers : openers.toReversed())
            pages.push(await opener("start().perform('append', ['open'])"))
          const words = ['open', 'open']
          for (const opener of openers) {
            words.push(`left-${words.length}`)
            await (await opener(`${PAUSED}; ${append(words.at(-1))}`)).close()
            for (const page of pages) await expectState(page, words)
          }
          await pages[0].waitForFunction(`${outbox} === 0`)
        },
      )
    }
  }
}

const last = release('65ffa68')
describe('beside tabs of 65ffa68', { skip: last.skip }, () => {
  it('a new tab alone sends the outbox of a closed one', async (t) => {
    const context = await newContext(t)
    await (
      await openOld(last, context, room('outbox'), `${PAUSED}; ${append('a')}; ${append('b')}`)
    ).close()
    await expectState(await open(context, room('outbox')), ['a', 'b'])
  })

  it("a new tab reads the backup of a queue's unfinished writes", async (t) => {
    const [context, options] = [await newContext(t), KINDS.offline('backup')]
    const old = await openOld(last, context, options, "start().perform('append', ['a'])")
    await old.evaluate(`(async () => {
      await (await node[Symbol.for('conflux.context')].offline).stored()
      // From now on a write stores nothing and never finishes.
      IDBObjectStore.prototype.put = () => {}
      Object.defineProperty(IDBTransaction.prototype, 'oncomplete', { set() {} })
      ${append('b')}
      await new Promise((resolve) => setTimeout(resolve))
    })()`)
    await old.close()
    const page = await open(context, options, '0')
    await page.waitForFunction(
      "Object.keys(localStorage).some((key) => key.startsWith('conflux:backup:'))",
    )
    await unlocked(page)
    await page.evaluate('start().ready')
    await expectState(page, ['a', 'b'])
  })

  it('a queue of `offline: true` gets the current user at the next logout', async (t) => {
    const context = await newContext(t)
    const old = await openOld(
      last,
      context,
      as('ann', 'unnamed'),
      `start().ready.then(() => { node.simulate({ isolated: true }); ${append('a')} })`,
    )
    await old.evaluate(
      "node[Symbol.for('conflux.context')].offline.then((queue) => queue.stored())",
    )
    await old.close()
    const page = await open(
      context,
      as('ann', 'home'),
      'start().ready.then(() => node.close()).then(background.logout)',
    )
    await unlocked(page)
    const bob = await open(
      context,
      as('bob', 'unnamed'),
      'start().settled().then(() => node.ready).then(() => node.close()).then(background.logout)',
    )
    assert.deepEqual(await bob.evaluate('node.getState()'), [])
    await expectState(await open(context, as('ann', 'unnamed')), ['a'])
  })
})
