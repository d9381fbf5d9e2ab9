// The database's password leaves the machine only with verified TLS, unless the operator opts out.
import assert from 'node:assert/strict'
import { once } from 'node:events'
import net from 'node:net'
import path from 'node:path'
import { it } from 'node:test'
import { needsUnix } from '../needs.mjs'
import { appServer } from './app-server.mjs'
import { folderWith, program, relay, run } from './support.mjs'

const PASSWORD = 'hunter2'
const ASK_FOR_PASSWORD = Buffer.from('R\0\0\0\x08\0\0\0\x03')
const REFUSAL = /does not support TLS.*sslmode=disable.*sslrootcert.*PGSSLROOTCERT/
/** With `hostaddr`, the name is not looked up. */
const REMOTE = 'host=db.example hostaddr=127.0.0.1'

/** A database without TLS, which hangs up when it has the password. */
const database = async (t, ...where) => {
  const self = { hasPassword: false }
  const server = net.createServer((socket) =>
    socket.on('data', (data) => {
      if (!data.includes(PASSWORD)) return socket.write(data.length === 8 ? 'N' : ASK_FOR_PASSWORD)
      self.hasPassword = true
      socket.end()
    }),
  )
  await once(server.listen(...(where.length > 0 ? where : [0, '127.0.0.1'])), 'listening')
  t.after(() => server.close())
  const { port = 5432 } = server.address()
  return Object.assign(self, { at: (host) => `${host} port=${port} user=a password=${PASSWORD}` })
}

/** Resolves with the error of `room list`. */
const list = (address, PGSSLMODE) =>
  run(program, ['room', 'list', '--database', address], {
    env: { ...process.env, PGSSLMODE },
  }).catch(({ stderr }) => stderr)

for (const [host, mode, isSent] of [
  [REMOTE, undefined, false],
  [REMOTE, '', false],
  [REMOTE, 'verify-full', false],
  [REMOTE, 'disable', true],
  [REMOTE, 'prefer', true],
  [`${REMOTE} sslmode=disable`, 'verify-full', true],
  [`${REMOTE} sslmode = prefer`, undefined, true],
  [`${REMOTE} sslmode= 'verify-full'`, 'disable', false],
  ['host=localhost,db.example hostaddr=127.0.0.1,127.0.0.1', undefined, false],
  ['host=localhost.example hostaddr=127.0.0.1', undefined, false],
  ['host=LocalHost,::1 hostaddr=127.0.0.1,127.0.0.1', undefined, true],
  ['hostaddr=127.0.0.1', undefined, true],
  ['host=127.0.0.1', undefined, true],
  ['host=127.0.0.1', 'require', false],
])
  it(`${isSent ? 'sends' : 'keeps'} the password for ${host}, PGSSLMODE=${mode}`, async (t) => {
    const db = await database(t)
    const error = await list(db.at(host), mode)
    assert.equal(db.hasPassword, isSent, error)
    assert.equal(REFUSAL.test(error), !isSent, error)
  })

it('ignores the mode for a Unix socket, as libpq does', { skip: needsUnix }, async (t) => {
  const folder = folderWith()
  const db = await database(t, path.join(folder, '.s.PGSQL.5432'))
  const error = await list(db.at(`host=${folder}`), 'verify-full')
  assert.ok(db.hasPassword, error)
})

it('names an invalid PGSSLMODE', async (t) => {
  const db = await database(t)
  assert.match(await list(db.at('host=127.0.0.1'), 'yes'), /PGSSLMODE is "yes": use disable/)
  assert.ok(!db.hasPassword)
})

it('has the same rule for a relay and for `createServer`', async (t) => {
  const db = await database(t)
  await assert.rejects(relay(t, ['--database', db.at(REMOTE)]), REFUSAL)
  await assert.rejects(appServer(t, { database: db.at(REMOTE) }), REFUSAL)
  assert.ok(!db.hasPassword)
})
