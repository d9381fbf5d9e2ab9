// The recipes of docs/drag-and-drop.md as they are written, with the real libraries. Ann drags the
// card b, and Bob has a second tab. 'abc|xy' stands for two columns, and a capital for an edited card.
import assert from 'node:assert/strict'
import { after, it } from 'node:test'
import { DND_KIT, SVELTE_DND_ACTION, VUEDRAGGABLE } from './drag/recipes.mjs'
import { REACT_18, openModule } from './framework-page.mjs'
import { eventually, launch, leftOut } from './support.mjs'

const browser = await launch()
after(() => browser.close())

const CHROMIUM_ONLY = leftOut({ others: 'the mouse input is written for Chromium' })
const START = 'abc|xy'
const MOVED = 'ac|xyb'
const OUTSIDE = [800, 500]
const END_OF_DONE = [400, 280]
const STYLE = `
  main { display: flex; gap: 100px; user-select: none }
  ul { margin: 0; padding: 0; min-width: 200px; min-height: 350px; background: #eee }
  li { display: block; height: 60px; background: white; outline: 1px solid }`

/** What Bob makes of the board during the drag, and the result of the drop. */
const REMOTE_CHANGES = [
  ['insert', 'nabc|mxy', 'nac|mxyb'],
  ['removal', 'bc|xy', 'c|xyb'],
  ['move', 'bc|axy', 'c|axyb'],
  ['reorder', 'cab|xy', 'ca|xyb'],
  ['edit', 'Abc|Xy', 'Ac|Xyb'],
  ['edit of the dragged card', 'aBc|xy', 'ac|xyB'],
  ['move of the dragged card', 'ac|bxy', MOVED],
  ['removal of the dragged card', 'ac|xy', 'ac|xy'],
]

const columnsOf = (layout) => {
  const cardOf = (text) => ({ id: text.toLowerCase(), text })
  const [todo, done] = layout.split('|').map((texts) => [...texts].map(cardOf))
  return { todo, done }
}

const LAYOUT = `[...document.querySelectorAll('main ul')].map((it) => it.textContent).join('|')`
const shows = (page, layout) =>
  eventually(page, `${LAYOUT} === '${layout}'`).catch(async () =>
    assert.equal(await page.evaluate(LAYOUT), layout),
  )

const frame = (page) =>
  page.evaluate('new Promise((done) => requestAnimationFrame(() => setTimeout(done)))')
const card = (page, text) => page.locator('main ul li', { hasText: text })
const middleOf = async (page, text) => {
  const { x, y, width, height } = await card(page, text).boundingBox()
  return [x + width / 2, y + height / 2]
}

/** Returns the position of the mouse. */
const press = async (page) => {
  await card(page, 'b').hover()
  const middle = await middleOf(page, 'b')
  await page.mouse.down()
  return middle
}

/** The libraries measure and start in later tasks, so each step gets a frame. */
const glide = async (page, [x, y]) => {
  for (const offset of [6, 4, 2, 0]) {
    await page.mouse.move(x + offset, y)
    await frame(page)
  }
}

const lift = async (page) => glide(page, await press(page))

const dragToDone = async (page) => {
  await lift(page)
  await glide(page, END_OF_DONE)
  await shows(page, MOVED)
}

const prepare = async (page) => {
  await page.addStyleTag({ content: STYLE })
  await page.evaluate(`
    window.main = document.body.appendChild(document.createElement('main'))
    board.ready().then(() => {})`)
  return page
}

/** Bob changes the board, and Ann's node receives that. */
const change = async ({ ann, bob }, layout) => {
  await bob.evaluate(`board.set('columns', ${JSON.stringify(columnsOf(layout))}), board.settled()`)
  await ann.evaluate('board.node.read()')
  await frame(ann)
}

/** No hold is left, and each page has exactly this data, and shows it. */
const agree = async (pages, layout) => {
  for (const page of Object.values(pages)) {
    await eventually(page, 'board.status().pending === 0')
    await page.evaluate('board.node.read()')
    await shows(page, layout)
    assert.deepEqual(await page.evaluate('board.get().columns'), columnsOf(layout))
    assert.equal(await page.locator('main ul li:visible').count(), layout.length - 1)
    assert.deepEqual(page.warnings.splice(0), [])
  }
}

const reset = async (pages) => {
  await pages.ann.mouse.up()
  for (const page of Object.values(pages))
    await page.evaluate('window.unmount?.(); void (window.unmount = mount(main))')
  await change(pages, START)
  await agree(pages, START)
  await pages.bob.evaluate('commits = 0')
}

const testDrops = async (test, pages) => {
  const { ann, bob } = pages
  await test('a drag is one change and one undo step', async () => {
    await dragToDone(ann)
    await agree({ bob }, START)
    await ann.mouse.up()
    await agree(pages, MOVED)
    assert.equal(await bob.evaluate('commits'), 1)
    await ann.evaluate('board.undo()')
    await agree(pages, START)

    // The same components take a second drag, and the dropped card still follows edits.
    await dragToDone(ann)
    await ann.mouse.up()
    await agree(pages, MOVED)
    await change(pages, 'ac|xyB')
    await agree(pages, 'ac|xyB')
  })

  for (const [name, remote, result] of REMOTE_CHANGES) {
    await test(`a drag merges with a remote ${name}`, async () => {
      await dragToDone(ann)
      await change(pages, remote)
      const shown = await ann.evaluate(LAYOUT)
      await ann.mouse.up()
      await agree(pages, result)
      assert.equal(shown, MOVED, 'the lists stay unchanged until the drop')
    })
  }

  await test('a drag within a column merges with a remote insert', async () => {
    await lift(ann)
    await glide(ann, [100, 280])
    // dnd-kit announces the target, and does not reorder the DOM before the drop.
    await eventually(ann, `${LAYOUT} === 'acb|xy' || main.textContent.includes('area todo')`)
    await change(pages, 'nabc|xy')
    await ann.mouse.up()
    await agree(pages, 'nacb|xy')
  })

  await test('a removal arrives between the press and the first move', async () => {
    const middle = await press(ann)
    await change(pages, 'bc|xy')
    await glide(ann, middle)
    await glide(ann, END_OF_DONE)
    await eventually(ann, `${LAYOUT}.endsWith('|xyb')`)
    await ann.mouse.up()
    await agree(pages, 'c|xyb')
  })
}

