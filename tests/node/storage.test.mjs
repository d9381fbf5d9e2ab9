// Nodes on storages: a folder, and one of the user's own. Those of a browser are in
// tests/browser/storage.test.mjs.
import assert from 'node:assert/strict'
import { mkdtemp, rm } from 'node:fs/promises'
import os from 'node:os'
import path from 'node:path'
import { after, before, describe, it } from 'node:test'
import { SUITE } from '../storage-suite.mjs'
import { imported as conflux, methods, reduce } from './support.mjs'

let root
before(async () => {
  root = await mkdtemp(path.join(os.tmpdir(), 'conflux-storage-'))
})
after(() => rm(root, { recursive: true }))

/** A storage of the user's own, as a database would be one. `kept` is what it has. */
const own = (kept) => ({
  name: 'custom',
  read: async () => kept.bytes,
  append: async (bytes) => {
    await new Promise(setImmediate)
    kept.bytes = Buffer.concat([kept.bytes, bytes])
  },
  replace: (bytes) => {
    kept.bytes = Buffer.from(bytes)
    kept.replaced = (kept.replaced ?? 0) + 1
  },
  close: () => {
    kept.closed = (kept.closed ?? 0) + 1
  },
})

const STORAGES = {
  'a folder': (name) => () => ({ name: 'file', path: path.join(root, name) }),
  'a storage of the user’s own': () => {
    const kept = {}
    return () => own(kept)
  },
}

const start = (id, size, name, storage) =>
  conflux({
    id,
    clusterSize: size,
    cluster: name,
    channel: { name: 'memory', channel: name },
    storage,
    methods,
    reduce,
  })

for (const [what, storage] of Object.entries(STORAGES)) {
  describe(`a node on ${what}`, () => {
    for (const [does, run] of Object.entries(SUITE)) {
      it(does, async () => {
        const { states, expected } = await run(start, storage)
        for (const state of states) assert.deepEqual(state, expected)
      })
    }
  })
}

describe('a storage of the user’s own', () => {
  it('is closed once, after the last write', async () => {
    const kept = {}
    const node = start('a', 1, 'closed', own(kept))
    await node.perform('append', [1])
    await node.close()
    // The first write, and the state at rest.
    assert.deepEqual([kept.closed, kept.replaced], [1, 2])
  })

  it('that fails stops its node, and says what to do', async () => {
    const full = { ...own({}), append: () => Promise.reject(new Error('the table is full')) }
    const node = start('a', 1, 'fails', full)
    const told = new Promise((resolve) => node.on('error', resolve))
    await assert.rejects(node.perform('append', [1]), { code: 'STORAGE_FAILED' })
    assert.match(
      (await told).message,
      /your storage cannot be written \(the table is full\): fix the error/,
    )
    await node.close()
  })

  it('that gives back something damaged is refused', async () => {
    const kept = {}
    const first = start('a', 1, 'damaged', own(kept))
    for (let i = 0; i < 3; i++) await first.perform('append', [i])
    await first.close()
    kept.bytes[20] ^= 1
    const next = start('a', 1, 'damaged', own(kept))
    await assert.rejects(next.perform('append', [1]), { code: 'STORAGE_CORRUPT' })
    await next.close()
  })

  it('needs its three functions', () => {
    const { append, ...without } = own({})
    assert.equal(typeof append, 'function')
    assert.throws(() => start('a', 1, 'wrong', without), {
      code: 'INVALID_OPTIONS',
      message: /`storage.append` must be a function, and is nothing/,
    })
  })
})

it('a cluster continues while its leader waits for its storage', async () => {
  let blocked, release
  const space = new Promise((resolve) => (release = resolve))
  const nodes = ['a', 'b', 'c'].map((id) => {
    const write = () => (id === blocked ? space : undefined)
    return start(id, 3, 'blocked', { name: 'custom', read() {}, append: write, replace: write })
  })
  await nodes[0].perform('append', [1])
  blocked = nodes[0].status().leaderId
  const other = nodes.find((node) => node.status().id !== blocked)
  await other.perform('append', [2])
  release()
  await Promise.all(nodes.map((node) => node.read()))
  for (const node of nodes) assert.deepEqual(node.getState(), [1, 2])
  await Promise.all(nodes.map((node) => node.close()))
})
