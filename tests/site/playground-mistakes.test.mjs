// What the playground says about a mistake, where it says it, and how a user gets out of it.
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { it } from 'node:test'
import { toFragment } from '../../www/site/playground/fragment.js'
import { PHONE, openWebsite, overflows, shot } from './host.mjs'
import { REDUCE, add, crash, formed, load, opener, shows } from './playground.mjs'

const open = opener(await openWebsite())
const [REDUCER, DOCUMENT] = ['example', 'shared'].map((name) =>
  readFileSync(`www/site/playground/${name}.txt`, 'utf8'),
)
const MUTATING = REDUCER.replace(
  'return [...list, action.item]',
  'list.push(action.item); return list',
)
const SCREENS = {
  desktop: { viewport: { width: 1280, height: 800 } },
  laptop: { viewport: { width: 1366, height: 650 } },
  phone: PHONE,
  keyboard: { ...PHONE, viewport: { width: 390, height: 420 } },
  sideways: { ...PHONE, viewport: { width: 844, height: 390 } },
}

const texts = (page, selector) => page.locator(selector).allTextContents()
const button = (name) => `#A form button:text-is("${name}")`
const type = async (page, text) => {
  await page.focus('.cm-content')
  await page.keyboard.press('Control+End')
  await page.keyboard.insertText(text)
}
/** Whether its first and last line are in the window, with nothing over them. */
const isInView = (page, selector) =>
  page.$eval(selector, (element) => {
    const { left, top, bottom } = element.getBoundingClientRect()
    return [top + 4, bottom - 4].every((y) =>
      element.contains(document.elementFromPoint(left + 20, y)),
    )
  })

for (const [screen, options] of Object.entries(SCREENS)) {
  it(`a failed start and a warning are in view, and move no button (${screen})`, async (t) => {
    const page = await open(t, '', options)
    await formed(page)
    await load(page, REDUCER.replace('return list\n', 'return\n'))
    await shows(page, '#problem', 'the reducer returned nothing')
    await shot(page, `playground-failed-${screen}`)
    assert.equal(await isInView(page, '#problem'), true)
    assert.deepEqual(await texts(page, '.role'), ['failed', 'failed', 'failed'])
    assert.deepEqual(await texts(page, '.node pre, .node form'), ['', ''])

    await load(page, MUTATING)
    await formed(page)
    await page.evaluate('scrollTo(0, document.body.scrollHeight)')
    const place = await page.locator(button('add')).boundingBox()
    await page[options.hasTouch ? 'tap' : 'click'](button('add'))
    await shows(page, '#warnings', 'the reducer mutated the previous state')
    await shows(page, '#B pre', 'milk')
    await shot(page, `playground-warning-${screen}`)
    assert.equal((await texts(page, '#warnings li')).length, 1)
    assert.deepEqual(await page.locator(button('add')).boundingBox(), place)
    for (const selector of ['#messages', '#A output', button('add')])
      assert.equal(await isInView(page, selector), true, selector)
    assert.equal(await overflows(page), false)
  })
}

it('says "failed" for each program that cannot start', async (t) => {
  const page = await open(t)
  for (const [source, problem] of [
    [REDUCER.replace("['bread']", 'new Set()'), 'the state is a Set'],
    [DOCUMENT.replace("'counter'", "'countr'"), '`merge` must be'],
    [`${DOCUMENT}createShared({})`, 'Line 18: The playground runs only one document'],
    [`${REDUCER}for (;;);`, 'infinite loop'],
  ]) {
    await load(page, source)
    await shows(page, '#problem', problem)
    assert.deepEqual(await texts(page, '.role'), ['failed', 'failed', 'failed'], problem)
  }
  await load(page, DOCUMENT.replace('buttons', 'button'))
  await shows(page, '#problem', 'must declare `buttons`')
})

