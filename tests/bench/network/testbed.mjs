// The server, links and users of one case and subject. Servers and users have their own processes,
// so that their work does not block the links.
import { fork } from 'node:child_process'
import { setTimeout as sleep } from 'node:timers/promises'
import { openPage } from '../../browser/support.mjs'
import { limitedLink } from '../../network.mjs'
import { freePort, snippets, startRelay } from '../../node/support.mjs'
import { FILES } from '../../relay/files.mjs'
import { certificate, nginx } from '../../relay/servers.mjs'
import { folderWith } from '../../relay/support.mjs'

export const SLOW = { name: '1/5 Mbit/s', limits: { rtt: 150, up: 1, down: 5 } }
export const FAST = { name: '5/50 Mbit/s', limits: { rtt: 40, up: 5, down: 50 } }

/** Where a measured user runs. */
export const [NODE, CHROMIUM, NGINX] = ['Node.js', 'Chromium', 'Chromium via nginx']

const startProcess = (scope, file, args = []) => {
  // Unlike JSON, this serialization keeps `Infinity`.
  const child = fork(new URL(file, import.meta.url), args, { serialization: 'advanced' })
  const exited = new Promise((resolve) => child.once('exit', resolve))
  scope.after(() => child.kill('SIGKILL') && exited)
  const reply = () =>
    new Promise((resolve, reject) => {
      child.once('message', ({ value }) => resolve(value))
      exited.then((code) => reject(new Error(`${file} exited with code ${code}`)))
    })
  return { child, reply }
}

const startServer = async (scope, { folder, relay: binary }, site, hasFiles) => {
  if (!folder) {
    const { child, reply } = startProcess(scope, 'hocuspocus-process.mjs')
    return { pid: child.pid, port: await reply() }
  }
  const storage = hasFiles ? ['--data', folderWith(), ...FILES] : ['--memory']
  const args = [...storage, ...(site ? ['--allow-origin', site.origin] : [])]
  const relay = await startRelay({ binary, args })
  scope.after(() => relay.stop('SIGKILL'))
  return relay
}

/** Starts nginx with the documented configuration, and returns its port. */
const startNginx = async (scope, upstream) => {
  const [{ code }] = await snippets('docs/relay.md', 'nginx')
  const { key, crt } = await certificate()
  const port = await freePort()
  const settings = code
    .replace('443', `127.0.0.1:${port}`)
    .replace('127.0.0.1:8080', `127.0.0.1:${upstream}`)
    .replace(/\S+\.crt/, crt)
    .replace(/\S+\.key/, key)
  await nginx(scope, settings)
  return port
}

const startNodeUser = async (scope, { folder }) => {
  const { child, reply } = startProcess(scope, 'user-process.mjs', folder ? [folder] : [])
  let last = reply()
  await last
  const call = (name, args) => {
    child.send([name, args])
    return reply()
  }
  return (name, ...args) => (last = last.then(() => call(name, args)))
}

const startTabUser = async (scope, { path }, { context, origin }) => {
  const page = await openPage(context, `${origin}/app.html`)
  scope.after(() => page.close())
  await page.evaluate(async (path) => (await import('/network/tab.js')).start(path), path)
  return (name, ...args) =>
    page.evaluate(([name, args]) => window.user[name](...args), [name, args])
}

/** `scope.after` takes what must be stopped. Only tabs need `site`. */
export const startTestbed = async (scope, subject, site, hasFiles) => {
  const server = await startServer(scope, subject, site, hasFiles)
  const directUrl = `ws://127.0.0.1:${server.port}/ws`

  /** `call` runs a method of page/network/user.js or crowd.mjs. */
  const user = async (platform, url) => {
    const call = await (platform === NODE ? startNodeUser : startTabUser)(scope, subject, site)
    const open = async (room = 'board') => {
      const took = await call('open', url, room)
      if (took === Infinity) throw new Error(`${subject.name} did not open the room`)
      return took
    }
    /** Resolves with how long `startFiles` took. It polls, because a user answers one call at a time. */
    const uploaded = async () => (await call('uploadTime')) ?? sleep(200).then(uploaded)
    return { call, open, uploaded, openCrowd: (size) => call('openCrowd', url, 'board', size) }
  }

  return {
    server,
    /** A user on loopback. */
    directUser: () => user(NODE, directUrl),
    /** A user behind a link, which is unlimited at first. */
    async linkedUser(platform = NODE) {
      const isProxied = platform === NGINX
      const link = await limitedLink(isProxied ? await startNginx(scope, server.port) : server.port)
      scope.after(link.stop)
      const url = `${isProxied ? 'wss' : 'ws'}://127.0.0.1:${link.port}/ws`
      return { link, ...(await user(platform, url)) }
    },
  }
}
