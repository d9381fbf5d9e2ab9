// Nothing leaves the demo's board or hides another item, with a mouse and on a phone.
/* global node */
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { overflows, shot } from '../site/host.mjs'
import {
  DESKTOP,
  SIDEWAYS,
  UPRIGHT,
  addNote,
  allCount,
  allRead,
  allSee,
  drag,
  fingersOn,
  pointOf,
  startDemo,
} from './demo-page.mjs'
import { pasteImage } from './paste.mjs'

const demo = await startDemo(process.env.CONFLUX_SITE)

/** The notes as they are shown, in units of the board. */
const boxesIn = (page) =>
  page.evaluate(async () => {
    await new Promise(requestAnimationFrame)
    const board = document.getElementById('board').getBoundingClientRect()
    return [...document.querySelectorAll('.note')].map((note) => {
      const { left, top, right, bottom } = note.getBoundingClientRect()
      const edges = [left - board.x, top - board.y, right - board.x, bottom - board.y]
      return edges.map((edge) => Math.round((edge * 1200) / board.width) + 0)
    })
  })

const assertTidy = async (page, count) => {
  await page.waitForFunction(
    `node.getState().notes.length === ${count} && !node.status().pending && !document.querySelector('.held')`,
  )
  const boxes = await boxesIn(page)
  assert.equal(boxes.length, count)
  for (const [i, [left, top, right, bottom]] of boxes.entries()) {
    assert.ok(left >= 0 && top >= 0 && right <= 1200 && bottom <= 800, `${boxes[i]} is outside`)
    for (const other of boxes.slice(0, i)) {
      const isApart = right <= other[0] || other[2] <= left || bottom <= other[1] || other[3] <= top
      assert.ok(isApart, `${boxes[i]} covers ${other}`)
    }
  }
  return boxes
}

it('keeps notes on the board and apart, at the same places on every screen', async (t) => {
  const [ann, phone] = await demo.room(t, DESKTOP, UPRIGHT)
  const board = await ann.locator('#board').boundingBox()
  await ann.mouse.dblclick(...(await pointOf(ann, [1180, 780])))
  await ann.keyboard.insertText('A long note.\n'.repeat(30))
  assert.deepEqual(await ann.locator('#board').boundingBox(), board)
  for (const text of ['one', 'two', 'three']) await addNote(ann, text)
  await ann.locator('.note button').nth(1).click()
  await addNote(ann, 'four')
  await ann.evaluate(pasteImage, ['#board', 300, await pointOf(ann, [1100, 700])])
  await assertTidy(ann, 5)
  await drag(ann, ann.locator('.note').nth(1), [-30, 790])
  const [, , [x, y]] = await assertTidy(ann, 5)
  await drag(ann, ann.locator('.note').nth(3), [x, y])
  const boxes = await assertTidy(ann, 5)
  const notes = await ann.evaluate('JSON.stringify(node.getState().notes)')
  await allSee([phone], (notes) => JSON.stringify(node.getState().notes) === notes, notes)
  assert.deepEqual(await assertTidy(phone, 5), boxes)
  await allCount([ann, phone], 0)
})

it('parts two notes that are added at once, and says when the board is full', async (t) => {
  const pages = await demo.room(t, DESKTOP, DESKTOP)
  await demo.outage(() => Promise.all(pages.map((page, i) => addNote(page, `${i}`))))
  await allRead(pages, ['0', '1'])
  const [ann] = pages
  await assertTidy(ann, 2)
  const count = await ann.evaluate(() => {
    for (let i = 0; i < 40; i++) document.getElementById('add-note').click()
    return node.getProvisionalState().notes.length
  })
  assert.ok(count >= 20 && count < 40, `${count} notes`)
  await ann.waitForSelector('#note:has-text("There is no space for a note")')
  await assertTidy(pages[1], count)
})

