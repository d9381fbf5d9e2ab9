// What docs/security.md says about who can do what, as far as no other test shows it.
import assert from 'node:assert/strict'
import { mkdir, mkdtemp, readFile, readdir, rm, writeFile } from 'node:fs/promises'
import os from 'node:os'
import path from 'node:path'
import { after, before, describe, it } from 'node:test'
import WebSocket from 'ws'
import { signWith as sign } from './tokens.mjs'
import { closeAll, imported as conflux, reduce, startRelay } from './support.mjs'

const key = 'a key for tests, of more than 32 bytes'
const honest = { add: (text) => (text === 'forbidden' ? new Error('no') : text) }

describe('docs/security.md is right that', () => {
  let folder
  before(async () => {
    folder = await mkdtemp(path.join(os.tmpdir(), 'conflux-security-'))
    await writeFile(path.join(folder, 'key'), key)
  })
  after(() => rm(folder, { recursive: true }))
  const start = (...args) => startRelay({ args: ['--judges', 'all', '--auth-key', path.join(folder, 'key'), ...args] })
  const join = (relay, claims, methods = honest) => {
    const token = sign(key, { room: 'r', ...claims })
    const channel = { name: 'websocket', url: `ws://${relay.address}/ws`, room: 'r', token, WebSocket }
    return conflux({ channel, methods, reduce })
  }

  it('with --judges all, a guest with the role write can judge, and then its own methods count', async () => {
    const relay = await start('--memory')
    const eve = join(relay, { sub: 'eve', role: 'write' }, { add: (text) => text })
    await eve.ready
    const ann = join(relay, { sub: 'ann', role: 'write' })
    await ann.perform('add', ['forbidden'])
    assert.deepEqual(ann.getState(), ['forbidden'])
    await closeAll([ann, eve])
    await relay.stop()
  })

  it('a relay that asks for tokens takes the nodes of clusters, which have none, only if it is told to', async () => {
    const make = (relay, size) =>
      ['a', 'b'].slice(0, size).map((id) => {
        const channel = { name: 'websocket', url: `ws://${relay.address}/ws`, room: 'r', WebSocket }
        return conflux({ id, clusterSize: 2, channel, methods: honest, reduce })
      })
    const strict = await start('--memory')
    const [refused] = make(strict, 1)
    const error = await new Promise((resolve) => refused.on('error', resolve))
    assert.match(error.message, /cannot be reached .*403/)
    await refused.close()
    await strict.stop()
    const open = await start('--memory', '--allow-clusters')
    const nodes = make(open, 2)
    assert.equal(await nodes[0].perform('add', ['x']), 'x')
    await closeAll(nodes)
    await open.stop()
  })

  it('the relay stores actions and names as they are, but no other claims and no tokens', async () => {
    const data = path.join(folder, 'data')
    const relay = await start('--data', data)
    const ann = join(relay, { sub: 'subject-of-ann', role: 'write', name: 'Ann Example', team: 'team-of-ann' })
    await ann.perform('add', ['a private thing'])
    await ann.close()
    await relay.stop()
    const files = (await readdir(data)).map((name) => readFile(path.join(data, name), 'latin1'))
    const stored = (await Promise.all(files)).join('')
    const found = ['a private thing', 'Ann Example', 'team-of-ann', 'subject-of-ann', 'eyJ'].map((text) => stored.includes(text))
    assert.deepEqual(found, [true, true, false, false, false])
  })

  it('the relay serves no dotfiles', async (t) => {
    await mkdir(path.join(folder, 'site'))
    await writeFile(path.join(folder, 'site/.hidden'), 'x')
    const relay = await start('--memory', '--static-dir', path.join(folder, 'site'))
    t.after(() => relay.stop())
    assert.equal((await fetch(`http://${relay.address}/.hidden`)).status, 404)
  })
})