const testOtherEndings = async (test, pages, library) => {
  const { ann, bob } = pages
  await test('a click leaves no hold', async () => {
    await card(ann, 'b').click()
    await change(pages, 'Abc|xy')
    await agree(pages, 'Abc|xy')
    assert.equal(await bob.evaluate('commits'), 1)
  })

  await test('a drop outside cancels', async () => {
    await dragToDone(ann)
    await change(pages, 'aBc|xy')
    await glide(ann, OUTSIDE)
    await library.isOutside?.(ann)
    await ann.mouse.up()
    await agree(pages, 'aBc|xy')
    assert.equal(await bob.evaluate('commits'), 1)
  })

  await test('Escape leaves no hold', async () => {
    await dragToDone(ann)
    await ann.keyboard.press('Escape')
    await ann.mouse.up()
    await agree(pages, library.afterEscape)
  })

  if (library.moveByKeys) {
    await test('a keyboard drag merges with remote changes', async () => {
      await card(ann, 'b').press('Space')
      await change(pages, 'Bc|xy')
      await library.moveByKeys(ann)
      await ann.keyboard.press('Space')
      await agree(pages, library.afterKeys)
    })
  }

  await test('unmounting cancels, although the mouse goes on', async () => {
    await dragToDone(ann)
    await change(pages, 'aBc|xy')
    await library.beforeUnmount?.(ann)
    await ann.evaluate('unmount()')
    await eventually(ann, 'board.status().pending === 0')
    await glide(ann, OUTSIDE)
    await ann.mouse.up()
    await eventually(ann, `!document.querySelector('li')`)
    await ann.evaluate('void (unmount = mount(main))')
    await agree(pages, 'aBc|xy')
    assert.equal(await bob.evaluate('commits'), 1)
  })

  await test('closing the page shares no preview', async () => {
    await dragToDone(ann)
    await ann.close()
    const reopened = await prepare(await bob.openTab())
    await reopened.evaluate('mount(main), board.settled().then(() => board.node.read())')
    const hasDropped =
      library.dropsOnClose && (await reopened.evaluate('board.get().columns.done.length > 2'))
    await agree({ reopened, bob }, hasDropped ? MOVED : START)
  })
}

const isOver = (page, id) => eventually(page, `main.textContent.includes('droppable area ${id}.')`)

const dndKit = {
  module: DND_KIT,
  isOutside: (page) => eventually(page, `main.textContent.includes('no longer over')`),
  afterEscape: START,
  async moveByKeys(page) {
    await isOver(page, 'b')
    await page.keyboard.press('ArrowRight')
    await shows(page, 'ac|xby')
    await isOver(page, 'b')
  },
  afterKeys: 'c|xBy',
}

const LIBRARIES = {
  'dnd-kit in React 18': { ...dndKit, alias: REACT_18 },
  'dnd-kit in React 19': dndKit,
  vuedraggable: {
    module: VUEDRAGGABLE,
    afterEscape: MOVED,
    // Sortable 1.14 keeps its `dragend` listener after `destroy()`, and throws in it.
    beforeUnmount: (page) =>
      card(page, 'b').evaluate((it) =>
        it.addEventListener('dragend', (event) => event.stopImmediatePropagation(), true),
      ),
  },
  'svelte-dnd-action': {
    module: SVELTE_DND_ACTION,
    isOutside: (page) => shows(page, START),
    // The library ignores Escape during a pointer drag.
    afterEscape: MOVED,
    async moveByKeys(page) {
      await page.keyboard.press('Tab')
      await page.keyboard.press('ArrowDown')
    },
    afterKeys: 'c|xBy',
    dropsOnClose: true,
  },
}

for (const [name, library] of Object.entries(LIBRARIES)) {
  it(name, CHROMIUM_ONLY, async (t) => {
    const bob = await prepare(await openModule(t, browser, library.module, library.alias))
    const pages = { ann: await prepare(await bob.openTab()), bob }
    await bob.evaluate(`commits = 0; void board.node.on('commit', () => commits++)`)
    const test = (title, run) => t.test(title, () => reset(pages).then(run))
    await testDrops(test, pages)
    await testOtherEndings(test, pages, library)
  })
}

for (const hasStatus of [false, true]) {
  const hooks = hasStatus ? 'useShared and useStatus' : 'useShared'
  it(
    `React 18: onDragOver without a gesture does not blank a page with ${hooks}`,
    CHROMIUM_ONLY,
    async (t) => {
      const module = `export * from './drag/lanes.jsx'`
      const page = await prepare(await openModule(t, browser, module, REACT_18))
      await page.evaluate(`mount(main, { hasStatus: ${hasStatus} })`)
      const target = await middleOf(page, 'y')
      await lift(page)
      await page.mouse.move(...target, { steps: 8 })
      await eventually(page, `${LAYOUT} !== 'abcd|xy'`)
      await page.mouse.up()
      await page.evaluate('board.settled()')
      assert.match(await page.evaluate(LAYOUT), /^acd\|[bxy]{3}$/)
    },
  )
}
