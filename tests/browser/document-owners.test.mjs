// With default options, a document's work is stored until it is saved or handed back, and only its
// author sees or sends it.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { eventually } from '../relay/support.mjs'
import { SETTLED, edit, setUp } from './owned-document.mjs'
import { closePage, crash, launchPlain, leftOut, unlocked } from './support.mjs'

const VIEW = '[board.get().title, board.status().hasState]'
const ASKS = "!dispatchEvent(new Event('beforeunload', { cancelable: true }))"
const handedBack = (page) =>
  page.evaluate('board.status().handedBack.map(({ code, dropped }) => [code, dropped])')

it('an edit survives a crash, and waits for its author while others use the browser', async (t) => {
  const { session, connection, page, open, goOffline, saved } = await setUp(t)
  await goOffline()
  await edit(page, "board.set('title', 'The diary of Ann')")
  await crash(page)
  connection.set('up')

  for (const [user, denial] of [
    [undefined, 'login'],
    ['bob', 'forbidden'],
  ]) {
    session.user = user
    const refused = await open()
    await refused.waitForFunction(`board.status().denial === '${denial}'`)
    assert.deepEqual(await refused.evaluate(VIEW), ['', false])
    await edit(refused, "board.set('color', 'not by Ann')")
    await closePage(refused)
  }

  session.user = 'dan'
  const dan = await open()
  await dan.evaluate(SETTLED)
  await dan.waitForFunction('board.status().unsentByOthers === 2')
  assert.deepEqual(await dan.evaluate(VIEW), ['Plan', true])
  await closePage(dan)

  session.user = 'ann'
  const ann = await open()
  await ann.waitForFunction("board.getState().title === 'The diary of Ann'")
  assert.equal((await saved()).color, 'red')
})

it('logout() empties another window, with its gesture and its undo history', async (t) => {
  const { session, page, open, saved } = await setUp(t)
  await edit(page, "board.set('cards', [])")
  await page.evaluate(SETTLED)
  await page.evaluate("board.gesture({ hold: true }); board.set('title', 'Dragged')")
  await (await open()).evaluate('background.logout()')
  await page.waitForFunction("board.get().title === '' && !board.status().connected")
  const status = await page.evaluate('board.status()')
  assert.deepEqual([status.hasState, status.canUndo, status.handedBack], [false, false, []])

  session.user = 'dan'
  await open()
  await page.waitForFunction("board.status().user === 'dan' && board.get().title === 'Plan'")
  await page.evaluate('board.undo()')
  assert.deepEqual([(await saved()).cards, await handedBack(page)], [[], []])

  session.user = 'ann'
  await open()
  await page.waitForFunction('board.status().handedBack.length > 0')
  assert.deepEqual(await handedBack(page), [['NOT_SENT', [{ path: ['title'], value: 'Dragged' }]]])
})

const ENDINGS = {
  async 'the end of a session'({ session, page }) {
    session.user = undefined
    await page.evaluate('board.node.reconnect()')
  },
  'a logout': ({ page }) => page.evaluate('background.logout()'),
  'a logout in another window': async ({ open }) => (await open()).evaluate('background.logout()'),
}

for (const [ending, end] of Object.entries(ENDINGS))
  it(`at ${ending}, a page loses the data together with \`hasState\``, async (t) => {
    const { page, goOffline, ...world } = await setUp(t)
    await goOffline()
    await edit(page, "board.set('title', 'The diary of Ann')")
    await page.evaluate(`globalThis.titles = new Set(), void board.subscribe(() => {
      if (!board.status().hasState) titles.add(board.get().title)
    })`)
    await end({ page, ...world })
    await page.waitForFunction("titles.has('')")
    assert.deepEqual(await page.evaluate('[...titles]'), [''])
  })

const isToken = (url) => String(url).includes('/token?')
const INTERCEPTS = leftOut({ webkit: 'its driver cannot intercept requests' })

it(
  'a window follows a refused login, although its last token is still on the way',
  INTERCEPTS,
  async (t) => {
    const { session, page, open } = await setUp(t)
    await page.route(isToken, (route) => route.abort())
    await page.reload()
    await page.waitForFunction("board.node && board.get().title === 'Plan'")
    const held = new Promise((resolve) =>
      page.route(isToken, async (route) => resolve([route, await route.fetch()]), { times: 1 }),
    )
    await page.evaluate('board.node.reconnect()')
    const [route, response] = await held
    await page.route(isToken, (route) => route.continue())

    session.user = 'bob'
    const checked = page.waitForResponse((it) => it.status() === 403)
    const other = await open()
    await checked
    await closePage(other)
    await route.fulfill({ response })
    await page.waitForFunction("board.status().denial === 'forbidden' && board.get().title === ''")
  },
)

for (const user of ['dan', 'bob'])
  it(
    `windows of Ann and of ${user} do not make each other ask for tokens forever`,
    INTERCEPTS,
    async (t) => {
      const { page, open } = await setUp(t)
      let requests = 0
      page.on('request', (request) => (requests += isToken(request.url())))
      const other = await open()
      await other.route(isToken, (route) => route.continue({ headers: { 'x-user': user } }))
      await other.reload()
      await other.waitForFunction('globalThis.board?.status().access')
      // Each edit takes as long as a round of requests would.
      for (let i = 0; i < 40; i++) await page.evaluate(`board.set('color', ${i}), board.settled()`)
      assert.ok(requests <= 3, `${requests} requests`)
    },
  )

