// What a user does in a page, with only the calls that the drivers of all engines have.
import assert from 'node:assert/strict'
import { engine, launch } from '../browser/support.mjs'

/** Firefox logs these about a WebSocket, and its driver reports them as uncaught errors. */
const NOTICES = /^Firefox can’t establish a connection|was interrupted while the page was loading/

/** Loads an address. An uncaught error in the page fails the test. */
export const load = async (page, address) => {
  page.on('pageerror', (error) =>
    assert.match(error.message, NOTICES, `the page threw: ${error.stack || error}`),
  )
  await page.goto(address)
  return page
}

/**
 * Opens a browser profile until the end of the test. Outside Chromium that is a browser of its own:
 * Firefox ignores typing in an editor in an inactive window, and WebKit's driver has one session.
 */
export const openProfile = async (t, shared, options) => {
  const browser = engine === 'chromium' ? shared : await launch()
  const context = await browser.newContext(options)
  t.after(async () => {
    await context.close()
    if (browser !== shared) await browser.close()
  })
  return { context, firstPage: () => context.front?.() ?? context.newPage() }
}

/** Waits for an element, with this text if one is given. Or until there is none. */
export const waitFor = (page, selector, { text, isGone = false } = {}) =>
  page
    .waitForFunction(
      ({ selector, text, isGone }) =>
        isGone !==
        [...document.querySelectorAll(selector)].some((it) => !text || it.textContent === text),
      { selector, text, isGone },
      { polling: 50, timeout: 30_000 },
    )
    .catch((cause) => {
      throw new Error(`${isGone ? 'still there' : 'not found'}: ${selector} ${text ?? ''}`, {
        cause,
      })
    })

export const click = async (page, selector) => {
  await page.bringToFront()
  await waitFor(page, selector)
  await page.click(selector)
}

/** Clicks the element with this text from a script, so a render cannot replace it mid-click. */
export const activate = (page, selector, text) =>
  page.waitForFunction(
    ([selector, text]) => {
      const found = [...document.querySelectorAll(selector)].find((it) => it.textContent === text)
      found?.click()
      return Boolean(found)
    },
    [selector, text],
    { polling: 50 },
  )

/** Types with real keys. WebDriver has no key for `\n`. */
export const type = async (page, text) => {
  for (const [index, line] of text.split('\n').entries()) {
    if (index > 0) await page.keyboard.press('Enter')
    if (line) await page.keyboard.type(line, { delay: 30 })
  }
}

/** Inserts a text at the caret in one input, as a paste does. */
export const insert = (page, text) =>
  page.evaluate((text) => void document.execCommand('insertText', false, text), text)

export const valueOf = (page, selector) =>
  page.evaluate((selector) => document.querySelector(selector).value, selector)

/** Accepts each `alert` and `confirm` until the page unloads, and lists them in its `dialogs`. */
export const acceptDialogs = (page) =>
  page.evaluate(() => {
    globalThis.dialogs = []
    globalThis.alert = globalThis.confirm = (message) => globalThis.dialogs.push(message) > 0
  })
