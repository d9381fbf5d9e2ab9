// For development: starts a relay with a temporary key, and then the server.
import { spawn } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { writeFileSync } from 'node:fs'

const env = process.env
env.PORT ??= '8000'
env.RELAY_KEY = randomBytes(32).toString('hex')
env.SESSION_SECRET = randomBytes(32).toString('hex')
writeFileSync('relay.key', env.RELAY_KEY, { mode: 0o600 })

const page = `http://localhost:${env.PORT}`
const options = [
  '--port',
  '0',
  '--memory',
  '--auth-key',
  'relay.key',
  '--judges',
  'role',
  '--allow-origin',
  page,
]
const relay = spawn(env.CONFLUX_RELAY ?? 'conflux-relay', options, {
  stdio: ['ignore', 'pipe', 'inherit'],
})
relay.on('error', () => {
  console.error(
    'This example needs the relay. In a clone of the repository: cargo install --path relay',
  )
  process.exit(1)
})
relay.on('exit', (code) => process.exit(code ?? 1))
process.on('exit', () => relay.kill())
env.RELAY_URL = /ws:[^)\s]+/.exec(await once(relay.stdout, 'data'))[0]

const { server } = await import('./server.mjs')
if (!server.listening) await once(server, 'listening')
console.log(`Open ${page}/ in two browsers, or in a normal and a private window.`)