it('shows the warnings that only a development build has, until the next run', async (t) => {
  const page = await open(
    t,
    toFragment(`${DOCUMENT}
    board.subscribe(() => board.get().likes === 1 && board.set('title', 'Liked ' + board.node.status().id))`),
  )
  await formed(page)
  await page.click(button('like'))
  await shows(page, '#warnings', "in response to a load or another user's change")
  await page.click('#reset')
  assert.equal(await page.isVisible('#warnings'), false)
})

it("shows a button's mistake at its line, until the next call", async (t) => {
  const mutating = DOCUMENT.replace('[...items, item]', '{ items.push(item); return items }')
  const page = await open(t, toFragment(mutating.replace('board.undo', 'bord.undo')))
  await formed(page)
  const place = await page.locator(button('add')).boundingBox()
  await page.click(button('add'))
  await shows(page, '#problem', 'Line 13: The state is frozen')
  await shows(page, '#A output', 'The state is frozen')
  assert.deepEqual(await page.locator(button('add')).boundingBox(), place)
  await page.click(button('undo'))
  await shows(page, '#problem', 'Line 16: bord is not defined')
  await page.click(button('like'))
  await shows(page, '#A output', 'Committed')
  assert.equal(await page.isVisible('#problem'), false)
  for (const id of 'AB') await shows(page, `#${id} pre`, '"likes": 1, "items": []')
})

it('says "Committed" only for a call that has committed something', async (t) => {
  const page = await open(t, toFragment(DOCUMENT))
  await formed(page)
  await page.click(button('rename'))
  await shows(page, '#A output', 'Committed')
  await page.click(button('rename'))
  await shows(page, '#A output', 'the document did not change')

  await load(page, `${REDUCE}\nconst methods = { add: (item) => item, forget() {} }`)
  await page.waitForSelector(button('forget'))
  await formed(page)
  await page.click(button('forget'))
  await shows(page, '#A output', 'the method returned no action')
  await add(page, 'A', 'one')
  await shows(page, '#A output', 'Committed')
  for (const id of 'BC') await crash(page, id)
  await add(page, 'A', 'two')
  assert.deepEqual(await texts(page, '#A :is(.role, output)'), [
    'no majority',
    '1 pending: restart another node',
  ])
  await crash(page, 'B')
  await shows(page, '#A output', 'Committed')
  await shows(page, '#B pre', '"one", "two"')
})

it('forms a cluster although Crash is clicked at once', async (t) => {
  const page = await open(t)
  await formed(page)
  await page.evaluate(
    "for (const it of ['#reset', '#C .crash']) document.querySelector(it).click()",
  )
  await formed(page)
})

it('resets with a syntax error, and opens each example without losing the text', async (t) => {
  const page = await open(t, '', PHONE)
  await formed(page)
  await page.tap(button('add'))
  await shows(page, '#B pre', 'milk')
  await type(page, 'my ) text')
  await shows(page, '#problem', 'Unexpected token. The nodes still have the previous program.')
  await page.waitForFunction(() => {
    const [line, problem] = ['.cm-activeLine', '#problem'].map((it) =>
      document.querySelector(it).getBoundingClientRect(),
    )
    return line.bottom <= problem.top + 1
  })
  await page.tap('#reset')
  await formed(page)
  await shows(page, '#B pre', '[ "bread" ]')
  await page.tap(button('remove'))
  await shows(page, '#A output', 'Committed')
  await shows(page, '#problem', 'Unexpected token')

  await page.dblclick('#shared')
  await shows(page, '#A pre', 'Picnic')
  await page.goBack()
  await shows(page, '.cm-content', 'Methods run on the leader')
  await shows(page, '#problem', 'Line 24: Unexpected token')
  await page.reload()
  await shows(page, '#problem', 'Line 24: Unexpected token')
  assert.deepEqual(await texts(page, '.role'), ['stopped', 'stopped', 'stopped'])
  await page.tap('#reducer')
  await formed(page)
  await shows(page, '#B pre', '[ "bread" ]')
  assert.equal(await page.isVisible('#problem'), false)
})
