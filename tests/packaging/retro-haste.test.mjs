// The retro example with a hasty user: double clicks, fast typing, and input that makes no sense.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { addCard, column, createLink, hasCards, isRejected, join, vote } from './retro-app.mjs'
import { setUp, setUpEditor, typeAtEnd } from './retro-built.mjs'

const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true }

const centerOf = async (locator) => {
  await locator.click({ trial: true })
  const { x, y, width, height } = await locator.boundingBox()
  return { x: x + width / 2, y: y + height / 2 }
}

/** A double click whose second half comes once `hasReacted` has resolved, at `next` if given. */
const doubleClick = async (locator, hasReacted, next) => {
  const { mouse } = locator.page()
  await locator.click()
  await hasReacted()
  // Which button slides under the pointer depends on the font and the width of the window.
  if (next) await next.hover()
  await mouse.down({ clickCount: 2 })
  await mouse.up({ clickCount: 2 })
}

/** Returns when `reader` has everything that `writer` has done so far. */
const catchUp = async (writer, reader) => {
  const text = crypto.randomUUID()
  await addCard(writer, 'To improve', text)
  await reader.waitForFunction(
    (text) => [...document.querySelectorAll('textarea')].some(({ value }) => value === text),
    text,
  )
}

it('a double click does one thing', async (t) => {
  const { ann } = await setUp(t, 'Haste')
  const ben = await join(t, await createLink(ann, 'editor'), 'Ben', PHONE)
  ann.on('dialog', (dialog) => dialog.accept())
  const [start, reveal] = ['Start voting', 'Reveal now'].map((text) => ann.getByText(text))
  const firstDelete = (page) => column(page, 'Actions').getByText('Delete').first()
  const texts = ['One', 'Two', 'Three', 'Four']
  for (const text of texts) await addCard(ann, 'Actions', text)

  await t.test('on Delete', async () => {
    await doubleClick(firstDelete(ann), () => hasCards(ben, 'Actions', texts.slice(1)))
    await catchUp(ann, ben)
    assert.equal(await column(ben, 'Actions').locator('li').count(), 3)
  })

  await t.test('on Delete, with a finger', async () => {
    const before = await column(ben, 'Actions').locator('li').count()
    const point = await centerOf(firstDelete(ben))
    await ben.evaluate(() => {
      globalThis.taps = 0
      addEventListener('click', () => globalThis.taps++, true)
    })
    const session = await ben.context().newCDPSession(ben)
    // Explicit times make it a double tap on a slow machine too.
    const now = Date.now() / 1000
    for (const [i, type] of ['touchStart', 'touchEnd', 'touchStart', 'touchEnd'].entries()) {
      const touchPoints = type === 'touchStart' ? [point] : []
      await session.send('Input.dispatchTouchEvent', { type, touchPoints, timestamp: now + i / 15 })
    }
    await ben.waitForFunction('taps === 2')
    await catchUp(ben, ann)
    assert.equal(await column(ann, 'Actions').locator('li').count(), before - 1)
  })

  await t.test('on Start voting, Vote and Reveal now', async () => {
    await doubleClick(start, () => ben.waitForSelector('[role=timer]'), reveal)
    await catchUp(ann, ben)
    assert.equal(await ben.getByRole('timer').count(), 1)
    const button = ann.locator('[aria-pressed]').first()
    await doubleClick(button, () => ann.waitForSelector('[aria-pressed=true]'))
    await vote(ben, 0)
    await doubleClick(reveal, () => ben.waitForSelector('output'), start)
    await catchUp(ann, ben)
    assert.deepEqual(await ben.locator('output').allTextContents(), ['★ 2'])
  })

  await t.test('but Undo repeats', async () => {
    const before = await ann.locator('main li').count()
    for (const text of ['Five', 'Six']) await addCard(ann, 'Actions', text)
    await ann.getByText('Undo').dblclick()
    await ann.waitForFunction((n) => document.querySelectorAll('main li').length === n, before)
  })
})

