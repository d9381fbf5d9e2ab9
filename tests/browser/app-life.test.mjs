// The releases of ../app-life.mjs, in which a page leaves edits unsent before each deployment.
/* global app, page, reports, states, zustand */
import assert from 'node:assert/strict'
import path from 'node:path'
import { after, it } from 'node:test'
import { buildSync } from 'esbuild'
import { SEEDS, appOf, liveThroughReleases } from '../app-life.mjs'
import { packageDir } from '../node/support.mjs'
import { appServer, entry } from '../relay/app-server.mjs'
import { folderWith } from '../relay/support.mjs'
import { serve } from './static.mjs'
import { closePage, eventually, launch, openContext, openPage, unlocked } from './support.mjs'

const browser = await launch()
after(() => browser.close())
const { sharedOptions } = await entry('redux.js')
const [{ text: library }] = buildSync({
  stdin: { contents: "export * from 'zustand/vanilla'", resolveDir: import.meta.dirname },
  bundle: true,
  globalName: 'zustand',
  write: false,
}).outputFiles

/**
 * The options that a page and its server share. `migrate` gives each item a random stamp, which only
 * the room's own migration may choose.
 */
const rulesOf = (kind, { version, migrate }) => ({
  version,
  migrate(stored, from) {
    const { items, migrations } = migrate({ items: [], migrations: [], ...stored }, from)
    return { items: items.map((item) => ({ ...item, stamp: Math.random() })), migrations }
  },
  ...(kind !== 'document' && { sync: ['items', 'migrations'] }),
})

/** Runs in the page. */
const startPage = async ({ kind, where, offline }) => {
  Object.assign(globalThis, { reports: [], states: [] })
  console.warn = (text) => reports.push(text)
  const options = {
    ...globalThis.rulesOf(kind, app),
    offline,
    onRejected: ({ message }) => reports.push(message),
  }
  if (kind === 'document') {
    const { createShared } = await import('/shared.js')
    globalThis.page = createShared({ ...options, ...where, initial: app.reduce() })
    await page.loaded()
  } else {
    const [{ conflux }, { shared }] = [await import('/browser.js'), await import('/zustand.js')]
    const channel = { ...where.channel, room: where.room }
    const store = zustand.createStore(shared(() => app.reduce(), { ...options, conflux, channel }))
    const { getState: get, setState: set, subscribe } = store
    globalThis.page = { get, set, subscribe, node: store.conflux.node }
  }
  page.node.on('error', ({ code }) => /RELAY|TOKEN/.test(code) || reports.push(code))
  page.subscribe(() => states.push(page.get()))
}

const stampsOf = ({ items }) => new Map(items.map(({ id, stamp }) => [id, stamp]))

const deployment = async (t, kind, { offline, isInTabs }) => {
  const [origin, context] = [await serve(t, packageDir), await openContext(t, browser)]
  const data = path.join(folderWith(), 'data')
  let [port, reported, stamps] = [0, [], new Map()]
  let server, tab, oldTab

  const deploy = async (build) => {
    const rules = rulesOf(kind, appOf(build))
    server = await appServer(t, {
      methods: undefined,
      reduce: undefined,
      ...(kind === 'document' ? { shared: rules } : sharedOptions(rules)),
      data,
      allowOrigins: [origin],
      authorize: () => ({ sub: 'ann', role: 'write' }),
    })
    port = (await server.listen(port)).address().port
    const { state, version } = await server.read('board')
    assert.equal(version, build.version)
    stamps = stampsOf({ items: [], ...state })
  }
  const edit = (action) => tab.evaluate((it) => page.set((state) => app.reduce(state, it)), action)
  const settle = () => tab.evaluate('page.node.ready.then(() => page.node.settled())')

  return {
    stops: offline ? ['close', 'stay'] : ['close'],
    async start(build) {
      if (!isInTabs) await deploy(build)
      if (oldTab) {
        // It learns of the release, and gets the migrated state, before its user reloads.
        await oldTab.evaluate('page.node.simulate({ isolated: false }), page.node.reconnect()')
        await eventually(oldTab, 'page.node.status().pending === 0')
        await oldTab.evaluate('page.node.close()')
        oldTab = void (await closePage(oldTab))
      }
      tab = await openPage(context, origin)
      await unlocked(tab)
      await tab.addScriptTag({ content: `${library}; window.rulesOf = ${rulesOf}` })
      await tab.evaluate(`void (window.app = (${appOf})(${JSON.stringify(build)}))`)
      // Firefox's driver takes a failed request for a token for an exception.
      const token = await server?.token('board', { sub: 'ann', role: 'write' })
      const channel = { url: `http://127.0.0.1:${port}/conflux`, token }
      const where = isInTabs ? { name: 'board' } : { room: 'board', channel }
      await tab.evaluate(startPage, { kind, where, offline })
    },
    perform: (action) => edit(action).then(settle),
    async read() {
      await settle()
      reported.push(...(await tab.evaluate(() => reports.splice(0))))
      const state = await tab.evaluate(() => page.get())
      for (const [id, stamp] of stampsOf(state))
        if (stamps.has(id)) assert.equal(stamp, stamps.get(id), `the stamp of item ${id}`)
      return { ...state, items: state.items.map(({ stamp: _, ...item }) => item) }
    },
    async leaveUnsent(actions) {
      // A page does this within a second, or when it closes. WebKit's driver closes it abruptly.
      if (server) await tab.evaluate("page.node[Symbol.for('conflux.context')].page.writeCopy()")
      // A single tab needs no connection to commit.
      await tab.evaluate((paused) => page.node.simulate({ isolated: true, paused }), !server)
      await server?.close()
      for (const action of actions) await edit(action)
    },
    async stop(how) {
      if (how === 'stay') oldTab = tab
      else await closePage(tab)
    },
    takeReports: () => reported.splice(0),
    takeStates: () => tab.evaluate(() => states.splice(0)),
  }
}

for (const [kind, options] of [
  ['document', { offline: 'ann' }],
  ['document', {}],
  ['document', { isInTabs: true }],
  ['store', { offline: 'ann' }],
]) {
  for (const seed of SEEDS) {
    it(`unsent edits follow the releases: ${kind}, ${JSON.stringify(options)}, seed ${seed}`, async (t) =>
      liveThroughReleases(seed, await deployment(t, kind, options)))
  }
}
