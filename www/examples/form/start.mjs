// Starts the relay, and Vite, which passes the page's WebSockets on to the relay.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import vue from '@vitejs/plugin-vue'
import { createServer } from 'vite'

const relay = spawn(process.env.CONFLUX_RELAY ?? 'conflux-relay', ['--port', '0'], {
  stdio: ['ignore', 'pipe', 'inherit'],
})
relay.on('error', () => {
  console.error(
    'This example needs the relay. In a clone of the repository: cargo install --path relay',
  )
  process.exit(1)
})
relay.on('exit', (code) => process.exit(code ?? 1))
const [line] = await once(relay.stdout, 'data')
const [, port] = /ws:\/\/[^/]+:(\d+)/.exec(line)

const server = await createServer({
  configFile: false,
  plugins: [vue()],
  // `npm start -- --host` lets other devices in.
  server: {
    host: process.argv.includes('--host'),
    port: Number(process.env.PORT ?? 5173),
    proxy: { '/ws': { target: `ws://127.0.0.1:${port}`, ws: true } },
  },
})
await server.listen()
server.printUrls()
