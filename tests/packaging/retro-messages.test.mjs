// What the retro example says about other users' actions is true, and nobody's text vanishes.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import {
  addCard,
  column,
  createLink,
  hasCards,
  hasStatus,
  join,
  logIn,
  openDevice,
  shots,
  vote,
} from './retro-app.mjs'
import {
  REMOVED,
  UNSENT,
  changeMember,
  hasUnsaved,
  remove,
  setUp,
  setUpEditor,
  typeAtEnd,
} from './retro-built.mjs'

const removeBen = async (ann) => {
  await changeMember(ann, remove)
  await ann.waitForSelector('dialog li select', { state: 'detached' })
}
const draft = (page, text) => column(page, 'To improve').getByPlaceholder('Add a card').fill(text)

it('a member who was removed while offline finds their text through the list', async (t) => {
  const { server, ann, ben, sockets } = await setUpEditor(t)
  await sockets.cut()
  await typeAtEnd(ben, ' are fun')
  await hasStatus(ben, UNSENT)
  await ben.goto('about:blank')
  await removeBen(ann)
  await sockets.mend()
  await ben.goto(server.address)
  await ben.click('text=A board that you can no longer open')
  await hasUnsaved(ben, 'Friday demos are fun')
  assert.match(await ben.textContent('.unsaved'), /^Not saved/)
})

it('text that is saved after a new invitation is no longer called unsaved', async (t) => {
  const { ann, ben, sockets } = await setUpEditor(t)
  await sockets.cut()
  await hasStatus(ben, 'Offline. Reconnecting…')
  await addCard(ben, 'Actions', 'Pending')
  await draft(ben, 'Half a thou')
  await removeBen(ann)
  await sockets.mend()
  await ben.waitForSelector(REMOVED)
  await hasUnsaved(ben, 'Pending\nHalf a thou')
  await join(t, await createLink(ann, 'editor'), 'Ben')
  await hasCards(ann, 'Actions', ['Saved', 'Pending'])
  await hasUnsaved(ben, 'Half a thou')
})

it('a board that is deleted during typing hands back the text and the draft', async (t) => {
  const { server, ann, ben, sockets } = await setUpEditor(t)
  await ann.goto(server.address)
  sockets.mute()
  await typeAtEnd(ben, ' are fun')
  await draft(ben, 'Half a thou')
  ann.once('dialog', (dialog) => dialog.accept())
  await ann.click('li >> text=Delete')
  await ben.waitForSelector('text=This board was deleted')
  await hasUnsaved(ben, 'Friday demos are fun\nHalf a thou')
  // The page has sent the first letter, and got no answer.
  assert.match(await ben.textContent('.unsaved'), /^Possibly not saved/)
  await shots(ben, 'deleted-unsaved')
  await ben.reload()
  await hasUnsaved(ben, 'Friday demos are fun\nHalf a thou')
})

it("a removed member's votes do not count", async (t) => {
  const { ann, ben } = await setUpEditor(t)
  await ann.click('text=Start voting')
  for (const page of [ann, ben]) await vote(page, 0)
  await removeBen(ann)
  await ann.click('text=Reveal now')
  assert.equal(await ann.textContent('output'), '★ 1')
})

it('a viewer', async (t) => {
  const { server, ann } = await setUp(t, 'Sprint 47')
  const ben = await join(t, await createLink(ann, 'viewer'), 'Ben')

  await t.test("learns that an editor's link does not change their role", async () => {
    const other = await logIn(await openDevice(t, await createLink(ann, 'editor')), 'Ben')
    await other.waitForSelector('text=You are already this board’s viewer')
    await shots(other, 'member-already')
    await other.click('text=Open the board')
    await hasCards(other, 'Went well', ['Friday demos'])
  })

  await t.test('sees a new title without doing anything', async () => {
    await ann.goto(server.address)
    await ann.click('text=Rename')
    await ann.getByLabel('Title', { exact: true }).fill('Renamed')
    await ann.click('text=Save')
    await ben.waitForSelector('h1:text-is("Renamed")')
  })

  await t.test('can read the headings', async () => {
    for (const colorScheme of ['light', 'dark']) {
      await ben.emulateMedia({ colorScheme })
      for (const heading of await ben.locator('main h2').all()) {
        const ratio = await heading.evaluate(contrastOf)
        assert.ok(ratio >= 4.5, `${ratio} in ${colorScheme}`)
      }
    }
  })

  await t.test('gets the list at an address without an id', async () => {
    // A new profile has no service worker, so the server answers.
    for (const route of ['boards/', 'join']) {
      const page = await logIn(await openDevice(t, server.address + route), 'Ben')
      await page.waitForSelector('h1:text-is("Your boards")')
    }
  })
})

/** Runs in the page, and returns the WCAG contrast between an element's text and its parent. */
function contrastOf(element) {
  const context = new OffscreenCanvas(1, 1).getContext('2d')
  const linear = (it) => (it <= 0.04045 ? it / 12.92 : ((it + 0.055) / 1.055) ** 2.4)
  const luminanceOf = (color) => {
    context.fillStyle = color
    context.fillRect(0, 0, 1, 1)
    const [r, g, b] = [...context.getImageData(0, 0, 1, 1).data].map((it) => linear(it / 255))
    return 0.2126 * r + 0.7152 * g + 0.0722 * b + 0.05
  }
  const text = luminanceOf(getComputedStyle(element).color)
  const ground = luminanceOf(getComputedStyle(element.parentElement).backgroundColor)
  return Math.max(text / ground, ground / text)
}
