// The board's server, in a process that can be killed. `roles` is a file, so that they survive that.
import { readFileSync } from 'node:fs'
import { entry } from '../node/documents.mjs'
import { appAfter } from './app.mjs'

const [roles, ...allowOrigins] = process.argv.slice(2)
const { createServer } = await entry('server')
let server

const authorize = ({ headers }, room) => {
  const sub = headers['x-user'] ?? /session=(\w+)/.exec(headers.cookie)?.[1]
  if (!sub) return null
  const role = JSON.parse(readFileSync(roles, 'utf8'))[`${room}/${sub}`] ?? 'write'
  return role === 'none' ? { sub } : { sub, name: sub, role, claims: { history: true } }
}

const commands = {
  /** Closes the running server, if there is one, and starts another. Resolves with its port. */
  async start({ releases, data, port }) {
    await server?.close()
    const shared = appAfter(releases).rules
    // The relay of a killed server needs a moment to exit.
    const waitForData = 60_000
    server = await createServer({
      shared,
      data,
      history: '1d',
      waitForData,
      allowOrigins,
      authorize,
    })
    return (await server.listen(port, '127.0.0.1')).address().port
  },
  async revoke(revocation) {
    const body = JSON.stringify(revocation)
    return (await server.fetch('/api/revocations', { method: 'POST', body })).status
  },
}

process.on('disconnect', () => process.exit())
process.on('message', async ([name, argument]) => process.send(await commands[name](argument)))
