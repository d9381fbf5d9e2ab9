// What a user does in the playground, in ways that the drivers of all three engines support.
import { toFragment } from '../../www/site/playground/fragment.js'

export const REDUCE = 'const reduce = (list = [], item) => (item ? [...list, item] : list)'

/** @param {{ url: string, browser: object }} website */
export const opener =
  ({ url, browser }) =>
  async (t, fragment = '', options = undefined) => {
    const context = await browser.newContext(options)
    t.after(() => context.close())
    // Not `openPage`, because browsers report the errors that these programs are meant to cause as
    // errors of the page.
    const page = await context.newPage()
    await page.goto(`${url}playground/${fragment}`)
    return page
  }

export const shows = (page, selector, text) =>
  page.waitForFunction(
    ([selector, text]) =>
      document.querySelector(selector)?.textContent.replace(/\s+/g, ' ').includes(text),
    [selector, text],
    { polling: 20 },
  )
export const formed = (page) =>
  page.waitForFunction(
    () =>
      [...document.querySelectorAll('.role')]
        .map((role) => role.textContent)
        .sort()
        .join() === 'follower,follower,leader',
    null,
    { polling: 20 },
  )
export const add = (page, id, item) =>
  page.evaluate(
    ([id, item]) => {
      document.querySelector(`#${id} input`).value = item
      document.querySelector(`#${id} form button`).click()
    },
    [id, item],
  )
export const crash = (page, id) =>
  page.evaluate((id) => document.querySelector(`#${id} .crash`).click(), id)
export const load = (page, source) =>
  page.evaluate((fragment) => void (location.hash = fragment), toFragment(source))
