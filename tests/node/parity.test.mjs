// Tests that programs written for the npm package `conflux` 1.1.8 run on this one when only the module's name is
// changed. The programs are the original's own tests and the examples of its README, as npm delivers them. Differences
// on purpose are listed in docs/fixed-clusters.md and tested at the end.
import assert from 'node:assert/strict'
import { execFile, spawn } from 'node:child_process'
import { cp, mkdir, mkdtemp, readFile, rm, symlink, writeFile } from 'node:fs/promises'
import os from 'node:os'
import path from 'node:path'
import { after, before, describe, it } from 'node:test'
import { promisify } from 'node:util'
import { once } from 'node:events'
import { needs } from '../needs.mjs'
import { closeAll, packageDir, required as conflux, until } from './support.mjs'

const run = promisify(execFile)
const original = path.resolve('node_modules/conflux')
const readme = await readFile(path.join(original, 'README.md'), 'utf8')
const blocks = [...readme.matchAll(/```js\n([\s\S]*?)```/g)].map(([, code]) => code)
/** The one example of the README that contains these words. */
const example = (words) => {
  const found = blocks.filter((code) => code.includes(words))
  assert.equal(found.length, 1, `one example contains ${words}`)
  return found[0]
}

let folder
before(async () => {
  folder = await mkdtemp(path.join(os.tmpdir(), 'conflux-parity-'))
  const modules = path.join(folder, 'node_modules')
  await mkdir(modules)
  // Install this package under the original's name, next to the packages that the original's tests use.
  await cp(packageDir, path.join(modules, 'conflux'), { recursive: true })
  for (const name of ['async', 'bluebird', 'lodash', 'redis', 'uuid']) {
    await symlink(path.resolve('node_modules', name), path.join(modules, name), 'junction')
  }
  await mkdir(path.join(modules, 'tap'))
  await writeFile(path.join(modules, 'tap/index.js'), TAP)
})
after(() => rm(folder, { recursive: true }))

/** A small stand-in for the test runner `tap`, as far as the original's tests use it: runs tests in sequence. */
const TAP = `
const assert = require('node:assert')
let last = Promise.resolve()
exports.test = (name, body) => {
  last = last.then(() => new Promise((resolve) => {
    let planned = Infinity
    let done = 0
    const count = (check) => (...args) => {
      check(...args)
      console.log('ok', name, '-', args.at(-1))
      if (++done === planned) resolve()
    }
    body({
      plan: (n) => { planned = n },
      pass: count(() => {}),
      equals: count((a, b) => assert.strictEqual(a, b)),
      deepEquals: count((a, b) => assert.deepStrictEqual(a, b)),
      ifError: count((error) => assert.ifError(error)),
      throws: count((f, expected) => assert.throws(f, expected)),
    })
  }))
}
`

/** Runs a CommonJS program next to the packages; returns the lines that it prints. */
const program = async (name, text) => {
  await mkdir(path.dirname(path.join(folder, name)), { recursive: true })
  await writeFile(path.join(folder, name), text)
  const { stdout } = await run(process.execPath, [path.join(folder, name)], { timeout: 30_000 })
  return stdout.trim().split('\n')
}

describe('the original’s own tests', () => {
  for (const [file, asserts] of [['options-validation.js', 1], ['perform-methods.js', 16]]) {
    it(file, async () => {
      const text = await readFile(path.join(original, 'test', file), 'utf8')
      assert.ok(text.includes("require('../')"))
      const lines = await program(`test/${file}`, text.replace("require('../')", "require('conflux')"))
      assert.equal(lines.filter((line) => line.startsWith('ok ')).length, asserts, lines.join('\n'))
    })
  }
})

