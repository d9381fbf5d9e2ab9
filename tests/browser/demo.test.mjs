// Tests of the demo as a visitor uses it.
import assert from 'node:assert/strict'
import { mkdtemp, rm } from 'node:fs/promises'
import os from 'node:os'
import path from 'node:path'
import { after, before, describe, it } from 'node:test'
import { startRelay } from '../node/support.mjs'
import { PHONE, overflows, shot } from '../site/host.mjs'
import { pasteImage } from './paste.mjs'
import { launch, openPage } from './support.mjs'

let browser, folder, relay

const start = async (port) => {
  const site = process.env.CONFLUX_SITE ?? 'target/demo'
  relay = await startRelay({ port, args: ['--static-dir', site, '--data', folder, '--history', '1', '--files', '100000000'] })
}
before(async () => {
  folder = await mkdtemp(path.join(os.tmpdir(), 'conflux-demo-'))
  await start(0)
  browser = await launch()
})
after(async () => {
  await browser.close()
  await relay.stop()
  await rm(folder, { recursive: true })
})

const open = async (context, query) => {
  const page = await openPage(context, `http://${relay.address}/${query}`)
  await page.waitForFunction("window.node?.status().phase === 'member'")
  return page
}
const everyoneSees = (pages, check) => Promise.all(pages.map((page) => page.waitForFunction(check)))

/** Draws a line from here to there. Returns how many strokes the page shows when the pen is up. */
const draw = async (page, [x, y], [toX, toY]) => {
  const board = await page.locator('#frame').boundingBox()
  await page.mouse.move(board.x + x, board.y + y)
  await page.mouse.down()
  await page.mouse.move(board.x + toX, board.y + toY, { steps: 5 })
  await page.mouse.up()
  return page.evaluate('node.getProvisionalState().strokes.keys.length')
}

