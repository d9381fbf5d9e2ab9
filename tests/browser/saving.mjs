// Pages with a small app, for the tests of saving pending performs.
import assert from 'node:assert/strict'
import { closePage, openContext, openPage, openSite } from './support.mjs'

export const { site, browser } = await openSite()
export const blank = `${site.origin}/blank.html`
export const room = (name, token) => ({
  channel: { name: 'websocket', url: `${site.origin.replace('http', 'ws')}/ws`, room: name, token },
})
/** `room` is a room in a browser without IndexedDB, and `offline` one with the default options. */
export const KINDS = {
  elastic: (name) => ({ cluster: name, channel: { name: 'broadcast' } }),
  fixed: (name) => ({
    clusterSize: 3,
    channel: { name: 'broadcast', channel: name },
    electionTimeout: { min: 2_000, max: 3_000 },
  }),
  room: (name) => ({ ...room(name), lacksIndexedDb: true }),
  offline: room,
}

export const newContext = (t) => openContext(t, browser)

/** Defines `start()` in a page, which creates `node`. */
export const prepare = (page, options) =>
  page.evaluate(async ({ lacksIndexedDb, ...options }) => {
    if (lacksIndexedDb) Object.defineProperty(globalThis, 'indexedDB', { value: undefined })
    const { default: conflux } = await import('/conflux-wasm/browser.js')
    if (options.channel.token === 'never') options.channel.token = () => new Promise(() => {})
    // Tests replace its `request`. WebKit's garbage collector undoes that without a reference.
    globalThis.locks = navigator.locks
    globalThis.refused = []
    globalThis.errors = []
    globalThis.options = options
    // Counts journals. One has two versions if Firefox has aborted the listener that stored the first.
    globalThis.stored = () => {
      const tails = Object.entries(localStorage).filter(([key]) =>
        key.startsWith('conflux:journal:'),
      )
      return new Set(tails.map(([key, text]) => /"secret":"(.*?)"/.exec(text)?.[1] ?? key)).size
    }
    globalThis.background = await import('/conflux-wasm/background.js')
    const slow = (word) => {
      for (const end = performance.now() + 15; performance.now() < end;);
      return word
    }
    function id() {
      return this.performId
    }
    function refuse(word) {
      return this.optimistic ? word : new Error('refused')
    }
    globalThis.start = () => {
      const reduce = (state = [], action) => (action ? [...state, action] : state)
      const node = conflux({
        ...options,
        ...(options.clusterSize && { id: crypto.randomUUID() }),
        methods: { append: (word) => word, slow, id, refuse },
        reduce,
      })
      node.on('error', ({ code }) => globalThis.errors.push(code))
      node.on('rejected', ({ args, error }) => globalThis.refused.push([error.code, ...args]))
      return (globalThis.node = node)
    }
  }, options)

export const open = async (context, options, script = 'start().ready') => {
  const page = await openPage(context, blank)
  await prepare(page, options)
  await page.evaluate(script)
  return page
}

/** Opens a popup, in which one click runs `script` and closes the window. */
export const clickAndClose = async (opener, options, before, script) => {
  const [popup] = await Promise.all([
    opener.waitForEvent('popup'),
    opener.evaluate(`void window.open('${blank}')`),
  ])
  await popup.waitForURL(blank)
  await prepare(popup, options)
  await popup.evaluate(before)
  await popup.evaluate(`void (onclick = async () => { ${script}; close() })`)
  // The window may be gone before the click is confirmed.
  await Promise.all([popup.waitForEvent('close'), popup.mouse.click(5, 5).catch(() => {})])
}

export const expectState = async (page, words, rejected = []) => {
  await page.waitForFunction(
    `node.getState().length >= ${words.length} && stored() === 0 && node.status().pending === 0`,
  )
  assert.deepEqual(await page.evaluate('node.read().then(() => [node.getState(), refused])'), [
    words,
    rejected,
  ])
}

export const PAUSED = 'start().simulate({ paused: true })'
export const append = (word) => `node.perform('append', ['${word}'], () => {})`

/** Leaves a stored perform behind, from a page that never gets to send. */
export const leaveUnsent = async (context, options, before = '') => {
  const page = await open(context, options, `${before}; ${PAUSED}; ${append('a')}`)
  await closePage(page)
}

export const refusals = async (page) => {
  await page.waitForFunction('refused.length > 0 && stored() === 0')
  return page.evaluate('node.read().then(() => [refused, node.getState()])')
}
