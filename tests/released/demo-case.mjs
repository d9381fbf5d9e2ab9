// A case of browser-formats.mjs: a board of the demo, between tabs. Its steps get a Playwright page,
// and the release that has written the board.

/** A red PNG of 3 × 2 pixels. */
const PHOTO =
  'iVBORw0KGgoAAAANSUhEUgAAAAMAAAACCAIAAAASFvFNAAAAEElEQVR4nGP4z8AAQQxwFgBB0gX7h/C5SAAAAABJRU5ErkJggg=='

const open = async (page) => {
  await page.goto('http://localhost:24111/demo/index.html')
  await page.waitForFunction(() => globalThis.node?.status().hasState)
}

/** Draws a line through points of the board, which is 1,200 units wide. */
const draw = async (page, ...points) => {
  const { x, y, width } = await page.locator('#board').boundingBox()
  const moveTo = ([left, top]) =>
    page.mouse.move(x + (left * width) / 1200, y + (top * width) / 1200)
  await moveTo(points[0])
  await page.mouse.down()
  for (const point of points.slice(1)) await moveTo(point)
  await page.mouse.up()
}

/** Runs in the page: what the board has stored, and what it shows. */
const readBoard = async () => {
  const { values } = await import('/demo/conflux-wasm/collection.js')
  const { strokes, notes } = node.getState()
  const all = (selector) => [...document.querySelectorAll(selector)]
  const [ink] = all('#ink')
  const hasInk = (x, y) =>
    ink.getContext('2d').getImageData((x * ink.width) / 1200, (y * ink.width) / 1200, 1, 1)
      .data[3] > 0
  return {
    strokes: values(strokes).map(({ points }) => points),
    hasInk: [hasInk(300, 600), hasInk(300, 700)],
    places: notes.map(({ x, y }) => [x, y]),
    texts: all('.note textarea').map(({ value }) => value),
    photos: all('.photo img').map((image) => [image.naturalWidth, image.naturalHeight]),
  }
}

const board = {
  strokes: [[100, 600, 100, 600, 300, 600, 500, 600]],
  hasInk: [true, false],
  places: [
    [24, 24],
    [312, 24],
  ],
  texts: ['Buy milk 🥛', 'A caption'],
  photos: [[3, 2]],
}
/** Where an earlier demo has put things. The pointer is on whole pixels, so the points are rounded. */
const earlier = {
  c293a28: {
    strokes: [[100, 601, 100, 601, 301, 601, 501, 601]],
    places: [
      [80, 90],
      [310, 220],
    ],
  },
}

export const demoCase = {
  async write(page, expect) {
    await open(page)
    await draw(page, [100, 600], [300, 600], [500, 600])
    await page.click('#add-note')
    await page.locator('.note textarea').pressSequentially(board.texts[0])
    const photo = { name: 'photo.png', mimeType: 'image/png', buffer: Buffer.from(PHOTO, 'base64') }
    await page.setInputFiles('#chooser', photo)
    await page.locator('.photo textarea').pressSequentially(board.texts[1])
    await expect('the board', () => page.evaluate(readBoard), board)
    await page.waitForTimeout(2000)
  },

  async offline(page, expect, release) {
    await open(page)
    await expect('the board', () => page.evaluate(readBoard), { ...board, ...earlier[release] })
    await draw(page, [100, 700], [500, 700])
    await page.locator('.photo textarea').fill('A caption, edited')
    const readEdits = async () => {
      const { strokes, hasInk, texts } = await page.evaluate(readBoard)
      return [strokes.length, hasInk, texts, await page.evaluate(() => node.status().pending)]
    }
    const texts = [board.texts[0], 'A caption, edited']
    await expect('one more stroke and edit', readEdits, [2, [true, true], texts, 0])
  },
}
