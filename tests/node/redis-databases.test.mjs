// Clusters on different databases of one real Redis server, also beside released nodes.
import assert from 'node:assert/strict'
import { cp, mkdtemp, rm } from 'node:fs/promises'
import { createRequire } from 'node:module'
import os from 'node:os'
import path from 'node:path'
import { after, describe, it } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import { createClient } from 'redis'
import { needs } from '../needs.mjs'
import { release } from '../releases.mjs'
import { startRedis } from './servers.mjs'
import {
  closeAll,
  freePort,
  imported as current,
  methods,
  packageDir,
  reduce,
  until,
} from './support.mjs'

// This build with the released Redis channel, unless the whole of that release is built.
const copy = await mkdtemp(path.join(os.tmpdir(), 'conflux-released-'))
after(() => rm(copy, { recursive: true }))
await cp(packageDir, copy, { recursive: true })
await cp(
  new URL('../released/1d45822/redis.cjs.txt', import.meta.url),
  path.join(copy, 'redis.cjs'),
)
const released = release('1d45822').conflux ?? createRequire(import.meta.url)(copy)

const IDS = ['a', 'b', 'c']

const setUp = async (t) => {
  const port = await freePort()
  const stop = await startRedis(port)
  const admin = await createClient({ url: `redis://127.0.0.1:${port}` }).connect()
  const [nodes, errors] = [[], []]
  t.after(async () => {
    await closeAll(nodes)
    admin.destroy()
    await stop()
  })
  const start = (conflux, database, id) => {
    const channel = {
      name: 'redis',
      channelName: 'app',
      connectionString: `redis://127.0.0.1:${port}/${database}`,
    }
    const node = conflux({ id, clusterSize: 3, channel, methods, reduce })
    node.on('error', (error) => errors.push(error))
    nodes.push(node)
    return node
  }
  return { start, admin, errors }
}

const assertStates = async (nodes, expected) => {
  await Promise.all(nodes.map((node) => node.read()))
  for (const node of nodes) assert.deepEqual(node.getState(), expected)
}

/**
 * Replaces the nodes one by one. They store nothing, so the state only survives if old and new
 * nodes talk.
 */
const roll = async (nodes, replacement) => {
  await nodes[0].perform('append', ['before'])
  for (const [index, id] of IDS.entries()) {
    await until(
      nodes,
      () =>
        nodes.every(
          (node) => node.status().members.length === 3 && node.status().learners.length === 0,
        ),
      'three voters',
    )
    await nodes[index].perform('append', [id])
    await nodes[index].close()
    nodes[index] = replacement(id)
    await nodes[index].ready
  }
  await assertStates(nodes, ['before', ...IDS])
}

describe('Redis databases', { timeout: 300_000 }, () => {
  for (const [name, conflux] of Object.entries({ current, released })) {
    it(
      `separate staging from a production cluster of ${name} nodes`,
      { skip: needs('redis') },
      async (t) => {
        const { start, errors } = await setUp(t)
        const clusters = []
        for (const [database, build] of [conflux, current, current].entries()) {
          clusters.push(IDS.map((id) => start(build, database, id)))
          await clusters[database][0].perform('append', [`on ${database}`])
        }
        for (const [database, nodes] of clusters.entries())
          await assertStates(nodes, [`on ${database}`])
        assert.deepEqual(errors, [])
      },
    )
  }

  it('allow a rolling upgrade on database 0', { skip: needs('redis') }, async (t) => {
    const { start } = await setUp(t)
    await roll(
      IDS.map((id) => start(released, 0, id)),
      (id) => start(current, 0, id),
    )
  })

  it(
    'allow a rolling upgrade on database 1, which then leaves the names of database 0',
    { skip: needs('redis') },
    async (t) => {
      const { start, admin } = await setUp(t)
      const staging = IDS.map((id) => start(released, 1, id))
      await roll(staging, (id) => start(current, 1, id))
      while ((await admin.pubSubChannels('conflux:app')).length > 0) await sleep(50)
      await assertStates(
        IDS.map((id) => start(current, 0, id)),
        [],
      )
      await assertStates(staging, ['before', ...IDS])
    },
  )

  it(
    'allow a rolling upgrade if CLIENT LIST is forbidden, and the nodes report that they are not separate yet',
    { skip: needs('redis') },
    async (t) => {
      const { start, admin, errors } = await setUp(t)
      await admin.aclSetUser('default', ['-@dangerous'])
      await roll(
        IDS.map((id) => start(released, 1, id)),
        (id) => start(current, 1, id),
      )
      assert.match(
        errors.find(({ code }) => code === 'REDIS').message,
        /NOPERM.*allow its user PUBSUB NUMSUB and CLIENT LIST/,
      )
    },
  )
})
