// The demo on a relay, and what its visitors do with a mouse and with their fingers.
/* global node */
import { mkdtemp, rm } from 'node:fs/promises'
import os from 'node:os'
import path from 'node:path'
import { after } from 'node:test'
import { startRelay } from '../node/support.mjs'
import { launch, openPage } from './support.mjs'

export const DESKTOP = { viewport: { width: 1280, height: 800 } }
export const UPRIGHT = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true }
export const SIDEWAYS = { ...UPRIGHT, viewport: { width: 844, height: 390 } }

/** Serves the demo in this folder for all tests of a file. */
export const startDemo = async (site) => {
  const data = await mkdtemp(path.join(os.tmpdir(), 'conflux-demo-'))
  const args = ['--static-dir', site, '--data', data, '--history', '1', '--files', '100000000']
  let relay = await startRelay({ port: 0, args })
  const browser = await launch()
  after(async () => {
    await browser.close()
    await relay.stop()
    await rm(data, { recursive: true })
  })
  const url = `http://${relay.address}/`

  /** A browser of its own, until the test ends. */
  const device = async (t, options = DESKTOP) => {
    const context = await browser.newContext(options)
    t.after(() => context.close())
    return context
  }
  const open = async (context, address = '') => loaded(await openPage(context, url + address))
  return {
    url,
    device,
    open,
    /** Tabs of one browser that all know each other. */
    async tabs(t, count) {
      const [context, pages] = [await device(t), []]
      while (pages.length < count) pages.push(await open(context))
      await allSee(pages, `node.presence.all().length === ${count}`)
      return pages
    },
    /** A page on each of these devices, in one new room. */
    async room(t, ...devices) {
      const [address, pages] = [`#room=${crypto.randomUUID()}`, []]
      for (const options of devices) pages.push(await open(await device(t, options), address))
      await allSee(pages, `node.presence.all().length === ${devices.length}`)
      return pages
    },
    /** Kills the relay, and starts it again when `meanwhile` has finished. */
    async outage(meanwhile) {
      await relay.stop('SIGKILL')
      try {
        await meanwhile()
      } finally {
        relay = await startRelay({ port: relay.port, args })
      }
    },
  }
}

export const loaded = async (page) => {
  await page.waitForFunction("window.node?.status().phase === 'member'")
  return page
}

export const allSee = (pages, check, arg) =>
  Promise.all(pages.map((page) => page.waitForFunction(check, arg)))

/** Waits until every page has committed and shows notes with these texts, in any order. */
export const allRead = (pages, texts) =>
  allSee(
    pages,
    (expected) => {
      const shown = [...document.querySelectorAll('.note textarea')].map(({ value }) => value)
      const isSettled =
        node.status().pending === 0 && node.getState().notes.length === expected.length
      return isSettled && JSON.stringify(shown.sort()) === JSON.stringify(expected)
    },
    texts.toSorted(),
  )

/** Waits until every page has committed so many strokes. */
export const allCount = (pages, strokes) =>
  Promise.all(
    pages.map(async (page) => {
      const collection = await page.evaluateHandle("import('/conflux-wasm/collection.js')")
      await page.waitForFunction(
        ([{ size }, strokes]) =>
          !node.status().pending && size(node.getState().strokes) === strokes,
        [collection, strokes],
      )
    }),
  )

/** Where a point of the board is in the window. */
export const pointOf = async (page, [x, y]) => {
  const board = await page.locator('#board').boundingBox()
  return [board.x + (x * board.width) / 1200, board.y + (y * board.width) / 1200]
}

const moveMouse = async (page, from, to) => {
  await page.mouse.move(...from)
  await page.mouse.down()
  await page.mouse.move(...to, { steps: 4 })
  await page.mouse.up()
}

export const draw = async (page, from, to) =>
  moveMouse(page, await pointOf(page, from), await pointOf(page, to))

/** Drags a note by its handle until its corner is at a point of the board. */
export const drag = async (page, note, to) => {
  // The note is shown at its place in the next frame.
  await page.evaluate(() => new Promise(requestAnimationFrame))
  const [{ x, y }, [toX, toY]] = [await note.boundingBox(), await pointOf(page, to)]
  await moveMouse(page, [x + 30, y + 12], [toX + 30, toY + 12])
}

export const addNote = async (page, text) => {
  await page.click('#add-note')
  await page.keyboard.type(text)
}

/** Returns a function that puts down, moves or lifts fingers, which are `[id, x, y]`. */
export const fingersOn = async (page) => {
  const session = await page.context().newCDPSession(page)
  return async (type, ...fingers) => {
    const touchPoints = fingers.map(([id, x, y]) => ({ id, x, y }))
    await session.send('Input.dispatchTouchEvent', { type: `touch${type}`, touchPoints })
    // A browser delivers moves with the next frame.
    await page.evaluate(() => new Promise(requestAnimationFrame))
  }
}
