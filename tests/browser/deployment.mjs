// Pages that are open while their app is deployed again. They and their first server run a given
// build of Conflux, and the deployment brings this one.
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { readFile } from 'node:fs/promises'
import http from 'node:http'
import path from 'node:path'
import { after, it } from 'node:test'
import { pathToFileURL } from 'node:url'
import { packageDir } from '../node/support.mjs'
import { siteOf } from '../relay/app-server.mjs'
import { folderWith, program } from '../relay/support.mjs'
import { closePage, launch, openContext, openPage } from './support.mjs'

const browser = await launch()
after(() => browser.close())

export const CURRENT = { name: 'current', packageDir, relay: program }
const TYPES = { '.js': 'text/javascript', '.wasm': 'application/wasm' }

/** The app's options. Version 2 gives each card `tags`. Pages get this function as source. */
const appOf = (kind, version) => {
  const tag = (card) => ({ ...card, tags: [] })
  const release = version === 2 && { version, migrate: ({ cards }) => ({ cards: cards.map(tag) }) }
  if (kind === 'document') return { initial: { cards: [] }, ...release }
  return {
    methods: { add: (card) => card },
    reduce: (state = { cards: [] }, card) => (card ? { cards: [...state.cards, card] } : state),
    ...release,
    ...(release && { migratePerform: (name, args) => [name, args.map(tag)] }),
  }
}

/** Serves a blank page, and each build under its name. */
const listen = async (t, build, port = 0) => {
  const web = http.createServer(async ({ url }, response) => {
    const [, name, file] = url.split('/')
    const folder = [CURRENT, build].find((it) => it.name === name)?.packageDir
    response.setHeader('content-type', TYPES[path.extname(url)] ?? 'text/html')
    response.end(folder ? await readFile(path.join(folder, file)) : '<!doctype html>')
  })
  await once(web.listen(port, '127.0.0.1'), 'listening')
  t.after(() => web.close().closeAllConnections())
  return web
}

/** Opens a page with the globals `node`, `add(id)`, `cards()`, `rejected` and `leave()`. */
const open = async (context, site, build, kind, version, options) => {
  const page = await openPage(context, site)
  await page.evaluate(`globalThis.app = (${appOf})('${kind}', ${version}); null`)
  await page.evaluate(
    async ([build, kind, { room, ...options }]) => {
      const rejected = []
      const channel = room ? { url: `${location.origin}/conflux`, room } : { name: 'broadcast' }
      if (kind === 'document') {
        const { createShared } = await import(`/${build}/shared.js`)
        const onRejected = ({ code }) => rejected.push(code)
        const where = room ? { room, channel: { url: channel.url } } : { name: 'board' }
        const board = createShared({ ...globalThis.app, ...where, ...options, onRejected })
        await board.ready()
        const add = (id) => board.set('cards', (cards) => [...cards, { id }])
        const [cards, leave] = [() => board.get().cards, () => board.close()]
        Object.assign(globalThis, { node: board.node, add, cards, rejected, leave })
      } else {
        const { default: conflux } = await import(`/${build}/browser.js`)
        const where = room ? { channel } : { channel, cluster: 'board' }
        const node = conflux({ ...globalThis.app, ...where, ...options })
        node.on('rejected', ({ error }) => rejected.push(error.code))
        await node.ready
        const add = (id) => void node.perform('add', [{ id }]).catch(() => {})
        const [cards, leave] = [() => node.getState().cards, () => node.close()]
        Object.assign(globalThis, { node, add, cards, rejected, leave })
      }
    },
    [build.name, kind, options],
  )
  return page
}

export const SETTLED = 'new Promise(setTimeout).then(() => node.settled()).then(() => {})'
const OUTDATED = "node.status().phase === 'outdated' && node.status().pending === 0"
const tagged = (...ids) => ids.map((id) => ({ id, tags: [] }))

/**
 * The page adds a card while its server is down. Returns it with `deploy(version)`, which starts
 * this build's server on the same data, and `next(version)`, which opens a page of this build.
 */
export const stopServer = async (t, build, kind, given) => {
  const [context, data] = [await openContext(t, browser), path.join(folderWith(), 'data')]
  const start = async ({ packageDir, relay }, version, port) => {
    const { createServer } = await import(pathToFileURL(path.join(packageDir, 'server.js')).href)
    const app = appOf(kind, version)
    process.env.CONFLUX_RELAY = relay
    const server = await createServer({
      ...(kind === 'document' ? { shared: app } : app),
      data,
      authorize: () => ({ sub: 'ann', role: 'write' }),
    })
    t.after(() => server.close())
    const web = await listen(t, build, port)
    server.attach(web)
    return { server, web }
  }
  const first = await start(build, 1)
  const [site, { port }] = [siteOf(first.web), first.web.address()]
  const options = { room: 'board', ...given }
  const old = await open(context, site, build, kind, 1, options)
  await old.evaluate(`add('before'); ${SETTLED}`)
  await first.server.close()
  first.web.close().closeAllConnections()
  await old.waitForFunction('!node.status().connected')
  await old.evaluate("add('during')")
  return {
    old,
    deploy: async (version) => (await start(CURRENT, version, port)).server,
    next: (version) => open(context, site, CURRENT, kind, version, options),
  }
}

/** The server restarts with version 2, and the old page is the first to reconnect. */
const restartServer = async (...args) => {
  const { old, deploy, next } = await stopServer(...args)
  const server = await deploy(2)
  await old.waitForFunction(OUTDATED)
  assert.deepEqual((await server.read('board')).state.cards, tagged('before'))
  return { old, server, next }
}

/** Tests a deployment that has a new `version` of the app. */
export const testNewVersion = (build) => {
  for (const kind of ['document', 'reducer']) {
    it(`a page gets OUTDATED for a ${kind} that stores nothing`, async (t) => {
      const { old } = await restartServer(t, build, kind, { storage: 'memory' })
      await old.waitForFunction('rejected.length > 0')
      assert.deepEqual(await old.evaluate('rejected'), ['OUTDATED'])
    })

    it(`a page leaves the offline work of a ${kind} to the next page`, async (t) => {
      const { old, server, next } = await restartServer(t, build, kind, { offline: true })
      assert.deepEqual(await old.evaluate('leave().then(() => rejected)'), [])
      await closePage(old)
      const page = await next(2)
      await page.waitForFunction('cards().length > 1 || rejected.length > 0')
      assert.deepEqual(await page.evaluate(`${SETTLED}.then(() => rejected)`), [])
      assert.deepEqual((await server.read('board')).state.cards, tagged('before', 'during'))
    })

    it(`a page gets OUTDATED for a ${kind} when a newer tab takes over`, async (t) => {
      const [context, site] = [await openContext(t, browser), siteOf(await listen(t, build))]
      const old = await open(context, site, build, kind, 1, {})
      await old.evaluate(`add('before'); ${SETTLED}`)
      await old.evaluate(`{
          const stop = node.on('leader', () => {
            const { id, leaderId } = node.status()
            if (leaderId && leaderId !== id) stop(), add('during')
          })
        }`)
      const page = await open(context, site, CURRENT, kind, 2, {})
      await old.waitForFunction(OUTDATED)
      assert.deepEqual(await page.evaluate('node.read().then(cards)'), tagged('before'))
      await old.waitForFunction('rejected.length > 0')
      assert.deepEqual(await old.evaluate('rejected'), ['OUTDATED'])
    })
  }
}
