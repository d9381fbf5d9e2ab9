// What somebody feels on the demo's board: from a stroke to the picture on a slow line, and whether a full board moves.
import { launch, openPage } from '../browser/support.mjs'
import { startRelay } from '../node/support.mjs'

export const compares =
  'The demo’s whiteboard in two Chromium tabs (1280 × 800), with a local in-memory relay. Measures stroke latency ' +
  'with a 200 ms round trip, and the frame interval with 5,000 strokes on screen while the other tab draws.'

/** Draws so many short curves at random places, and waits until all are committed. */
const fill = async (count) => {
  const curve = () => {
    const [x, y] = [Math.random() * 1100, Math.random() * 700]
    return Array.from({ length: 20 }, (_, t) => [x + 30 * Math.cos(t / 3), y + 30 * Math.sin(t / 3)].map(Math.round)).flat()
  }
  await Promise.all(Array.from({ length: count }, (_, i) => globalThis.node.perform('draw', [curve(), i % 360])))
}

/** The times between `count` frames, in ms. */
const frames = async (count) => {
  const frame = () => new Promise(requestAnimationFrame)
  const times = []
  for (let last = await frame(); times.length < count;) {
    const now = await frame()
    times.push(now - last)
    last = now
  }
  return times
}

/** Draws so many strokes. How long it takes in ms until each is painted, and until it is committed. */
const strokes = async (count) => {
  const [painted, committed] = [[], []]
  for (let i = 0; i < count; i++) {
    const begin = performance.now()
    const drawn = globalThis.node.perform('draw', [[10, 10, 20 + i, 30], 5])
    await new Promise(requestAnimationFrame)
    // The next task comes behind the painting.
    await new Promise((resolve) => {
      const { port1, port2 } = new MessageChannel()
      port1.onmessage = resolve
      port2.postMessage(0)
    })
    painted.push(performance.now() - begin)
    await drawn
    committed.push(performance.now() - begin)
  }
  return [painted, committed]
}

export default async ({ results, rounds, quick }) => {
  const relay = await startRelay({ args: ['--memory', '--static-dir', process.env.CONFLUX_SITE] })
  const browser = await launch()
  for (const round of rounds(quick ? 1 : 3)) {
    const context = await browser.newContext({ viewport: { width: 1280, height: 800 } })
    const open = async () => {
      const page = await openPage(context, `http://${relay.address}/#room=bench-${round}`)
      await page.waitForFunction("window.node?.status().phase === 'member'")
      return page
    }
    const [one, other] = [await open(), await open()]
    const latency = (ms) => Promise.all([one, other].map((page) => page.evaluate((latency) => globalThis.node.simulate({ latency }), ms)))

    // Behind another tab, Chromium draws when it likes.
    await one.bringToFront()
    await latency(100)
    const [painted, committed] = await one.evaluate(strokes, quick ? 10 : 30)
    results.add('a stroke, 200 ms to the relay', 'until painted', 'ms', painted)
    results.add('a stroke, 200 ms to the relay', 'until committed', 'ms', committed)
    await latency(0)

    await one.evaluate(fill, 5_000)
    const board = await other.locator('#board').boundingBox()
    let isDrawing = true
    const draw = async () => {
      while (isDrawing) {
        await other.mouse.move(board.x + 100, board.y + 100)
        await other.mouse.down()
        for (let i = 0; i < 30; i++) await other.mouse.move(board.x + 100 + i * 15, board.y + 180 + 80 * Math.sin(i / 3))
        await other.mouse.up()
      }
    }
    const drawing = draw()
    results.add('5,000 strokes, another tab draws', 'frame interval', 'ms', await one.evaluate(frames, quick ? 100 : 300))
    isDrawing = false
    await drawing
    await context.close()
  }
  await browser.close()
  await relay.stop()
}
