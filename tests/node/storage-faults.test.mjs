// Tests of storage that throws instead of answering: the user is told once, and nothing waits for ever. The shell and the
// core are those of the package; only what the platform lends them is made here.
import assert from 'node:assert/strict'
import { createRequire } from 'node:module'
import path from 'node:path'
import { describe, it } from 'node:test'
import { pathToFileURL } from 'node:url'
import { methods, packageDir, reduce } from './support.mjs'
import { modulesDir } from '../modules.mjs'

const require = createRequire(pathToFileURL(path.join(packageDir, 'package.json')))
const { CLUSTER_CHANNELS, createConflux } = await import(pathToFileURL(path.join(modulesDir, 'shell.js')))
const load = () => require(path.join(packageDir, 'conflux.cjs')).CoreNode

const broken = () => {
  throw new Error('the disk is on fire')
}

/** What a node reports, and how a perform and a read of it end. */
const outcomes = async (node) => {
  const errors = []
  node.on('error', ({ code, message }) => errors.push(`${code}: ${message}`))
  const ends = await Promise.allSettled([node.perform('append', ['x']), node.read()])
  const codes = ends.map(({ reason }) => reason?.code)
  await node.close()
  return { errors, codes, phase: node.status().phase }
}

describe('storage that throws', () => {
  it('stops a node on files with one error', async () => {
    const files = () => ({ read() {}, append: broken, replace: broken, place: 'a forest' })
    const node = createConflux(load, { missing: () => 'a browser', files })({
      id: 'a', clusterSize: 1, channel: { name: 'memory', channel: 'fire' }, storage: { name: 'file', path: '/nowhere' }, methods, reduce,
    })
    assert.deepEqual(await outcomes(node), {
      errors: ['STORAGE_FAILED: storage in a forest cannot be written (the disk is on fire): fix the error and restart'],
      codes: ['STORAGE_FAILED', 'STORAGE_FAILED'], phase: 'closed',
    })
  })

  for (const [what, tabs] of [
    ['a question', { ask: broken, write: broken }],
    ['a write', { write: broken }],
  ]) {
    it(`is reported once by a node of an elastic cluster, which tries again until it is closed, if ${what} throws`, async () => {
      /** A browser that is empty and whose locks are free. */
      let registry
      const answering = (core) => (question, generation, node, value) => {
        const answer = (...rest) => queueMicrotask(() => core.answer(...rest))
        const lock = () => answer('lock', generation, node, true)
        const answers = {
          read: () => answer('registry', generation, node, registry),
          found() {
            registry = { incarnation: value, nodes: [] }
            answer('registry', generation, node, registry)
          },
          register: () => answer('registered', generation, node),
          create: () => answer('created', generation, node, undefined),
          try: lock,
          await: lock,
        }
        answers[question]?.()
      }
      const platform = {
        missing: () => undefined,
        channels: CLUSTER_CHANNELS,
        tabs: (options, core) => ({ ask: answering(core), close() {}, destroyed: new Promise(() => {}), ...tabs }),
      }
      const node = createConflux(load, platform)({ cluster: `fire-${what}`, channel: { name: 'broadcast' }, methods, reduce })
      const errors = []
      const ends = Promise.allSettled([node.perform('append', ['x']), node.read()])
      await new Promise((resolve) => {
        node.on('error', ({ code, message }) => resolve(errors.push(`${code}: ${message}`)))
      })
      // Long enough for the next attempt.
      await new Promise((resolve) => setTimeout(resolve, 700))
      assert.equal(node.status().phase, 'forming')
      await node.close()
      assert.deepEqual((await ends).map(({ reason }) => reason.code), ['CLOSED', 'CLOSED'])
      assert.equal(errors.length, 1, errors.join())
      assert.match(errors[0], /^STORAGE_FAILED: .*the disk is on fire.*keeps retrying/)
    })
  }
})
