// Starts the relay, logs users in, signs their tokens and serves the page. For a public site, see
// docs/production.md.
import { spawn } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { signToken } from 'conflux-wasm/server'
import cookieSession from 'cookie-session'
import express from 'express'
import { createServer, preview } from 'vite'

// Replace these demo users with your own login. Each password is the user's id.
const users = new Map([
  ['ann', { name: 'Ann', color: '#d9480f', role: 'write' }],
  ['ben', { name: 'Ben', color: '#1971c2', role: 'write' }],
  ['carl', { name: 'Carl', color: '#2b8a3e', role: 'read' }],
])

mkdirSync('data', { recursive: true })
const [key, secret] = ['data/relay.key', 'data/session.key'].map((file) => {
  if (!existsSync(file)) writeFileSync(file, randomBytes(32).toString('hex'), { mode: 0o600 })
  return readFileSync(file, 'utf8')
})

const relay = spawn(
  process.env.CONFLUX_RELAY ?? 'conflux-relay',
  ['--port', '0', '--data', 'data', '--auth-key', 'data/relay.key'],
  { stdio: ['ignore', 'pipe', 'inherit'] },
)
relay.on('error', () =>
  console.error(
    'This example needs the relay. In a clone of the repository: cargo install --path relay',
  ),
)
relay.on('close', (code) => process.exit(code ?? 1))
process.on('exit', () => relay.kill())
const [target] = /ws:\/\/[^/]+/.exec(await once(relay.stdout, 'data'))

const api = express().use('/api', cookieSession({ secret, sameSite: 'strict' }), express.json())
api.post('/api/login', ({ body: { user, password } = {}, session }, response) => {
  if (!users.has(user) || password !== user)
    return response.status(403).send('Wrong name or password')
  session.user = user
  response.json({ user, ...users.get(user) })
})
api.post('/api/logout', (request, response) => {
  request.session = null
  response.end()
})
api.post('/api/token', ({ session: { user } }, response) => {
  if (!users.has(user)) return response.sendStatus(401)
  const { name, role } = users.get(user)
  response.type('text').send(signToken({ key, room: 'board', sub: user, name, role }))
})

const mount = ({ middlewares }) => void middlewares.use(api)
const options = {
  host: '127.0.0.1',
  port: Number(process.env.PORT ?? 5173),
  proxy: { '/ws': { target, ws: true } },
}
const config = {
  server: options,
  preview: options,
  plugins: [{ name: 'api', configureServer: mount, configurePreviewServer: mount }],
}
const server = process.argv.includes('--preview')
  ? await preview(config)
  : await (await createServer(config)).listen()
server.printUrls()
console.log('  Log in as ann, ben or carl (read-only). The password is the name.')