it("an earlier page's `set` is handed back if the value has changed, until dismissed", async (t) => {
  const { connection, carol, page, open, goOffline, saved } = await setUp(t)
  await goOffline()
  await edit(page, "board.set({ title: 'Old idea', color: 'green' })")
  await edit(page, "board.set('color', 'blue')")
  await closePage(page)
  carol.set('title', 'New idea')
  await carol.settled()
  connection.set('up')

  const next = await open()
  await next.waitForFunction("board.getState().color === 'blue' && told.length > 0")
  const expected = [['SYNC_CONFLICT', [{ path: ['title'], value: 'Old idea' }]]]
  assert.deepEqual([(await saved()).title, await next.evaluate('told')], ['New idea', expected])
  await closePage(next)

  const [later, other] = [await open(), await open()]
  assert.deepEqual(await handedBack(later), expected)
  await later.evaluate('board.status().handedBack[0].dismiss()')
  assert.deepEqual(await handedBack(later), [])
  await other.waitForFunction('board.status().handedBack.length === 0')
})

it("an open page's `set` still wins, and the room stores nothing of its guard", async (t) => {
  const { connection, carol, page, goOffline, saved } = await setUp(t)
  await goOffline()
  await edit(page, "board.set('title', 'Mine')")
  carol.set('title', 'Theirs')
  await carol.settled()
  const committed = new Promise((resolve) => carol.node.on('commit', resolve))
  connection.set('up')
  await page.evaluate(`board.node.reconnect(); ${SETTLED}`)
  assert.deepEqual([(await saved()).title, await page.evaluate('told')], ['Mine', []])
  const { edits } = (await committed).action
  assert.deepEqual(edits, [{ op: 'set', path: ['doc', 'title'], value: 'Mine' }])
})

it('a page counts the work of a room that its user has not reopened', async (t) => {
  const { connection, page, open, goOffline } = await setUp(t)
  await goOffline()
  await edit(page, "board.set('title', 'Unsent')")
  await closePage(page)
  connection.set('up')
  const other = await open('?room=other')
  await other.waitForFunction('board.status().unsentElsewhere === 1')
  assert.equal(await other.evaluate('board.status().pending'), 0)
  await open()
  await other.waitForFunction('board.status().unsentElsewhere === 0')
})

it('a rejection without a handler is an uncaught error', async (t) => {
  const { open } = await setUp(t)
  const page = await open('?unhandled')
  const reported = await page.evaluate(`new Promise((resolve) => {
    // It captures, so that it precedes the listener with which WebKit's driver records errors.
    addEventListener('error', (event) => resolve((event.preventDefault(), event.error.code)), true)
    board.set('title', NaN)
  })`)
  assert.equal(reported, 'NOT_JSON')
})

it('the browser asks before it leaves only while work is not stored', async (t) => {
  const { origin, page, goOffline } = await setUp(t)
  await goOffline()
  await edit(page, "board.set('title', 'Stored')")
  assert.equal(await page.evaluate(ASKS), false)
  await page.evaluate('void (globalThis.end = board.gesture({ hold: true }))')
  assert.equal(await page.evaluate(ASKS), false)
  await page.evaluate("board.set('title', 'Held')")
  assert.equal(await page.evaluate(ASKS), true)
  await page.evaluate('end()')
  assert.equal(await page.evaluate(ASKS), false)

  await page.goto(`${origin}/blank.html`)
  await unlocked(page)
  const asked = await page.evaluate(`import('/shared.js').then(async ({ createShared }) => {
    const board = createShared({ room: 'early', initial: { title: '' } })
    board.set('title', 'Before the engine')
    const before = ${ASKS}
    ;(await board.loaded()).on('error', () => {})
    return [before, ${ASKS}]
  })`)
  assert.deepEqual(asked, [true, false])
})

const ONLY_CHROMIUM = leftOut({ others: 'its driver has no back/forward cache' })

it('a cached page leaves the room, and returns with Back', ONLY_CHROMIUM, async (t) => {
  const plain = await launchPlain(['--headless'])
  t.after(plain.close)
  const { origin, carol, page, saved } = await setUp(t, plain.context)
  const seesAnn = () => carol.presence.all().some(({ name }) => name === 'ann')
  await page.evaluate(`board.presence.set({ card: 'a' })
    addEventListener('pagehide', () => board.set('title', 'On the way out'))
    addEventListener('pageshow', ({ persisted }) => (globalThis.wasCached = persisted))`)
  await eventually(seesAnn)
  // Playwright loses track of a cached page.
  const session = await plain.context.newCDPSession(page)
  const run = (expression) => session.send('Runtime.evaluate', { expression })
  await page.goto(`${origin}/blank.html`)
  await eventually(() => !seesAnn())
  await eventually(async () => (await saved()).title === 'On the way out')
  await run('history.back()')
  await eventually(seesAnn)
  assert.equal((await run('wasCached')).result.value, true)
})
