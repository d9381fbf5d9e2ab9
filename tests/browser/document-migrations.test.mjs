// What an older version of the app has left unsent is converted, or handed back.
/* global board */
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { after, describe, it } from 'node:test'
import { eventually as until } from '../relay/support.mjs'
import { hasCachedCopy } from './cached-copy.mjs'
import { FAILS, MILK, appOf, finish, setUp, work } from './migrated-app.mjs'
import { closePage, engine, eventually, launch } from './support.mjs'

const browser = await launch()
after(() => browser.close())

/** The number of states that the browser keeps for conversions. */
const countKept = (page) =>
  page.evaluate(async () => {
    if (!(await indexedDB.databases()).some(({ name }) => name === 'conflux-files')) return 0
    const done = (it) => new Promise((resolve) => (it.onsuccess = () => resolve(it.result)))
    const database = await done(indexedDB.open('conflux-files'))
    const keys = await done(database.transaction('records').objectStore('records').getAllKeys())
    database.close()
    return keys.filter(([kind]) => kind === 'kept').length
  })

describe('unsent work is converted', () => {
  it('if edits, typing and undos build on a method, while another user types', async (t) => {
    const { openOffline, open, release, asBob, connection, cards } = await setUp(t, browser)
    const old = await openOffline()
    await work(old, MILK, "board.perform('add', ['Call'])", "append(1, ' Bob')", "append(0, '!')")
    await work(old, "board.set('cards', (cards) => cards.slice(1))", 'board.undo()')
    await closePage(old)
    await release(2)
    await asBob((bob) => bob.set('cards', [{ id: 'a', body: 'Please: Buy' }]))
    connection.set('up')
    assert.deepEqual(await finish(await open(2)), [])
    assert.deepEqual(await cards(), [{ body: 'Please: Buy milk!' }, { body: 'Call Bob' }])
  })

  it("after a newer tab has replaced the room's copy", async (t) => {
    const { openOffline, open, release, connection, cards } = await setUp(t, browser)
    const first = await openOffline()
    await work(first, "board.set('cards', (cards) => [...cards, { id: 'b', text: 'Call' }])")
    const second = await open(1)
    await eventually(second, 'board.get().cards.length === 2')
    await work(second, "append(1, ' Bob')")
    await closePage(first)
    await release(2)
    await second.evaluate(() => board.node.simulate({ isolated: true }))
    connection.set('up')
    const page = await open(2)
    await page.evaluate('board.ready()')
    await closePage(second)
    assert.deepEqual(await finish(page), [])
    assert.deepEqual(await cards(), [{ body: 'Buy' }, { body: 'Call Bob' }])
  })

  it('if the page closes right after an edit that builds on a method', async (t) => {
    const { open, release, connection, cards } = await setUp(t, browser)
    const old = await open(1)
    await old.evaluate('board.ready()')
    // If WebKit's page closes before it has a copy, the work is handed back as unconfirmed.
    if (engine === 'webkit') await hasCachedCopy(old)
    connection.set('silent')
    await work(old, "board.perform('add', ['Call'])", "append(1, ' Bob')")
    await closePage(old)
    await release(2)
    connection.set('up')
    assert.deepEqual(await finish(await open(2)), [])
    assert.deepEqual(await cards(), [{ body: 'Buy' }, { body: 'Call Bob' }])
  })

  it('after a reload has brought the old version once more', async (t) => {
    const { openOffline, open, release, connection, cards } = await setUp(t, browser)
    let page = await openOffline()
    await work(page, "board.perform('add', ['Call'])", "append(1, ' Bob')")
    await closePage(page)
    await release(2)
    connection.set('up')
    page = await open(1)
    await eventually(page, 'board.status().outdated')
    await work(page)
    await closePage(page)
    assert.deepEqual(await finish(await open(2)), [])
    assert.deepEqual(await cards(), [{ body: 'Buy' }, { body: 'Call Bob' }])
  })

  it("with one id for another tab's item, if `migrate` generates that", async (t) => {
    const { openOffline, open, release, connection } = await setUp(t, browser)
    const first = await openOffline()
    await work(first, "board.set('notes', [{ text: 'Call' }])")
    const second = await open(1)
    await eventually(second, 'Boolean(board.get().notes)')
    await work(second, "board.set('notes', [{ text: 'Call Bob' }])")
    await Promise.all([first, second].map(closePage))
    const migrate = ({ notes = [], ...others }) => ({
      ...others,
      memos: notes.map(({ text }) => ({ id: crypto.randomUUID(), text })),
    })
    await release(2, { migrate })
    connection.set('up')
    const page = await open(2, `migrate: ${migrate}`)
    assert.deepEqual(await finish(page), [])
    assert.deepEqual(await page.evaluate('board.get().memos.map((it) => it.text)'), ['Call Bob'])
  })

  it('across two releases, with edits of the version between them', async (t) => {
    const { openOffline, open, release, connection, cards } = await setUp(t, browser)
    const first = await openOffline()
    await work(first, MILK, "board.perform('add', ['Call'])")
    await closePage(first)
    await release(2)
    const second = await open(2)
    await eventually(second, "board.get().cards[1]?.body === 'Call'")
    await work(second, "append(0, ' today')", "append(1, ' Bob')")
    await closePage(second)
    await release(3)
    connection.set('up')
    assert.deepEqual(await finish(await open(3)), [])
    assert.deepEqual(await cards(), [{ title: 'Buy milk today' }, { title: 'Call Bob' }])
  })

  for (const [problem, respond] of [
    ['fails', (response) => void response.destroy()],
    ['hangs', (response) => once(response, 'close').then(() => '')],
  ])
    it(`by a later page, if the download of the code for that ${problem}`, async (t) => {
      const { openOffline, open, release, connection, cards, converter } = await setUp(t, browser)
      const old = await openOffline()
      await work(old, MILK)
      await closePage(old)
      await release(2)
      connection.set('up')
      const warnings = []
      converter.respond = respond
      const blocked = await open(2, '', (page) => {
        page.on('console', (message) => warnings.push(message.text()))
      })
      assert.deepEqual(await finish(blocked), [])
      assert.match(warnings.join(), /older version's edits stay in storage/)
      assert.deepEqual(await cards(), [{ body: 'Buy' }])
      await closePage(blocked)
      converter.respond = undefined
      assert.deepEqual(await finish(await open(2)), [])
      assert.deepEqual(await cards(), [{ body: 'Buy milk' }])
    })

  it('by a page with `migrate`, after one without it has stored the work again', async (t) => {
    const { openOffline, open, release, connection, cards } = await setUp(t, browser)
    const old = await openOffline()
    await work(old, MILK)
    await closePage(old)
    const between = await open(2, 'migrate: undefined')
    await work(between)
    await closePage(between)
    await release(3)
    connection.set('up')
    assert.deepEqual(await finish(await open(3)), [])
    assert.deepEqual(await cards(), [{ title: 'Buy milk' }])
  })
})

describe('an edit that is not converted', () => {
  const HANDED_BACK = [['MIGRATION_FAILED', [{ path: ['cards', 'a', 'text'], value: 'Buy milk' }]]]
  const WITHOUT = { migrate: undefined, merge: appOf(1).merge }
  const PAGE_WITHOUT = `migrate: undefined, merge: ${JSON.stringify(WITHOUT.merge)}`
  for (const [name, { server, page, told = HANDED_BACK, card = { body: 'Buy' } }] of Object.entries(
    {
      'is handed back if `migrate` throws for it': { page: FAILS },
      'is handed back if only the server has `migrate`': { page: 'migrate: undefined' },
      'is saved as it is if nobody has `migrate`': {
        server: WITHOUT,
        page: PAGE_WITHOUT,
        told: [],
        card: { text: 'Buy milk' },
      },
    },
  ))
    it(name, async (t) => {
      const { openOffline, open, release, connection, cards } = await setUp(t, browser)
      const old = await openOffline()
      await work(old, MILK)
      await closePage(old)
      await release(2, server)
      connection.set('up')
      assert.deepEqual([await finish(await open(2, page)), await cards()], [told, [card]])
    })

  it('is handed back if its page was outdated already, unlike the work before it', async (t) => {
    const { openOffline, open, release, connection, cards } = await setUp(t, browser)
    const old = await openOffline()
    await work(old, "board.perform('add', ['Call'])", "append(1, '!')", 'board.undo()')
    await release(2)
    connection.set('up')
    await old.evaluate('board.node.reconnect()')
    await eventually(old, 'board.status().outdated')
    await work(old, MILK)
    await eventually(old, 'told.length > 0')
    assert.deepEqual(await old.evaluate('told'), [['OUTDATED', HANDED_BACK[0][1]]])
    await closePage(old)
    assert.deepEqual(await finish(await open(2)), [])
    assert.deepEqual(await cards(), [{ body: 'Buy' }, { body: 'Call' }])
  })

  it('is not handed back if it was saved before the release', async (t) => {
    const { open, release, connection, cards } = await setUp(t, browser)
    const old = await open(1)
    await work(old, 'board.ready()', "append(0, ' fresh')")
    await finish(old)
    connection.set('deaf')
    await work(old, MILK)
    await until(async () => (await cards())[0].text === 'Buy fresh milk')
    await closePage(old)
    await release(2)
    connection.set('up')
    assert.deepEqual(await finish(await open(2, 'migrate: undefined')), [])
    assert.deepEqual(await cards(), [{ body: 'Buy fresh milk' }])
  })
})

describe('the state for a conversion', () => {
  it('is deleted when the work is saved, and no code is loaded without a release', async (t) => {
    const { openOffline, connection } = await setUp(t, browser)
    const page = await openOffline()
    await work(page, MILK)
    assert.equal(await countKept(page), 1)
    connection.set('up')
    await page.evaluate('board.node.reconnect()')
    await until(async () => (await countKept(page)) === 0)
    const loaded = await page.evaluate(() =>
      performance.getEntriesByType('resource').map((it) => it.name),
    )
    assert.match(loaded.join(), /sharedengine/)
    assert.doesNotMatch(loaded.join(), /sharedmigration/)
  })

  it('is deleted once a later page has saved the work', async (t) => {
    const { openOffline, open, connection } = await setUp(t, browser)
    const old = await openOffline()
    await work(old, MILK)
    await closePage(old)
    connection.set('up')
    await finish(await open(1))
    const page = await open(1)
    await until(async () => (await countKept(page)) === 0)
  })

  it('is deleted by a logout', async (t) => {
    const page = await (await setUp(t, browser)).openOffline()
    await work(page, MILK)
    await page.evaluate(() => import('/background.js').then(({ logout }) => logout()))
    assert.equal(await countKept(page), 0)
  })
})
