// Deployments of fixed clusters, as docs/fixed-clusters.md describes them.
import assert from 'node:assert/strict'
import { cp, mkdtemp, readdir, readFile, rm } from 'node:fs/promises'
import os from 'node:os'
import path from 'node:path'
import { after, describe, it } from 'node:test'
import WebSocket from 'ws'
import {
  closeAll,
  imported as conflux,
  leaderOf,
  methods,
  reduce,
  startRelay,
  until,
} from './support.mjs'

const root = await mkdtemp(path.join(os.tmpdir(), 'conflux-deployments-'))
after(() => rm(root, { recursive: true }))

const BLUE = ['blue1', 'blue2', 'blue3']
const GREEN = ['green1', 'green2', 'green3']
let sites = 0

/** The nodes of one test, each with a folder, on a network that can separate blue from green. */
class Site {
  partitioned = false
  /** Whether a frame to this node is lost. */
  loses = () => false
  /** The codes of all error events. */
  errors = []
  #name = `site-${++sites}`
  #receivers = new Set()
  #errorsOf = new Map()

  constructor(test) {
    test.after(() => closeAll([...this.#errorsOf.keys()]))
  }

  folder(id) {
    return path.join(root, this.#name, id)
  }

  start(id, options = {}) {
    const storage = { name: 'file', path: this.folder(id) }
    const node = conflux({
      id,
      clusterSize: 3,
      channel: this.#channel(id),
      storage,
      durability: 'relaxed',
      methods,
      reduce,
      ...options,
    })
    this.#errorsOf.set(node, [])
    node.on('error', ({ code }) => {
      this.errors.push(code)
      this.#errorsOf.get(node).push(code)
    })
    return node
  }

  /** Starts these nodes and waits until they are ready. */
  async startAll(ids, options) {
    const nodes = ids.map((id) => this.start(id, options))
    await Promise.all(nodes.map((node) => node.ready))
    return nodes
  }

  /** Starts the blue cluster, whose state is `['old']`. */
  async blue(options) {
    const nodes = await this.startAll(BLUE, options)
    await nodes[0].perform('append', ['old'])
    await states(nodes)
    return nodes
  }

  async reports(node, code) {
    while (!this.#errorsOf.get(node).includes(code))
      await new Promise((resolve) => node.on('error', resolve))
  }

  /** Copies a node's log files, and returns a function that restores them. */
  async backUp(id) {
    const copy = this.folder(`${id}-copy`)
    await cp(this.folder(id), copy, { recursive: true })
    return async () => {
      await rm(this.folder(id), { recursive: true })
      await cp(copy, this.folder(id), { recursive: true })
    }
  }

  #channel(id) {
    const self = { id }
    const send = (to, frame) => {
      for (const other of this.#receivers) {
        const isCut = this.partitioned && BLUE.includes(id) !== BLUE.includes(other.id)
        if (other !== self && !isCut && (to ?? other.id) === other.id && !this.loses(to, frame))
          setImmediate(other.receive, frame)
      }
    }
    return {
      name: 'custom',
      connect: (_, receive) => void this.#receivers.add(Object.assign(self, { receive })),
      disconnect: () => void this.#receivers.delete(self),
      send,
      broadcast: (frame) => send(undefined, frame),
    }
  }
}

const states = (nodes) => Promise.all(nodes.map((node) => node.read().then(() => node.getState())))

const voters = (node) => {
  const { members, learners } = node.status()
  return members.filter((id) => !learners.includes(id)).sort()
}

const hasVoters = (nodes, ids) =>
  until(
    nodes,
    () => nodes.every((node) => String(voters(node)) === String(ids)),
    `the voters ${ids}`,
  )

/** Checks that green alone is the cluster, has this state and takes performs. */
const assertTakenOver = async (green, state) => {
  await hasVoters(green, GREEN)
  await green[0].perform('append', ['new'])
  for (const actual of await states(green)) assert.deepEqual(actual, [...state, 'new'])
}

describe('blue/green', { timeout: 120_000 }, () => {
  it('hands the state over when all old nodes close at once, under load', async (test) => {
    const site = new Site(test)
    const blue = await site.blue({ storage: 'memory' })
    const green = await site.startAll(GREEN, { storage: 'memory' })
    assert.deepEqual(green[0].getState(), ['old'])
    const closed = closeAll(blue)
    const acknowledged = ['old']
    while (blue.some((node) => node.status().phase !== 'closed')) {
      acknowledged.push(
        await green[acknowledged.length % 3].perform('append', [acknowledged.length]),
      )
    }
    await closed
    await assertTakenOver(green, acknowledged)
    assert.deepEqual(site.errors, [])
  })

  it('works over the relay, and back to the old folders', async (test) => {
    const site = new Site(test)
    const relay = await startRelay({ args: ['--memory'] })
    test.after(() => relay.stop())
    const options = {
      channel: { name: 'websocket', url: `ws://${relay.address}/ws`, room: 'deploy', WebSocket },
    }
    const blue = await site.blue(options)
    const green = await site.startAll(GREEN, options)
    await hasVoters(green, BLUE)
    await closeAll(blue)
    await assertTakenOver(green, ['old'])
    const back = await site.startAll(BLUE, options)
    await closeAll(green)
    assert.deepEqual((await states(back))[0], ['old', 'new'])
  })

  it('lets a new cluster that has acknowledged nothing yield when the answers were lost', async (test) => {
    const site = new Site(test)
    const blue = await site.blue()
    site.partitioned = true
    const green = await site.startAll(GREEN)
    assert.deepEqual(voters(green[0]), GREEN)
    site.partitioned = false
    await until(
      green,
      () => green.every((node) => node.getState().includes('old')),
      'the old state',
    )
    await closeAll(blue)
    await assertTakenOver(green, ['old'])
    await closeAll(green)
    assert.deepEqual((await states(await site.startAll(GREEN)))[0], ['old', 'new'])
    assert.deepEqual(site.errors, [])
  })

  it('reports OTHER_CLUSTER on both sides when both have acknowledged actions', async (test) => {
    const site = new Site(test)
    const blue = await site.blue()
    site.partitioned = true
    const green = await site.startAll(GREEN)
    await green[0].perform('append', ['new'])
    site.partitioned = false
    await Promise.all([...blue, ...green].map((node) => site.reports(node, 'OTHER_CLUSTER')))
    assert.deepEqual(await states([blue[0], green[0]]), [['old'], ['new']])
  })
})

describe('a rolling update', { timeout: 120_000 }, () => {
  it('makes each newcomer ready as a learner, and a voter when a seat is free', async (test) => {
    const site = new Site(test)
    const green = []
    for (const [nth, old] of (await site.blue()).entries()) {
      green.push(...(await site.startAll([GREEN[nth]])))
      await green[nth].perform('append', [nth])
      assert.equal(green[nth].status().role, 'learner')
      await old.close()
      await hasVoters(green, [...BLUE.slice(nth + 1), ...GREEN.slice(0, nth + 1)])
    }
    await assertTakenOver(green, ['old', 0, 1, 2])
    assert.deepEqual(site.errors, [])
  })

  it('makes a newcomer with a newer `version` ready before an old node closes', async (test) => {
    const site = new Site(test)
    const green = []
    for (const [nth, old] of (await site.blue()).entries()) {
      green.push(
        ...(await site.startAll([GREEN[nth]], {
          version: 2,
          migrate: (state) => [...state, 'migrated'],
        })),
      )
      await old.close()
    }
    await assertTakenOver(green, ['old', 'migrated'])
  })

  it('lets a node with the id of a running member wait until that closes', async (test) => {
    const site = new Site(test)
    const blue = await site.blue()
    const next = site.start('blue3', { storage: 'memory' })
    await site.reports(next, 'DUPLICATE_ID')
    await blue[2].close()
    assert.deepEqual(await states([next]), [['old']])
  })

  it('lets a member that lost its seat while it was cut off join again', async (test) => {
    const site = new Site(test)
    const blue = await site.blue({ replaceAfter: 1_000 })
    blue[2].simulate({ isolated: true })
    await hasVoters(await site.startAll(['green1']), ['blue1', 'blue2', 'green1'])
    const pending = blue[2].perform('append', ['late'])
    blue[2].simulate({ isolated: false })
    await pending
    assert.deepEqual(blue[2].getState(), ['old', 'late'])
  })
})

describe('a folder that is restored from an old copy', { timeout: 120_000 }, () => {
  // If the member with the lost action won an election, the other two would report the rollback.
  const NEVER_LEADS = { electionTimeout: { min: 60_000, max: 61_000 } }

  it('reports STORAGE_ROLLED_BACK and rejoins empty', async (test) => {
    const site = new Site(test)
    // Only this leader knows what the member has acknowledged, so it must outlast a busy machine.
    const options = { electionTimeout: { min: 2_000, max: 3_000 } }
    const blue = await site.blue(options)
    const leader = await leaderOf(blue)
    const nth = blue.findIndex((node) => node !== leader)
    const id = BLUE[nth]
    await blue[nth].close()
    const restore = await site.backUp(id)
    const again = site.start(id, options)
    await again.perform('append', ['tuesday'])
    await again.close()
    await restore()
    const removed = until([leader], () => !voters(leader).includes(id), 'its removal')
    const restored = site.start(id, options)
    await Promise.all([removed, site.reports(restored, 'STORAGE_ROLLED_BACK')])
    await hasVoters([leader], BLUE)
    assert.deepEqual(await states([restored]), [['old', 'tuesday']])
  })

  it('makes the member that has the lost action report CLUSTER_ROLLED_BACK and keep it', async (test) => {
    const site = new Site(test)
    await closeAll(await site.blue())
    const restore = await site.backUp('blue1')
    const majority = await site.startAll(['blue1', 'blue2'])
    await majority[1].perform('append', ['tuesday'])
    await closeAll(majority)
    await restore()
    const [restored] = await site.startAll(['blue1', 'blue3'])
    await restored.perform('append', ['wednesday'])
    const witness = site.start('blue2', NEVER_LEADS)
    await assert.rejects(witness.ready, { code: 'CLUSTER_ROLLED_BACK' })
    await witness.close()
    const folder = site.folder('blue2')
    const files = (await readdir(folder, { withFileTypes: true })).filter((entry) => entry.isFile())
    const contents = await Promise.all(
      files.map(({ name }) => readFile(path.join(folder, name), 'utf8')),
    )
    assert.match(contents.join(), /tuesday/)
  })

  it('does not overwrite the lost action with a later snapshot', async (test) => {
    const site = new Site(test)
    const work = async (ids, actions) => {
      const nodes = await site.startAll(ids)
      for (const action of actions) await nodes[0].perform('append', [action])
      await closeAll(nodes)
    }
    await closeAll(await site.blue())
    const restore = await site.backUp('blue1')
    await work(['blue1', 'blue2'], ['tuesday'])
    await restore()
    for (const day of ['wednesday', 'thursday']) await work(['blue1', 'blue3'], Array(10).fill(day))
    await site.startAll(['blue1', 'blue3'])
    await assert.rejects(site.start('blue2', NEVER_LEADS).ready, { code: 'CLUSTER_ROLLED_BACK' })
  })
})

it('members repair a node whose state differs, although a chunk is lost', async (test) => {
  const site = new Site(test)
  const odd = (state, action) => reduce(state, action === 'even' ? null : action)
  const [first] = BLUE.slice(0, 2).map((id) => site.start(id))
  // It must not lead, or its state would be the right one.
  const electionTimeout = { min: 5_000, max: 5_000 }
  const node = site.start('blue3', { reduce: odd, electionTimeout })
  for (const letter of 'abcd') await node.perform('append', [letter.repeat(200_000)])
  const size = 64 << 10
  let chunks = 0
  site.loses = (to, frame) => to === 'blue3' && frame.length > size / 2 && ++chunks === 2
  const diverged = new Promise((resolve) => node.on('divergence', resolve))
  await first.perform('append', ['even'])
  await diverged
  await node.read()
  assert.equal(node.getState().at(-1), 'even')
  // One is sent twice, and no other. The state is larger if it still holds the last outcome.
  const expected = [800_000, 1_000_000].map((bytes) => Math.round(bytes / size) + 1)
  assert.ok(expected.includes(chunks), `${chunks} chunks`)
})

describe('with `learners: false`', { timeout: 120_000 }, () => {
  const options = { learners: false }

  it('a node beyond the size stops with CLUSTER_FULL', async (test) => {
    const site = new Site(test)
    const blue = await site.blue(options)
    const fourth = site.start('green1', options)
    const error = await new Promise((resolve) => fourth.on('error', resolve))
    assert.equal(error.code, 'CLUSTER_FULL')
    assert.match(error.message, /its 3 members \(blue1, blue2, blue3\) are all running/)
    await assert.rejects(fourth.perform('append', ['x']), { code: 'CLUSTER_FULL' })
    assert.deepEqual([fourth.status().phase, blue[0].status().members], ['refused', BLUE])
  })

  it('a new node takes the seat of a member that closes meanwhile', async (test) => {
    const site = new Site(test)
    const blue = await site.blue(options)
    const next = site.start('green1', options)
    await blue[2].close()
    await until([next], () => voters(next).includes('green1'), 'its vote')
    assert.deepEqual([await states([next]), site.errors], [[['old']], []])
  })
})
