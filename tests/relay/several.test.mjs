// Several relays: their bus, their readiness, and a load balancer in front of them.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { needs } from '../needs.mjs'
import { freePort } from '../node/support.mjs'
import { certificate, nginx, postgres, redis, redisCluster } from './servers.mjs'
import { eventually, join, relay, visit } from './support.mjs'

const BUS_UP = 'dependency_up{dependency="bus"}'

it('relays that share a database', { skip: needs('postgres', 'openssl') }, async (t) => {
  const server = await postgres(t)
  const test = (name, options, body) =>
    t.test(name, options, async (t) => {
      const db = await server.database()
      await body(
        t,
        (bus, env) => relay(t, [], { env: { CONFLUX_DATABASE: db.url, CONFLUX_BUS: bus, ...env } }),
        db,
      )
    })
  const shareRoom = async (t, one, other) => {
    await join(t, one).perform('append', [1])
    assert.deepEqual(await visit(t, other, [2]), [1, 2])
  }

  await test(
    'meet on different nodes of a Redis Cluster',
    { skip: needs('redis') },
    async (t, start) => {
      const nodes = await redisCluster(t)
      await shareRoom(t, await start(nodes[0].url), await start(`${nodes[1].url}\n`))
    },
  )

  await test('meet over TLS', { skip: needs('redis') }, async (t, start) => {
    const [{ key, crt }, port] = [await certificate(), await freePort()]
    const bus = await redis(t, [
      '--tls-port',
      port,
      '--tls-cert-file',
      crt,
      '--tls-key-file',
      key,
      '--tls-auth-clients',
      'no',
    ])
    await shareRoom(
      t,
      await start(bus.url),
      await start(`rediss://localhost:${port}`, { SSL_CERT_FILE: crt }),
    )
  })

  await test(
    'are not ready while the bus refuses them, and log the reason once',
    { skip: needs('redis') },
    async (t, start) => {
      const bus = await redis(t)
      await bus.cli(
        'ACL',
        'SETUSER',
        'relay',
        'on',
        '>right',
        '+publish',
        '+subscribe',
        'resetchannels',
      )
      const relays = [
        await start(bus.url.replace('//', '//relay:hunter2@')),
        await start(bus.url.replace('//', '//relay:right@')),
      ]
      await eventually(
        async () => /total_connections_received:(\d+)/.exec(await bus.cli('INFO'))[1] > 40,
      )
      for (const each of relays) {
        assert.deepEqual(
          [await each.status('/readyz'), await each.status('/healthz'), await each.metric(BUS_UP)],
          [503, 200, 0],
        )
        assert.equal(
          each.log.match(/cannot use the bus.*(password|permission)/gi)?.length,
          1,
          each.log,
        )
        assert.ok(!each.log.includes('hunter2'))
      }
      await bus.cli('ACL', 'SETUSER', 'relay', '>hunter2', '&conflux:*')
      for (const each of relays)
        await eventually(async () => (await each.status('/readyz')) === 200)
      await shareRoom(t, ...relays)
    },
  )

  await test(
    'stay ready when all of them lose the bus, but not when only one does',
    { skip: needs('redis') },
    async (t, start, db) => {
      const [bus, gone] = [await redis(t), await redis(t)]
      await gone.stop()
      const [good, lost] = [await start(bus.url), await start(gone.url)]
      const reported = () => db.sql("SELECT value FROM conflux_about WHERE what LIKE 'bus %'")
      const first = await eventually(reported)
      await eventually(async () => (await reported()) > first)
      assert.deepEqual([await good.status('/readyz'), await lost.status('/readyz')], [200, 503])
      await bus.stop()
      await eventually(async () => {
        assert.equal(await good.status('/readyz'), 200)
        return (await lost.status('/readyz')) === 200
      })
      assert.equal(await good.metric(BUS_UP), 0)
      assert.deepEqual(await visit(t, good, [1]), [1])
      await redis(t, [], bus.port)
      await eventually(
        async () => (await good.metric(BUS_UP)) === 1 && (await lost.status('/readyz')) === 503,
      )
    },
  )

  await test(
    'gather the nodes of a fixed cluster on one relay, and report the wrong one',
    { skip: needs('nginx') },
    async (t, start) => {
      const [relays, port] = [[await start(), await start()], await freePort()]
      await nginx(
        t,
        `
      upstream relays { ${relays.map(({ address }) => `server ${address};`).join(' ')} }
      server {
        listen 127.0.0.1:${port};
        location / { proxy_pass http://relays; proxy_http_version 1.1; proxy_set_header Upgrade $http_upgrade; proxy_set_header Connection upgrade; }
      }`,
      )
      const nodes = ['a', 'b', 'c'].map((id) =>
        join(t, { url: `ws://127.0.0.1:${port}/ws` }, {}, { id, clusterSize: 3 }),
      )
      const error = await new Promise((resolve) =>
        nodes.forEach((node) => node.on('error', resolve)),
      )
      assert.match(error.message, /another relay hosts this cluster/)
      await Promise.all(nodes.map((node) => node.perform('append', [1])))
      await relays[(await relays[0].metric('closed_total{code="4421"}')) ? 1 : 0].stop()
      await nodes[0].perform('append', [2])
      assert.deepEqual(nodes[0].getState(), [1, 1, 1, 2])
    },
  )
})