it('shows the notes of a stored board that lie outside it, or on each other', async (t) => {
  const context = await demo.device(t)
  const old = await context.newPage()
  await old.goto(`${demo.url}crashed.html`)
  await old.evaluate(async () => {
    const { default: conflux } = await import('/conflux-wasm/browser.js')
    const { migrate, reduce } = await import('/shared.js')
    const channel = { name: 'broadcast', channel: 'demo' }
    const methods = { store: (action) => action }
    const node = conflux({ cluster: 'demo demo', channel, version: 4, methods, migrate, reduce })
    const note = (x, i) => ({ id: `${i}`, hue: 1, x, y: 90, text: `Note ${i}` })
    const board = { ...reduce(), notes: [80, 80, -400, 5000].map(note) }
    await node.perform('store', [{ type: 'restore', board }])
    await node.close()
  })
  const page = await demo.open(context)
  await allRead([page], ['Note 0', 'Note 1', 'Note 2', 'Note 3'])
  await assertTidy(page, 4)
})

it('does one thing for a double click', async (t) => {
  const [page] = await demo.tabs(t, 1)
  await page.dblclick('#add-note')
  await page.keyboard.type('one')
  await page.mouse.dblclick(...(await pointOf(page, [600, 400])))
  await page.keyboard.type('two')
  await allRead([page], ['one', 'two'])
  await page.locator('.note button').first().dblclick()
  await allRead([page], ['two'])
  await allCount([page], 0)
  await page.dblclick('#history')
  await page.getByRole('slider', { name: 'Moment' }).waitFor()
})

for (const [name, device] of Object.entries({ upright: UPRIGHT, sideways: SIDEWAYS })) {
  it(`fills the screen of a phone, and reaches the whole board (${name})`, async (t) => {
    const page = await demo.open(await demo.device(t, device))
    const { width, height } = device.viewport
    const [frame, board] = [page.locator('#frame'), page.locator('#board')]
    const contains = async (outer, inner) => {
      const [a, b] = [await outer.boundingBox(), await inner.boundingBox()]
      const slack = [
        b.x - a.x,
        b.y - a.y,
        a.x + a.width - b.x - b.width,
        a.y + a.height - b.y - b.height,
      ]
      return slack.every((pixels) => pixels > -1)
    }
    const box = await frame.boundingBox()
    assert.ok(box.width * box.height > 0.7 * width * height, JSON.stringify(box))
    assert.ok(await contains(board, frame))
    for (const button of await page.locator('button:visible').all())
      assert.ok(await contains(page.locator('body'), button), await button.textContent())
    assert.equal(await page.evaluate('document.documentElement.scrollHeight'), height)
    assert.equal(await overflows(page), false)

    await page.tap('#add-note')
    await page.keyboard.type('In view')
    await allRead([page], ['In view'])
    assert.ok(await contains(frame, page.locator('.note')))
    await shot(page, `demo ${name}`)
    await page.tap('#fit')
    assert.ok(await contains(frame, board))
    await page.tap('#more')
    await page.waitForSelector('#tabs [data-role=leader]')
    // The list stays, while each new log entry replaces its rows.
    await page.locator('#tabs').scrollIntoViewIfNeeded()
    assert.ok(await contains(page.locator('body'), page.locator('#tabs')))
  })
}

it('opens on a phone where something is', async (t) => {
  const [ann] = await demo.room(t, DESKTOP)
  await addNote(ann, 'In the corner')
  await allRead([ann], ['In the corner'])
  const phone = await demo.open(await demo.device(t, UPRIGHT), new URL(ann.url()).hash)
  await phone.waitForFunction("document.querySelector('.note')?.getBoundingClientRect().x >= 0")
})