describe('the examples of its README', () => {
  it('the quick example, over a real Redis', { skip: needs('redis') }, async () => {
    // The example uses Redis's default address. If a server runs there already, this one ends, and that one is used.
    const server = spawn(process.env.REDIS_SERVER ?? 'redis-server', ['--port', '6379', '--bind', '127.0.0.1', '--save', ''])
    const ended = once(server, 'exit')
    try {
      for await (const chunk of server.stdout) if (String(chunk).includes('Ready to accept')) break
      const code = example("node.perform('append', ['foo'])")
      // The example's callback uses a variable `nodeB` that the example does not define, and a property `log` of the
      // state, which is a list. Its cluster needs five nodes.
      const lines = await program('quick.js', `
        var conflux = require('conflux'), uuid = require('uuid'), nodes = [], acts = []
        function one() {
          var nodeB = { getState: function () { return { log: node.getState() } } }
          ${code.replace("node.perform('append', ['foo'])", "acts.push(node.perform('append', ['foo']))")}
          nodes.push(node)
        }
        for (var i = 0; i < 5; i++) one()
        Promise.all(acts)
          .then(function () { return Promise.all(nodes.map(function (node) { return node.read() })) })
          .then(function () { console.log(JSON.stringify(nodes.map(function (node) { return node.getState() }))) })
          .then(function () { return Promise.all(nodes.map(function (node) { return node.close() })) })`)
      const states = JSON.parse(lines.at(-1))
      // The example's first state is [null].
      assert.deepEqual(states, Array(5).fill([null, 'foo', 'foo', 'foo', 'foo', 'foo']))
      assert.ok(lines.includes(' foo foo foo foo foo'), 'subscribers were called')
    } finally {
      server.kill()
      await ended
    }
  })

  it('all forms of `perform`', async () => {
    const code = example("c.perform('bonk', [], 5000)")
    const lines = await program('perform.js', `
      var make = require('conflux')
      function conflux(opts) {
        return make(Object.assign({ id: 'a', clusterSize: 1, channel: { name: 'memory' }, reduce: function () { return {} } }, opts))
      }
      ${code}
      c.perform('noop').then(function () { return c.close() })`)
    // The lines that begin with a space or a brace say where the Error was made, and its code and cause.
    const printed = lines.filter((line) => !/^[ }]/.test(line))
    assert.deepEqual(printed.toSorted(), ['Error: Whoops', 'null', 'null', "{ type: 'FOOBAR', foo: 'a', bar: 'b' }"])
  })

  it('the starter template of a reducer', async () => {
    const code = example('// A starter template for your own reducer')
    const lines = await program('reducer.js', `
      var node = require('conflux')({
        id: 'a', clusterSize: 1, channel: { name: 'memory' }
      , methods: { go: function (type) { return { type: type } } }
      , reduce: (${code.slice(code.indexOf('function'))})
      })
      node.perform('go', ['FOO']).then(function () { return node.perform('go', ['ZOO']) })
        .then(function () { console.log(JSON.stringify(node.getState())); return node.close() })`)
    assert.deepEqual(lines, ['{"isFoo":true}'])
  })

  it('closing, both ways', async () => {
    const code = example('c.close().then()')
    const lines = await program('close.js', `
      var c = require('conflux')({ id: 'a', clusterSize: 1, channel: { name: 'memory' }, methods: {}, reduce: function () { return 0 } })
      ${code}
      c.close(function (err) { console.log('closed', err) })`)
    assert.deepEqual(lines, ['closed null'])
  })

  it('all options, with the timing of Raft', async () => {
    const code = example('heartbeatInterval: 50')
    assert.ok(code.includes('// return a new `state` using the information in `action`'))
    const lines = await program('options.js', `
      ${code.replace("require('conflux')", '(function (o) { return require("conflux")(Object.assign(o, { clusterSize: 1, channel: { name: "memory" } })) })')
        .replace('// return a new `state` using the information in `action`', 'return [state || null, action]')}
      c.perform('foobar', ['x', 'y']).then(function (action) { console.log(JSON.stringify(action)); return c.close() })`)
    assert.deepEqual(lines, ['{"type":"FOOBAR","foo":"x","bar":"y"}'])
  })
})

describe('what differs on purpose', () => {
  const methods = { append: (x) => x }
  const reduce = (state = [], action) => (action === null ? state : [...state, action])
  const make = (id, size, more) =>
    conflux({ id, clusterSize: size, channel: { name: 'memory', channel: 'parity' }, methods, reduce, ...more })

  it('a perform resolves when its action is committed and applied, not before', async () => {
    const nodes = ['a', 'b', 'c'].map((id) => make(id, 3))
    for (const node of nodes) {
      await node.perform('append', [node.status().id])
      assert.equal(node.getState().at(-1), node.status().id)
    }
    await closeAll(nodes)
  })

  it('a cluster of three works on with two nodes, and no perform fails because there was no leader', async () => {
    const nodes = ['a', 'b', 'c'].map((id) => make(id, 3))
    await nodes[0].perform('append', ['x'])
    const leader = await until(nodes, () => nodes.find((node) => node.status().role === 'leader'))
    leader.simulate({ isolated: true })
    const others = nodes.filter((node) => node !== leader)
    // In the original, the first perform on a new leader failed with "the cluster is not ready yet".
    await Promise.all(others.map((node) => node.perform('append', ['y'])))
    await closeAll(nodes)
  })

  it('`unsubscribe` removes its own callback and no other', async () => {
    const node = make('a', 1)
    const calls = []
    const stop = node.subscribe(() => calls.push('one'))
    node.subscribe(() => calls.push('two'))
    stop()
    await node.perform('append', ['x'])
    assert.deepEqual(calls, ['two'])
    await node.close()
  })

  it('values that JSON cannot carry, and reducers that return nothing, are refused', async () => {
    assert.throws(() => make('a', 1, { reduce: () => undefined }), { code: 'REDUCER_FAILED' })
    const node = make('a', 1, { methods: { bad: () => ({ at: new Date() }) } })
    await assert.rejects(node.perform('bad'), /`bad`: action\.at is a Date/)
    await node.close()
  })
})
