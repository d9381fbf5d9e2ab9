// A page reloads with a pending perform, and another open tab gets its journal first.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { KINDS, PAUSED, append, expectState, leaveUnsent, newContext, open } from './saving.mjs'
import { unlocked } from './support.mjs'

/** The page gets a journal's lock, and then does nothing until `proceed()`. */
const SLOW = `
  const request = navigator.locks.request.bind(navigator.locks)
  const gate = new Promise((resolve) => (globalThis.proceed = resolve))
  navigator.locks.request = (name, options, granted) => request(name, options, async (lock) => {
    if (lock && name.startsWith('conflux:journal:')) await (globalThis.hasLock = gate)
    return granted(lock)
  })
  start().ready`

/**
 * Returns a tab that has the journal of a closed page, with the perform `a`, and a script that lets
 * it send.
 */
const holdJournal = async (context, options) => {
  if (options.cluster || options.lacksIndexedDb) {
    const holder = await open(context, options, SLOW)
    await leaveUnsent(context, options)
    await holder.waitForFunction("'hasLock' in globalThis")
    return [holder, 'proceed()']
  }
  // The tab has moved the whole journal to IndexedDB.
  await leaveUnsent(context, options)
  const holder = await open(context, options, 'start().simulate({ isolated: true })')
  await holder.waitForFunction('node.status().pending === 1 && stored() === 0')
  return [holder, 'node.simulate({ isolated: false })']
}

/**
 * Opens the next page, which performs `b` as soon as it has a state. Returns it, and that state.
 */
const openNext = async (context, options) => {
  const page = await open(context, options, '0')
  const first = await page.evaluate(
    `new Promise((resolve) => start().on('status', ({ hasState }) => hasState && resolve(node.getProvisionalState())))`,
  )
  await page.evaluate(`${append('b')}; node.read()`)
  return [page, first]
}

for (const kind of ['elastic', 'room', 'offline']) {
  const setUp = async (t, name) => {
    const [context, options] = [
      await newContext(t),
      { ...KINDS[kind](`${name}-${kind}`), optimistic: true },
    ]
    const [holder, proceed] = await holdJournal(context, options)
    const [page, first] = await openNext(context, options)
    assert.deepEqual(first, ['a'])
    assert.deepEqual(await page.evaluate('[node.getState(), node.getProvisionalState()]'), [
      [],
      ['a', 'b'],
    ])
    return { holder, proceed, page }
  }

  it(`${kind}: the next page shows a perform that another tab sends, and sends its own after it`, async (t) => {
    const { holder, proceed, page } = await setUp(t, 'sends')
    await page.evaluate(
      "globalThis.own = []; void node.on('commit', ({ isOwn, action }) => isOwn && own.push(action))",
    )
    await holder.evaluate(proceed)
    await expectState(page, ['a', 'b'])
    // An effect for own actions must run in one tab only.
    assert.deepEqual(await page.evaluate('own'), ['b'])
  })

  it(`${kind}: the next page sends that perform if the other tab closes`, async (t) => {
    const { holder, page } = await setUp(t, 'closes')
    await holder.close()
    await expectState(page, ['a', 'b'])
  })
}

it('a page sends the journal of a tab that is stuck, before its own performs', async (t) => {
  const [context, options] = [await newContext(t), { ...KINDS.room('stuck'), optimistic: true }]
  const [holder, proceed] = await holdJournal(context, options)
  const [page] = await openNext(context, options)
  await page.waitForFunction('node.getState().length > 0', undefined, { timeout: 60_000 })
  await holder.evaluate('void (navigator.locks.request = () => new Promise(() => {}))')
  await (await open(context, options, `${PAUSED}; ${append('c')}`)).close()
  await page.waitForFunction("node.getState().includes('c')")
  assert.deepEqual(await page.evaluate('node.getProvisionalState()'), ['a', 'b', 'c'])
  // The tab has given up too, and must release the lock that it gets so late.
  await holder.waitForFunction("errors.includes('STORAGE_FAILED')")
  await holder.evaluate(proceed)
  await unlocked(page, 'conflux:journal:')
  await expectState(page, ['a', 'b', 'c'])
})

it('an older journal that a page finds late goes before the one that it follows', async (t) => {
  const [context, options] = [await newContext(t), { ...KINDS.room('late'), optimistic: true }]
  const older = await open(context, options, `${PAUSED}; ${append('older')}`)
  const [holder] = await holdJournal(context, options)
  await holder.evaluate('void (navigator.locks.request = () => new Promise(() => {}))')
  const page = await open(context, options)
  await older.close()
  await page.waitForFunction("node.getProvisionalState().includes('older')")
  assert.equal(await page.evaluate('node.getProvisionalState()[0]'), 'older')
})

it('only the tab that sends a perform reports its rejection, and the next page stops showing it', async (t) => {
  const [context, options] = [await newContext(t), { ...KINDS.room('rejected'), optimistic: true }]
  const holder = await open(context, options, SLOW)
  const closed = await open(context, options, `${PAUSED}; node.perform('refuse', ['a'], () => {})`)
  await closed.close()
  await holder.waitForFunction("'hasLock' in globalThis")
  const [page, first] = await openNext(context, options)
  assert.deepEqual(first, ['a'])
  await holder.evaluate('proceed()')
  await expectState(page, ['b'])
  assert.deepEqual(await page.evaluate('node.getProvisionalState()'), ['b'])
  assert.deepEqual(await holder.evaluate('refused'), [['METHOD_FAILED', 'a']])
})
