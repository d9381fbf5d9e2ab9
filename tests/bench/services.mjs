// `serveRooms` with many rooms, beside Hocuspocus.
import assert from 'node:assert/strict'
import { fork } from 'node:child_process'
import { once } from 'node:events'
import { createRequire } from 'node:module'
import { setTimeout as sleep } from 'node:timers/promises'
import WebSocket from 'ws'
import { freePort, imported as conflux, reduce } from '../node/support.mjs'
import { secured, sign } from '../relay/backend.mjs'
import { postgres, redis } from '../relay/servers.mjs'
import { eventually, numbers, secret } from '../relay/support.mjs'

export const compares =
  'Two `serveRooms` services and two relays on PostgreSQL and Redis, beside one Hocuspocus 4 server on the same PostgreSQL. Each has ' +
  '10,000 small rooms; 1,000 of them have a user, and receive 100 changes per second in total. Opening a room includes the connection. ' +
  'Conflux verifies a token and stores a change before acknowledging it; Hocuspocus runs without authentication and stores changes later. ' +
  'Heap includes WebAssembly memory. After a service is killed, every user performs at once, and each room is checked for lost or repeated actions.'

const OWN = 'conflux-wasm'
const PEER = 'Hocuspocus'

const require = createRequire(`${process.env.CONFLUX_COMPETITORS}/`)
const [Y, { HocuspocusProvider }] = [require('yjs'), require('@hocuspocus/provider')]
globalThis.WebSocket ??= WebSocket

/** Calls `work` for each item, for 25 at a time. */
const inParallel = async (items, work) => {
  const [queue, results] = [items.entries(), []]
  await Promise.all(
    numbers(1, 25).map(async () => {
      for (const [i, item] of queue) results[i] = await work(item)
    }),
  )
  return results
}

const startServer = async (...args) => {
  const child = fork(new URL('service-process.mjs', import.meta.url), args, {
    execArgv: ['--expose-gc'],
  })
  await once(child, 'message')
  const ask = async (request) => {
    child.send(request)
    return (await once(child, 'message'))[0]
  }
  return { ask, kill: () => child.kill('SIGKILL') && once(child, 'exit') }
}

/** The total memory of these servers in KB, once they have this many rooms. */
const memory = async (servers, rooms) => {
  const total = (answers, field) => answers.reduce((sum, answer) => sum + answer[field], 0)
  const ask = (request) => Promise.all(servers.map((server) => server.ask(request)))
  await eventually(async () => total(await ask('rooms'), 'rooms') === rooms)
  const answers = await ask('memory')
  return { heap: total(answers, 'heap') / 1000, rss: total(answers, 'rss') / 1000 }
}

/**
 * A user's `change` appends the next number to the room's list. `close` checks that the list has
 * each once.
 */
const confluxUsers = (relays) => {
  const sent = new Map()
  return (n) => {
    const room = `doc-${n}`
    const node = conflux({
      channel: { name: 'websocket', url: relays[n % 2].url, room, token: sign({ room }) },
      methods: {},
      reduce,
    })
    return {
      ready: node.ready,
      change: () => node.perform('append', [sent.set(n, (sent.get(n) ?? 0) + 1).get(n)]),
      async close() {
        // The relay confirms `ready` with a query of its own, which a change can overtake.
        await node.ready
        await node.settled()
        assert.deepEqual(node.getState(), numbers(1, sent.get(n)), room)
        await node.close()
      },
    }
  }
}

const hocuspocusUsers = (port) => (n) => {
  const provider = new HocuspocusProvider({
    url: `ws://127.0.0.1:${port}`,
    name: `doc-${n}`,
    awareness: null,
  })
  const ready = new Promise((resolve) => provider.on('synced', resolve))
  let acknowledge
  provider.on(
    'unsyncedChanges',
    ({ number }) => number === 0 && provider.isSynced && acknowledge?.(),
  )
  return {
    ready,
    change: () =>
      ready.then(
        () =>
          new Promise((resolve) => {
            acknowledge = resolve
            provider.document.getArray().push([1])
          }),
      ),
    close: () => provider.destroy(),
  }
}

