// The processes of docs/fixed-clusters.md. node/package.test.mjs runs the page's first example.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { needsUnix } from '../needs.mjs'
import { example } from '../node/deploy-pages.mjs'
import { project } from './app-server.mjs'
import { relay, start } from './support.mjs'

/** Adds each line of the input to the document, and prints its words. */
const DRIVER = `
  import { createInterface } from 'node:readline'
  await board.ready()
  console.log('ready:', board.get().words.join() + '.')
  for await (const word of createInterface({ input: process.stdin })) {
    board.set('words', (words) => [...words, word])
    await board.settled()
    console.log('saved:', board.get().words.join() + '.')
  }`

/** Returns a function that starts a process with this code. */
const programOf = async (t, code) => {
  const { address } = await relay(t, ['--memory'])
  const cwd = project({ 'cluster.js': code.replace('127.0.0.1:8080', address) + DRIVER })
  return (...args) => {
    const node = start(t, process.execPath, ['cluster.js', ...args], { cwd })
    const printed = async (pattern) => (await node.logged(pattern))[1]
    return Object.assign(node, {
      ready: () => printed(/ready: (.*)\./),
      add(word) {
        node.child.stdin.write(`${word}\n`)
        return printed(new RegExp(`saved: (.*${word})\\.`))
      },
    })
  }
}

const named = await example('fixed-clusters', 'Node ids')
const withRandomId = async (replaceAfter) =>
  named.replace(
    / {2}id,\n.*members.*\n.*storage.*\n/,
    await example('fixed-clusters', 'Node ids, 2', ['10_000', replaceAfter]),
  )

it('processes with ids and folders resume after one or all were killed', async (t) => {
  const run = await programOf(t, named)
  const [a, b, c] = ['a', 'b', 'c'].map((id) => run(id))
  for (const node of [a, b, c]) assert.equal(await node.ready(), '')
  assert.equal(await a.add('milk'), 'milk')
  await b.stop()
  assert.equal(await a.add('eggs'), 'milk,eggs')
  const restarted = run('b')
  assert.equal(await restarted.add('tea'), 'milk,eggs,tea')
  await Promise.all([a, restarted, c].map((node) => node.stop()))
  for (const node of [run('a'), run('b')]) assert.equal(await node.ready(), 'milk,eggs,tea')
})

it('a process with a random id replaces one that was killed', async (t) => {
  const run = await programOf(t, await withRandomId('1_000'))
  const nodes = [run(), run(), run()]
  for (const node of nodes) await node.ready()
  await nodes[0].add('milk')
  await nodes[1].stop()
  assert.equal(await run().ready(), 'milk')
})

it('a rolling update keeps the state', { skip: needsUnix }, async (t) => {
  // A seat that was not handed over would stay taken for an hour.
  const code = (await withRandomId('3_600_000')) + (await example('fixed-clusters', 'Deployments'))
  const run = await programOf(t, code)
  const nodes = [run(), run(), run()]
  for (const node of nodes) await node.ready()
  for (const [i, words] of ['a', 'a,b', 'a,b,c'].entries()) {
    const next = run()
    await next.ready()
    await nodes[i].stop('SIGTERM')
    assert.equal(nodes[i].child.exitCode, 0)
    assert.equal(await next.add(words.at(-1)), words)
  }
})
