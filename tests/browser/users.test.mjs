// Two people share a browser: neither sees, sends or loses the other's work.
/* global node, start */
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { snippets } from '../node/support.mjs'
import { sign } from '../node/tokens.mjs'
import {
  cache,
  change,
  logIn,
  logOut,
  newContext,
  open,
  setCookies,
  setNetwork,
  visit,
  workOffline,
} from './accounts.mjs'
import { storedText, untilStored } from './databases.mjs'
import { closePage, unlocked } from './support.mjs'

for (const offline of [undefined, 'named']) {
  it(`offline: ${offline}: a closed page's work waits for its user's next login`, async (t) => {
    const [context, room] = [await newContext(t), `closed-${offline}`]
    await closePage(await workOffline(context, offline, room))
    const page = await open(context, offline)
    await unlocked(page)
    await logOut(page)
    await logIn(context, 'bob')
    await page.evaluate((room) => start(room).settled(), room)
    assert.deepEqual(await page.evaluate('node.getProvisionalState()'), [])
    await page.evaluate('node.destroy()')
    await setNetwork(context, true)
    assert.deepEqual(await visit(context, offline, room), ['ann:saved'])
    await logOut(page)
    await logIn(context, 'ann')
    assert.deepEqual(await visit(context, offline, room), ['ann:saved', 'ann:unsent'])
  })

  it(`offline: ${offline}: a tab that stays open while the login changes withholds its work`, async (t) => {
    const [context, room] = [await newContext(t), `open-${offline}`]
    const page = await workOffline(context, offline, room)
    const other = await open(context, offline)
    await logOut(other)
    assert.equal(await page.evaluate('outcome'), 'OUTCOME_UNKNOWN')
    await page.waitForFunction('node.getProvisionalState().length === 0')
    await logIn(context, 'bob')
    await setNetwork(context, true)
    await page.evaluate("errors.length = 0; dispatchEvent(new Event('online'))")
    await page.waitForFunction('node.status().connected')
    assert.deepEqual(await visit(context, offline, room), ['ann:saved'])
    await closePage(page)
    await logOut(other)
    await logIn(context, 'ann')
    await unlocked(other)
    assert.deepEqual(await visit(context, offline, room), ['ann:saved', 'ann:unsent'])
  })
}

it("docs/life-of-a-change.md: Bob does not send Ann's work", async (t) => {
  const { code } = (await snippets('docs/life-of-a-change.md')).find(({ code }) =>
    code.includes('signOut'),
  )
  const signOut = `(async ({ logout }, fetch) => {
    ${code.replace(/^import .*|^export /gm, '')}
    await signOut()
  })(background, () => ({ ok: true }))`
  for (const hasLoggedOut of [true, false]) {
    const [context, room] = [await newContext(t), `signed-out-${hasLoggedOut}`]
    await closePage(await workOffline(context, undefined, room))
    const page = await open(context)
    await unlocked(page)
    if (hasLoggedOut) await page.evaluate(signOut)
    await logIn(context, 'bob')
    await setNetwork(context, true)
    assert.deepEqual(await visit(context, undefined, room), ['ann:saved'])
    await logIn(context, 'ann')
    assert.deepEqual(await visit(context, undefined, room), ['ann:saved', 'ann:unsent'])
  }
})

it('offline: true: clearing localStorage after the logout does not hand the work to the next user', async (t) => {
  const context = await newContext(t)
  await closePage(await workOffline(context, true, 'cleared'))
  const page = await open(context, true)
  await unlocked(page)
  await page.evaluate('background.logout().then(() => localStorage.clear())')
  await logIn(context, 'bob')
  await setNetwork(context, true)
  assert.deepEqual(await visit(context, true, 'cleared'), ['ann:saved'])
})

it("a page that performs before its first token sends as that token's user", async (t) => {
  const context = await newContext(t)
  await logIn(context, 'visit-1')
  await visit(context, false, 'first')
  await logIn(context, 'visit-2')
  const page = await open(context, false)
  assert.equal(await page.evaluate("start('first').perform('add', ['hello'])"), 'visit-2:hello')
})

it('logout() empties the copies of rooms that are not open', async (t) => {
  const page = await cache(await newContext(t), 'cached')
  await page.evaluate('node.close()')
  assert.match(await storedText(page, 'conflux:room:'), /private/)
  await logOut(page)
  assert.equal(await storedText(page, 'conflux:room:'), '')
})

it('a page that the relay refuses stops showing its copy, but not one whose token has expired', async (t) => {
  const context = await newContext(t)
  const page = await cache(context, 'refused')
  await setCookies(context, {
    token: await sign({ sub: 'ann', role: 'judge', roomPrefix: '' }, -600),
  })
  await setNetwork(context, true)
  await page.waitForFunction(
    "dispatchEvent(new Event('online')) && errors.includes('UNAUTHORIZED')",
    null,
    { polling: 100 },
  )
  assert.deepEqual(await page.evaluate('node.getState()'), ['ann:private'])
  await logIn(context, 'ann', { room: 'another' })
  await page.waitForFunction(
    "dispatchEvent(new Event('online')) && node.getState().length === 0",
    null,
    { polling: 100 },
  )
  assert.equal(await page.evaluate('node.status().hasState'), false)
  await untilStored(page, 'conflux:room:', (text) => !text.includes('private'))
})

it('an open page drops its copy of a deleted room', async (t) => {
  const context = await newContext(t)
  const page = await cache(context, 'deleted')
  await change('DELETE', 'deleted')
  await setNetwork(context, true)
  await page.waitForFunction(
    "dispatchEvent(new Event('online')) && errors.includes('ROOM_DELETED')",
    null,
    { polling: 100 },
  )
  await untilStored(page, 'conflux:room:', (text) => !text.includes('private'))
})

for (const offline of [undefined, 'named']) {
  it(`offline: ${offline}: work for a deleted room is reported, and never reaches the next room of that name`, async (t) => {
    const [context, room] = [await newContext(t), `recreated-${offline}`]
    const page = await workOffline(context, offline, room)
    await closePage(page)
    await change('DELETE', room)
    await change('PUT', room)
    await setNetwork(context, true)
    const next = await open(context, offline)
    const visit = (room) => {
      globalThis.refused ??= []
      start(room).on('rejected', ({ args, error }) => {
        if (args[0] !== 'new') globalThis.refused.push(error.code)
      })
      return node.perform('add', ['new']).then(
        () => node.getState(),
        ({ code }) => node.close().then(() => code),
      )
    }
    // A perform on the deleted room's copy is rejected too.
    let outcome = await next.evaluate(visit, room)
    if (outcome === 'ROOM_DELETED') outcome = await next.evaluate(visit, room)
    await next.waitForFunction('refused.length > 0')
    assert.deepEqual(
      [
        outcome,
        await next.evaluate('refused'),
        await next.evaluate('node.read().then(() => node.getState())'),
      ],
      [['ann:new'], ['ROOM_DELETED'], ['ann:new']],
    )
  })
}