const createDocuments = async (database, count) => {
  const document = new Y.Doc()
  document.getArray().push([1])
  const hex = Buffer.from(Y.encodeStateAsUpdate(document)).toString('hex')
  await database.sql(
    'CREATE TABLE documents (name text PRIMARY KEY, data bytea)',
    `INSERT INTO documents SELECT 'doc-' || n, '\\x${hex}' FROM generate_series(1, ${count}) n`,
  )
}

/**
 * Opens the active rooms, and measures memory and opening other rooms while they are in use.
 * Returns their users.
 */
const measure = async (results, who, { servers, user }, active, sleeping) => {
  const before = await memory(servers, 0)
  const users = await inParallel(active, async (n) => {
    const one = user(n)
    await one.change()
    return one
  })
  const after = await memory(servers, active.length)
  for (const [field, name] of [
    ['heap', 'heap'],
    ['rss', 'resident memory'],
  ]) {
    results.add(
      `${name} per active room`,
      who,
      'KB',
      (after[field] - before[field]) / active.length,
      PEER,
    )
  }
  let turn = 0
  const load = setInterval(() => users[turn++ % users.length].change(), 10)
  for (const n of sleeping) {
    const begin = performance.now()
    const one = user(n)
    const shown = one.ready.then(() => performance.now())
    await one.change()
    results.add(
      'sleeping room, first change acknowledged',
      who,
      'ms',
      performance.now() - begin,
      PEER,
    )
    results.add('sleeping room, state shown', who, 'ms', (await shown) - begin, PEER)
    await one.close()
    await sleep(20)
  }
  clearInterval(load)
  return users
}

const run = async (t, { results, rounds, quick }) => {
  const [total, active, samples] = quick ? [1_000, 100, 30] : [10_000, 1_000, 100]
  const server = await postgres(t)
  const [database, documents, port] = [
    await server.database(),
    await server.database(),
    await freePort(),
  ]
  const args = [
    '--database',
    database.url,
    '--bus',
    (await redis(t)).url,
    '--max-rooms',
    '5000',
    '--max-connections',
    '5000',
  ]
  const relays = [await secured(t, args), await secured(t, args)]
  const startServices = () =>
    Promise.all(relays.map(({ url }) => startServer('conflux', url, secret)))
  const user = confluxUsers(relays)
  const visit = async (n) => {
    const one = user(n)
    await one.change()
    await one.close()
  }
  await createDocuments(documents, total)

  // The first rooms warm up the services, so that compiled code is not counted as kept memory.
  const creators = await startServices()
  await inParallel(numbers(1, total / 2), visit)
  const warm = await memory(creators, 0)
  await inParallel(numbers(total / 2 + 1, total), visit)
  results.add(
    'heap kept per idle room',
    OWN,
    'KB',
    ((await memory(creators, 0)).heap - warm.heap) / (total / 2),
  )
  await Promise.all(creators.map((service) => service.kill()))

  for (const round of rounds(3)) {
    const first = round * (active + samples)
    const rooms = [
      numbers(first + 1, first + active),
      numbers(first + active + 1, first + active + samples),
    ]
    const peer = await startServer('hocuspocus', documents.url, port)
    for (const one of await measure(
      results,
      PEER,
      { servers: [peer], user: hocuspocusUsers(port) },
      ...rooms,
    ))
      one.close()
    await peer.kill()

    const servers = await startServices()
    const users = await measure(results, OWN, { servers, user }, ...rooms)
    await servers[0].kill()
    const begin = performance.now()
    await Promise.all(users.map((one) => one.change()))
    results.add(
      'a service is killed, until all rooms work',
      OWN,
      's',
      (performance.now() - begin) / 1000,
    )
    await inParallel(users, (one) => one.close())
    await servers[1].kill()
  }
}

export default async (contest) => {
  const stops = []
  try {
    await run({ after: (stop) => stops.unshift(stop) }, contest)
  } finally {
    for (const stop of stops) await stop()
  }
}
