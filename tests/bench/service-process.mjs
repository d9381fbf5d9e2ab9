// A server of the `services` benchmark, in its own process: `conflux URL KEY` or
// `hocuspocus DATABASE PORT`.
import { createRequire } from 'node:module'
import pg from 'pg'
import { app, serveRooms } from '../relay/service.mjs'

const [kind, ...args] = process.argv.slice(2)

/** Each starts a server, and returns a function that counts its open rooms. */
const servers = {
  async conflux(url, key) {
    const service = serveRooms({ ...app, url, key, idleTimeout: 100 })
    await service.ready
    return () => service.rooms.length
  },
  async hocuspocus(connectionString, port) {
    const require = createRequire(`${process.env.CONFLUX_COMPETITORS}/`)
    const [{ Server }, { Database }] = [
      require('@hocuspocus/server'),
      require('@hocuspocus/extension-database'),
    ]
    const pool = new pg.Pool({ connectionString })
    const database = new Database({
      fetch: async ({ documentName }) =>
        (await pool.query('SELECT data FROM documents WHERE name = $1', [documentName])).rows[0]
          .data,
      store: ({ documentName, state }) =>
        pool.query('UPDATE documents SET data = $2 WHERE name = $1', [documentName, state]),
    })
    const server = new Server({ extensions: [database], quiet: true, stopOnSignals: false })
    // Its own `listen` ignores the address.
    await new Promise((resolve) => server.httpServer.listen(Number(port), '127.0.0.1', resolve))
    return () => server.hocuspocus.getDocumentsCount()
  },
}

const countRooms = await servers[kind](...args)
process.on('message', (request) => {
  if (request === 'memory') globalThis.gc()
  const { heapUsed, external, rss } = process.memoryUsage()
  process.send({ rooms: countRooms(), heap: heapUsed + external, rss })
})
process.on('disconnect', () => process.exit())
process.send('ready')
