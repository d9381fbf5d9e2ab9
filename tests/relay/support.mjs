// Runs the relay as an operator does: in a folder, with flags and variables, and with an eye on its
// log.
import assert from 'node:assert/strict'
import { execFile, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import http from 'node:http'
import os from 'node:os'
import path from 'node:path'
import { text } from 'node:stream/consumers'
import { setTimeout as sleep } from 'node:timers/promises'
import { promisify } from 'node:util'
import WebSocket from 'ws'
import { imported as conflux, methods, reduce } from '../node/support.mjs'

export const program = path.resolve(process.env.CONFLUX_RELAY ?? 'target/debug/conflux-relay')
export const secret = '8f2c41d7a9e05b36c1f4d8720ab95e63f07c2d4198be6a53d0c7f1e2849b5a6d'

const scratch = mkdtempSync(path.join(os.tmpdir(), 'conflux-relay-'))
process.on('exit', () => rmSync(scratch, { recursive: true, force: true, maxRetries: 5 }))
// A server without `data` must not write to the home folder.
process.env.XDG_STATE_HOME = path.join(scratch, 'state')

/** Creates a folder with these files. */
export const folderWith = (files = {}) => {
  const folder = mkdtempSync(path.join(scratch, 'test-'))
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(path.dirname(path.join(folder, name)), { recursive: true })
    writeFileSync(path.join(folder, name), content)
  }
  return folder
}

/** Runs a program to its end, and returns its output. */
export const run = async (...args) => (await promisify(execFile)(...args)).stdout.trim()

/** Polls something that emits no event, until it is truthy. */
export const eventually = async (check, describe = () => String(check)) => {
  const deadline = performance.now() + 60_000
  for (;;) {
    const result = await check()
    if (result) return result
    assert.ok(performance.now() < deadline, `not within a minute: ${describe()}`)
    await sleep(25)
  }
}

/** Starts a process that ends with the test. `log` has its output. */
export const start = (t, command, args, options) => {
  const child = spawn(command, args, options)
  const exited = once(child, 'close')
  const self = {
    child,
    log: '',
    hasExited: false,
    logged: (pattern) =>
      eventually(
        () => pattern.exec(self.log) ?? assert.ok(!self.hasExited, self.log),
        () => `${pattern} in ${self.log}`,
      ),
    async stop(signal = options?.killSignal ?? 'SIGKILL') {
      child.kill(signal)
      await exited
    },
  }
  exited.then(() => (self.hasExited = true))
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (data) => (self.log += data))
  t.after(() => self.stop())
  return self
}

/** Starts a relay. Rejects with its log if it exits instead of opening its rooms. */
export const relay = async (
  t,
  args = [],
  { cwd = folderWith(), env, port = 0, binary = program } = {},
) => {
  const self = start(t, binary, ['--port', String(port), ...args], {
    cwd,
    env: { ...process.env, ...env },
  })
  const [, address] = await self.logged(/open http:\/\/([^/]+)\//)
  /** Unlike `fetch`, this sends the path as it is written. */
  const request = async (
    path,
    { body, method = body === undefined ? 'GET' : 'POST', headers } = {},
  ) => {
    const [response] = await once(
      http.request(`http://${address}`, { path, method, headers, agent: false }).end(body),
      'response',
    )
    return { status: response.statusCode, headers: response.headers, text: await text(response) }
  }
  await eventually(async () => {
    assert.ok(!self.hasExited, self.log)
    return request('/readyz').then(
      ({ text }) => !/being opened|connecting to the bus/.test(text),
      () => false,
    )
  })
  return Object.assign(self, {
    cwd,
    hasKey: args.includes('--auth-key'),
    address,
    port: Number(address.split(':')[1]),
    url: `ws://${address}/ws`,
    request,
    status: async (path) => (await request(path)).status,
    metric: async (name) =>
      Number((await request('/metrics')).text.split(`\nconflux_${name} `)[1].split('\n')[0]),
    command: (...args) => run(program, args, { cwd }),
    /** Returns the status, and the action or the error's code. */
    async perform(body, { room = 'r', key, token } = {}) {
      const headers = {
        ...(key && { 'idempotency-key': key }),
        ...(token && { authorization: `Bearer ${token}` }),
      }
      const { status, text } = await request(`/api/rooms/${room}/perform`, {
        body: JSON.stringify(body),
        headers,
      })
      const { action, error } = JSON.parse(text)
      return [status, error?.code ?? action]
    },
  })
}

/** Joins a room until the test ends. */
export const join = (t, { url }, channel, options) => {
  const node = conflux({
    channel: { name: 'websocket', url, room: 'r', WebSocket, ...channel },
    methods,
    reduce,
    ...options,
  })
  node.on('error', () => {})
  t.after(() => node.close())
  return node
}

/** Joins a room, appends these actions and leaves. Returns the room's state. */
export const visit = async (t, server, actions = [], room = 'r') => {
  const node = join(t, server, { room })
  for (const action of actions) await node.perform('append', [action])
  await node.read()
  await node.close()
  return node.getState()
}

export const numbers = (from, to) => Array.from({ length: to - from + 1 }, (_, i) => from + i)
