// A TCP load balancer in front of the relays, which can drop its connections.
import { once } from 'node:events'
import net from 'node:net'
import { pipeline } from 'node:stream'

export const startBalancer = async (relays) => {
  const clients = new Set()
  let turn = 0
  const server = net.createServer({ noDelay: true }, (client) => {
    const running = relays.filter(({ port }) => port)
    if (running.length === 0) return client.destroy()
    const upstream = net.connect({
      host: '127.0.0.1',
      port: running[turn++ % running.length].port,
      noDelay: true,
    })
    clients.add(client)
    pipeline(client, upstream, client, () => clients.delete(client))
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return {
    port: server.address().port,
    close: () => server.close(),
    /** Drops every `nth` connection. */
    drop: (nth) => [...clients].forEach((client, index) => index % nth === 0 && client.destroy()),
  }
}
