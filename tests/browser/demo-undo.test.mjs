// The demo's undo never erases another user's work, and brings back all that was deleted.
/* global node */
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { DESKTOP, addNote, allCount, allRead, allSee, drag, draw, startDemo } from './demo-page.mjs'

const demo = await startDemo(process.env.CONFLUX_SITE)
const REFUSAL = '#note:has-text("That note has changed since")'

const restore = async (page, ...keys) => {
  await page.click('#history')
  for (const key of keys) await page.getByRole('slider', { name: 'Moment' }).press(key)
  await page.getByRole('button', { name: 'Restore this version' }).click()
  await page.waitForSelector('body:not(.past)')
}

for (const [where, start] of [
  ['tabs', (t) => demo.tabs(t, 2)],
  ['a room', (t) => demo.room(t, DESKTOP, DESKTOP)],
]) {
  it(`brings a deleted note back with its text (${where})`, async (t) => {
    const [ann, bob] = await start(t)
    await addNote(ann, 'Call the dentist')
    await ann.click('.note button')
    await allRead([ann, bob], [])
    for (const [button, texts] of [
      ['#undo', ['Call the dentist']],
      ['#undo', ['']],
      ['#undo', []],
      ['#redo', ['']],
      ['#redo', ['Call the dentist']],
      ['#redo', []],
    ]) {
      await ann.click(button)
      await allRead([ann, bob], texts)
    }
  })

  it(`keeps another user's move and text, and says why (${where})`, async (t) => {
    const pages = await start(t)
    const [ann, bob] = pages
    await addNote(ann, '')
    await drag(ann, ann.locator('.note'), [80, 400])
    await allSee(pages, 'node.getState().notes[0]?.y > 390')
    await drag(bob, bob.locator('.note'), [870, 400])
    await allSee(pages, 'node.getState().notes[0].x > 860')
    await ann.click('#undo')
    await ann.waitForSelector(REFUSAL)
    await allSee(
      pages,
      'node.status().pending === 0 && node.getProvisionalState().notes[0].x > 860',
    )

    await addNote(ann, '')
    await allRead(pages, ['', ''])
    await bob.locator('.note textarea').last().pressSequentially('Mine')
    await allRead(pages, ['', 'Mine'])
    await ann.click('#undo')
    await allRead(pages, ['', 'Mine'])
  })

  it(`undoes a restore, and keeps what others have done since (${where})`, async (t) => {
    const pages = await start(t)
    const [ann, bob] = pages
    await draw(ann, [500, 500], [600, 600])
    await addNote(ann, 'Old')
    await allRead(pages, ['Old'])
    await restore(ann, 'Home')
    await allRead(pages, [])
    await allCount(pages, 0)
    await draw(bob, [700, 500], [800, 600])
    await addNote(bob, 'New')
    await allRead(pages, ['New'])
    await ann.click('#undo')
    await allRead(pages, ['New', 'Old'])
    await allCount(pages, 2)
    await ann.click('#redo')
    await allRead(pages, ['New'])
    await allCount(pages, 1)
  })
}

it('keeps the words that another user has typed in a restored note', async (t) => {
  const pages = await demo.tabs(t, 2)
  const [ann, bob] = pages
  await addNote(ann, '')
  await allRead(pages, [''])
  await ann.keyboard.insertText('First')
  await allRead(pages, ['First'])
  await restore(ann, 'ArrowLeft')
  await allRead(pages, [''])
  await bob.locator('.note textarea').pressSequentially('Second')
  await allRead(pages, ['Second'])
  await ann.click('#undo')
  await ann.waitForSelector(REFUSAL)
  await allRead(pages, ['Second'])
})

it('keeps what others add while the history is open', async (t) => {
  const pages = await demo.tabs(t, 2)
  const [ann, bob] = pages
  await addNote(ann, 'Seen')
  await allRead(pages, ['Seen'])
  await ann.click('#history')
  await ann.getByRole('slider', { name: 'Moment' }).press('Home')
  await addNote(bob, 'Unseen')
  await ann.waitForFunction('node.getState().notes.length === 2')
  await ann.getByRole('button', { name: 'Restore this version' }).click()
  await allRead(pages, ['Unseen'])
})

it('restores a board that is larger than an action, and undoes that', async (t) => {
  const [page] = await demo.tabs(t, 1)
  await page.evaluate(async () => {
    const points = Array.from({ length: 1400 }, (_, i) => 100 + (i % 2 ? 0 : i % 4))
    for (let batch = 0; batch < 13; batch++) {
      const stroke = (_, i) => ({ id: `${batch} ${i}`, hue: 1, points })
      await node.perform('redraw', [Array.from({ length: 100 }, stroke)])
    }
  })
  assert.ok(await page.evaluate('JSON.stringify(node.getState()).length > 6 * 2 ** 20'))
  await restore(page, 'Home')
  await allCount([page], 0)
  await page.click('#undo')
  await allCount([page], 1300)
})

it('ignores Ctrl+Z in the name field and in the history', async (t) => {
  const [page] = await demo.tabs(t, 1)
  const strokes = () => page.evaluate('node.getProvisionalState().strokes.keys.length')
  await draw(page, [100, 100], [300, 200])
  await page.press('#name', 'Control+z')
  assert.equal(await strokes(), 1)
  await page.click('#history')
  await page.waitForSelector('.past')
  await page.keyboard.press('Control+z')
  assert.equal(await strokes(), 1)
  await page.click('#history')
  await page.keyboard.press('Control+z')
  assert.equal(await strokes(), 0)
})
