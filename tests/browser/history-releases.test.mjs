// The history of tabs after releases, and the timeline of docs/history.md at its old moments.
// CONFLUX_SHOTS names a folder for screenshots.
import assert from 'node:assert/strict'
import path from 'node:path'
import { it } from 'node:test'
import { recipeFiles } from '../relay/document-recipes.mjs'
import { eventually, openContext, openPage, openSite } from './support.mjs'

const { site, browser } = await openSite()
const recipe = await recipeFiles('history', ['planner', 'versions'])

const v2 = `version: 2, migrate: ({ notes = [] }) => ({ cards: notes })`
const v3 = `version: 3, migrate(stored, from) {
  if (stored.notes?.length === 2) throw new Error('a note has no column')
  return { cards: (from < 2 ? stored.notes ?? [] : stored.cards).map((it) => ({ ...it, votes: 0 })) }
}`

/** Returns a function that opens the recipe with other options, in a new tab. */
const openApp = async (t, { closesTabs = true } = {}) => {
  const context = await openContext(t, browser)
  let page
  return async (options) => {
    // Reading makes a tab write what it has collected.
    await page?.evaluate('openHistory(board).then(() => {})')
    if (closesTabs) await page?.close()
    page = await openPage(context, `${site.origin}/blank.html`)
    const code = [recipe['planner.js'], recipe['versions.js']]
      .join('')
      .replace(/import \{ board \}.*/, '')
      .replace(/initial: \{ cards: \[\] \}/, (initial) => `${initial}, ${options}`)
      .replace(/"conflux-wasm\/(\w+)"/g, `"${site.origin}/conflux-wasm/$1.js"`)
    await page.evaluate(async (code) => {
      const address = URL.createObjectURL(new Blob([code], { type: 'text/javascript' }))
      Object.assign(globalThis, await import(address), await import('/conflux-wasm/history.js'))
      await globalThis.board.ready()
    }, code)
    return page
  }
}

const add = async (page, key, ids) => {
  for (const id of ids)
    await page.evaluate(`board.set('${key}', (it) => [...it, { id: '${id}' }]), board.settled()`)
}

/** The ids of the cards at each entry, or the code of its error. */
const shown = (page) =>
  page.evaluate(async () => {
    const [history, all] = [await globalThis.openHistory(globalThis.board), []]
    const read = () => history.get().cards.map(({ id }) => id)
    for (const { index } of await history.entries())
      all.push(
        await history.goTo(index).then(
          () => read().join(''),
          ({ code }) => code,
        ),
      )
    return all
  })

/** Three notes, a card in version 2, and a page of version 3. */
const releaseTwice = async (t) => {
  const release = await openApp(t)
  await add(await release('initial: { notes: [] }'), 'notes', 'abc')
  await add(await release(v2), 'cards', 'd')
  return release(v3)
}

it('keeps the history of an app without `migrate`', async (t) => {
  const release = await openApp(t)
  await add(await release(''), 'cards', 'ab')
  await add(await release(`version: 2, merge: { 'cards.*.text': { kind: 'text' } }`), 'cards', 'c')
  assert.deepEqual(await shown(await release('version: 3')), ['a', 'ab', 'abc'])
})

it('keeps the history while old tabs stay open, which cannot show the newer moments', async (t) => {
  const release = await openApp(t, { closesTabs: false })
  const old = await release('initial: { notes: [] }')
  await add(old, 'notes', 'ab')
  const page = await release(v2)
  await add(page, 'cards', 'c')
  assert.deepEqual(await shown(page), ['a', 'ab', 'abc'])
  assert.equal(await old.evaluate('openHistory(board).catch(({ code }) => code)'), 'OUTDATED')
})