describe('the demo', () => {
  it('shows own strokes at once, and every tab has them, with the cursors of the others', async () => {
    const context = await browser.newContext()
    const first = await open(context, '?room=draw')
    await first.waitForSelector('#empty h1:has-text("Draw something.")')
    assert.equal(await draw(first, [100, 100], [300, 200]), 1)
    await first.waitForSelector('#empty', { state: 'hidden' })
    const [second] = await Promise.all([context.waitForEvent('page'), first.click('#open')])
    await second.waitForFunction("window.node?.status().phase === 'member' && node.getState().strokes.keys.length === 1")
    assert.equal(await draw(second, [300, 100], [100, 200]), 2)
    await everyoneSees([first, second], 'node.getState().strokes.keys.length === 2')
    // Something is on the canvas, too.
    const ink = 'document.getElementById("ink").getContext("2d").getImageData(0, 0, 600, 400).data.some((part) => part > 0)'
    await everyoneSees([first, second], ink)
    await first.fill('#name', 'Ann')
    await first.hover('#board')
    await second.waitForSelector('[part=name]:text-is("Ann")')
    await second.waitForSelector('#people [title="Ann"]')
    await first.close()
    await second.waitForSelector('[part=cursor]', { state: 'detached' })
    await context.close()
  })

  it('has notes that everybody writes and moves, and undoes what was done here', async () => {
    const context = await browser.newContext()
    const [one, other] = [await open(context, '?room=notes'), await open(context, '?room=notes')]
    await one.click('#add-note')
    await one.waitForSelector('.note textarea:focus')
    await one.keyboard.type('buy milk')
    await other.waitForFunction("document.querySelector('.note textarea')?.value === 'buy milk'")
    await other.waitForFunction('node.getState().notes.length === 1')
    const handle = await other.locator('.handle').boundingBox()
    const place = () => other.evaluate('node.getState().notes[0].x')
    const before = await place()
    await other.mouse.move(handle.x + 20, handle.y + 8)
    await other.mouse.down()
    await other.mouse.move(handle.x + 140, handle.y + 60, { steps: 8 })
    await other.mouse.up()
    await one.waitForFunction(`node.getState().notes[0].x > ${before + 100}`)
    // The drag is one step.
    await other.keyboard.press('Control+z')
    await one.waitForFunction(`node.getState().notes[0].x === ${before}`)
    await other.keyboard.press('Control+Shift+z')
    await one.waitForFunction(`node.getState().notes[0].x > ${before + 100}`)
    await one.click('#undo')
    await other.waitForFunction("document.querySelector('.note textarea').value === ''")
    await other.click('.note button')
    await one.waitForSelector('.note', { state: 'detached' })
    // There is nothing left to take back.
    await one.click('#undo')
    await one.waitForSelector('#undo:disabled')
    await context.close()
  })

  it('goes on when the leader crashes, and has everything after all tabs were closed', async () => {
    const context = await browser.newContext()
    const pages = []
    for (let i = 0; i < 3; i++) pages.push(await open(context, '?room=crash'))
    await everyoneSees(pages, 'node.status().members.length === 3 && node.status().learners.length === 0')
    const leads = await Promise.all(pages.map((page) => page.evaluate('node.status().leaderId === node.status().id')))
    const leader = pages[leads.indexOf(true)]
    const [here, there] = pages.filter((page) => page !== leader)
    await here.click('#crash')
    assert.equal(await draw(here, [100, 100], [300, 200]), 1)
    await leader.waitForSelector('h1:has-text("This tab is gone.")')
    await there.waitForFunction('node.getState().strokes.keys.length === 1')
    const name = await here.inputValue('#name')
    await here.reload()
    await here.waitForFunction('window.node?.getState().strokes.keys.length === 1')
    assert.equal(await here.inputValue('#name'), name, 'who sits at the tab stays, too')
    await leader.click('#back')
    await leader.waitForFunction('window.node?.getState().strokes.keys.length === 1')
    await Promise.all(pages.map((page) => page.close()))
    const later = await open(context, '?room=crash')
    assert.equal(await later.evaluate('node.getState().strokes.keys.length'), 1)
    await later.click('#forget')
    await Promise.all([later.waitForEvent('load'), later.click('#yes')])
    await later.waitForFunction("window.node?.status().phase === 'member' && node.getState().strokes.keys.length === 0")
    await context.close()
  })

  it('does not lose a click when the panel grows while the mouse button is down', async () => {
    const context = await browser.newContext()
    const page = await open(context, '?room=steady')
    await draw(page, [100, 100], [300, 200])
    await page.hover('#forget')
    await page.mouse.down()
    await open(context, '?room=steady')
    await page.waitForSelector('#tabs li:nth-child(2)')
    await page.mouse.up()
    await Promise.all([page.waitForEvent('load'), page.click('#yes')])
    await page.waitForFunction("window.node?.status().phase === 'member'")
    assert.equal(await page.evaluate('node.getState().strokes.keys.length'), 0)
    await context.close()
  })

  for (const [name, query, options] of [['tabs', '?room=past', {}], ['a room', '#room=pastpastpastpastpast', { ...PHONE, colorScheme: 'dark' }]]) {
    it(`replays how the board was drawn, and goes back to any point, by keyboard (${name})`, async () => {
      const context = await browser.newContext(options)
      const pages = [await open(context, query), await open(context, query)]
      for (const [i, page] of [...pages, ...pages].entries()) {
        await page.fill('#name', ['Ann', '<b>Ben</b>'][i % 2])
        await draw(page, [40 + 60 * i, 40], [90 + 60 * i, 180])
        await everyoneSees(pages, `node.getState().strokes.keys.length === ${i + 1}`)
      }
      const [, page] = pages
      const isInked = 'document.getElementById("ink").getContext("2d").getImageData(0, 0, 600, 400).data.some(Boolean)'
      await page.press('#history', 'Enter')
      await page.getByRole('slider', { name: 'Moment' }).press('Home')
      await page.waitForFunction(`!${isInked}`)
      await page.getByRole('button', { name: 'Play' }).press('Enter')
      await page.waitForFunction(isInked)
      await page.getByRole('button', { name: 'Play' }).waitFor()
      await page.getByRole('button', { name: '<b>Ben</b> 2 changes' }).waitFor()
      await page.getByRole('button', { name: 'Ann 2 changes' }).press('Enter')
      await page.locator('[aria-current=true]:has-text("Ann")').waitFor()
      assert.equal(await overflows(page), false)
      await shot(page, `history ${name}`)
      await page.getByRole('button', { name: 'Restore this version' }).press('Enter')
      await everyoneSees(pages, 'node.getState().strokes.keys.length === 3')
      await page.click('#undo')
      await everyoneSees(pages, 'node.getState().strokes.keys.length === 4')
      await context.close()
    })
  }

  it('shares photos and reactions between tabs and with a phone, and has the photos in its history', async () => {
    const [context, phone] = [await browser.newContext(), await browser.newContext({ ...PHONE, colorScheme: 'dark' })]
    const [ann, tab] = [await open(context, '?room=photos'), await open(context, '?room=photos')]
    const showsPhotos = (pages, widths) => everyoneSees(pages, `[...document.querySelectorAll('.photo img')].map((it) => it.naturalWidth).sort().join() === '${widths}'`)
    const react = async (page, name, others) => {
      const seen = others.map((other) => other.waitForFunction("document.querySelectorAll('.reaction').length === 3"))
      await page.getByRole('button', { name }).evaluate((button) => [1, 2, 3].forEach(() => button.click()))
      await Promise.all(seen)
    }
    await ann.evaluate(pasteImage, ['body', 600])
    await showsPhotos([ann, tab], '600')
    await tab.evaluate(pasteImage, ['#board', 500, [560, 330]])
    await everyoneSees([ann, tab], 'node.getState().notes.length === 2')
    const widths = '500,600'
    await showsPhotos([ann, tab], widths)
    const { x, y } = await ann.locator('.photo img').last().boundingBox()
    const sum = 'node.getState().notes.reduce((sum, { y }) => sum + y, 0)'
    const before = await ann.evaluate(sum)
    await ann.mouse.move(x + 40, y + 40)
    await ann.mouse.down()
    await ann.mouse.move(x + 60, y + 100, { steps: 4 })
    await ann.mouse.up()
    await tab.waitForFunction(`${sum} > ${before + 50}`)
    await ann.locator('.photo textarea').first().fill('Last night')
    await react(tab, 'Heart', [ann, tab])
    await shot(ann, 'photos')

    await ann.click('#share')
    await ann.waitForSelector('#invitation[open]')
    const bob = await openPage(phone, await ann.inputValue('#address'))
    await ann.click('#invitation form button')
    await showsPhotos([ann, bob], widths)
    const square = await bob.screenshot({ clip: { x: 0, y: 0, width: 200, height: 200 } })
    await bob.setInputFiles('#chooser', { name: 'camera.png', mimeType: 'image/png', buffer: square })
    await showsPhotos([ann, bob], `200,${widths}`)
    await react(ann, 'Party', [bob])
    assert.equal(await overflows(bob), false)
    await shot(bob, 'photos on a phone')
    await bob.setInputFiles('#chooser', { name: 'notes.txt', mimeType: 'text/plain', buffer: square })
    await bob.waitForSelector('#note:has-text("notes.txt is not an image")')

    await ann.locator('.photo button').last().click()
    await ann.waitForFunction('node.getState().notes.length === 2')
    await ann.click('#history')
    await ann.getByRole('slider', { name: 'Moment' }).press('ArrowLeft')
    await showsPhotos([ann], `200,${widths}`)
    await shot(ann, 'photos in the history')
    await Promise.all([context.close(), phone.close()])
  })

  it('makes notes of the words that its first version has stored', async () => {
    const context = await browser.newContext()
    const page = await openPage(context, `http://${relay.address}/crashed.html`)
    await page.evaluate(async () => {
      const { default: conflux } = await import('/conflux-wasm/browser.js')
      const node = conflux({
        cluster: 'demo old',
        channel: { name: 'broadcast', channel: 'old' },
        methods: { append: (word) => ({ type: 'append', word }), sit: () => null, move: () => null, again: () => null },
        reduce: (state = { words: [], game: {} }, action) => (action ? { ...state, words: [...state.words, action] } : state),
      })
      for (const word of ['one', 'two']) await node.perform('append', [word])
      await node.close()
    })
    const now = await open(context, '?room=old')
    await now.waitForFunction("node.getState().notes.map(({ text }) => text).join() === 'one,two'")
    await context.close()
  })

  it('whoever gets the address of a room is in, and goes on while the relay is away', async () => {
    const contexts = await Promise.all([browser.newContext(), browser.newContext()])
    const host = await open(contexts[0], '')
    await draw(host, [100, 100], [300, 200])
    await host.click('#share')
    // The address says localhost, where no phone gets.
    await host.waitForSelector('#only-here:has-text("A phone cannot reach it")')
    const guest = await openPage(contexts[1], await host.inputValue('#address'))
    await guest.waitForFunction('window.node?.getState().strokes.keys.length === 1')
    await host.click('#invitation form button')
    await guest.fill('#name', 'Bob')
    await host.waitForSelector('#people [title="Bob"]')

    await relay.stop('SIGKILL')
    await guest.waitForSelector('#away:has-text("There is no connection.")')
    assert.equal(await draw(guest, [300, 100], [100, 200]), 2, 'it shows at once')
    await guest.waitForSelector('#away:has-text("Your changes wait here")')
    await start(relay.port)
    await host.waitForFunction('node.getState().strokes.keys.length === 2')
    await guest.waitForSelector('#away', { state: 'hidden' })
    await contexts[1].close()
    await host.waitForSelector('#people [title="Bob"]', { state: 'detached' })
    await contexts[0].close()
  })
})
