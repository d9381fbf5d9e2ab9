// The releases of ../app-life.mjs with a server, with pages that judge, and in a fixed cluster.
import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { it } from 'node:test'
import { SEEDS, appOf, liveThroughReleases } from '../app-life.mjs'
import { closeAll, imported as conflux } from '../node/support.mjs'
import { entry } from './app-server.mjs'
import { secured, sign } from './backend.mjs'
import { deploy, openPage, processSockets } from './builds.mjs'
import { folderWith, relay } from './support.mjs'

const STOPS = ['close', 'close', 'kill', 'kill while saving']
const folder = () => ({ name: 'file', path: folderWith() })

/** A perform without an action waits for a judge that has the state. */
const read = async (node) => {
  await node.perform('send', [])
  return node.getState()
}

const withServer = async (t, warnings) => {
  const [server, storage] = [await secured(t), folder()]
  let service, page, version
  let oldPages = []
  return {
    stops: STOPS,
    async start(build) {
      service = await deploy(t, server, build)
      // It misses the last actions, so it replays them on its cached copy.
      page = openPage(t, server, build, { storage })
      version = build.version
    },
    async meanwhile({ build, pick, applied, nextId }) {
      for (const old of oldPages) {
        if (old.pending && pick([true, false])) continue
        old.node.simulate({ isolated: false })
        const outcome = await (old.pending ?? old.node.add(nextId()).catch((error) => error))
        old.pending = undefined
        if (old.version === version) assert.ok(outcome.id, outcome)
        else assert.equal(outcome.code, 'OUTDATED')
        if (outcome.id) applied(outcome)
      }
      oldPages = oldPages.filter((old) => old.pending || old.version === version).slice(-2)
      const node = openPage(t, server, build)
      await read(node)
      const isOffline = pick([true, false])
      node.simulate({ isolated: isOffline })
      const pending = isOffline ? node.add(nextId()).catch((error) => error) : undefined
      oldPages.push({ node, version, pending })
      await page.close()
      page = openPage(t, server, build)
    },
    perform: (action) => page.perform('send', [action]),
    read: () => read(page),
    async stop(how) {
      await service.stop(how)
      await page.close()
    },
    takeReports: () => [
      ...service.reports.splice(0).map(({ code }) => code),
      ...page.events.splice(0).filter((code) => code !== 'DIVERGED'),
      ...warnings.splice(0),
    ],
  }
}

const withPages = async (t, warnings) => {
  const [server, devices] = [await relay(t), [folder(), folder()]]
  let page
  return {
    stops: STOPS,
    start: (build) => void (page = openPage(t, server, build, { storage: devices.reverse()[0] })),
    perform: (action) => page.perform('send', [action]),
    read: () => read(page),
    stop: (how) => page.stop(how),
    takeReports: () => [...page.events.splice(0), ...warnings.splice(0)],
  }
}

/** The page computes each change, and each release has other keys in `initial`. */
const withDocument = async (t, warnings) => {
  const [server, storage] = [await secured(t), folder()]
  const { createShared } = await entry('shared.js')
  let service, page, app, sockets
  return {
    stops: STOPS,
    async start(build) {
      app = appOf(build)
      sockets = processSockets()
      const added = Object.fromEntries(build.types.map((type) => [type, []]))
      const shared = { ...app, initial: { ...app.reduce(), ...added } }
      shared.methods = shared.reduce = undefined
      shared.migrate = (stored, from) => ({ ...stored, ...app.migrate(stored, from) })
      const options = {
        shared,
        methods: undefined,
        reduce: undefined,
        migrate: undefined,
        seed: () => app.reduce(),
      }
      service = await deploy(t, server, build, options)
      const token = sign({ room: 'doc-1', role: 'write' })
      const channel = { name: 'websocket', url: server.url, token, WebSocket: sockets.Socket }
      page = createShared({ ...shared, conflux, room: 'doc-1', channel, storage })
      t.after(page.close)
      await page.ready()
    },
    async perform(action) {
      page.set((state) => app.reduce(state, action))
      if (action.type !== 'add') page.set(action.type, (ids) => [...ids, { id: action.id }])
      await page.node.settled()
    },
    async read() {
      const { items, migrations } = page.get()
      return { items, migrations }
    },
    async stop(how) {
      await service.stop(how)
      await sockets.stop(how, page.close)
    },
    // A replay of changes is exact, so nothing excuses another state after a kill.
    takeReports: () => warnings.splice(0).filter((text) => !/were replayed/.test(text)),
  }
}

const inFixedCluster = (t, reports) => {
  const folders = [folder(), folder(), folder()]
  let nodes = []
  t.after(() => closeAll(nodes))
  return {
    stops: ['close', 'close one by one', 'kill'],
    start(build) {
      const channel = { name: 'memory', channel: randomUUID() }
      const cluster = { cluster: 'app', clusterSize: 3, channel }
      nodes = folders.map((storage, i) =>
        conflux({ ...appOf(build), ...cluster, id: `n${i}`, storage }),
      )
      for (const node of nodes) node.on('error', ({ code }) => reports.push(code))
    },
    perform: (action) => nodes[action.id % 3].perform('send', [action]),
    async read() {
      const [state, ...others] = await Promise.all(nodes.map(read))
      assert.deepEqual(others, [state, state])
      return state
    },
    async stop(how) {
      if (how === 'kill') for (const node of nodes) node.simulate({ isolated: true })
      if (how === 'close one by one') for (const node of nodes) await node.close()
      await closeAll(nodes)
    },
    takeReports: () => reports.splice(0),
  }
}

for (const [where, create] of Object.entries({
  withServer,
  withPages,
  withDocument,
  inFixedCluster,
})) {
  for (const seed of SEEDS) {
    it(
      `an app lives through its releases: ${where}, seed ${seed}`,
      { timeout: 120_000 },
      async (t) => {
        const warnings = []
        t.mock.method(console, 'warn', (text) => warnings.push(text))
        await liveThroughReleases(seed, await create(t, warnings))
      },
    )
  }
}
