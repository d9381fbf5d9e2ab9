// Tabs of one browser that work in one room: a page comes after all stored work that it can read,
// and a frozen or stalled tab holds nothing that it needs.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { untilStored } from './databases.mjs'
import { KINDS, append, expectState, newContext, open, prepare } from './saving.mjs'
import { closePage, eventually, unlocked } from './support.mjs'

const [FREEZE, RESUME] = ['freeze', 'resume'].map(
  (type) => `document.dispatchEvent(new Event('${type}'))`,
)
const [OFFLINE, ONLINE] = [true, false].map((is) => `node.simulate({ isolated: ${is} })`)
const STORED = "node[Symbol.for('conflux.context')].journals.stored()"
const optionsOf = (kind, name) => ({ ...KINDS[kind](`${name}-${kind}`), optimistic: true })
const shows = (page, words) =>
  page.waitForFunction(`node.getProvisionalState().join('') === '${words}'`)

/** Opens a page that has saved `a`, and has made `b` without a connection. */
const workOffline = async (context, options, more = '{}') => {
  const page = await open(context, options, "start().perform('append', ['a'])")
  await page.evaluate(`${OFFLINE}
    globalThis.outcome = node.perform('append', ['b'], ${more}).catch((error) => error.code)
    ${STORED}`)
  return page
}
/** Opens a page without a connection. Its first state may lack `a`. */
const openOffline = async (context, options) => {
  const page = await open(context, options, `start(); ${OFFLINE}`)
  await page.waitForFunction("node.getProvisionalState().includes('b')")
  return page
}

for (const kind of ['room', 'offline']) {
  it(`${kind}: a resumed tab comes after its own work, and after that of the tab that took it`, async (t) => {
    const [context, options] = [await newContext(t), optionsOf(kind, 'resumed')]
    const first = await workOffline(context, options)
    await first.evaluate(FREEZE)
    await unlocked(first, 'conflux:queue')
    const second = await openOffline(context, options)
    await second.evaluate(`${append('c')}; ${STORED}`)
    // Without IndexedDB, only a page that leaves stores its work.
    if (kind === 'room') await second.evaluate(FREEZE)
    if (kind === 'room') await first.waitForFunction('stored() === 2')
    await first.evaluate(`${RESUME}; ${append('d')}`)
    await shows(first, 'abcd')
    await first.evaluate(ONLINE)
    await second.evaluate(`${RESUME}; ${ONLINE}`)
    assert.equal(await first.evaluate('outcome'), 'b')
    for (const page of [first, second]) await expectState(page, [...'abcd'])
  })
}

for (const ending of ['stays', 'closes']) {
  it(`a new tab shows an open tab's offline work, and comes after it, also if it ${ending}`, async (t) => {
    const [context, options] = [await newContext(t), optionsOf('offline', `open-${ending}`)]
    const first = await workOffline(context, options)
    const second = await openOffline(context, options)
    await second.evaluate(`${append('c')}; ${STORED}`)
    if (ending === 'closes') await closePage(second)
    else await second.evaluate(`${ONLINE}; node.read()`)
    // A new connection makes it look for a closed tab's work at once.
    await first.evaluate(`${ONLINE}; node.reconnect()`)
    await expectState(first, [...'abc'])
  })
}

/** The first tab keeps its lock and sends nothing, so the second one sends its work. */
const stall = async (t, name, meanwhile = '0') => {
  const [context, options] = [await newContext(t), optionsOf('offline', name)]
  const first = await workOffline(context, options, '{ latest: 1 }')
  await first.evaluate(meanwhile)
  const second = await open(context, options, "start().perform('append', ['c'])")
  await expectState(second, [...'abc'])
  return first
}
const setHidden = (isHidden) => `
  Object.defineProperty(document, 'hidden', { value: ${isHidden}, configurable: true })
  document.dispatchEvent(new Event('visibilitychange'))`
const TYPE = `node.perform('append', ['d'], { latest: 1 }).catch((error) => error.code)`

