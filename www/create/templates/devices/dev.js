// Starts the relay, and Vite with a proxy to it. Options: --host, --port PORT, --open.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { createRequire } from 'node:module'
import { parseArgs } from 'node:util'
import { createServer } from 'vite'

const { host, port, open } = parseArgs({ options: { host: { type: 'boolean' }, port: { type: 'string' }, open: { type: 'boolean' } } }).values

const launcher = createRequire(import.meta.url).resolve('conflux-relay/conflux-relay.mjs')
const relay = spawn(process.execPath, [launcher, '--port', '0'], { stdio: ['ignore', 'pipe', 'inherit'] })
relay.on('exit', (code) => process.exit(code ?? 1))
process.on('exit', () => relay.kill())
// The relay prints its address when it is listening.
const target = String(await once(relay.stdout, 'data')).match(/ws:\/\/[^/]+/)?.[0]

const vite = await createServer({
  server: {
    host,
    open,
    port: port ? Number(port) : undefined,
    proxy: { '/ws': { target, ws: true } },
    // Vite serves this folder, and must not serve or watch the relay's data.
    fs: { deny: ['.env', '.env.*', '*.{crt,pem,key}', '**/.git/**', '**/conflux-data/**'] },
    watch: { ignored: ['**/conflux-data/**'] },
  },
})
await vite.listen()
vite.printUrls()
