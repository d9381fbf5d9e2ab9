// By default and with the option `firstView`, a first visitor sees the room before the engine has loaded.
import assert from 'node:assert/strict'
import { after, describe, it } from 'node:test'
import { eventually as until } from '../relay/support.mjs'
import { hasCachedCopy } from './cached-copy.mjs'
import { STORED, startSite } from './gated-site.mjs'
import { eventually, launch } from './support.mjs'

const browser = await launch()
after(() => browser.close())

const LOGOUT = "import('/conflux-wasm/background.js').then(({ logout }) => logout())"
const addCard = (id) => `board.set('cards', (cards) => [...cards, { id: '${id}' }])`
const idsIn = async ({ server }) =>
  (await server.read('board')).state.cards.map(({ id }) => id).join()

const siteWithRoom = async (t) => {
  const site = await startSite(t, browser)
  await site.server.read('board')
  return site
}

/** Resolves when the page shows the view. Its engine waits. */
const showView = async (t, options) => {
  const site = await siteWithRoom(t)
  const loadEngine = site.hold('script')
  const page = await site.visit(options)
  await eventually(page, 'board.status().hasState')
  return { site, page, loadEngine }
}

/** Waits until a page has had all that it needs to show a view. */
const hasDecided = async (site, page) => {
  await site.hasToken(page)
  await page.evaluate(
    "import('/conflux-wasm/sharedfirstview.js').then(() => indexedDB.databases())",
  )
}

/** JSON that tells dates, maps and sets from their stored forms. */
const DESCRIBE = `JSON.stringify(board.get(), function (key, value) {
  const kind = this[key]?.constructor.name
  return ['Map', 'Set'].includes(kind) ? [kind, ...value] : kind === 'Date' ? [kind, value] : value
})`

it('shows the same values as the node, with one call of `authorize`', async (t) => {
  const { site, page, loadEngine } = await showView(t)
  const view = await page.evaluate(DESCRIBE)
  assert.deepEqual(JSON.parse(view), {
    title: 'The plan',
    cards: [
      { id: 'a', due: ['Date', '1970-01-01T00:00:00.000Z'], isOpen: false },
      { id: 'b', isOpen: false },
    ],
    tags: ['Set', 'red'],
    votes: ['Map', [5, 'yes']],
    likes: 3,
    tab: 'all',
  })
  assert.equal(
    await page.evaluate('(cards = board.get().cards), board.getState().title'),
    STORED.title,
  )
  loadEngine()
  await page.evaluate('board.ready()')
  assert.equal(await page.evaluate(DESCRIBE), view)
  assert.ok(await page.evaluate('board.get().cards === cards'), 'nothing renders again')
  assert.deepEqual(await page.evaluate('[seen, logged]'), [['', 'a,b'], []])
  assert.deepEqual([site.authorized, site.sockets.length], [1, 1])
})

it("counts early edits as pending, and merges them with other users' changes", async (t) => {
  const { site, page, loadEngine } = await showView(t)
  await page.evaluate(addCard('mine'))
  await page.evaluate(
    "board.set({ likes: 4, title: 'The big plan', tags: new Set(['red', 'blue']) })",
  )
  await page.evaluate("void board.perform('add', ['performed'])")
  assert.equal(await page.evaluate('board.status().pending'), 3)
  const theirs = { cards: [{ id: 'theirs' }, { id: 'a' }], likes: 10, title: 'The plan B' }
  await site.server.perform('board', 'put', [theirs])
  loadEngine()
  await page.evaluate('board.settled()')
  const { state } = await site.server.read('board')
  assert.deepEqual(
    [await idsIn(site), state.likes, state.title, [...state.tags]],
    ['theirs,a,mine,performed', 11, 'The big plan B', ['red', 'blue']],
  )
  const [seen, pending] = await page.evaluate('[seen, board.status().pending]')
  assert.deepEqual([seen.slice(0, 3), pending], [['', 'a,b', 'a,b,mine'], 0])
  for (const ids of seen.slice(2)) assert.match(ids, /a,.*mine/)
})

it('saves edits of items that have moved or have no id, and places typing exactly', async (t) => {
  const site = await siteWithRoom(t)
  const put = (changes) => site.server.perform('board', 'put', [changes])
  await put({ cards: [{ id: 'a' }, { id: 'b' }, { note: 'no id' }], done: [] })
  await put({ cards: [{ id: 'a' }, { note: 'no id' }], done: [{ id: 'b' }], title: 'The plans' })
  const loadEngine = site.hold('script')
  const page = await site.visit()
  await eventually(page, 'board.status().hasState')
  await page.evaluate("board.set('done', [{ id: 'b', note: 'new' }])")
  await page.evaluate("board.set('cards', ([a]) => [a, { note: 'edited' }])")
  await page.evaluate("board.set('title', 'The big plans')")
  await put({ title: 'The plans B' })
  loadEngine()
  await page.evaluate('board.settled()')
  const { cards, done, title } = (await site.server.read('board')).state
  assert.deepEqual(
    [cards, done, title, await page.evaluate('rejected')],
    [[{ id: 'a' }, { note: 'edited' }], [{ id: 'b', note: 'new' }], 'The big plans B', []],
  )
})

