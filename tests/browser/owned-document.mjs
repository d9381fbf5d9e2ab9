// A document with default options, in a browser whose session and network the test switches.
import { after } from 'node:test'
import WebSocket from 'ws'
import { createShared } from '../node/documents.mjs'
import { imported as conflux, packageDir } from '../node/support.mjs'
import { appServer, siteOf } from '../relay/app-server.mjs'
import { hasCachedCopy } from './cached-copy.mjs'
import { startConnection } from './connection.mjs'
import { serve } from './static.mjs'
import { launch, openContext, openPage } from './support.mjs'

const browser = await launch()
after(() => browser.close())

const shared = {
  initial: { title: '', color: 'white', cards: [] },
  merge: { 'cards.*.text': { kind: 'text' } },
}

const pageFor = (url) => `<!doctype html><script type="module">
  import { createShared } from '/shared.js'
  import * as background from '/background.js'
  const query = new URLSearchParams(location.search)
  const told = []
  const onRejected = ({ code }, { dropped }) => told.push([code, dropped])
  const options = { room: query.get('room') ?? 'board', channel: { url: '${url}' } }
  if (!query.has('unhandled')) options.onRejected = onRejected
  const board = createShared({ ...${JSON.stringify(shared)}, ...options })
  Object.assign(globalThis, { background, board, told })
</script>`

/**
 * `session.user` is who is logged in at the browser: Bob has no access. `carol` is a document on
 * another device. `page` is Ann's, and has the title "Plan" in its cached copy.
 */
export const setUp = async (t, context) => {
  let url
  const origin = await serve(t, packageDir, {
    '/': () => pageFor(url),
    '/blank.html': '<!doctype html>',
  })
  const session = { user: 'ann' }
  const server = await appServer(t, {
    methods: undefined,
    reduce: undefined,
    shared,
    allowOrigins: [origin],
    authorize: ({ headers }) => {
      const sub = headers['x-user'] ?? session.user
      return sub && { sub, name: sub, role: sub === 'bob' ? undefined : 'write' }
    },
  })
  const site = siteOf(await server.listen(0, '127.0.0.1'))
  const connection = await startConnection(t, site)
  url = `${connection.origin}/conflux`
  const channel = { url: `${site}/conflux`, WebSocket, headers: { 'x-user': 'carol' } }
  const carol = createShared({ ...shared, conflux, room: 'board', channel })
  t.after(carol.close)
  await carol.ready()
  carol.set({ title: 'Plan', color: 'red', cards: [{ id: 'a', text: 'Buy' }] })
  await carol.settled()

  context ??= await openContext(t, browser)
  const open = async (query = '') => {
    const page = await openPage(context, `${origin}/${query}`)
    await page.waitForFunction('globalThis.board?.node !== undefined')
    return page
  }
  const page = await open()
  await page.waitForFunction("board.get().title === 'Plan'")
  await hasCachedCopy(page)
  const goOffline = async () => {
    connection.set('down')
    await page.waitForFunction('!board.status().connected')
  }
  const saved = async () => (await server.read('board')).state
  return { origin, session, connection, carol, page, open, goOffline, saved }
}

/** Runs a script in a page, and waits until its edits are stored. */
export const edit = async (page, source) => {
  await page.evaluate(`void (${source})`)
  await page.evaluate("board.node[Symbol.for('conflux.context')].journals.stored()")
}

export const SETTLED = 'board.ready().then(() => board.settled())'