it('a result stays until somebody who has seen it starts another round', async (t) => {
  const { ann, ben, sockets } = await setUpEditor(t)
  sockets.hold()
  await ben.click('text=Start voting')
  await ann.click('text=Start voting')
  await vote(ann, 0)
  await ann.click('text=Reveal now')
  await ann.waitForSelector('output')
  await sockets.mend()
  await isRejected(ben, 'Somebody else has started a round meanwhile')
  await ben.waitForSelector('output')

  // Ben aims at Reveal now just as Ann ends the round, and hits the button that replaces it.
  const question = ben.waitForEvent('dialog').then((dialog) => dialog.dismiss())
  await Promise.all([question, ben.click('text=Start voting')])
  await catchUp(ben, ann)
  assert.equal(await ann.locator('output').count(), 1)

  ben.once('dialog', (dialog) => dialog.accept())
  await ben.click('text=Start voting')
  await ann.waitForSelector('[role=timer]')
  await sockets.cut()
  await ben.waitForSelector('button:disabled:text-is("Reveal now")')
  await ann.click('text=Reveal now')
  await sockets.mend()
  await ben.waitForSelector('button:enabled:text-is("Start voting")')
  await sockets.cut()
  await ben.waitForSelector('button:disabled:text-is("Start voting")')
})

it('typing', async (t) => {
  const { server, ann, ben } = await setUpEditor(t)
  const field = column(ben, 'To improve').getByPlaceholder('Add a card')

  await t.test('a letter right after Enter begins the next card', async () => {
    await field.fill('First')
    // In one task, as on a device that is too slow to render between two keys.
    await field.evaluate((input) => {
      input.form.requestSubmit()
      document.execCommand('insertText', false, 'S')
    })
    await hasCards(ann, 'To improve', ['First'])
    await ben.keyboard.type('econd\n')
    await hasCards(ann, 'To improve', ['First', 'Second'])
  })

  await t.test('spaces are no card', async () => {
    await addCard(ben, 'Actions', '   ')
    await addCard(ben, 'Actions', 'Last')
    await hasCards(ann, 'Actions', ['Saved', 'Last'])
  })

  await t.test('a full card takes no more letters', async () => {
    await ben.locator('main textarea').first().fill('a'.repeat(1998))
    await typeAtEnd(ben, 'bcdefg')
    await hasCards(ann, 'Went well', [`${'a'.repeat(1998)}bc`])
    await catchUp(ben, ann)
    assert.equal(await ben.locator('.unsaved').count(), 0)
  })

  await t.test('a second Enter creates no second board while the first one opens', async () => {
    await ann.goto(server.address)
    // A page stays as it is when its navigation is cancelled, as it does on a slow link.
    await ann.evaluate(() =>
      globalThis.navigation.addEventListener('navigate', (event) => event.preventDefault()),
    )
    const title = ann.getByPlaceholder('Title of a new board')
    await title.fill('Once')
    await title.press('Enter')
    await ann.waitForSelector('li:has-text("Once")')
    await ann.waitForSelector('button:enabled:text-is("Create")')
    assert.equal(await title.evaluate((input) => input.form.checkValidity()), false)
  })

  await t.test('a failed rename keeps the new title', async () => {
    await ann.locator('li:has-text("Once")').getByText('Rename').click()
    await server.stop()
    const title = ann.getByLabel('Title', { exact: true })
    await title.fill('Sprint 45')
    await title.press('Enter')
    await isRejected(ann, 'The server does not answer')
    await ann.waitForSelector('text=This list may be out of date')
    assert.equal(await title.inputValue(), 'Sprint 45')
  })
})

it('a broken image is refused', async (t) => {
  const { ann } = await setUp(t, 'Images')
  const file = { name: 'broken.png', mimeType: 'image/png', buffer: Buffer.from('no image') }
  await ann.setInputFiles('[type=file]', file)
  await isRejected(ann, 'broken.png is not an image that this browser can show')
  assert.equal(await ann.locator('main img').count(), 0)
})