it('shows two earlier versions through `migrate`, also after forgetting a part', async (t) => {
  const page = await releaseTwice(t)
  await add(page, 'cards', 'e')
  assert.deepEqual(await shown(page), ['a', 'MIGRATION_FAILED', 'abc', 'abcd', 'abcde'])
  await page.evaluate(
    'openHistory(board).then(async (it) => it.forget((await it.entries())[1].index))',
  )
  assert.deepEqual(await shown(page), ['MIGRATION_FAILED', 'abc', 'abcd', 'abcde'])
})

/** Opens the timeline that `show` appends, and returns what a user can do with it. */
const openTimeline = async (page, show) => {
  await page.evaluate(show)
  const root = "document.querySelector('conflux-timeline').shadowRoot"
  await eventually(page, `Boolean(${root}.querySelector('li'))`)
  const restore = `${root}.querySelector('.now button')`
  const indexes = await page.evaluate(
    'openHistory(board).then((it) => it.entries()).then((all) => all.map((it) => it.index))',
  )
  return {
    indexes,
    slide: (index) =>
      page.evaluate(`{
        const slider = ${root}.querySelector('input')
        slider.value = ${index}
        slider.dispatchEvent(new Event('input'))
      }`),
    offersRestore: (isOffered) => eventually(page, `${restore}.disabled === ${!isOffered}`),
    click: (selector) => page.evaluate(`${root}.querySelector('${selector}').click()`),
    text: (selector) => page.evaluate(`${root}.querySelector('${selector}').textContent`),
    async shoot(name) {
      const folder = process.env.CONFLUX_SHOTS
      const clip = { x: 0, y: 0, width: page.viewportSize?.().width, height: 220 }
      if (folder) await page.screenshot({ path: path.join(folder, `${name}.png`), clip })
    },
  }
}

it('the timeline restores an old moment in the new shape, but none that it cannot show', async (t) => {
  const page = await releaseTwice(t)
  const timeline = await openTimeline(page, 'showVersions()')
  const [first, second] = timeline.indexes
  // The second time, the history is already at the first moment, and notifies nobody.
  for (let round = 0; round < 2; round++) {
    await timeline.slide(second)
    await timeline.offersRestore(false)
    assert.match(await timeline.text('.now span'), /^This version cannot be shown/)
    assert.match(await timeline.text('[role=alert]'), /a note has no column/)
    await timeline.shoot('history-unavailable')
    await timeline.slide(first)
    await timeline.offersRestore(true)
    assert.match(await timeline.text('.now span'), /^\d.*older version of the app$/)
    assert.equal(await timeline.text('[role=alert]'), '')
  }
  await timeline.shoot('history-migrated')

  await timeline.click('.play')
  await timeline.offersRestore(false)
  await timeline.slide(first)
  await timeline.offersRestore(true)
  await timeline.click('.now button')
  assert.deepEqual(await page.evaluate('board.settled().then(() => board.get())'), {
    cards: [{ id: 'a', votes: 0 }],
  })
})

it("the timeline does not restore a substitute for an older reducer's moment", async (t) => {
  const context = await openContext(t, browser)
  const open = async (version) => {
    const page = await openPage(context, `${site.origin}/blank.html`)
    await page.evaluate(async (version) => {
      const { default: conflux } = await import('/conflux-wasm/browser.js')
      const history = await import('/conflux-wasm/history.js')
      const board = conflux({
        cluster: 'counter',
        channel: { name: 'broadcast' },
        version,
        migrate: (count) => count,
        methods: { add: () => 1 },
        reduce: (count = 0, action) => count + (action ?? 0),
      })
      history.recordHistory(board)
      await board.ready
      for (let i = 0; i < 2; i++) await board.perform('add')
      Object.assign(globalThis, history, { board, past: await history.openHistory(board) })
    }, version)
    return page
  }
  await (await open(1)).evaluate('board.close()')
  const timeline = await openTimeline(
    await open(2),
    'void document.body.append(timeline(past, { onRestore() {} }))',
  )
  await timeline.slide(timeline.indexes[1])
  await timeline.offersRestore(false)
  await timeline.shoot('history-substitute')
  await timeline.slide(0)
  await timeline.offersRestore(true)
})
