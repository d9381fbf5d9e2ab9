// What a field holds before it is bound: the user's typing, or a value from a script or the browser.
// This runs in all three engines.
import assert from 'node:assert/strict'
import { after, it } from 'node:test'
import { packageDir } from '../node/support.mjs'
import { serve } from './static.mjs'
import { engine, eventually, launch, openContext, openPage } from './support.mjs'
import { launchWebKit } from './webdriver.mjs'

const browser = await (engine === 'webkit' ? launchWebKit(['--enable-page-cache=false']) : launch())
after(() => browser.close())

const FIELDS = {
  input: '<input id="field" value="one" maxlength="50">',
  textarea: '<textarea id="field">one</textarea>',
}

const script = `
  // A lock keeps the page out of the back/forward cache, so that it loads again.
  navigator.locks.request('page', () => new Promise(() => {}))
  addEventListener('pageshow', () => (globalThis.isShown = true))
  async function bind(title) {
    const { createShared } = await import('/shared.js')
    const { bindText } = await import('/text.js')
    const merge = { title: { kind: 'text' } }
    globalThis.board = createShared({ name: 'board', initial: { title }, merge })
    bindText(field, board, 'title')
  }`

const open = async (t, html) => {
  const origin = await serve(t, packageDir, {
    '/field.html': `<!doctype html>${html}<input id="other"><script>${script}</script>`,
  })
  const page = await openPage(await openContext(t, browser), `${origin}/field.html`)
  return {
    page,
    origin,
    async type(text) {
      await page.click('#field')
      await page.keyboard.press('End')
      await page.keyboard.type(text)
    },
    bind: (title = 'one') => page.evaluate(`bind('${title}')`),
    async expect(text) {
      await page.evaluate('board.ready().then(() => board.settled()).then(() => {})')
      assert.deepEqual(await page.evaluate('[field.value, board.get().title]'), [text, text])
    },
  }
}

for (const [tag, html] of Object.entries(FIELDS)) {
  it(`${tag}: typing is an edit, and goes on at the caret`, async (t) => {
    const { page, type, bind, expect } = await open(t, html)
    await type(' to')
    await page.keyboard.press('ArrowLeft')
    await bind()
    await page.keyboard.type('w')
    await expect('one two')
    const limit = await page.evaluate("field.getAttribute('maxlength')")
    assert.equal(limit, tag === 'input' ? '50' : null)
  })

  it(`${tag}: typing is an edit after the user has left the field`, async (t) => {
    const { page, type, bind, expect } = await open(t, html)
    await type(' two')
    await page.click('#other')
    await bind()
    await expect('one two')
    assert.equal(await page.evaluate('document.activeElement.id'), 'other')
  })

  it(`${tag}: a field's own history undoes the typing`, async (t) => {
    const { page, type } = await open(t, html)
    await type(' two')
    await page.evaluate(async () => {
      const { bindText } = await import('/text.js')
      let state = { title: 'one' }
      const setState = (next) => void (state = next)
      globalThis.store = { getState: () => state, setState, subscribe: () => () => {} }
      bindText(document.getElementById('field'), globalThis.store, 'title')
    })
    const both = () => page.evaluate('[field.value, store.getState().title]')
    assert.deepEqual(await both(), ['one two', 'one two'])
    await page.keyboard.press(process.platform === 'darwin' ? 'Meta+z' : 'Control+z')
    assert.deepEqual(await both(), ['one', 'one'])
  })

  it(`${tag}: a script's value is no edit`, async (t) => {
    const { page, type, bind, expect } = await open(t, html)
    await type(' two')
    await page.evaluate("field.value = 'Loading'")
    await bind()
    await expect('one')
  })

  it(`${tag}: typing is no edit of a text that the field has not shown`, async (t) => {
    const { type, bind, expect } = await open(t, html)
    await type(' two')
    await bind('another card')
    await expect('another card')
  })

  it(`${tag}: a value that the Back button restores is no edit`, async (t) => {
    const { page, origin, type, bind, expect } = await open(t, html)
    await type(' two')
    await page.goto(origin)
    await page.goBack()
    await eventually(page, "globalThis.isShown && field.value === 'one two'")
    await page.click('#field')
    await bind()
    await expect('one')
  })

  it(`${tag}: after a reload, typing is an edit unless the browser has restored the field`, async (t) => {
    const { page, type, bind, expect } = await open(t, html)
    await type(' two')
    await page.reload()
    await eventually(page, 'globalThis.isShown')
    const isRestored = (await page.evaluate('field.value')) !== 'one'
    await type(' three')
    await bind()
    await expect(isRestored ? 'one' : 'one three')
  })
}

it('a draft becomes an edit of an empty text, unless the app clears the field first', async (t) => {
  for (const isCleared of [false, true]) {
    const { page, type, bind, expect } = await open(t, '<input id="field">')
    await type('draft')
    if (isCleared) await page.evaluate("field.value = ''")
    await bind('')
    await expect(isCleared ? '' : 'draft')
  }
})