it('stays when an edit fails before the node has a state, without that edit', async (t) => {
  const site = await siteWithRoom(t)
  await site.context.routeWebSocket(/\/ws/, () => {})
  const page = await site.visit()
  await eventually(page, 'board.node && board.status().hasState')
  await page.evaluate("board.set({ tab: 'open' })")
  await page.evaluate("board.set('cards', (all) => [...all, { id: 'big', text: 'x'.repeat(1e7) }])")
  await eventually(page, 'rejected.length > 0')
  assert.deepEqual(
    await page.evaluate('[seen, rejected, board.status().hasState, board.get().tab]'),
    [['', 'a,b', 'a,b,big', 'a,b'], ['TOO_LARGE'], true, 'open'],
  )
})

it('keeps an early save of a form if a drag is canceled after the engine has loaded', async (t) => {
  const { site, page, loadEngine } = await showView(t)
  await page.evaluate(async () => {
    const { saveChanges } = await import('/conflux-wasm/shared.js')
    saveChanges(window.board, 'title', { from: 'The plan', to: 'The new plan' })
    window.drag = window.board.gesture({ hold: true })
  })
  loadEngine()
  await page.evaluate('board.ready().then(() => drag.cancel()).then(board.settled)')
  assert.equal((await site.server.read('board')).state.title, 'The new plan')
})

it('merges each early save of a form on its own', async (t) => {
  const { site, page, loadEngine } = await showView(t)
  for (const to of ['The pla', 'The pila'])
    await page.evaluate(async (to) => {
      const { saveChanges } = await import('/conflux-wasm/shared.js')
      saveChanges(window.board, 'title', { from: 'The plan', to })
    }, to)
  await site.server.perform('board', 'put', [{ title: 'The Xplan' }])
  loadEngine()
  await page.evaluate('board.settled()')
  assert.equal((await site.server.read('board')).state.title, 'The Xpila')
})

it('stays when another component opens the same document', async (t) => {
  const { page } = await showView(t)
  await page.evaluate('(second = createShared(options)).status()')
  assert.deepEqual(await page.evaluate('[seen, second.status().hasState]'), [['', 'a,b'], true])
})

it('has a default that is added later in `getState()` too', async (t) => {
  const { page } = await showView(t)
  await page.evaluate("void createShared({ ...options, initial: { color: 'red' } })")
  assert.equal(await page.evaluate('board.getState().color'), 'red')
})

it("keeps its dates' identity after a method is predicted on a large list", async (t) => {
  const site = await siteWithRoom(t)
  const cards = Array.from({ length: 100 }, (_, id) => ({ id, due: new Date(id).toJSON() }))
  await site.server.perform('board', 'put', [{ cards }])
  await site.context.routeWebSocket(/\/ws/, () => {})
  const page = await site.visit()
  await eventually(page, 'board.node && board.status().hasState')
  await page.evaluate(
    "board.perform('add', ['c']), (card = board.get().cards[1]), (due = card.due)",
  )
  await page.evaluate("void board.perform('add', ['d'])")
  assert.deepEqual(await page.evaluate('[board.get().cards.length, card.due === due]'), [102, true])
})

it('stays if the engine cannot be loaded, beside the error', async (t) => {
  const { page, loadEngine } = await showView(t)
  await page.evaluate('window.reportError = () => {}')
  await page.route('**/conflux.js', (route) => route.abort())
  loadEngine()
  await eventually(page, "board.status().error?.code === 'CANNOT_LOAD'")
  assert.deepEqual(await page.evaluate('seen'), ['', 'a,b'])
})

it("does not jump back to another tab's older copy while the page is offline", async (t) => {
  const site = await siteWithRoom(t)
  const sendToken = site.hold('token')
  const loadEngine = site.hold('script')
  const page = await site.visit()
  await page.evaluate(
    "import('/conflux-wasm/sharedfirstview.js').then(() => indexedDB.databases())",
  )
  await until(() => site.authorized === 1 && site.count(/sharedengine/) === 1)
  for (const name of ['token', 'script']) site.hold(name)()
  const other = await site.visit()
  await other.evaluate('board.ready()')
  await hasCachedCopy(other)
  await other.evaluate('board.close()')

  await site.server.perform('board', 'add', ['c'])
  sendToken()
  await eventually(page, "seen.at(-1) === 'a,b,c'")
  await page.route('**/token?*', (route) => route.abort())
  site.server.gateway.close()
  loadEngine()
  await eventually(
    page,
    'board.node?.status().hasState && /failed|reached/.test(board.node.status().reason)',
  )
  assert.deepEqual(await page.evaluate('seen'), ['', 'a,b,c'])
})

