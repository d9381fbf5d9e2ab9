// The board's server, in a process that can be killed. `roles` is a file, so that they survive that.
import { readFileSync } from 'node:fs'
import { entry } from '../node/documents.mjs'
import { rules } from './board.mjs'

const [data, roles, port] = process.argv.slice(2)
const { createServer } = await entry('server')

const server = await createServer({
  shared: rules,
  data,
  history: '1d',
  // The relay of a killed server needs a moment to exit.
  waitForData: 60_000,
  allowOrigins: process.argv.slice(5),
  authorize({ headers }, room) {
    const sub = headers['x-user']
    const role = JSON.parse(readFileSync(roles, 'utf8'))[`${room}/${sub}`] ?? 'write'
    return role === 'none' ? null : { sub, name: sub, role, claims: { history: true } }
  },
})

process.on('disconnect', () => process.exit())
process.on('message', async (revocation) => {
  const body = JSON.stringify(revocation)
  process.send((await server.fetch('/api/revocations', { method: 'POST', body })).status)
})
process.send((await server.listen(Number(port), '127.0.0.1')).address().port)
