// Makes the pictures of the README and of docs/internals/lab.md: a film of the demo in two tabs, and the lab. Run
// `node tests/browser/shots.mjs docs` with the demo's address in $DEMO and the npm package sharp installed.
import sharp from 'sharp'
import { pasteImage } from './paste.mjs'
import { launch } from './support.mjs'

const folder = process.argv[2]
const browser = await launch()
/** How long a picture of the film is shown, in ms. */
const DELAY = 100

/** Two tabs side by side, as windows of a browser. */
const STAGE = `<!doctype html><style>
  body { margin: 0; padding: 12px; display: grid; grid-template-columns: 1fr 1fr; gap: 12px; background: light-dark(#d8d3c6, #050708); color-scheme: light dark }
  div { border-radius: 10px; overflow: hidden; box-shadow: 0 3px 14px #0004; background: light-dark(#e9e5da, #1b2127); padding-top: 22px; position: relative }
  div::before { content: ""; position: absolute; left: 10px; top: 7px; width: 8px; height: 8px; border-radius: 50%; background: #ee6a5f; box-shadow: 14px 0 #f5bd4f, 28px 0 #61c454 }
  iframe { border: 0; display: block; width: 100%; height: 583px }
</style>`

/** Films two people who draw, and what happens when the leader's tab crashes. */
const film = async (colorScheme) => {
  const context = await browser.newContext({ colorScheme, viewport: { width: 1280, height: 629 } })
  const stage = await context.newPage()
  const room = `${process.env.DEMO}/?room=film-${colorScheme}`
  await stage.route('**/stage.html', (route) => route.fulfill({ contentType: 'text/html', body: STAGE }))
  await stage.goto(`${process.env.DEMO}/stage.html`)
  const add = async (name, hue) => {
    const frame = await stage.evaluateHandle(([room]) => {
      const window = document.createElement('div')
      const frame = Object.assign(document.createElement('iframe'), { src: room })
      window.append(frame)
      document.body.append(window)
      return frame
    }, [room])
    const tab = await frame.contentFrame()
    await tab.waitForFunction("window.node?.status().phase === 'member'")
    await tab.evaluate(([name, hue]) => {
      sessionStorage.setItem('conflux-demo-me', JSON.stringify({ name, hue }))
      location.reload()
    }, [name, hue])
    await stage.waitForTimeout(300)
    await tab.waitForFunction("window.node?.status().phase === 'member'")
    return tab
  }
  const ann = await add('Ann', 25)
  const bob = await add('Bob', 250)
  await ann.waitForFunction('node.status().members.length === 2')

  const pictures = []
  const shoot = async (times = 1) => {
    for (let i = 0; i < times; i++) {
      await stage.waitForTimeout(30)
      pictures.push(await stage.screenshot())
    }
  }
  const board = async (tab) => (await tab.$('#board')).boundingBox()
  /** Draws a curve, and takes a picture after every few steps. */
  const draw = async (tab, curve, steps, every = 2) => {
    const { x, y, width } = await board(tab)
    const at = (step) => curve(step / steps).map((part, i) => [x, y][i] + (part * width) / 1200)
    await stage.mouse.move(...at(0))
    await stage.mouse.down()
    for (let step = 1; step <= steps; step++) {
      await stage.mouse.move(...at(step))
      if (step % every === 0) await shoot()
    }
    await stage.mouse.up()
  }
  const circle = (x, y, r, from = 0, to = 1) => (t) => {
    const angle = 2 * Math.PI * (from + (to - from) * t)
    return [x + r * Math.cos(angle), y + r * Math.sin(angle)]
  }
  await shoot(4)
  await draw(ann, circle(260, 300, 170), 30)
  await draw(ann, circle(200, 250, 14), 8, 8)
  await draw(ann, circle(320, 250, 14), 8, 8)
  await draw(bob, circle(260, 300, 100, 0.05, 0.45), 14)
  // Bob drops a photo, moves it and writes its caption. Ann likes it.
  const at = await bob.evaluate("(({ x, y, width }) => [x + 0.45 * width, y + 0.3 * width])(document.getElementById('board').getBoundingClientRect())")
  await bob.evaluate(pasteImage, ['#board', 600, at])
  await Promise.all([ann, bob].map((tab) => tab.waitForSelector('.photo img[src]')))
  await shoot(3)
  const [photo, desk] = [await (await bob.$('.photo img')).boundingBox(), await board(bob)]
  const [x, y] = [photo.x + 40 - desk.x, photo.y + 50 - desk.y].map((part) => (part * 1200) / desk.width)
  await draw(bob, (t) => [x + 160 * t, y - 270 * t], 10, 1)
  await (await bob.$('.photo textarea')).click()
  for (const letter of 'Last night') {
    await stage.keyboard.type(letter)
    await shoot()
  }
  for (const name of ['Heart', 'Party', 'Heart']) {
    await ann.getByRole('button', { name }).click()
    await shoot(2)
  }
  await shoot(5)
  // Ann crashes the leader, whoever that is, and goes on.
  const leads = await ann.evaluate('node.status().leaderId === node.status().id')
  const [here, there] = leads ? [bob, ann] : [ann, bob]
  const crash = await here.$('#crash')
  await crash.hover()
  await shoot(3)
  await crash.click()
  await shoot(5)
  await draw(here, (t) => [200 + 600 * t, 570 - 50 * Math.sin(t * 12)], 30)
  await shoot(2)
  // The two frames share their sessionStorage.
  await there.evaluate((me) => sessionStorage.setItem('conflux-demo-me', JSON.stringify(me)), there === ann ? { name: 'Ann', hue: 25 } : { name: 'Bob', hue: 250 })
  await (await there.waitForSelector('#back')).click()
  await there.waitForFunction('window.node?.getState().strokes.keys.length === 5')
  await shoot(12)
  const small = await Promise.all(pictures.map((picture) => sharp(picture).resize({ width: 1000 }).png().toBuffer()))
  const delay = pictures.map(() => DELAY)
  await sharp(small, { join: { animated: true } }).webp({ quality: 70, delay, loop: 0 }).toFile(`${folder}/demo-${colorScheme}.webp`)
  console.log(`${pictures.length} pictures`)
  await context.close()
}

for (const colorScheme of (process.argv[3] ?? 'light,dark').split(',')) {
  await film(colorScheme)
  const context = await browser.newContext({ colorScheme, deviceScaleFactor: 2 })
  const lab = await context.newPage()
  await lab.setViewportSize({ width: 1180, height: 683 })
  await lab.goto(`${process.env.DEMO}/lab/#scene=overwrite&at=598000`)
  await lab.waitForFunction(() => Boolean(globalThis.lab?.run))
  await lab.screenshot({ path: `${folder}/internals/lab-${colorScheme}.png` })
  await context.close()
}
await browser.close()
