// How many sequential round trips a visit to a room takes, with a production build. Each test names
// what the page must send in each round, and waits for that. So a slow machine changes no count.
import assert from 'node:assert/strict'
import { after, it } from 'node:test'
import { eventually } from '../relay/support.mjs'
import { ENGINE, lockStep, openBoard } from './first-visit/lock-step.mjs'
import { CARDS, serveBoard } from './first-visit/site.mjs'
import { launch, openContext } from './support.mjs'

const [site, browser] = await Promise.all([serveBoard(), launch()])
after(() => Promise.all([browser.close(), site.close()]))

const [PAGE, SCRIPT, TOKEN] = ['/', 'index.js', '/conflux/token']
const [JOIN, OPEN_SESSION, EDIT] = ['frame for the relay', 'frame for the judge', 'the new card']

/** Creates a room with cards and a browser profile. Returns a function that visits the room. */
const visitor = async (t, options) => {
  const query = { room: crypto.randomUUID(), ...options }
  await site.fill(query.room)
  const [proxy, context] = await Promise.all([lockStep(site.port), openContext(t, browser)])
  t.after(proxy.stop)
  return async () => {
    proxy.held.length = 0
    const page = await context.newPage()
    const board = await openBoard(page, site, proxy.port, query)
    const names = () => proxy.held.map((it) => (it.data?.includes(board.card) ? EDIT : it.name))
    let trips = 0
    const until = (check, what) =>
      eventually(check, () => `${what} after ${trips} round trips; the page has sent [${names()}]`)
    const collect = async (...expected) => {
      await until(() => expected.every((name) => names().includes(name)), `[${expected}] is sent`)
      trips++
      return proxy.held.splice(0)
    }
    return {
      proxy,
      /** Begins a round trip once these are held, and returns all that belongs to it. */
      collect,
      /** The same, and passes it on. */
      trip: async (...expected) => send(await collect(...expected)),
      async shown() {
        await until(async () => (await board.progress()).painted, 'the content shows')
        assert.equal(await page.getByText('before the next release').count(), CARDS.length)
        return trips
      },
      async saved() {
        await until(async () => (await board.progress()).saved, 'the edit is saved')
        await board.close()
        return trips
      },
    }
  }
}

const send = (batch) => batch.forEach((item) => item.send())

/** A return visit has its files and the room's cached copy. */
const comeBack = async ({ trip, shown, saved }) => {
  await trip(PAGE)
  assert.equal(await shown(), 1)
  await trip(TOKEN, 'socket')
  for (const step of [JOIN, OPEN_SESSION, EDIT]) await trip(step)
  assert.equal(await saved(), 5)
}

it('a first visit shows the content in 4 round trips, without the engine', async (t) => {
  const visit = await visitor(t)
  const { collect, trip, shown, saved } = await visit()
  await trip(PAGE)
  await trip(SCRIPT)
  const third = await collect(...ENGINE, TOKEN)
  send(third.filter(({ name }) => !ENGINE.includes(name)))
  await trip('sharedfirstview.js')
  assert.equal(await shown(), 4)
  send(third.filter(({ name }) => ENGINE.includes(name)))
  for (const step of [JOIN, OPEN_SESSION, EDIT]) await trip(step)
  await saved()
  await comeBack(await visit())
})

it('without a first view, it takes as many and saves in 6, a return visit in 5', async (t) => {
  const visit = await visitor(t, { firstView: false })
  const { trip, shown, saved } = await visit()
  await trip(PAGE)
  await trip(SCRIPT)
  await trip(...ENGINE, TOKEN)
  await trip(JOIN)
  assert.equal(await shown(), 4)
  await trip(OPEN_SESSION)
  await trip(EDIT)
  assert.equal(await saved(), 6)
  await comeBack(await visit())
})

it('an app with its own token function shows the content in 5 round trips, and saves in 7', async (t) => {
  const visit = await visitor(t, { ownToken: '' })
  const { trip, shown, saved } = await visit()
  await trip(PAGE)
  await trip(SCRIPT)
  await trip(...ENGINE)
  await trip('/login/token')
  await trip(JOIN)
  assert.equal(await shown(), 5)
  for (const step of [OPEN_SESSION, EDIT]) await trip(step)
  assert.equal(await saved(), 7)
})

it('a first view shows in 3 round trips and 92 KB, and costs an edit no round trip', async (t) => {
  const visit = await visitor(t, { firstView: '' })
  const { proxy, collect, trip, shown, saved } = await visit()
  await trip(PAGE)
  await trip(SCRIPT)
  const third = await collect(...ENGINE, TOKEN, 'sharedfirstview.js')
  send(third.filter(({ name }) => !ENGINE.includes(name)))
  assert.equal(await shown(), 3)
  assert.ok(proxy.bytes <= 92_000, `the first view needs ${proxy.bytes} bytes, with React`)
  send(third.filter(({ name }) => ENGINE.includes(name)))
  for (const step of [JOIN, OPEN_SESSION, EDIT]) await trip(step)
  assert.equal(await saved(), 6)
  await comeBack(await visit())
})
