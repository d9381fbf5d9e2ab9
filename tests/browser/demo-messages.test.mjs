// What the demo says is true: about its cluster, its connection, and where the board is.
/* global node */
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { shot } from '../site/host.mjs'
import {
  DESKTOP,
  UPRIGHT,
  addNote,
  allCount,
  allRead,
  allSee,
  draw,
  loaded,
  startDemo,
} from './demo-page.mjs'
import { crash, openPage } from './support.mjs'

const demo = await startDemo(process.env.CONFLUX_SITE)

/** Waits until a page's picture has these roles, and returns its term and each row's texts. */
const pictureIn = async (page, roles) => {
  const found = await page.waitForFunction((roles) => {
    const rows = [...document.querySelectorAll('#tabs li')].map((row) => ({
      name: row.querySelector('b').firstChild.textContent,
      role: row.dataset.role,
      entries: parseInt(row.querySelector('.entries').textContent),
    }))
    const alive = rows.filter(({ role }) => role !== 'crashed')
    const term = Number(document.getElementById('term').textContent.replace('Term ', ''))
    const isCurrent = term === node.status().term
    return `${alive.map(({ role }) => role).sort()}` === roles && isCurrent && { term, rows }
  }, `${roles}`)
  return found.jsonValue()
}

const leaderFirst = async (pages) => {
  await allSee(pages, 'node.status().members.length === 3 && node.status().learners.length === 0')
  const leads = await Promise.all(
    pages.map((page) => page.evaluate("node.status().role === 'leader'")),
  )
  return [pages[leads.indexOf(true)], ...pages.filter((_, i) => !leads[i])]
}

it('shows each tab, its log, and the election after a crash', async (t) => {
  const [leader, ann, bob] = await leaderFirst(await demo.tabs(t, 3))
  const name = await leader.inputValue('#name')
  const colour = () => leader.evaluate("document.documentElement.style.getPropertyValue('--hue')")
  const hue = await colour()
  const before = await pictureIn(ann, ['follower', 'follower', 'leader'])
  assert.equal(before.rows.find(({ role }) => role === 'leader').name, name)

  await bob.getByText('Devtools').click()
  await bob.getByRole('button', { name: 'Offline' }).click()
  await draw(ann, [100, 100], [300, 200])
  await allCount([leader, ann], 1)
  const last = await leader.evaluate('node.status().lastIndex')
  await bob.waitForSelector(`[data-role=leader] :text-is("${last} entries")`)
  const { rows } = await pictureIn(bob, ['follower', 'leader', 'offline'])
  assert.ok(rows.find(({ role }) => role === 'offline').entries < last)

  await bob.dblclick('#crash')
  await leader.waitForSelector('h1:has-text("This tab is gone.")')
  await bob.waitForSelector(`#note:has-text("${name}’s tab has crashed")`)
  const after = await pictureIn(ann, ['leader', 'offline'])
  assert.ok(after.term > before.term)
  const events = await ann.locator('#events li').allTextContents()
  assert.ok(events.includes(`${name}’s tab crashed.`), `${events}`)
  assert.equal(
    events.at(-1),
    `${await ann.inputValue('#name')}’s tab was elected for term ${after.term}.`,
  )
  await shot(ann, 'demo after a crash')

  await bob.getByRole('button', { name: 'Offline' }).click()
  await leader.click('#back')
  await loaded(leader)
  assert.deepEqual([await leader.inputValue('#name'), await colour()], [name, hue])
  await pictureIn(ann, ['follower', 'follower', 'leader'])
  await crash(bob)
  await pictureIn(ann, ['follower', 'leader'])
})

it('gives each tab its own name, also a copy of another', async (t) => {
  const context = await demo.device(t)
  await context.addInitScript(() => {
    const { random } = Math
    // The first draw of every page is the same animal.
    Math.random = () => (new Error().stack.includes('/me.js') ? 0 : random())
  })
  const first = await demo.open(context)
  const [copy] = await Promise.all([
    context.waitForEvent('page'),
    first.evaluate('void open(location)'),
  ])
  const pages = [first, await loaded(copy), await demo.open(context)]
  await allSee(pages, 'new Set(node.presence.all().map(({ value }) => value.name)).size === 3')
  assert.equal(await first.inputValue('#name'), 'Badger')
})

it('asks before it forgets the board, and the other tabs start over', async (t) => {
  const pages = await demo.tabs(t, 3)
  const [ann, bob] = pages
  await draw(ann, [100, 100], [300, 200])
  await ann.dblclick('#forget')
  await ann.getByRole('button', { name: 'Cancel' }).click()
  await allCount(pages, 1)
  await ann.click('#forget')
  await shot(ann, 'demo asks')
  const reloads = pages.map((page) => page.waitForEvent('load'))
  await ann.click('#yes')
  await Promise.all(reloads)
  await bob.waitForSelector('#note:has-text("deleted in another tab")')
  await Promise.all(pages.map(loaded))
  await allCount(pages, 0)
  await addNote(bob, 'Again')
  await allRead(pages, ['Again'])
})