describe('is gone', () => {
  const GONE = "seen.at(-1) === '' && !board.status().hasState"

  it('after a logout, with its edits, which the next user does not send', async (t) => {
    const { site, page, loadEngine } = await showView(t)
    await page.evaluate(addCard('mine'))
    await page.evaluate(LOGOUT)
    assert.deepEqual(await page.evaluate(`[${GONE}, rejected]`), [true, ['NOT_SENT']])
    site.user = { sub: 'bob', role: 'write' }
    loadEngine()
    await page.evaluate('board.ready().then(() => board.settled())')
    assert.equal(await idsIn(site), 'a,b')
  })

  it('after a logout in another tab', async (t) => {
    const { site, page } = await showView(t)
    const other = await site.visit("{ room: 'other' }")
    await other.evaluate(LOGOUT)
    await eventually(page, GONE)
  })

  it("with its edits, if the engine loads before the event of another tab's logout", async (t) => {
    const { site, page, loadEngine } = await showView(t)
    await page.evaluate(addCard('mine'))
    // A page gets no `storage` event for its own write.
    await page.evaluate(`localStorage['conflux:login'] = '{ "id": "1-next" }'`)
    site.user = { sub: 'bob', role: 'write' }
    loadEngine()
    await page.evaluate('board.ready().then(() => board.settled())')
    assert.deepEqual([await idsIn(site), await page.evaluate('rejected')], ['a,b', ['NOT_SENT']])
  })

  it('after a logout while the node is connecting', async (t) => {
    const site = await siteWithRoom(t)
    await site.context.routeWebSocket(/\/ws/, () => {})
    const page = await site.visit()
    await eventually(page, 'board.node && board.status().hasState')
    await page.evaluate(addCard('mine'))
    await page.evaluate(LOGOUT)
    await eventually(page, '!/a|b/.test(seen.at(-1)) && !board.status().hasState')
  })

  it('once the user has lost access', async (t) => {
    const { site, page, loadEngine } = await showView(t)
    site.user = { sub: 'ann' }
    await site.revoke('ann')
    loadEngine()
    await eventually(page, `${GONE} && board.status().denial === 'forbidden'`)
  })

  it('once the room is deleted', async (t) => {
    const { site, page, loadEngine } = await showView(t)
    assert.ok((await site.server.fetch('/api/rooms/board', { method: 'DELETE' })).ok)
    loadEngine()
    await eventually(page, "seen.at(-1) === '' && board.status().error?.code === 'ROOM_DELETED'")
  })

  for (const isEdited of [true, false])
    it(`once a new room has its name, ${isEdited ? 'with' : 'before'} its edits`, async (t) => {
      const { site, page, loadEngine } = await showView(t)
      if (isEdited) await page.evaluate(addCard('mine'))
      for (const method of ['DELETE', 'PUT'])
        assert.ok((await site.server.fetch('/api/rooms/board', { method })).ok)
      await site.server.perform('board', 'put', [{ cards: [{ id: 'new' }] }])
      loadEngine()
      await page.evaluate('board.ready().then(() => board.settled())')
      assert.equal(await idsIn(site), 'new')
      const [seen, rejected] = await page.evaluate('[seen, rejected]')
      assert.deepEqual([seen.slice(-2), rejected], [['', 'new'], isEdited ? ['ROOM_DELETED'] : []])
    })
})