it('gives a stroke to one finger, and moves the board with two', async (t) => {
  const [phone, other] = await demo.room(t, UPRIGHT, DESKTOP)
  const touch = await fingersOn(phone)
  const board = await phone.locator('#board').boundingBox()
  await touch('Start', [0, 100, 200])
  await touch('Move', [0, 150, 200])
  await touch('Start', [0, 150, 200], [1, 200, 500])
  await touch('Move', [0, 200, 200], [1, 250, 550])
  await touch('End', [1, 250, 550])
  await demo.outage(async () => {
    await phone.waitForSelector('#away')
    await touch('Move', [0, 300, 200])
    await touch('End')
  })
  await allCount([phone, other], 1)
  const points = await other.evaluate(async () => {
    const { values } = await import('/conflux-wasm/collection.js')
    return values(node.getState().strokes)[0].points
  })
  assert.equal(new Set(points.filter((_, i) => i % 2)).size, 1, `${points} is not straight`)
  assert.equal(Math.round(((points.at(-2) - points[0]) * board.width) / 1200 / 10), 20)
  assert.deepEqual(await phone.locator('#board').boundingBox(), board)

  await touch('Start', [0, 100, 300])
  await touch('Start', [0, 100, 300], [1, 200, 300])
  await touch('Move', [0, 180, 300], [1, 280, 300])
  await touch('End')
  assert.equal(Math.round((await phone.locator('#board').boundingBox()).x - board.x), 80)
  await allCount([phone], 1)
})

it('drags a note with one finger, and moves the board with two on a note', async (t) => {
  const page = await demo.open(await demo.device(t, UPRIGHT))
  const touch = await fingersOn(page)
  await page.tap('#add-note')
  const [[left, top]] = await assertTidy(page, 1)
  const { x, y } = await page.locator('.handle').boundingBox()
  await touch('Start', [0, x + 30, y + 10])
  await touch('Move', [0, x + 30, y + 100])
  await touch('Start', [0, x + 30, y + 100], [1, 300, 600])
  await touch('Move', [0, x + 30, y + 200], [1, 340, 650])
  await touch('End')
  const [[nowLeft, nowTop]] = await assertTidy(page, 1)
  assert.ok(nowLeft === left && nowTop > top + 190, `${[left, top, nowLeft, nowTop]}`)

  const [boxes, board] = [await boxesIn(page), await page.locator('#board').boundingBox()]
  await touch('Start', [0, x + 20, y + 200])
  await touch('Start', [0, x + 20, y + 200], [1, x + 100, y + 200])
  await touch('Move', [0, x + 80, y + 200], [1, x + 160, y + 200])
  await touch('End')
  assert.equal(Math.round((await page.locator('#board').boundingBox()).x - board.x), 60)
  assert.deepEqual(await assertTidy(page, 1), boxes)
  await allCount([page], 0)
})

it('takes a tap right after a fast stroke, and makes a note of a double tap', async (t) => {
  const page = await demo.open(await demo.device(t, UPRIGHT))
  const session = await page.context().newCDPSession(page)
  const button = await page.locator('#add-note').boundingBox()
  // The times are the events' own, so the machine's speed does not matter.
  let timestamp = Date.now() / 1000
  const send = (type, x, y) => {
    const touchPoints = type === 'End' ? [] : [{ x, y }]
    timestamp += 0.016
    return session.send('Input.dispatchTouchEvent', {
      type: `touch${type}`,
      touchPoints,
      timestamp,
    })
  }
  await send('Start', 60, 600)
  for (let x = 110; x < 370; x += 50) await send('Move', x, 600)
  await send('End')
  for (const type of ['Start', 'End']) await send(type, button.x + 20, button.y + 20)
  await allRead([page], [''])
  for (const type of ['Start', 'End', 'Start', 'End']) await send(type, 100, 350)
  await page.keyboard.type('Tapped')
  await allRead([page], ['', 'Tapped'])
  await allCount([page], 1)
})

it('moves a note with the keyboard', async (t) => {
  const [page] = await demo.tabs(t, 1)
  await addNote(page, 'Keys')
  const [[left, top]] = await assertTidy(page, 1)
  for (const key of ['Escape', 'ArrowRight', 'ArrowDown']) {
    await page.keyboard.press(key)
    await assertTidy(page, 1)
  }
  assert.deepEqual((await boxesIn(page))[0].slice(0, 2), [left + 40, top + 40])
})
