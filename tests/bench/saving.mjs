// What it costs to save the state when edits pause, and on closing.
import assert from 'node:assert/strict'
import { setTimeout as sleep } from 'node:timers/promises'
import { pathToFileURL } from 'node:url'
import { call, judgeToken, secured, sign } from '../relay/backend.mjs'
import { app } from '../relay/service.mjs'
import { join, numbers, relay, secret } from '../relay/support.mjs'
import { BUILDS } from './builds.mjs'
import { openProfile } from './profile.mjs'
import { inTurn } from './table.mjs'

export const compares =
  'A Chromium tab opens a stored list, makes ten small edits 1.2 s apart or none, and closes its ' +
  'node. It is alone, in a cluster of tabs or as the judge of a room. Written bytes are those given ' +
  'to IndexedDB, uploads go over loopback, and CPU time is that of the whole browser, including the ' +
  'opening. For the shutdown, a `serveRooms` service closes right after an edit in each of its 1,000 ' +
  'rooms of 10 KB. Their users have left, and the relay stores in SQLite.'

const SIZES = { '10 KB': 10_000, '9 MB': 9_000_000 }
const REFERENCE = BUILDS[1]?.name
let documents = 0

/** Returns the costs of one visit, each with its name and unit. */
const visit = async ({ profile, server }, edits, ...document) => {
  const tab = await profile.open('saving')
  await profile.quiet()
  const uploaded = () => server.metric('received_bytes_total')
  const before = { cpu: await profile.cpuSeconds(), uploaded: await uploaded() }
  await tab.open(...document)
  for (const at of numbers(1, edits)) await tab.edit(at).then(() => sleep(1_200))
  await tab.close()
  const costs = [
    ['CPU time', 'ms', 1000 * ((await profile.cpuSeconds()) - before.cpu)],
    ['written', 'KB', (await tab.bytesWritten()) / 1000],
    ['uploaded', 'KB', ((await uploaded()) - before.uploaded) / 1000],
  ]
  await profile.closeTabs()
  return costs
}

const measureVisits = async (results, setting, build, kind, size) => {
  const name = `saving-${++documents}`
  const where = {
    tabs: { cluster: name, channel: { name: 'broadcast' } },
    room: { channel: { name: 'websocket', url: setting.server.url, room: name } },
  }[kind]
  const document = [build.path, where, SIZES[size]]
  await visit(setting, 2, ...document)
  for (const edits of [0, 10]) {
    for (const [cost, unit, value] of await visit(setting, edits, ...document)) {
      const what = `${kind}, ${size}, ${edits} edits: ${cost}`
      if (kind === 'room' || cost !== 'uploaded')
        results.add(what, build.name, unit, value, REFERENCE)
    }
  }
}

const measureShutdown = async (t, results, build) => {
  const { serveRooms } = await import(pathToFileURL(`${build.folder}/server.js`).href)
  const server = await secured(t, ['--max-rooms', '5000', '--max-connections', '5000'])
  const nodes = []
  const onOpen = ({ node }) => void nodes.push(node)
  const service = serveRooms({ ...app, url: server.url, key: secret, idleTimeout: 600_000, onOpen })
  await service.ready
  const rooms = numbers(1, 1_000).map((n) => `doc-${n}`)
  const queue = rooms.values()
  const create = async () => {
    for (const room of queue) {
      const user = join(t, server, { room, token: sign({ room }) })
      await user.perform('append', [numbers(1_001, 3_000)])
      await user.close()
    }
  }
  await Promise.all(numbers(1, 10).map(create))
  assert.equal(service.rooms.length, rooms.length)
  await Promise.all(nodes.map((node) => node.perform('append', [1])))
  const begin = performance.now()
  await service.close()
  const seconds = (performance.now() - begin) / 1000
  results.add('shutdown with 1,000 open rooms', build.name, 's', seconds, REFERENCE)
  for (const room of build === BUILDS[0] ? rooms : []) {
    const { body } = await call(server, 'GET /api/rooms/{room}', {
      room,
      token: judgeToken(),
      query: { latest: true },
    })
    assert.equal(body.actions.length, 0, `${room} was not saved`)
  }
  await server.stop()
}

export default async ({ results, rounds, quick }) => {
  const stops = []
  const t = { after: (stop) => stops.unshift(stop) }
  try {
    const profile = await openProfile()
    t.after(() => profile.close())
    const setting = { profile, server: await relay(t, ['--allow-origin', profile.origin]) }
    for (const round of rounds(quick ? 1 : 2)) {
      const builds = inTurn(BUILDS, round)
      for (const kind of ['room', 'tabs']) {
        for (const size of Object.keys(SIZES))
          for (const build of builds) await measureVisits(results, setting, build, kind, size)
      }
      for (const build of builds) await measureShutdown(t, results, build)
    }
  } finally {
    for (const stop of stops) await stop()
  }
}
