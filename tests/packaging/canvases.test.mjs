// The recipes of docs/canvases.md on two devices, through the libraries' own user interfaces.
import assert from 'node:assert/strict'
import { after, it } from 'node:test'
import { launch } from '../browser/support.mjs'
import { block } from '../relay/app-server.mjs'
import { eventually } from '../relay/support.mjs'
import { load, openProfile } from './pages.mjs'
import { complaintsIn, createApp, shot } from './vite-app.mjs'

const browser = await launch()
after(() => browser.close())

const hasState = (page) => page.waitForFunction('globalThis.board?.status().hasState')

/** The recipe's document becomes the global `board`. */
const openDevices = async (t, recipe) => {
  const [rules, option] = /^const (local|merge) = .*/m.exec(recipe)
  const address = await createApp('react', {
    app: recipe.replace('createShared({ name:', 'globalThis.board = createShared({ room:'),
    config: await block('documents', '// vite.config.js'),
    'server.js': `${rules}
      const authorize = () => ({ sub: 'guest', role: 'write' })
      export default { shared: { ${option} }, authorize, relayArgs: ['--files', '100000000'] }`,
  }).serve(t)
  const [pages, complaints] = [[], []]
  while (pages.length < 2) {
    const { context } = await openProfile(t, browser, { viewport: { width: 1000, height: 640 } })
    complaintsIn(context, complaints)
    // Excalidraw would fetch its fonts from a CDN.
    await context.route(/^https:/, (route) => route.abort())
    pages.push(await load(await context.newPage(), address))
    await hasState(pages.at(-1))
  }
  return [...pages, () => complaints.filter((text) => /conflux/i.test(text))]
}

const drag = async ({ mouse }, from, to, meanwhile) => {
  await mouse.move(...from)
  await mouse.down()
  await mouse.move((from[0] + to[0]) / 2, (from[1] + to[1]) / 2, { steps: 20 })
  await meanwhile?.()
  await mouse.move(...to, { steps: 20 })
  await mouse.up()
}
const centerOf = async (page, selector) => {
  const { x, y, width, height } = await page.locator(selector).boundingBox()
  return [x + width / 2, y + height / 2]
}
const cursorIsAt = (page, place) =>
  eventually(async () => {
    const [tip, [x, y]] = [await page.locator('[part=arrow]').boundingBox(), await place()]
    return Math.hypot(tip.x - x, tip.y - y) < 3
  })

it('React Flow shares drags, edges and cursors, but not the selection', async (t) => {
  const [ann, bob, complaints] = await openDevices(t, await block('canvases', '<ReactFlow', 'jsx'))
  const nodes = ['a', 'b'].map((id, i) => ({
    id,
    data: { label: id },
    position: { x: 200, y: 150 + 200 * i },
  }))
  await ann.evaluate((nodes) => globalThis.board.set({ nodes }), nodes)
  const [a, b] = nodes.map(({ id }) => `.react-flow__node[data-id=${id}]`)
  await bob.waitForSelector(b)
  await drag(ann, await centerOf(ann, a), [600, 200], async () =>
    drag(bob, await centerOf(bob, b), [400, 450]),
  )
  await bob.waitForFunction('board.get().nodes[0].position.x > 500')
  assert.deepEqual(await bob.locator('.selected').allTextContents(), ['b'])
  await ann.evaluate('board.undo()')
  await bob.waitForFunction('board.get().nodes[0].position.x === 200')
  await drag(bob, await centerOf(bob, `${a} .source`), await centerOf(bob, `${b} .target`))
  await ann.waitForSelector('.react-flow__edge')

  await bob.mouse.wheel(0, -200)
  await eventually(async () => (await bob.locator(a).boundingBox()).width > 170)
  await ann.hover(a)
  await cursorIsAt(bob, () => centerOf(bob, a))
  await shot(bob, 'react-flow')
  await ann.reload()
  await ann.waitForSelector('.react-flow__edge')
  assert.ok(await ann.evaluate('board.get().nodes[1].position.x > 300'))
  assert.deepEqual(complaints(), [])
})

it('Excalidraw shares concurrent and offline shapes, images, its own undo and cursors', async (t) => {
  const recipe = await block('canvases', '<Excalidraw', 'jsx')
  const [ann, bob, complaints] = await openDevices(
    t,
    recipe.replace('  return (', 'globalThis.api = api\n$&'),
  )
  const draw = async (page, tool, ...rest) => {
    await page.waitForFunction('globalThis.api')
    await page.getByTestId(`toolbar-${tool}`).click({ force: true })
    await drag(page, ...rest)
  }
  const bothShow = async (...shapes) => {
    const shown =
      'globalThis.api?.getSceneElements().map((it) => it.type + Math.round(it.width)).sort()'
    for (const page of [ann, bob]) {
      const waiting = page.waitForFunction(`String(${shown}) === '${shapes}'`)
      await waiting.catch(async () => assert.fail(`${await page.evaluate(shown)}, not ${shapes}`))
    }
  }
  await draw(ann, 'rectangle', [300, 200], [420, 300], async () => {
    await draw(bob, 'ellipse', [500, 200], [600, 300])
    await bothShow('ellipse100', 'rectangle60')
  })
  await bothShow('ellipse100', 'rectangle120')

  await ann.evaluate('board.node.simulate({ isolated: true })')
  await draw(ann, 'freedraw', [300, 400], [500, 450])
  await draw(bob, 'diamond', [700, 200], [780, 300])
  assert.ok(await ann.evaluate('board.status().pending < 8'))
  await ann.evaluate('board.node.simulate({ isolated: false })')
  await bothShow('diamond80', 'ellipse100', 'freedraw200', 'rectangle120')
  // Both new shapes have one index. A page that shared its fix could overwrite a later edit.
  for (const page of [ann, bob]) {
    const indexes = await page.evaluate(
      'Object.values(board.get().scene.shapes).map((it) => it.index)',
    )
    assert.equal(new Set(indexes).size, 3)
  }
  await bob.keyboard.press('Control+z')
  await bothShow('ellipse100', 'freedraw200', 'rectangle120')

  const dataTransfer = await ann.evaluateHandle(async () => {
    const canvas = new OffscreenCanvas(90, 90)
    Object.assign(canvas.getContext('2d'), { fillStyle: 'teal' }).fillRect(0, 0, 90, 90)
    const transfer = new DataTransfer()
    transfer.items.add(new File([await canvas.convertToBlob()], 'a.png', { type: 'image/png' }))
    return transfer
  })
  await ann.dispatchEvent('.excalidraw', 'drop', { dataTransfer, clientX: 700, clientY: 430 })
  const imageIn = async (page) =>
    (
      await page.waitForFunction('Object.values(globalThis.api?.getFiles() ?? {})[0]?.dataURL')
    ).jsonValue()
  assert.equal(await imageIn(bob), await imageIn(ann))
  await bob.reload()
  assert.equal(await imageIn(bob), await imageIn(ann))
  await bothShow('ellipse100', 'freedraw200', 'image90', 'rectangle120')
  assert.doesNotMatch(await bob.evaluate('JSON.stringify(board.get())'), /base64/)

  await bob.evaluate('api.updateScene({ appState: { scrollX: 100, zoom: { value: 0.5 } } })')
  await ann.hover('.excalidraw', { position: { x: 400, y: 300 } })
  const { x, y } = await bob.locator('.excalidraw').boundingBox()
  await cursorIsAt(bob, () => [x + 250, y + 150])
  await shot(bob, 'excalidraw')
  assert.deepEqual(complaints(), [])
})
