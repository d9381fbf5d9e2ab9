// The nginx configurations of docs/relay.md, with TLS.
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import https from 'node:https'
import { text } from 'node:stream/consumers'
import { it } from 'node:test'
import WebSocket from 'ws'
import { needs } from '../needs.mjs'
import { freePort, snippets } from '../node/support.mjs'
import { certificate, nginx } from './servers.mjs'
import { folderWith, join, relay } from './support.mjs'

const [atRoot, underPath] = await snippets('docs/relay.md', 'nginx')

for (const [prefix, { code }] of [
  ['', atRoot],
  ['/board', underPath],
]) {
  it(
    `works behind nginx at ${prefix}/`,
    { skip: needs('nginx', 'openssl'), timeout: 120_000 },
    async (t) => {
      const args = [
        '--memory',
        '--static-dir',
        '.',
        '--max-per-address',
        '1',
        '--proxy',
        '10.0.0.0/16, 192.0.2.0/24',
      ]
      const [server, port, { key, crt }] = [
        await relay(t, args, { cwd: folderWith({ 'app/index.html': '' }) }),
        await freePort(),
        await certificate(),
      ]
      await nginx(
        t,
        code
          .replace('443', `127.0.0.1:${port}`)
          .replace('127.0.0.1:8080', server.address)
          .replace(/\S+\.crt/, crt)
          .replace(/\S+\.key/, key),
      )
      const tls = { ca: readFileSync(crt), servername: 'localhost' }
      const request = async (path, body) => {
        const options = {
          ...tls,
          host: '127.0.0.1',
          port,
          path: prefix + path,
          method: body ? 'POST' : 'GET',
          agent: false,
        }
        return (await once(https.request(options).end(body), 'response'))[0]
      }
      /** A user whose request has passed a CDN, which has set this header. */
      const user = (forwarded) => {
        class Forwarded extends WebSocket {
          constructor(url) {
            super(url, { ...tls, headers: { 'x-forwarded-for': forwarded } })
          }
        }
        return join(
          t,
          { url: `wss://127.0.0.1:${port}${prefix}/ws` },
          { room: 'team/a b', WebSocket: Forwarded },
        )
      }
      await user('198.51.100.1, 192.0.2.7').perform('append', [1])
      await user('198.51.100.2, 192.0.2.7').perform('append', [2])
      const forged = user('198.51.100.3, 198.51.100.1, 192.0.2.8')
      assert.match(
        (await new Promise((resolve) => forged.on('error', resolve))).message,
        /your address has 1 connections/,
      )

      const room = `/api/rooms/${encodeURIComponent('team/a b')}`
      const events = await request(`${room}/actions`)
      assert.equal(
        await text(
          await request(`${room}/perform`, `{"method": "append", "args": [3]}${' '.repeat(2e6)}`),
        ),
        '{"action":3}',
      )
      let received = ''
      for await (const data of events) if ((received += data).includes('"action":3')) break
      assert.match(received, /"action":3/)

      for (const path of ['/metrics', '/metrics?x', '//metrics', '/%6detrics', '/x/../metrics'])
        assert.equal((await request(path)).resume().statusCode, 403, path)
      assert.match(
        (await request('/app')).resume().headers.location,
        new RegExp(`(^|:${port})${prefix}/app/$`),
      )
    },
  )
}