it('tells the other tabs where a shared board went, and invites once', async (t) => {
  const [ann, tab] = await demo.tabs(t, 2)
  await draw(ann, [100, 100], [300, 200])
  await ann.dblclick('#share')
  await ann.waitForSelector('#invitation[open]')
  const address = ann.url()
  await ann.reload()
  await loaded(ann)
  await ann.evaluate('node.ready')
  assert.equal(await ann.isVisible('#invitation'), false)

  await Promise.all([tab.waitForEvent('load'), tab.click('#moved a')])
  assert.equal(tab.url(), address)
  await draw(await loaded(tab), [300, 100], [100, 200])
  await allCount([ann, tab], 2)

  await ann.click('#back')
  await ann.waitForSelector('#moved:has-text("stays in this browser")')
  assert.equal(await ann.locator('#moved a').evaluate(({ href }) => href), address)
  await ann.click('#share')
  await ann.waitForSelector('#question:has-text("without the guests")')
  await ann.click('#yes')
  await ann.waitForSelector('#invitation[open]')
  const second = ann.url()
  await tab.click('#back')
  await tab.waitForSelector('#shared a')
  const links = await tab.locator('#shared a').evaluateAll((all) => all.map(({ href }) => href))
  assert.deepEqual(links, [address, second])
})

it('stays where it is if it cannot share, or has no other tab to take over', async (t) => {
  const [page] = await demo.tabs(t, 1)
  await page.waitForSelector('#share:enabled')
  await demo.outage(async () => {
    await page.click('#share')
    await page.waitForSelector('#note:has-text("its server is not responding")')
  })
  await page.click('#crash')
  await page.waitForSelector('#note:has-text("Open a second tab first")')
  assert.deepEqual([page.url(), await page.isVisible('#moved')], [demo.url, false])
})

it('tells a user whose note is removed while they write in it', async (t) => {
  const [ann, bob] = await demo.room(t, DESKTOP, DESKTOP)
  await addNote(bob, 'Half a sent')
  await allRead([ann, bob], ['Half a sent'])
  await ann.click('.note button')
  await bob.waitForSelector('#note:has-text("that you were writing in was removed")')
  assert.equal(await ann.isVisible('#note'), false)
})

it('tells a guest without a connection, and does not call the board empty', async (t) => {
  const [ann] = await demo.room(t, DESKTOP)
  await draw(ann, [100, 100], [300, 200])
  await allCount([ann], 1)
  const phone = await demo.device(t, UPRIGHT)
  let isCut = true
  await phone.routeWebSocket(/\/ws/, (socket) =>
    isCut ? socket.close() : socket.connectToServer(),
  )
  const guest = await openPage(phone, ann.url())
  await guest.waitForSelector('#loading:has-text("cannot be loaded yet")')
  await guest.waitForSelector('#away:has-text("There is no connection.")')
  assert.equal(await guest.isVisible('#empty'), false)
  await guest.tap('#history')
  await guest.waitForSelector('#note:has-text("The history needs a connection.")')
  await shot(guest, 'demo without a connection')
  isCut = false
  await allCount([guest], 1)
  await guest.waitForSelector('#away', { state: 'hidden' })
  assert.deepEqual(
    [await guest.isVisible('#loading'), await guest.isVisible('.past')],
    [false, false],
  )
})

for (const [where, start] of [
  ['tabs', (t) => demo.tabs(t, 3).then(leaderFirst)],
  ['a room', (t) => demo.room(t, DESKTOP, DESKTOP)],
]) {
  it(`hands back what was typed in a note that somebody has removed (${where})`, async (t) => {
    const [ann, bob] = await start(t)
    await addNote(ann, 'Note')
    await allRead([ann, bob], ['Note'])
    await bob.evaluate('node.simulate({ isolated: true })')
    await bob.locator('.note textarea').pressSequentially('precious words')
    await ann.click('.note button')
    await allRead([ann], [])
    await bob.evaluate('node.simulate({ isolated: false })')
    await bob.waitForSelector('#refused q:text-is("precious words")')
    await bob.click('#refused button')
    await bob.waitForSelector('#refused', { state: 'hidden' })
  })

  it(`names the author of every change in the history (${where})`, async (t) => {
    const [ann, bob] = await start(t)
    await ann.fill('#name', 'Ann')
    await bob.fill('#name', 'Bob')
    await allSee(
      [ann, bob],
      'node.presence.all().filter(({ value }) => value.isChosen).length === 2',
    )
    await addNote(ann, '')
    await bob.locator('.note textarea').pressSequentially('Hi')
    await allRead([ann, bob], ['Hi'])
    await ann.click('#history')
    const names = ann.getByRole('list', { name: 'Changes' }).locator('b')
    await names.first().waitFor()
    assert.deepEqual(await names.allTextContents(), ['Bob', 'Ann'])
  })
}

it('refuses a file that only has the name of an image', async (t) => {
  const [page] = await demo.tabs(t, 1)
  const file = { name: 'broken.png', mimeType: 'image/png', buffer: Buffer.from('words') }
  await page.setInputFiles('#chooser', file)
  await page.waitForSelector('#note:has-text("broken.png is not an image")')
  await allRead([page], [])
})

it('says what Conflux is, and shows all of its own code', async (t) => {
  const [page] = await demo.tabs(t, 1)
  assert.match(await page.locator('#what').innerText(), /^Conflux is /)
  assert.equal(await page.isVisible('conflux-devtools'), false)
  const loads = await page.evaluate(() =>
    performance.getEntriesByType('resource').map(({ name }) => new URL(name).pathname),
  )
  const opening = page.context().waitForEvent('page')
  await page.getByText('This page’s code').click()
  const code = await opening
  await code.waitForSelector('pre:has-text("export const reduce")')
  assert.deepEqual(
    (await code.locator('nav a').allTextContents()).sort(),
    loads.flatMap((path) => /^\/(\w+\.js)$/.exec(path)?.[1] ?? []).sort(),
  )
  await code.getByRole('link', { name: 'app.js' }).click()
  await code.waitForSelector('pre:has-text("const node = conflux(")')
})