it("a tab sends a stalled tab's work, and that tab goes on when it is shown again", async (t) => {
  const first = await stall(t, 'stalled', setHidden(true))
  await first.evaluate(setHidden(false))
  const outcomes = `Promise.all([outcome, ${TYPE}, ${STORED}.then(() => void ${ONLINE})])`
  assert.deepEqual((await first.evaluate(outcomes)).slice(0, 2), ['b', 'd'])
  await expectState(first, [...'abcd'])
  assert.deepEqual(await first.evaluate("errors.filter((code) => code !== 'RELAY')"), [])
})

it('a stalled tab that replaces what another has sent is told', async (t) => {
  const first = await stall(t, 'replaced')
  const outcomes = `Promise.all([${TYPE}, ${STORED}.then(() => void ${ONLINE})])`
  assert.equal((await first.evaluate(outcomes))[0], 'OUTCOME_UNKNOWN')
  await expectState(first, [...'abc'], [['OUTCOME_UNKNOWN', 'd']])
})

const untilCached = (page, word) =>
  untilStored(page, 'conflux:room:', (text) => text.includes(word))

it('the cached copy is written beside an older tab that has stopped without an event', async (t) => {
  const [context, options] = [await newContext(t), optionsOf('offline', 'copy')]
  const old = await open(context, options, "start().perform('append', ['Monday'])")
  await untilCached(old, 'Monday')
  await old.evaluate(OFFLINE)
  const page = await open(context, options, "start().perform('append', ['Tuesday'])")
  await untilCached(page, 'Tuesday')
  // The lock goes back to the old tab, whose state must not replace the copy.
  await page.reload()
  await eventually(old, async () => (await navigator.locks.query()).pending.length === 0)
  await old.evaluate(setHidden(true))
  await prepare(page, options)
  await page.evaluate(`start(); ${OFFLINE}`)
  await shows(page, 'MondayTuesday')
})

it('a frozen tab releases the lock of the cached copy, and takes it again', async (t) => {
  const page = await open(await newContext(t), optionsOf('offline', 'frozen-copy'))
  await page.evaluate("node.perform('append', ['Monday'])")
  await untilCached(page, 'Monday')
  await page.evaluate(FREEZE)
  await unlocked(page, 'conflux:room:')
  await page.evaluate(`${RESUME}; node.perform('append', ['Tuesday'])`)
  await untilCached(page, 'Tuesday')
})

it('does not claim that an expired perform had no effect, if its page may have come back', async (t) => {
  const [context, options] = [await newContext(t), optionsOf('room', 'expired')]
  const first = await open(context, options, 'start().ready')
  await first.evaluate(`node.simulate({ paused: true }); ${append('a')}; ${FREEZE}`)
  const next = await open(
    context,
    options,
    'const { now } = Date; Date.now = () => now() + 61_000; 0',
  )
  await next.waitForFunction('stored() === 1')
  const report = `new Promise((resolve) =>
    start().on('rejected', ({ error }) => resolve([error.code, error.applied])))`
  assert.deepEqual(await next.evaluate(report), ['OUTCOME_UNKNOWN', 'unknown'])
})

it('keeps the order of the journals that a page begins within one tick of the clock', async (t) => {
  const [context, options] = [await newContext(t), optionsOf('room', 'tick')]
  const page = await open(
    context,
    options,
    `Date.now = (now => () => now)(Date.now()); start(); ${OFFLINE}`,
  )
  // A page that leaves again before it has looked for other pages' work begins a new journal.
  const steps = [...'abcdef'].map((word) => `${append(word)}; ${FREEZE}`)
  await page.evaluate(steps.join(`; ${RESUME}; `))
  await page.reload()
  await prepare(page, options)
  await page.evaluate('start().ready')
  await expectState(page, [...'abcdef'])
})

it('a page that leaves during a write does not block the next one', async (t) => {
  const [context, options] = [await newContext(t), optionsOf('offline', 'cached')]
  const page = await workOffline(context, options)
  await page.evaluate(`addEventListener('pagehide', () => { ${append('c')} }, { capture: true })`)
  // Unlike a reload, this can keep the first page in the back/forward cache.
  await page.goto(`${await page.evaluate('location.href')}?next`)
  await prepare(page, options)
  await page.evaluate("void start().on('error', ({ code }) => (globalThis.failure = code))")
  await expectState(page, [...'abc'])
  assert.equal(await page.evaluate('globalThis.failure ?? null'), null)
})