describe('is not shown', () => {
  it('if it arrives after a logout', async (t) => {
    const site = await siteWithRoom(t)
    site.hold('script')
    const sendToken = site.hold('token')
    const page = await site.visit()
    await until(() => site.authorized === 1)
    await page.evaluate(LOGOUT)
    sendToken()
    await hasDecided(site, page)
    assert.deepEqual(await page.evaluate('seen'), [''])
  })

  it("over an edit of a stored key's default, unlike one of a local key", async (t) => {
    for (const [edit, shown] of [
      [addCard('mine'), ['', 'mine']],
      ["board.set('tab', 'open')", ['', 'a,b']],
    ]) {
      const site = await siteWithRoom(t)
      const [loadEngine, sendToken] = [site.hold('script'), site.hold('token')]
      const page = await site.visit()
      await page.evaluate(edit)
      sendToken()
      await hasDecided(site, page)
      assert.deepEqual(await page.evaluate('seen'), shown)
      loadEngine()
      await page.evaluate('board.ready().then(() => board.settled())')
      const isLocal = edit.includes('tab')
      assert.equal(await page.evaluate('board.get().tab'), isLocal ? 'open' : 'all')
      assert.deepEqual((await idsIn(site)).split(',').sort(), [
        'a',
        'b',
        ...(isLocal ? [] : ['mine']),
      ])
    }
  })

  for (const offline of [true, false])
    it(`over stored pending work, ${offline ? 'with' : 'without'} \`offline\``, async (t) => {
      const site = await siteWithRoom(t)
      const options = `{ offline: ${offline} }`
      const earlier = await site.visit(options)
      await earlier.evaluate('board.ready()')
      await hasCachedCopy(earlier)
      await earlier.evaluate(`board.node.simulate({ isolated: true }); ${addCard('stored')}`)
      await earlier.goto('about:blank')
      const loadEngine = site.hold('script')
      // The page must not rely on the app leaving this key alone.
      const page = await site.visit(options, { before: "localStorage.removeItem('conflux:users')" })
      await hasDecided(site, page)
      assert.deepEqual(await page.evaluate('seen'), [''])
      loadEngine()
      await page.evaluate('board.ready().then(() => board.settled())')
      assert.equal(await idsIn(site), 'a,b,stored')
    })

  it("with the app's own token, which is a mistake in the options", async (t) => {
    const site = await siteWithRoom(t)
    const token = await site.server.token('board', site.user)
    const before = "addEventListener('error', (event) => event.preventDefault())"
    const options = `{ firstView: true, channel: { token: '${token}' } }`
    const page = await site.visit(options, { before })
    await assert.rejects(page.evaluate('board.ready()'), /`firstView` cannot use `channel.token`/)
  })

  for (const [what, options] of Object.entries({
    '`firstView: false`': '{ firstView: false }',
    "the app's `headers` function": '{ channel: { headers: () => ({}) } }',
    "the app's `tokenUrl`": "{ channel: { tokenUrl: '/conflux/token' } }",
    "the app's `conflux`": '{ conflux: (options) => main.conflux(options) }',
  }))
    it(`or requested with ${what}`, async (t) => {
      const site = await siteWithRoom(t)
      const before = "window.main = await import('/conflux-wasm/browser.js')"
      const page = await site.visit(options, { before })
      await page.evaluate('board.ready()')
      assert.deepEqual(await page.evaluate('[seen, logged]'), [['', 'a,b'], []])
      assert.equal(site.count(/firstview/i), 0)
    })

  it('to a page of another version', async (t) => {
    const site = await siteWithRoom(t)
    site.hold('script')
    const page = await site.visit('{ version: 2, migrate: (old) => old }')
    await hasDecided(site, page)
    assert.deepEqual([await page.evaluate('seen'), site.count(/firstView=2/)], [[''], 1])
  })

  it('if its script cannot be loaded', async (t) => {
    const site = await siteWithRoom(t)
    await site.context.route('**/sharedfirstview.js', (route) => route.abort())
    const page = await site.visit()
    await page.evaluate('board.ready()')
    assert.deepEqual(await page.evaluate('[seen, logged]'), [['', 'a,b'], []])
  })
})

it('loads its script only for a view, unless the option asks for one', async (t) => {
  for (const [options, scripts] of [
    ['{}', 0],
    ['{ firstView: true }', 1],
  ]) {
    const site = await startSite(t, browser)
    await (await site.visit(options)).evaluate('board.ready()')
    assert.deepEqual([site.count(/firstView=/), site.count(/sharedfirstview/)], [1, scripts])
  }
})

it("is requested for each room's first visit only", async (t) => {
  const site = await siteWithRoom(t)
  await site.server.read('board:2')
  const first = await site.visit()
  await first.evaluate('board.ready()')
  await hasCachedCopy(first)
  await (await site.visit()).evaluate('board.ready()')
  assert.deepEqual([site.count(/token/), site.count(/firstView=/)], [2, 1])

  site.hold('script')
  const other = await site.visit("{ room: 'board:2' }")
  await eventually(other, "seen.at(-1) === 'a,b'")
})

it('with the option, works with a `headers` function, and on another origin', async (t) => {
  const pages = await startSite(t, browser)
  const origin = `http://127.0.0.1:${pages.web.address().port}`
  const authorize = ({ headers }) => ({ sub: headers['x-user'], role: 'read' })
  const { server, web } = await startSite(t, browser, { allowOrigins: [origin], authorize })
  await server.read('board')
  pages.hold('script')
  const url = `http://127.0.0.1:${web.address().port}/conflux`
  const channel = `{ url: '${url}', headers: async () => ({ 'x-user': 'ann' }) }`
  const page = await pages.visit(`{ firstView: true, channel: ${channel} }`)
  await eventually(page, "seen.at(-1) === 'a,b'")
})
