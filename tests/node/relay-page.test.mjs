// Runs the commands and the settings of docs/relay.md and reference/relay.md as they are written, and the files to which the pages refer.
import assert from 'node:assert/strict'
import { execFile, execSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { cp, mkdir, mkdtemp, readFile, rm, symlink, writeFile } from 'node:fs/promises'
import net from 'node:net'
import os from 'node:os'
import path from 'node:path'
import { after, before, describe, it } from 'node:test'
import { promisify } from 'node:util'
import WebSocket from 'ws'
import { needs, needsUnix } from '../needs.mjs'
import { imported as conflux, freePort, methods, reduce, snippets, startRelay, until } from './support.mjs'

const run = promisify(execFile)
const pages = ['docs/relay.md', 'docs/reference/relay.md']
const text = (await Promise.all(pages.map((page) => readFile(page, 'utf8')))).join('\n')
const all = (await Promise.all(pages.map((page) => snippets(page, 'sh|Caddyfile|nginx')))).flat()
const block = (name) => all.find((one) => one.name === name).code
const program = path.resolve(process.env.CONFLUX_RELAY ?? 'target/debug/conflux-relay')

describe('docs/relay.md and reference/relay.md', () => {
  let folder
  before(async () => {
    folder = await mkdtemp(path.join(os.tmpdir(), 'conflux-relay-page-'))
  })
  after(() => rm(folder, { recursive: true }))

  const join = (url, room = 'board', own = WebSocket) =>
    conflux({ channel: { name: 'websocket', url, room, WebSocket: own }, methods, reduce })
  const errorOf = (node, wanted) =>
    new Promise((resolve) => node.on('error', (error) => error.code === wanted && resolve(error)))

  it('has only code that is run here', () => {
    assert.deepEqual(all.map(({ name }) => name), [
      // Only whoever builds the relay can run this one.
      'Installation',
      // tests/relay/nginx.test.mjs runs the two for nginx.
      'Usage', 'TLS', 'TLS, 2', 'TLS, 3', 'systemd', 'Docker', 'Backups', 'Multiple relays',
    ])
    assert.match(block('Installation'), /^cargo install --locked --path relay\n$/)
  })

  it('names options that the relay has, and all codes with which it closes connections', async () => {
    const helps = await Promise.all([[], ['room', 'export'], ['room', 'import'], ['room', 'delete']].map((command) => run(program, [...command, '--help'])))
    const help = helps.map(({ stdout }) => stdout).join('')
    const ofOthers = ['bench', 'table', 'no-buffer', 'relay', 'locked', 'path', 'git', 'mode', 'now', 'file', 'tag', 'detach', 'restart', 'publish', 'volume', 'mount', 'name', 'help']
    for (const [, name] of text.matchAll(/--([a-z][a-z-]+)/g)) {
      if (!ofOthers.includes(name)) assert.ok(help.includes(`--${name} `) || help.includes(`--${name}\n`), name)
    }
    const source = await readFile('src/room/service/close.rs', 'utf8')
    const codes = (text, pattern) => [...new Set([...text.matchAll(pattern)].map(([, code]) => code))].sort()
    assert.deepEqual(codes(text, /^\| (\d{4})/gm), codes(source.split('#[cfg(test)]')[0], /\((\d{4}), /g))
  })

  it('starts a relay that serves the pages, and lets the pages of the named origin connect', async () => {
    await mkdir(path.join(folder, 'dist'))
    await writeFile(path.join(folder, 'dist/index.html'), 'the app')
    const [name, ...args] = block('Usage').trim().split(' ').map((arg) => (arg === 'dist' ? path.join(folder, arg) : arg))
    assert.equal(name, 'conflux-relay')
    const relay = await startRelay({ args: [...args, '--memory'] })
    assert.equal(await (await fetch(`http://${relay.address}/`)).text(), 'the app')
    const connect = async (origin) => {
      const options = { origin }
      const socket = new WebSocket(`ws://${relay.address}/ws?room=board`, options)
      const closed = once(socket, 'close').then(([code]) => code)
      await once(socket, 'open')
      socket.send(JSON.stringify({ secret: 'x'.repeat(16), flow: true, epoch: 0 }))
      socket.ping()
      const answer = await Promise.race([once(socket, 'pong').then(() => 'in'), closed])
      socket.terminate()
      return answer
    }
    assert.equal(await connect('http://localhost:5173'), 'in')
    assert.equal(await connect('https://example.com'), 4403)
    await relay.stop()
  })

  /** A guest that takes any certificate. */
  class Trusting extends WebSocket {
    constructor(url) {
      super(url, { rejectUnauthorized: false })
    }
  }

  /** A web server with these settings passes guests on, tells the relay their address, and hides the metrics. */
  const passesOn = async (port, command, args, env) => {
    const server = spawn(command, args, { stdio: ['ignore', 'ignore', 'pipe'], env: { ...process.env, ...env } })
    let said = ''
    server.stderr.on('data', (data) => (said += data))
    server.on('exit', (code) => code && console.error(said))
    const isUp = () =>
      new Promise((resolve) => {
        const socket = net.connect(port, '127.0.0.1', () => resolve(true))
        socket.on('error', () => resolve(false)).on('connect', () => socket.destroy())
      })
    while (!(await isUp())) assert.equal(server.exitCode, null, said)
    const first = join(`wss://localhost:${port}/ws`, 'board', Trusting)
    assert.equal(await first.perform('append', ['through TLS']), 'through TLS')
    const second = join(`wss://localhost:${port}/ws`, 'board', Trusting)
    assert.match((await errorOf(second, 'RELAY')).message, /your address has 1 connections/)
    await second.close()
    await first.close()
    const status = async (page) => {
      const { stdout } = await run('curl', ['-sk', '-o', '/dev/null', '-w', '%{http_code}', `https://localhost:${port}${page}`])
      return Number(stdout)
    }
    assert.deepEqual([await status('/healthz'), await status('/metrics')], [200, 403])
    server.kill()
    await once(server, 'exit')
  }

  it('has settings for Caddy', { skip: needs('caddy', 'curl') }, async () => {
    const relay = await startRelay({ args: ['--memory', '--max-per-address', '1'] })
    const port = await freePort()
    const settings = block('TLS').replace('example.org {', `https://localhost:${port} {\n\ttls internal`)
    const file = path.join(folder, 'Caddyfile')
    const options = '{\n\tadmin off\n\tskip_install_trust\n\tauto_https disable_redirects\n\tdefault_bind 127.0.0.1\n}\n'
    await writeFile(file, options + settings.replace('127.0.0.1:8080', relay.address))
    const env = { XDG_DATA_HOME: folder, XDG_CONFIG_HOME: folder }
    await passesOn(port, 'caddy', ['run', '--adapter', 'caddyfile', '--config', file], env)
    await relay.stop()
  })

  it('has a unit that systemd accepts', { skip: needs('systemd-analyze') }, async () => {
    const [, installed] = /(\S+\.service) /.exec(block('systemd'))
    const unit = (await readFile(installed, 'utf8')).replace('/usr/local/bin/conflux-relay', program)
    const file = path.join(folder, 'conflux-relay.service')
    assert.match(unit, /^ExecStart=.* --auth-key %d\/key .*\n.*\nLoadCredential=key:/m)
    await writeFile(file, unit)
    const { stderr } = await run('systemd-analyze', ['verify', file])
    assert.equal(stderr, '')
  })

  it('builds the container from files in which Cargo finds all members of the workspace', { skip: !existsSync('.git') && 'needs a git clone' }, async () => {
    const [build] = (await readFile('relay/Dockerfile', 'utf8')).split(/^FROM debian/m)
    const sources = [...build.matchAll(/^COPY (.*) \S+$/gm)].flatMap(([, names]) => names.split(' '))
    // .dockerignore has the same patterns as .gitignore.
    const list = async (...options) => (await run('git', ['ls-files', ...options, '--', ...sources])).stdout.split('\n').filter(Boolean)
    const left = new Set(await list('--cached', '--ignored', '--exclude-from=.dockerignore'))
    const copy = path.join(folder, 'image')
    for (const name of await list('--cached', '--others', '--exclude-standard')) {
      if (!left.has(name)) await cp(name, path.join(copy, name)).catch(({ code }) => assert.equal(code, 'ENOENT'))
    }
    await run('cargo', ['metadata', '--locked', '--no-deps', '--format-version', '1'], { cwd: copy })
    const { stdout } = await run('cargo', ['tree', '--locked', '--package', 'conflux-relay', '--depth', '0'], { cwd: copy })
    assert.match(stdout, /^conflux-relay v/)
  })

  it('starts the container with options that the relay has', async () => {
    const image = await readFile('relay/Dockerfile', 'utf8')
    const [name, ...entry] = JSON.parse(/^ENTRYPOINT (.*)/m.exec(image)[1])
    assert.equal(name, 'conflux-relay')
    const key = path.join(folder, 'container.key')
    await writeFile(key, 'k'.repeat(32))
    const [, more] = /\n {2}conflux-relay (.*)/.exec(block('Docker'))
    const args = [...entry, ...more.split(' ')].map((arg) => ({ '0.0.0.0': '127.0.0.1', '/data': path.join(folder, 'data'), '/relay.key': key })[arg] ?? arg)
    const relay = await startRelay({ args })
    await relay.stop()
  })

  it('brings a room back while the relay runs: guests are told, and go on with the restored state', { skip: needsUnix }, async (t) => {
    const relay = await startRelay({ args: ['--data', path.join(folder, 'conflux-data')] })
    t.after(() => relay.stop())
    await mkdir(path.join(folder, 'bin'))
    await symlink(program, path.join(folder, 'bin/conflux-relay'))
    const [backup, list, save, remove, restore] = block('Backups').trim().split('\n')
    const env = { ...process.env, PATH: `${path.join(folder, 'bin')}:${process.env.PATH}` }
    const sh = async (command) => (await run('sh', ['-c', command], { cwd: folder, env })).stdout
    const node = join(`ws://${relay.address}/ws`)
    t.after(() => node.close())
    await node.perform('append', ['old'])
    // Otherwise the judge could save its state between the backup and the list.
    node.simulate({ paused: true })
    await sh(backup.replace('../', ''))
    assert.match(await sh(list), /^\d+\t0\t\d+\tboard\n$/)
    assert.equal(await sh(`${list} --data backup`), await sh(list))
    node.simulate({ paused: false })
    await sh(save)
    await node.perform('append', ['new'])
    await assert.rejects(sh(restore), /already/)
    // This blocks, so the node sends its next perform before it can notice that the relay has closed the room.
    execSync(`${remove}\n${restore}`, { cwd: folder, env })
    const told = errorOf(node, 'ROOM_ROLLED_BACK')
    await assert.rejects(node.perform('append', ['waiting']), { code: 'OUTCOME_UNKNOWN' })
    await told
    await node.perform('append', ['after'])
    assert.deepEqual(node.getState(), ['old', 'after'])
  })

  it('has commands for programs without Conflux', { skip: needs('curl') }, async () => {
    const relay = await startRelay({ args: ['--memory'] })
    const node = join(`ws://${relay.address}/ws`)
    await node.ready
    const [perform, read, listen] = (await snippets('docs/http-api.md', 'sh'))[0].code.trim().replaceAll('localhost:8080', relay.address).split('\n')
    const curl = async (command) => JSON.parse((await run('sh', ['-c', `${command} --silent`])).stdout)
    const listener = spawn('sh', ['-c', `exec ${listen} --silent`], { stdio: ['ignore', 'pipe', 'inherit'] })
    let said = ''
    listener.stdout.on('data', (data) => (said += data))
    const own = perform.replace('"add"', '"append"')
    assert.notEqual(own, perform)
    while (!said.includes('milk')) assert.deepEqual(await curl(own), { action: 'milk' })
    assert.equal((await curl(read.replace('/state', ''))).actions[0].action, 'milk')
    listener.kill()
    await once(listener, 'exit')
    await node.close()
    await relay.stop()
  })

  it('names the variables that say where relays share their rooms', async () => {
    const { stdout: help } = await run(program, ['--help'])
    const names = [...block('Multiple relays').matchAll(/^export (\w+)=/gm)].map(([, name]) => name)
    assert.deepEqual(names, ['CONFLUX_DATABASE', 'CONFLUX_BUS'])
    for (const name of names) assert.ok(help.includes(`[env: ${name}]`), name)
  })
})
