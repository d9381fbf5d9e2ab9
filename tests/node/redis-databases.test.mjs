// Clusters on different databases of one real Redis server.
import assert from 'node:assert/strict'
import { describe, it } from 'node:test'
import { createClient } from 'redis'
import { needs } from '../needs.mjs'
import { startRedis } from './servers.mjs'
import { closeAll, freePort, imported as conflux, methods, reduce } from './support.mjs'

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
  const start = (database, id) => {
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

const assertSeparate = async ({ start, errors }) => {
  const clusters = []
  for (const database of [0, 1, 2]) {
    clusters.push(IDS.map((id) => start(database, id)))
    await clusters[database][0].perform('append', [`on ${database}`])
  }
  for (const [database, nodes] of clusters.entries()) await assertStates(nodes, [`on ${database}`])
  assert.deepEqual(errors, [])
}

describe('Redis databases', { timeout: 300_000, skip: needs('redis') }, () => {
  it('separate clusters of the same name', async (t) => assertSeparate(await setUp(t)))

  it('separate them where CLIENT LIST is forbidden, whoever else subscribes', async (t) => {
    const server = await setUp(t)
    await server.admin.aclSetUser('default', ['-@dangerous'])
    await assert.rejects(server.admin.clientList(), /NOPERM/)
    await server.admin.subscribe('conflux:app', () => {})
    await assertSeparate(server)
  })
})
