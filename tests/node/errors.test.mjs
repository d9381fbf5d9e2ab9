// Keeps docs/errors.md complete: the page has every code that the sources can produce. Codes that no other test
// provokes are provoked here.
import assert from 'node:assert/strict'
import { mkdtemp, readFile, readdir, rm } from 'node:fs/promises'
import os from 'node:os'
import path from 'node:path'
import { afterEach, describe, it } from 'node:test'
import { closeAll, cluster, imported as conflux, methods, reduce } from './support.mjs'

/** Words in the sources that look like codes and that no user gets as a code. */
const NO_CODES = [
  // Of `node:vm`.
  'ERR_SCRIPT_EXECUTION_TIMEOUT',
  // The message of a CANNOT_LOAD has the message of this error, and not its code.
  'BAD_SNAPSHOT',
  // Parts of a token, and a tag name.
  'ES256', 'HS256', 'JWT', 'RS256', 'INPUT',
  // HTTP methods.
  'DELETE', 'GET', 'HEAD', 'OPTIONS', 'POST', 'PUT',
  // Of the HTTP API. An app waits instead.
  'FILE_NOT_FOUND',
]

const page = await readFile('docs/errors.md', 'utf8')
/** The page's tables: for each heading, the codes in the first column. */
const tables = page.split(/^## /m).filter((section) => section.includes('\n| ')).map((section) => {
  const cells = [...section.matchAll(/^\| (`[^|]*) \|/gm)].map(([, cell]) => cell)
  return [section.split('\n')[0], cells.flatMap((cell) => cell.match(/\w+/g))]
})
const codesOfPage = tables.flatMap(([, codes]) => codes)

const sorted = (codes) => [...new Set(codes)].sort()

/** Every string in a source file that is written like a code. Comments and Rust's tests do not count. */
const codesIn = (text) => {
  const code = text.split(/^#\[cfg\(test\)\]\nmod /m)[0].replace(/^\s*(\/\/|\/?\*).*/gm, '')
  return [...code.matchAll(/(['"`])([A-Z][A-Z0-9]+(_[A-Z0-9]+)*)\1/g)].map(([, , word]) => word)
}

const codesOfSources = async () => {
  const found = []
  for (const [folder, ending] of [['www/package', /\.c?js$/], ['src', /\.rs$/]]) {
    const files = (await readdir(folder, { recursive: true })).filter((file) => ending.test(file))
    for (const file of files) found.push(...codesIn(await readFile(path.join(folder, file), 'utf8')))
  }
  // Codes of the operating system, such as ENOSPC, are in the message of an error only. Signals are not errors.
  return found.filter((code) => !(code in os.constants.errno) && !(code in os.constants.signals))
}

describe('docs/errors.md', () => {
  it('has every code that the sources can produce, and no other', async () => {
    assert.deepEqual(sorted(await codesOfSources()), sorted([...codesOfPage, ...NO_CODES]))
  })
})

describe('docs/reducers.md', async () => {
  const guide = await readFile('docs/reducers.md', 'utf8')

  it('shows a listener for all rejections', async () => {
    const [node] = cluster(conflux, 1, { methods: { add: () => new Error('the list is full') } })
    const shown = []
    const [, example] = /```js\n(node\.on[\s\S]*?)```/.exec(guide)
    new Function('node', 'show', example)(node, (text) => shown.push(text))
    await assert.rejects(node.perform('add', ['milk']))
    await node.close()
    assert.deepEqual(shown, ['Not saved: the list is full'])
  })

  it('shows how to handle a perform that rejects', async () => {
    const add = function (thing) {
      return this.getProvisionalState().includes(thing) ? new Error(`${thing} is there already`) : thing
    }
    const [node] = cluster(conflux, 1, { methods: { add } })
    const shown = []
    const [, example] = /```js\n(try [\s\S]*?)```/.exec(guide)
    const run = new Function('node', 'show', `return (async () => { ${example} })()`)
    for (let i = 0; i < 2; i++) await run(node, (text) => shown.push(text))
    await run({ perform: () => Promise.reject({ applied: 'unknown' }) }, (text) => shown.push(text))
    await node.close()
    assert.deepEqual(shown, ['Refused: milk is there already', 'Not confirmed: look at the list before you try again'])
  })
})

const errorOf = (node) => new Promise((resolve) => node.on('error', resolve))

const started = []
/** Makes one node of a cluster. Nodes of the same `room` reach each other. */
const start = (id, clusterSize, room, more) => {
  const node = conflux({ id, clusterSize, channel: { name: 'memory', channel: room }, methods, reduce, ...more })
  started.push(node)
  return node
}

