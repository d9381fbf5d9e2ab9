// A site with a room, whose responses a test can hold back, and pages that record what they show.
import assert from 'node:assert/strict'
import { once } from 'node:events'
import express from 'express'
import { packageDir } from '../node/support.mjs'
import { appServer, siteOf } from '../relay/app-server.mjs'
import { eventually } from '../relay/support.mjs'
import { openContext, openPage } from './support.mjs'

/** Requests wait at a gate until it is opened. */
export const createGate = () => {
  let open
  return Object.assign(new Promise((resolve) => (open = resolve)), { open })
}

export const RULES = `{
  initial: { title: '', cards: [], tags: new Set(), votes: new Map(), likes: 0, tab: 'all' },
  merge: {
    title: { kind: 'text' },
    likes: { kind: 'counter' },
    'cards.*.due': { kind: 'date' },
    tags: { kind: 'set' },
    votes: { kind: 'map' },
  },
  local: { tab: 'all', 'cards.*.isOpen': false },
  methods: {
    put: (changes) => changes,
    add(id) {
      return { cards: [...this.getProvisionalState().cards, { id }] }
    },
  },
}`
export const STORED = {
  title: 'The plan',
  cards: [{ id: 'a', due: new Date(0) }, { id: 'b' }],
  tags: new Set(['red']),
  votes: new Map([[5, 'yes']]),
  likes: 3,
}

/** `seen` has the ids of the cards whenever they change, `logged` all errors and warnings. */
const PAGE = `
  import { createShared } from '/conflux-wasm/shared.js'
  Object.assign(window, { createShared, seen: [], statuses: [], rejected: [], logged: [] })
  for (const level of ['warn', 'error']) console[level] = (...all) => logged.push(all.join(' '))
  window.openBoard = (options) => {
    const onRejected = ({ code }) => rejected.push(code)
    window.options = { room: 'board', onRejected, ...${RULES}, ...options }
    window.board = createShared(window.options)
    const note = (list, value) => value === list.at(-1) || list.push(value)
    board.subscribe(() => {
      note(seen, board.get().cards.map(({ id }) => id).join())
      note(statuses, board.status().access)
    })
    note(seen, '')
    note(statuses, null)
  }`

/**
 * `site.user` is what `authorize` returns. `site.hold(name)` holds back the engine's `script`, the
 * `wasm` file or the `token`, and returns a function that releases it. `/app.js` is `site.app`.
 * With `isMounted`, `authorize` gets Express's request.
 */
export const startSite = async (t, browser, { isMounted, ...options } = {}) => {
  const gates = {}
  const site = {
    user: { sub: 'ann', role: 'write' },
    authorized: 0,
    requests: [],
    sockets: [],
    hold: (name) => (gates[name] = createGate()).open,
    count: (pattern) => site.requests.filter((url) => pattern.test(url)).length,
  }
  const server = await appServer(t, {
    methods: undefined,
    reduce: undefined,
    shared: new Function(`return ${RULES}`)(),
    seed: () => STORED,
    async authorize() {
      const { user } = site
      site.authorized++
      await gates.token
      return user
    },
    ...options,
  })
  const web = express()
    .use(isMounted ? server.express() : (_, __, next) => next())
    .get(/\/(sharedengine|offline)\.js$/, async (_, __, next) => next(await gates.script))
    .get(/\.wasm$/, async (_, __, next) => next(await gates.wasm))
    .use('/conflux-wasm', express.static(packageDir))
    .get('/page.js', (_, response) => response.type('js').send(PAGE))
    .get('/app.js', (_, response) => response.type('js').send(site.app))
    .get('/', (_, response) => response.send('<!doctype html><body>'))
    .listen(0, '127.0.0.1')
  server.attach(web)
  const { emit } = web
  web.emit = (event, request, ...rest) => {
    if (event === 'request') site.requests.push(request.url)
    if (event === 'upgrade') site.sockets.push(rest[0])
    return emit.call(web, event, request, ...rest)
  }
  await once(web, 'listening')
  const context = await openContext(t, browser)
  // Any route disables the cache, which would let a second page bypass a gate or wait for the first.
  await context.route('**/nothing', () => {})
  t.after(() => web.close().closeAllConnections())

  /** Opens a page. `options` is the source of an object. */
  const visit = async (options = '{}', { before = '' } = {}) => {
    const page = await openPage(context, siteOf(web))
    await page.evaluate(`import('/page.js').then(async () => { ${before}; openBoard(${options}) })`)
    return page
  }
  /** Waits until a page has the whole response to its first token request. */
  const hasToken = (page) =>
    eventually(() =>
      page.evaluate(() =>
        performance.getEntriesByType('resource').some(({ name }) => name.includes('/token')),
      ),
    )
  const revoke = async (sub) => {
    const body = JSON.stringify({ sub, room: 'board' })
    assert.ok((await server.fetch('/api/revocations', { method: 'POST', body })).ok)
  }
  return Object.assign(site, { server, context, web, visit, hasToken, revoke })
}