describe('a user gets', () => {
  afterEach(() => closeAll(started.splice(0)))

  it('BUSY, when too many bytes of performs are pending', async () => {
    const alone = start('a', 2, 'busy')
    const large = 'x'.repeat(1_000_000)
    const performs = Array.from({ length: 17 }, () => alone.perform('append', [large]).catch(({ code }) => code))
    assert.equal(await performs[16], 'BUSY')
    await alone.close()
    assert.deepEqual(await Promise.all(performs), [...Array(16).fill('CLOSED'), 'BUSY'])
  })

  it('CANNOT_SAVE, when `serialize` fails on the first state', async () => {
    let fails = false
    const serialize = (state) => {
      if (fails) throw new Error('no room')
      return state
    }
    const node = start('a', 1, 'save', { serialize, deserialize: (saved) => saved })
    fails = true
    const error = errorOf(node)
    await assert.rejects(node.perform('append', ['x']), { code: 'CANNOT_SAVE', message: /no room/ })
    assert.equal((await error).code, 'CANNOT_SAVE')
  })

  it('MIGRATION_FAILED and OUTDATED, when the state is of an older or a newer version', async () => {
    const folder = await mkdtemp(path.join(os.tmpdir(), 'conflux-errors-'))
    const storage = { name: 'file', path: folder }
    const release = (version, more) => start('a', 1, 'releases', { version, storage, ...more })
    const first = release(1)
    await first.perform('append', ['x'])
    await first.close()
    const stuck = release(2)
    const error = errorOf(stuck)
    await assert.rejects(stuck.perform('append', ['y']), { code: 'MIGRATION_FAILED', message: /no `migrate`/ })
    assert.equal((await error).code, 'MIGRATION_FAILED')
    await stuck.close()
    const second = release(2, { migrate: (state) => state })
    await second.perform('append', ['y'])
    assert.deepEqual(second.getState(), ['x', 'y'])
    await second.close()
    const old = release(1)
    await assert.rejects(old.perform('append', ['z']), { code: 'OUTDATED' })
    await old.close()
    await rm(folder, { recursive: true })
  })

  it('DIVERGED, when a reducer computes something else, and again soon after the state was replaced', async () => {
    const odd = (state, action) => (action === null ? reduce(state, action) : [...state, 'odd'])
    const [a] = ['a', 'b'].map((id) => start(id, 3, 'odd'))
    // It must not lead, or its state would be the right one for its own performs.
    const c = start('c', 3, 'odd', { reduce: odd, electionTimeout: { min: 5_000, max: 5_000 } })
    const events = []
    for (const event of ['divergence', 'error']) c.on(event, ({ code }) => events.push([event, code]))
    // States are compared after so many bytes.
    const large = 'x'.repeat(300_000)
    let refusal
    for (let round = 0; round < 10 && !refusal; round++) {
      await a.perform('append', [large])
      await c.perform('append', ['y']).catch((error) => (refusal = error))
    }
    // The third voter saves its state later than the others.
    while (!refusal) await c.perform('append', ['y']).catch((error) => (refusal = error))
    assert.equal(refusal.code, 'DIVERGED')
    assert.deepEqual(events.slice(0, 2), [['divergence', 'DIVERGED'], ['error', 'DIVERGED']])
    assert.equal(c.status().phase, 'member')
  })

  it('DIVERGED, a few seconds after the first action that another reducer takes otherwise', async () => {
    const odd = (state, action) => (action === null ? reduce(state, action) : [...state, 'odd'])
    // A tie goes to the leader, which must not step down while the test waits.
    const a = start('a', 2, 'other', { electionTimeout: { min: 3_000, max: 3_500 } })
    const b = start('b', 2, 'other', { reduce: odd, electionTimeout: { min: 5_000, max: 5_000 } })
    const told = errorOf(b)
    await a.perform('append', ['x'])
    assert.equal((await told).code, 'DIVERGED')
    await b.read()
    assert.deepEqual(b.getState(), ['x'], 'it has the state of the others')
  })

  it('NOT_A_MEMBER, when a cluster takes only its members', async () => {
    const make = (id, members) => start(id, undefined, 'members', { members })
    const two = ['a', 'b'].map((id) => make(id, ['a', 'b']))
    await Promise.all(two.map((node) => node.perform('append', [1])))
    const stranger = make('s', ['b', 's'])
    await assert.rejects(stranger.perform('append', ['x']), { code: 'NOT_A_MEMBER' })
    assert.equal(stranger.status().phase, 'refused')
  })

  it('REPLACED, when another node with the same id has taken its place', async () => {
    const [, , c] = ['a', 'b', 'c'].map((id) => start(id, 3, 'replaced'))
    await c.perform('append', ['before'])
    c.simulate({ isolated: true })
    const next = start('c', 3, 'replaced')
    await next.perform('append', ['after'])
    const waits = c.perform('append', ['too late'])
    c.simulate({ isolated: false })
    await assert.rejects(waits, { code: 'REPLACED' })
    assert.equal(c.status().phase, 'refused')
  })
})
