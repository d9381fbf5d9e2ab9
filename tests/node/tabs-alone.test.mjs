// Tests of what the platform for browsers does with storage, locks, timers and page events, step by step. The browser is that of the
// package's simulator, without faults: each test decides what happens. The core is made up, and notes what it is told.
import assert from 'node:assert/strict'
import path from 'node:path'
import { afterEach, describe, it } from 'node:test'
import { pathToFileURL } from 'node:url'
import vm from 'node:vm'
import * as esbuild from 'esbuild'
import { bundle } from '../package-sim/bundle.mjs'
import { Connection } from '../package-sim/indexeddb.mjs'
import { Page } from '../package-sim/page.mjs'
import { World } from '../package-sim/world.mjs'
import { modulesDir } from '../modules.mjs'

const { worker, ports } = await bundle()
const { outputFiles } = await esbuild.build({
  stdin: { contents: "export { withTabs as browser } from './sharedtabs.js'", resolveDir: modulesDir },
  bundle: true, format: 'iife', globalName: 'tabs', write: false,
  define: { 'import.meta.url': '"https://app.example/tabs.js"' }, logLevel: 'silent',
})
const script = { worker, ports, page: new vm.Script(outputFiles[0].text, { filename: 'tabs.js' }) }

let world
let pages
const site = () => {
  pages = 0
  world = new World(script, { seed: 1 })
  const calm = { loss: 0, repeats: 0, storage: 50, lock: 40, holdsFrozenRequests: false, worker: 'works', ports: 'work', throttle: 1 }
  Object.assign(world.conditions, calm)
  world.commits = []
  world.storage.onCommit = (database, back) => world.commits.push([database.name, back.front.mode, back.front.durability])
}
afterEach(() => {
  const failure = world?.failure
  world = undefined
  assert.equal(failure, undefined)
})

/** Long enough for whatever is under way. */
const settle = () => world.pass(200)

/** Opens a page, with a `Tabs` for a core that keeps what it is told. */
const open = (options = {}) => {
  if (!world) site()
  const page = new Page(world, pages, ++pages)
  // The simulator asks nothing of a page that is leaving: what is told here decides the test.
  page.isLeaving = true
  world.tabs[pages - 1] = page
  script.page.runInContext(page.global)
  const { browser } = page.global.tabs
  const told = []
  const reports = []
  const core = {
    answer: (what, generation, node, value) => told.push([what, generation, node, value]),
    mergeEntries: (values) => values.flat(),
  }
  const tabs = page.enter(() => browser.tabs({ cluster: 'c', ...options }, core, (...report) => reports.push(report)))
  const plain = (value) => (value === undefined ? undefined : JSON.parse(JSON.stringify(value)))
  /** What the core was told since the last time. */
  const heard = () => told.splice(0).map(([what, generation, node, value]) => [what, generation, node, plain(value)])
  const ask = async (...what) => {
    page.enter(() => tabs.ask(...what))
    await settle()
    return heard()
  }
  const write = (...batch) => page.enter(() => tabs.write(...batch))
  return { page, tabs, browser, told, heard, ask, write, reports }
}

/** What is in a database. */
const stored = (name, store) => world.storage.get(name).stores.get(store)
const keys = (name, store) => [...stored(name, store).keys()].sort()
/** What is in a node's log, in the order of the keys. */
const values = (node) => {
  const log = stored(`conflux:c:${node}`, 'log')
  const value = (key) => (typeof log.get(key) === 'number' ? log.get(key) : [...log.get(key)])
  return [...log.keys()].sort((a, b) => a - b).map(value)
}
const databases = () => world.storage.existing().map(({ name }) => name).sort()
const close = (page, name) => world.storage.lose([...page.connections].find((one) => one.database.name === name))

/** Founds the cluster with the node `a` of incarnation 7. */
const founded = async (options) => {
  const one = open(options)
  assert.deepEqual(await one.ask('read', 1, 'a'), [['registry', 1, 'a', undefined]])
  assert.deepEqual(await one.ask('create', 1, 'a', [7, 'hard-1', ['e1']]), [['created', 1, 'a', undefined]])
  assert.deepEqual(await one.ask('found', 1, 'a', 7), [['registry', 1, 'a', { incarnation: 7, nodes: ['a'] }]])
  return one
}

describe('a page that freezes without an event', () => {
  /** Freezes the page at the end of the task that starts its `nth` transaction from now. */
  const freezeAt = (t, page, nth) => {
    const { transaction } = Connection.prototype
    t.mock.method(Connection.prototype, 'transaction', function (...args) {
      if (--nth === 0) page.afterTask(() => page.freeze('all'))
      return transaction.apply(this, args)
    })
  }
  const app = { methods: ['add'], version: 1, kind: 'a number', parts: {} }
  const moments = [
    ['reading the registry', 1, (one) => one.ask('read', 1, 'b')],
    ['comparing its application', 2, (one) => one.ask('read', 1, 'b')],
    ['registering a listed node', 1, (one) => one.ask('register', 1, 'a', 7)],
    ['creating a node', 1, (one) => one.ask('create', 1, 'b', [7, 'hard', ['e']])],
    ['checking its record', 1, (one) => one.write(1, 'a', 1, 1, 'hard-2')],
    ['writing', 2, (one) => one.write(1, 'a', 1, 1, 'hard-2')],
  ]
  for (const [what, nth, begin] of moments) {
    it(`blocks no other page while ${what}`, async (t) => {
      await founded({ app })
      const [frozen, other] = [open({ app }), open({ app })]
      freezeAt(t, frozen.page, nth)
      assert.deepEqual((await begin(frozen)) ?? [], [])
      await settle()
      assert.notEqual(frozen.page.frozen, 'no')
      assert.deepEqual(frozen.heard(), [])
      assert.deepEqual(await other.ask('register', 1, 'c', 7), [['registered', 1, 'c', undefined]])
      for (const node of ['a', 'b']) assert.equal((await other.ask('load', 1, node))[0]?.[0], 'loaded')
    })
  }
})

describe('the registry', () => {
  it('has one cluster, which only the first of two pages founds', async () => {
    const one = await founded()
    const other = open()
    assert.deepEqual(await other.ask('read', 1, 'b'), [['registry', 1, 'b', { incarnation: 7, nodes: ['a'] }]])
    assert.deepEqual(await other.ask('found', 1, 'b', 8), [['registry', 1, 'b', { incarnation: 7, nodes: ['a'] }]])
    assert.deepEqual(await other.ask('register', 1, 'b', 7), [['registered', 1, 'b', undefined]])
    assert.deepEqual(await other.ask('register', 1, 'b', 7), [['registered', 1, 'b', undefined]])
    assert.deepEqual(await one.ask('read', 1, 'a'), [['registry', 1, 'a', { incarnation: 7, nodes: ['a', 'b'] }]])
    assert.deepEqual(keys('conflux:c', 'registry'), ['cluster'])
  })

  it('is not founded by two pages that have both read that it is empty', async () => {
    const [one, other] = [open(), open()]
    await Promise.all([one.ask('read', 1, 'a'), other.ask('read', 1, 'b')])
    assert.deepEqual(await one.ask('found', 1, 'a', 7), [['registry', 1, 'a', { incarnation: 7, nodes: ['a'] }]])
    assert.deepEqual(await other.ask('found', 1, 'b', 8), [['registry', 1, 'b', { incarnation: 7, nodes: ['a'] }]])
  })

  it('is not founded when storage was deleted since the page has read it', async () => {
    const one = open()
    await one.ask('read', 1, 'a')
    world.storage.clear()
    assert.deepEqual(await one.ask('found', 1, 'a', 7), [['registry', 1, 'a', undefined]])
    assert.equal(stored('conflux:c', 'registry').has('cluster'), false)
    // Another page has looked in the meantime: the registry is empty, and another one than before.
    const other = open()
    await other.ask('read', 1, 'b')
    assert.deepEqual(await one.ask('found', 1, 'a', 7), [['registry', 1, 'a', undefined]])
    assert.deepEqual(await one.ask('read', 1, 'a'), [['registry', 1, 'a', undefined]])
    assert.deepEqual(await one.ask('found', 1, 'a', 7), [['registry', 1, 'a', { incarnation: 7, nodes: ['a'] }]])
  })

  it('is not founded when storage was deleted after the page has made its node, of which it looks what is left', async () => {
    const one = open()
    await one.ask('read', 1, 'a')
    await one.ask('create', 1, 'a', [7, 'hard', ['e1']])
    world.storage.clear()
    // The page looks whether the node is still there, and so makes an empty registry itself.
    await settle()
    assert.deepEqual(one.heard(), [['storageLost', 1, 'a', undefined]])
    assert.deepEqual(await one.ask('found', 1, 'a', 7), [['registry', 1, 'a', undefined]])
    assert.equal(stored('conflux:c', 'registry').has('cluster'), false)
    await one.ask('load', 1, 'a')
    assert.deepEqual(await one.ask('found', 1, 'a', 7), [['registry', 1, 'a', undefined]])
  })

  it('asks the browser to keep what is stored, once somebody uses the page', async () => {
    const one = open()
    let asked = 0
    one.page.global.navigator.storage.persist = () => one.page.global.Promise.reject(new Error(`no ${++asked}`))
    await one.ask('read', 1, 'a')
    await one.ask('found', 1, 'a', 7)
    // Another node of the page, such as after a hot reload.
    one.page.enter(() => one.browser.tabs({ cluster: 'c' }, {}, () => {}))
    assert.equal(asked, 0, 'Firefox would ask the user while the page loads')
    for (const event of ['pointerdown', 'keydown', 'pointerdown']) one.page.dispatch('window', event)
    assert.equal(asked, 1)
    // A later visit asks again: Chrome decides by how much the site is used.
    const other = open()
    other.page.global.navigator.storage.persist = () => one.page.global.Promise.resolve(++asked)
    await other.ask('read', 1, 'b')
    other.page.dispatch('window', 'keydown')
    assert.equal(asked, 2)
    other.page.global.navigator.storage = undefined
    other.page.dispatch('window', 'keydown')
  })

  it('is let go of by a page that closes its node at any moment', async () => {
    const mine = { methods: ['add'], version: 1, kind: 'a list', parts: {} }
    await founded({ app: mine })
    for (let ms = 0; ms <= 200; ms += 10) {
      const { page, tabs } = open({ app: mine })
      page.enter(() => tabs.ask('read', 1, 'b'))
      await world.pass(ms)
      page.enter(() => tabs.close())
      await settle()
      assert.equal(page.connections.size, 0, `after ${ms} ms`)
    }
  })

  it('does not take a node of a cluster that is over, and the node is deleted', async () => {
    const one = await founded()
    await one.ask('create', 1, 'x', [6, undefined, undefined])
    assert.deepEqual(await one.ask('register', 1, 'x', 6), [['lost', 1, 'x', undefined]])
    assert.deepEqual(databases(), ['conflux:c', 'conflux:c:a'])
    assert.deepEqual([...stored('conflux:c', 'registry').get('cluster').nodes], ['a'])
    world.storage.clear()
    await one.ask('create', 1, 'y', [7, undefined, undefined])
    assert.deepEqual(await one.ask('register', 1, 'y', 7), [['storageLost', 1, 'y', undefined]])
    assert.deepEqual(databases(), ['conflux:c'])
    // What was known of the deleted node is forgotten.
    await one.ask('create', 1, 'y', [7, undefined, undefined])
    one.write(1, 'y', 1, 1, undefined, undefined, ['again'])
    await settle()
    assert.deepEqual(one.heard(), [['persisted', 1, 'y', 1]])
  })

  it('is written strictly, and nodes as the option says', async () => {
    for (const durability of ['strict', 'relaxed', undefined]) {
      site()
      const one = await founded({ durability })
      one.write(1, 'a', 1, 1, 'hard-2')
      await settle()
      const written = world.commits.filter(([, mode]) => mode === 'readwrite')
      const of = (name) => new Set(written.filter(([other]) => other === name).map(([, , how]) => how))
      assert.deepEqual([[...of('conflux:c')], [...of('conflux:c:a')]], [['strict'], [durability ?? 'strict']])
    }
  })
})

describe('an application', () => {
  const app = (parts, more) => ({ methods: ['add'], version: 1, kind: 'an object', parts, ...more })
  const kinds = ({ reports }) => reports.map(([code]) => code)

  it('tells both pages that a `version` was forgotten, and joins', async () => {
    const one = await founded({ app: app({ words: 'a list' }) })
    const other = open({ app: app({ words: 'a list', sum: 'a number' }) })
    assert.equal((await other.ask('read', 1, 'b'))[0][0], 'registry')
    assert.deepEqual([kinds(one), kinds(other)], [['VERSION_FORGOTTEN'], ['VERSION_FORGOTTEN']])
    const third = open({ app: app({ words: 'a list', sum: 'a number' }) })
    await third.ask('read', 1, 'c')
    assert.deepEqual(kinds(third), [], 'the mark is that of the last one')
  })

  it('is another one if nothing of the state has the same name, unless it has another version', async () => {
    await founded({ app: app({ words: 'a list' }) })
    const foreign = open({ app: app({ count: 'a number' }) })
    const [[what, , , why]] = await foreign.ask('read', 1, 'b')
    assert.equal(what, 'foreign')
    assert.match(why, /its initial state was an object with words, and this application's is an object with count/)
    const newer = open({ app: app({ count: 'a number' }, { version: 2 }) })
    assert.equal((await newer.ask('read', 1, 'b'))[0][0], 'registry')
  })

  it('may have what nobody has marked yet, such as data of earlier releases, and a state that begins empty', async () => {
    await founded()
    const first = open({ app: app({}) })
    assert.equal((await first.ask('read', 1, 'b'))[0][0], 'registry')
    const second = open({ app: app({ words: 'a list' }) })
    assert.equal((await second.ask('read', 1, 'c'))[0][0], 'registry')
  })

  it('keeps one channel to the others, although the core has asked twice, and closes it with everything else', async () => {
    const app = { methods: ['add'], version: 1, kind: 'a list', parts: {} }
    await founded({ app })
    const two = open({ app })
    two.page.enter(() => two.tabs.ask('read', 1, ''))
    await two.ask('read', 1, '')
    assert.deepEqual(world.channels.openedBy(two.page), ['conflux:c:app'])
    two.page.enter(() => two.tabs.close())
    assert.deepEqual(world.channels.openedBy(two.page), [])
  })
})

describe('a node in storage', () => {
  it('is loaded as it was written, with a higher epoch, and its former owner is fenced off', async () => {
    const one = await founded()
    one.write(1, 'a', 1, 1, 'hard-2', undefined, ['e2'])
    one.write(1, 'a', 1, 2, undefined, undefined, ['e3'])
    await settle()
    // The first batch is written at once, and what arrives meanwhile together.
    assert.deepEqual(one.heard(), [['persisted', 1, 'a', 1], ['persisted', 1, 'a', 2]])
    const other = open()
    const record = { incarnation: 7, epoch: 2, hard: 'hard-2', log: [['e1'], ['e2'], ['e3']] }
    assert.deepEqual(await other.ask('load', 4, 'a'), [['loaded', 4, 'a', record]])
    assert.deepEqual(keys('conflux:c:a', 'meta'), ['hard', 'record'])
    assert.deepEqual({ ...stored('conflux:c:a', 'meta').get('record') }, { incarnation: 7, epoch: 2 })
    one.write(1, 'a', 1, 3, 'late', undefined, ['late'])
    await settle()
    assert.deepEqual(one.heard(), [['lost', 1, 'a', undefined]])
    other.write(4, 'a', 2, 1, 'hard-3')
    other.write(4, 'a', 2, 2, undefined, undefined, ['e4'])
    await settle()
    assert.deepEqual(other.heard(), [['persisted', 4, 'a', 1], ['persisted', 4, 'a', 2]])
    assert.deepEqual(values('a'), [['e1'], ['e2'], ['e3'], 4, ['e4']])
    assert.equal(stored('conflux:c:a', 'meta').get('hard'), 'hard-3')
    // A third owner is told from the second.
    const third = open()
    assert.deepEqual((await third.ask('load', 1, 'a'))[0][3], { ...record, epoch: 3, hard: 'hard-3', log: [...record.log, 4, ['e4']] })
    other.write(4, 'a', 2, 3, undefined, undefined, ['late'])
    await settle()
    assert.deepEqual(other.heard(), [['lost', 4, 'a', undefined]])
  })

  it('is fenced off also between two writes on one connection', async () => {
    for (const late of [['late'], ['late', 'late'], ['late', undefined, ['late']], [undefined, undefined, ['late']], []]) {
      site()
      const one = await founded()
      one.write(1, 'a', 1, 1, 'hard-2')
      await settle()
      await open().ask('load', 1, 'a')
      one.heard()
      one.write(1, 'a', 1, 2, ...late)
      await settle()
      assert.deepEqual(one.heard(), [['lost', 1, 'a', undefined]])
      assert.deepEqual([stored('conflux:c:a', 'meta').get('hard'), values('a')], ['hard-2', [['e1'], 2]])
    }
  })

  it('has what was written last at the end of its log', async () => {
    const one = await founded()
    // Several batches of one transaction count as if they came one after the other.
    for (const entries of ['e2', 'e3', 'new-3', 'e4']) one.write(1, 'a', 1, 1, undefined, undefined, [entries])
    await settle()
    assert.deepEqual(values('a'), [['e1'], ['e2'], ['e3', 'new-3', 'e4']])
    // The page that has made the node knows its log, too.
    await one.ask('create', 1, 'b', [7, 'hard', ['e1']])
    one.write(1, 'b', 1, 1, undefined, undefined, ['e2'])
    await settle()
    assert.deepEqual(values('b'), [['e1'], ['e2']])
  })

  it('loses its log with a snapshot, and keeps what comes after', async () => {
    const one = await founded()
    one.write(1, 'a', 1, 1, undefined, undefined, ['e2'])
    one.write(1, 'a', 1, 2, 'hard-2', 'snap-2', ['e3'])
    await settle()
    assert.deepEqual(values('a'), [['e3']])
    const other = open()
    const [[, , , loaded]] = await other.ask('load', 1, 'a')
    assert.deepEqual(loaded, { incarnation: 7, epoch: 2, hard: 'hard-2', snapshot: 'snap-2', log: [['e3']] })
    other.write(1, 'a', 2, 1, undefined, 'snap-3')
    other.write(1, 'a', 2, 2, undefined, undefined, ['e4'])
    await settle()
    assert.deepEqual(values('a'), [4, 0, ['e4']])
  })

  it('is still fenced off from its former owners when its log was deleted', async () => {
    const one = await founded()
    one.write(1, 'a', 1, 1, undefined, undefined, ['e2'])
    // Nothing is behind the snapshot, and yet the next owner must find out which key comes next.
    one.write(1, 'a', 1, 2, undefined, 'snap-2')
    await settle()
    one.heard()
    const other = open()
    await other.ask('load', 1, 'a')
    other.write(1, 'a', 2, 1, undefined, 'snap-3', ['e4'])
    await settle()
    const third = open()
    await third.ask('load', 1, 'a')
    third.write(1, 'a', 3, 1, undefined, 'snap-4')
    await settle()
    other.heard()
    for (const [former, epoch] of [[one, 1], [other, 2]]) {
      former.write(1, 'a', epoch, 3, undefined, undefined, ['late'])
      await settle()
      assert.deepEqual(former.heard(), [['lost', 1, 'a', undefined]])
    }
  })

  it('is one that earlier releases do not run', async () => {
    const one = await founded()
    const hard = (first) => Uint8Array.of(first, 1, 2)
    one.write(1, 'a', 1, 1, hard(0xc3))
    await settle()
    assert.deepEqual([...stored('conflux:c:a', 'meta').get('hard')], [0xc4, 1, 2])
    stored('conflux:c:a', 'meta').set('hard', hard(0xc3))
    const [[, , , loaded]] = await open().ask('load', 1, 'a')
    assert.deepEqual([...stored('conflux:c:a', 'meta').get('hard')], Object.values(loaded.hard))
    assert.equal(loaded.hard[0], 0xc4)
  })

  it('that was made with nothing in it is there', async () => {
    const one = await founded()
    await one.ask('create', 2, 'b', [7, undefined, undefined])
    assert.deepEqual([keys('conflux:c:b', 'meta'), keys('conflux:c:b', 'log')], [['record'], []])
    assert.deepEqual(await open().ask('load', 1, 'b'), [['loaded', 1, 'b', { incarnation: 7, epoch: 2, log: [] }]])
  })

  it('that is not there is reported as that, without a database of it', async () => {
    const one = await founded()
    assert.deepEqual(await one.ask('load', 1, 'nobody'), [['loaded', 1, 'nobody', undefined]])
    assert.deepEqual(databases(), ['conflux:c', 'conflux:c:a'])
    world.storage.clear()
    await settle()
    one.heard()
    assert.deepEqual(await one.ask('load', 1, 'a'), [['storageLost', 1, 'a', undefined]])
    assert.deepEqual(databases(), ['conflux:c'])
  })

  // Firefox also keeps the connection of a tab that was closed while it opened the database, for several seconds.
  it('that has no record is deleted without waiting for the connection of a frozen page', async () => {
    const one = await founded()
    const other = open()
    await other.ask('create', 1, 'b', [7, 'hard', ['e1']])
    await other.ask('register', 1, 'b', 7)
    other.page.freeze('all')
    stored('conflux:c:b', 'meta').clear()
    assert.deepEqual(await one.ask('load', 1, 'b'), [['loaded', 1, 'b', undefined]])
    const answers = await one.ask('delete', 1, 'b')
    await world.pass(4_000)
    assert.deepEqual([one.reports, answers], [[], [['deleted', 1, 'b', undefined]]])
    assert.deepEqual([...stored('conflux:c', 'registry').get('cluster').nodes], ['a'])
    other.page.thaw()
    await settle()
    assert.deepEqual(databases(), ['conflux:c', 'conflux:c:a'])
  })

  it('that is deleted is gone from storage and from the registry, and its owner notices', async () => {
    const one = await founded()
    const other = open()
    await other.ask('create', 1, 'b', [7, 'hard', ['e1']])
    await other.ask('register', 1, 'b', 7)
    // The owner stands still, and its connection holds the deletion up.
    other.page.freeze('all')
    await one.ask('load', 1, 'b')
    assert.deepEqual(await one.ask('delete', 1, 'b'), [['deleted', 1, 'b', undefined]])
    assert.deepEqual([keys('conflux:c:b', 'meta'), values('b')], [[], [2, 3]])
    assert.deepEqual([...stored('conflux:c', 'registry').get('cluster').nodes], ['a'])
    other.page.thaw()
    other.write(1, 'b', 1, 1, 'late')
    await settle()
    assert.deepEqual(databases(), ['conflux:c', 'conflux:c:a'])
    assert.deepEqual(new Set(other.heard().map(([what]) => what)), new Set(['lost']))
    // One that is not there, in a cluster that is not there.
    world.storage.clear()
    await settle()
    one.heard()
    assert.deepEqual(await one.ask('delete', 2, 'a'), [['deleted', 2, 'a', undefined]])
    assert.equal(stored('conflux:c', 'registry').has('cluster'), false)
  })

  it('that another page has taken over since is not deleted by one that stood still', async () => {
    const one = await founded()
    await open().ask('load', 1, 'a')
    assert.deepEqual(await one.ask('delete', 1, 'a'), [['deleted', 1, 'a', undefined]])
    assert.equal(stored('conflux:c:a', 'meta').get('record').epoch, 2)
    assert.deepEqual([...stored('conflux:c', 'registry').get('cluster').nodes], ['a'])
  })

  it('that is deleted is fenced off from all who have had it', async () => {
    const one = await founded()
    await open().ask('load', 1, 'a')
    const third = open()
    await third.ask('load', 1, 'a')
    one.page.freeze('all')
    await third.ask('delete', 1, 'a')
    assert.deepEqual(keys('conflux:c:a', 'meta'), [])
    one.page.thaw()
    await settle()
  })
})

describe('writes', () => {
  it('that wait are written together, one transaction after the other, and reported with the last of them', async () => {
    const one = await founded()
    world.commits.length = 0
    for (const seq of [1, 2, 3]) one.write(1, 'a', 1, seq, `hard-${seq}`)
    await settle()
    assert.deepEqual(one.heard(), [['persisted', 1, 'a', 1], ['persisted', 1, 'a', 3]])
    assert.equal(world.commits.filter(([, mode]) => mode === 'readwrite').length, 2)
  })

  it('that wait are merged, so that a backlog does not make the next transaction longer', async () => {
    const one = await founded()
    const entries = Array.from({ length: 50 }, (_, i) => `e${i + 3}`)
    let seq = 0
    one.write(1, 'a', 1, ++seq, undefined, undefined, ['e2'])
    for (const entry of entries) {
      one.write(1, 'a', 1, ++seq, `hard-${entry}`, undefined, [entry])
      // A confirmation of leadership writes nothing.
      one.write(1, 'a', 1, ++seq)
    }
    await settle()
    assert.deepEqual(one.heard(), [['persisted', 1, 'a', 1], ['persisted', 1, 'a', seq]])
    assert.deepEqual(values('a'), [['e1'], ['e2'], entries])
    assert.equal(stored('conflux:c:a', 'meta').get('hard'), 'hard-e52')
  })

  it('that wait keep only the last snapshot, and the entries from there on', async () => {
    for (const [last, kept] of [['snap-2', 'snap-2'], [[], undefined]]) {
      site()
      const one = await founded()
      one.write(1, 'a', 1, 1, undefined, 'snap-0')
      one.write(1, 'a', 1, 2, 'hard-2', 'snap-1', ['e2'])
      one.write(1, 'a', 1, 3, undefined, undefined, ['e3'])
      one.write(1, 'a', 1, 4, undefined, last, ['e4'])
      one.write(1, 'a', 1, 5, undefined, undefined, ['e5'])
      await settle()
      const meta = stored('conflux:c:a', 'meta')
      assert.deepEqual([meta.get('hard'), meta.get('snapshot'), values('a')], ['hard-2', kept, [['e4', 'e5']]])
    }
  })

  it('of a node whose write has failed are not made any more', async () => {
    const one = await founded()
    one.page.faults.quota = 1
    one.write(1, 'a', 1, 1, 'hard-2')
    one.write(1, 'a', 1, 2, 'hard-3')
    await settle()
    one.write(1, 'a', 1, 3, 'hard-4')
    await settle()
    assert.deepEqual(one.heard(), [['failed', 1, 'a', 'QuotaExceededError: the disk is full; free up storage for this site']])
    assert.equal(stored('conflux:c:a', 'meta').get('hard'), 'hard-1')
  })

  it('are made again once the node was loaded again, or another one made in its place', async () => {
    const one = await founded()
    const fail = async (node, epoch) => {
      one.page.faults.quota = 1
      one.write(1, node, epoch, 1, 'fails')
      await settle()
      assert.deepEqual(one.heard().map(([what]) => what), ['failed'])
    }
    const works = async (node, epoch) => {
      one.write(1, node, epoch, 2, 'works')
      await settle()
      assert.deepEqual(one.heard(), [['persisted', 1, node, 2]])
    }
    await fail('a', 1)
    await one.ask('unlockAll', 1)
    await one.ask('load', 1, 'a')
    await works('a', 2)
    await one.ask('create', 1, 'x', [6, undefined, undefined])
    await fail('x', 1)
    assert.equal((await one.ask('register', 1, 'x', 6))[0][0], 'lost')
    await one.ask('create', 1, 'x', [7, undefined, undefined])
    await works('x', 1)
    await fail('x', 1)
    await one.ask('delete', 1, 'x')
    await one.ask('create', 1, 'x', [7, undefined, undefined])
    await works('x', 1)
  })

  it('that fail for a moment are tried again, after longer and longer pauses', async () => {
    for (const [failures, last] of [[3, 'persisted'], [4, 'failed']]) {
      site()
      const one = await founded()
      let left = failures
      const hard = {
        get 0() {
          if (left-- > 0) throw new DOMException('for a moment', 'UnknownError')
          return 1
        },
      }
      const began = world.now
      one.write(1, 'a', 1, 1, hard)
      while (one.told.length === 0) await world.pass(1)
      assert.equal(one.heard()[0][0], last)
      const waited = (world.now - began) / 1000
      assert.ok(waited >= 840 && waited < 860, `${waited} ms`)
    }
  })

  it('find a node that was taken over, or deleted, when the connection was lost', async () => {
    const one = await founded()
    one.write(1, 'a', 1, 1, 'hard-2')
    await settle()
    await open().ask('load', 1, 'a')
    one.heard()
    close(one.page, 'conflux:c:a')
    one.write(1, 'a', 1, 2, 'late')
    await settle()
    assert.deepEqual(one.heard(), [['lost', 1, 'a', undefined]])
    assert.equal(stored('conflux:c:a', 'meta').get('hard'), 'hard-2')
  })

  it('that begin while the connection is made anew are in storage when they are reported', async () => {
    const one = await founded()
    one.write(1, 'a', 1, 1, 'hard-2')
    await settle()
    one.heard()
    close(one.page, 'conflux:c:a')
    await world.pass(0.01)
    assert.equal([...one.page.connections].length, 1, 'the new connection is not there yet')
    one.write(1, 'a', 1, 2, 'hard-3')
    await settle()
    assert.deepEqual(one.heard(), [['persisted', 1, 'a', 2]])
    assert.equal(stored('conflux:c:a', 'meta').get('hard'), 'hard-3')
  })

  it('that are under way when the page is frozen end without it, so that others need not wait', async () => {
    const one = await founded()
    one.write(1, 'a', 1, 1, 'hard-2')
    await settle()
    one.heard()
    one.write(1, 'a', 1, 2, 'hard-3')
    await world.pass(0)
    one.page.freeze('all')
    const other = open()
    const [[what, , , record]] = await other.ask('load', 1, 'a')
    assert.deepEqual([what, record.epoch, record.hard], ['loaded', 2, 'hard-3'])
    one.page.thaw()
    await settle()
    assert.deepEqual(one.heard(), [['persisted', 1, 'a', 2]])
  })

  it('do not go to a database that was made anew in the meantime', async () => {
    const one = await founded()
    one.write(1, 'a', 1, 1, 'hard-2')
    await settle()
    one.heard()
    world.storage.clear()
    one.write(1, 'a', 1, 2, 'late', undefined, ['late'])
    await settle()
    assert.deepEqual(new Set(one.heard().map(([what]) => what)), new Set(['storageLost']))
    assert.deepEqual(databases(), ['conflux:c'])
  })

  it('that wait when the page releases everything are not made, and no connection stays', async () => {
    const one = await founded()
    one.page.enter(() => {
      one.tabs.write(1, 'a', 1, 1, 'hard-2')
      one.tabs.write(1, 'a', 1, 2, 'hard-3')
      one.tabs.ask('unlockAll', 2)
    })
    await settle()
    assert.notEqual(stored('conflux:c:a', 'meta').get('hard'), 'hard-3')
    assert.equal(one.page.connections.size, 0)
  })

  it('of a former owner are dropped once it is known', async () => {
    const one = await founded()
    await open().ask('load', 1, 'a')
    world.commits.length = 0
    for (const seq of [1, 2, 3]) one.write(1, 'a', 1, seq, 'late')
    await settle()
    assert.deepEqual(one.heard(), [['lost', 1, 'a', undefined]])
    assert.deepEqual(world.commits.filter(([, mode]) => mode === 'readwrite'), [])
    // The node may be loaded again, and is written then.
    assert.equal((await one.ask('load', 2, 'a'))[0][3].epoch, 3)
    one.write(2, 'a', 3, 1, 'mine')
    await settle()
    assert.deepEqual(one.heard(), [['persisted', 2, 'a', 1]])
  })
})

describe('a connection', () => {
  it('is closed when its database is to be deleted, and the page finds out what is left', async () => {
    const one = await founded()
    one.write(1, 'a', 1, 1, 'hard-2')
    await settle()
    one.heard()
    const other = open()
    other.page.enter(() => other.page.global.indexedDB.deleteDatabase('conflux:c:a'))
    await settle()
    assert.deepEqual(one.heard(), [['lost', 1, 'a', undefined]])
    assert.deepEqual(databases(), ['conflux:c'])
  })

  it('that is lost makes the page look whether its node is still there', async () => {
    const one = await founded()
    close(one.page, 'conflux:c:a')
    await settle()
    assert.deepEqual(one.heard(), [], 'it is')
    world.storage.clear()
    await settle()
    assert.deepEqual(one.heard(), [['storageLost', 1, 'a', undefined]], 'it is not, and nothing else either')
  })

  it('that is lost is replaced at once when it is needed, also if nobody has said that it is lost', async () => {
    const one = await founded()
    close(one.page, 'conflux:c')
    await settle()
    one.page.enter(() => one.tabs.ask('read', 1, 'a'))
    await world.pass(20)
    assert.equal(one.heard().length, 1)
    for (const { front } of one.page.connections) front.isClosed = true
    assert.equal((await one.ask('read', 1, 'a'))[0][0], 'registry')
  })

  it('that is refused for good is asked for anew the next time', async () => {
    const one = open()
    const { indexedDB } = one.page.global
    one.page.global.indexedDB = {
      open() {
        const request = { error: new DOMException('not here', 'SecurityError') }
        one.page.task('storage', 0, () => request.onerror())
        return request
      },
    }
    const advice = 'let this site store data, in the settings of the browser'
    assert.deepEqual(await one.ask('read', 1, 'a'), [['failed', 1, 'a', `SecurityError: not here; ${advice}`]])
    one.page.global.indexedDB = indexedDB
    assert.deepEqual(await one.ask('read', 1, 'a'), [['registry', 1, 'a', undefined]])
  })

  it('that cannot be had is tried again, four times', async () => {
    for (const [failures, answer] of [[3, 'registry'], [4, 'failed']]) {
      site()
      const one = open()
      one.page.faults.open = failures
      const began = world.now
      one.page.enter(() => one.tabs.ask('read', 1, 'a'))
      while (one.told.length === 0) await world.pass(1)
      assert.equal(one.heard()[0][0], answer)
      const waited = (world.now - began) / 1000
      assert.ok(waited >= 840 && waited < 860, `${waited} ms`)
      // What has failed in the end does not stand in the way of what comes later.
      assert.deepEqual(await one.ask('read', 1, 'a'), [['registry', 1, 'a', undefined]])
    }
  })

  it('that storage does not give for three seconds is reported once, unless the page has closed', async () => {
    const one = await founded()
    world.storage.stalledUntil = world.now + 10_000_000
    const other = open()
    const closing = open()
    for (const { page, tabs } of [other, closing]) {
      page.enter(() => tabs.ask('read', 1, 'x'))
      page.enter(() => tabs.ask('load', 1, 'y'))
    }
    await world.pass(2_900)
    assert.deepEqual(other.reports, [])
    closing.page.enter(() => closing.tabs.close())
    await world.pass(200)
    assert.equal(other.reports.length, 1)
    assert.equal(other.reports[0][0], 'STORAGE_BLOCKED')
    assert.match(other.reports[0][1], /has not responded for three seconds: resume or close frozen tabs/)
    await world.pass(10_000)
    assert.deepEqual([other.reports.length, closing.reports.length], [1, 0])
    assert.deepEqual(one.reports, other.reports, 'also a page that looks for what others have left')
    assert.equal(other.heard().length, 2)
    assert.deepEqual(closing.told, [], 'a page that has closed hears nothing')
  })

  it('that is given in time is not reported', async () => {
    const one = await founded()
    await world.pass(5_000)
    assert.deepEqual(one.reports, [])
  })

  it('is open for as long as the page does not release everything', async () => {
    const one = await founded()
    assert.deepEqual([...one.page.connections].map(({ database }) => database.name).sort(), ['conflux:c', 'conflux:c:a'])
    await one.ask('read', 1, 'a')
    assert.equal(one.page.connections.size, 2)
    await one.ask('unlockAll', 2)
    assert.equal(one.page.connections.size, 0)
    assert.deepEqual(await one.ask('load', 3, 'a'), [['loaded', 3, 'a', { incarnation: 7, epoch: 2, hard: 'hard-1', log: [['e1']] }]])
  })
})

describe('the end of the cluster', () => {
  it('deletes the nodes, leaves only a flag in the registry, and resolves `destroyed`', async () => {
    const one = await founded()
    await one.ask('create', 1, 'b', [7, undefined, undefined])
    await one.ask('register', 1, 'b', 7)
    let destroyed = false
    one.tabs.destroyed.then(() => {
      destroyed = true
    })
    assert.deepEqual(await one.ask('deleteAll', 1), [['deleted', 1, undefined, undefined]])
    assert.ok(destroyed)
    assert.deepEqual(databases(), ['conflux:c'])
    assert.deepEqual(keys('conflux:c', 'registry'), ['destroyed'])
    assert.equal(one.page.connections.size, 0)
  })

  it('is reported as destroyed, not as lost storage, however another page finds out', async () => {
    const one = await founded({ app: { methods: ['add'], version: 1, kind: 'a list', parts: {} } })
    await open().ask('deleteAll', 1)
    const destroyed = (node) => [['destroyed', 1, node, undefined]]
    assert.deepEqual(one.heard(), destroyed('a'), 'by its closed connection')
    assert.deepEqual(await one.ask('read', 1, 'a'), destroyed('a'))
    assert.deepEqual(await one.ask('load', 1, 'b'), destroyed('b'))
    assert.deepEqual(await one.ask('register', 1, 'c', 7), destroyed('c'))
    one.write(1, 'd', 1, 1, undefined, undefined, ['e2'])
    await settle()
    assert.deepEqual(one.heard(), destroyed('d'))
    assert.deepEqual(await open().ask('read', 1, 'e'), [['registry', 1, 'e', undefined]], 'a new page starts a new cluster')
    world.storage.clear()
    assert.deepEqual(await one.ask('load', 1, 'b'), [['storageLost', 1, 'b', undefined]])
  })

  it('that a page asks for late leaves the next cluster alone', async () => {
    const one = await founded()
    let destroyed = false
    one.tabs.destroyed.then(() => {
      destroyed = true
    })
    assert.deepEqual(await one.ask('deleteAll', 1, '', 6), [['deleted', 1, '', undefined]])
    assert.ok(destroyed)
    assert.deepEqual(await one.ask('read', 2, 'a'), [['registry', 2, 'a', { incarnation: 7, nodes: ['a'] }]])
    await one.ask('deleteAll', 3, '', 7)
    assert.deepEqual(keys('conflux:c', 'registry'), ['destroyed'])
  })

  it('of which nothing is stored any more is an end, too', async () => {
    const one = open()
    let destroyed = false
    one.tabs.destroyed.then(() => {
      destroyed = true
    })
    assert.deepEqual(await one.ask('deleteAll', 1), [['deleted', 1, undefined, undefined]])
    assert.ok(destroyed)
  })

  it('rejects `destroyed` if storage does not let the cluster be deleted', async () => {
    const one = await founded()
    let error
    one.tabs.destroyed.catch((thrown) => {
      error = thrown
    })
    one.page.faults.quota = 1
    assert.deepEqual(await one.ask('deleteAll', 1), [['failed', 1, undefined, 'QuotaExceededError: the disk is full; free up storage for this site']])
    assert.equal(error.code, 'STORAGE_FAILED')
    assert.match(error.message, /cannot be deleted from storage \(QuotaExceededError: the disk is full\)/)
  })

  it('is not what a question is that nobody knows', async () => {
    const one = open()
    const [[what, , , message]] = await one.ask('whatever', 1, 'a')
    assert.deepEqual([what, message], ['failed', 'TypeError: unknown storage request `whatever`'])
  })
})

describe('locks', () => {
  const lock = 'conflux:c:a'

  it('are had by one page at a time; who tries for one that is taken does not get it', async () => {
    const [one, other] = [open(), open()]
    assert.deepEqual(await one.ask('try', 1, 'a'), [['lock', 1, 'a', true]])
    assert.deepEqual(await other.ask('try', 1, 'a'), [['lock', 1, 'a', false]])
    assert.deepEqual(world.locks.heldBy(one.page), [lock])
    await one.ask('unlock', 1, 'a')
    assert.deepEqual(world.locks.heldBy(one.page), [])
    assert.deepEqual(await other.ask('try', 1, 'a'), [['lock', 1, 'a', true]])
  })

  it('are waited for, and given to who waits when they become free', async () => {
    const [one, other] = [open(), open()]
    await one.ask('try', 1, 'a')
    assert.deepEqual(await other.ask('await', 1, 'a'), [])
    assert.deepEqual(world.locks.heldBy(other.page), [`${lock} (waits)`])
    await one.ask('unlock', 1, 'a')
    assert.deepEqual(other.heard(), [['lock', 1, 'a', true]])
    // The request that was granted waits no more: letting go of the lock gives it to the next one.
    one.page.enter(() => one.tabs.ask('await', 1, 'a'))
    await other.ask('unlock', 1, 'a')
    assert.deepEqual(one.heard(), [['lock', 1, 'a', true]])
    assert.deepEqual(other.heard(), [])
  })

  it('are not waited for any more once the page lets go, asks anew, or releases everything', async () => {
    const [one, other] = [open(), open()]
    await one.ask('try', 1, 'a')
    await other.ask('await', 1, 'a')
    await other.ask('await', 1, 'a')
    assert.deepEqual(world.locks.heldBy(other.page), [`${lock} (waits)`], 'only once')
    await other.ask('unlock', 1, 'a')
    assert.deepEqual(world.locks.heldBy(other.page), [])
    await other.ask('await', 1, 'a')
    await other.ask('unlockAll', 2)
    assert.deepEqual(world.locks.heldBy(other.page), [])
    await one.ask('unlock', 1, 'a')
    assert.deepEqual([other.heard(), world.locks.names()], [[], []])
  })

  it('are stolen, which their holder is told, and not from oneself', async () => {
    const [one, other] = [open(), open()]
    await one.ask('try', 1, 'a')
    assert.deepEqual(await other.ask('steal', 1, 'a', 1_000), [['lock', 1, 'a', true]])
    assert.deepEqual(one.heard(), [['lost', 1, 'a', undefined]])
    assert.deepEqual(await other.ask('steal', 1, 'a', 1_000), [], 'it has it already')
    assert.deepEqual(world.locks.heldBy(other.page), [lock])
    assert.deepEqual(await one.ask('steal', 1, 'a', 1_000), [['lock', 1, 'a', true]])
    assert.deepEqual(other.heard(), [['lost', 1, 'a', undefined]])
    await one.ask('unlock', 1, 'a')
    assert.deepEqual(world.locks.names(), [])
  })

  it('are not stolen by a page that is frozen, not even when it resumes', async () => {
    const [one, other] = [open(), open()]
    await one.ask('try', 1, 'a')
    const asked = other.ask('steal', 1, 'a', 1_000)
    other.page.freeze('all')
    await asked
    await world.pass(2_000)
    other.page.thaw()
    await settle()
    assert.deepEqual([one.heard(), world.locks.heldBy(one.page)], [[], [lock]])
  })

  it('that were let go can be stolen back', async () => {
    const [one, other] = [open(), open()]
    await one.ask('try', 1, 'a')
    await one.ask('unlock', 1, 'a')
    await other.ask('try', 1, 'a')
    assert.deepEqual(await one.ask('steal', 1, 'a', 1_000), [['lock', 1, 'a', true]])
  })

  it('that were let go are not reported as lost, nor are those that come back later', async () => {
    const one = open()
    await one.ask('try', 1, 'a')
    await one.ask('unlock', 1, 'a')
    assert.deepEqual(await one.ask('try', 1, 'a'), [['lock', 1, 'a', true]])
    assert.deepEqual(world.locks.heldBy(one.page), [lock])
    const other = open()
    await other.ask('await', 1, 'a')
    assert.deepEqual(await other.ask('unlock', 1, 'a'), [], 'to stop waiting is no loss')
  })

  it('that are granted after everything was released are given back', async () => {
    const one = open()
    one.page.enter(() => {
      one.tabs.ask('try', 1, 'a')
      one.tabs.ask('await', 1, 'b')
      one.tabs.ask('unlockAll', 2)
    })
    await settle()
    assert.deepEqual([one.heard(), world.locks.names()], [[], []])
  })

  it('that are asked for and let go before they are granted are given back', async () => {
    const one = open()
    one.page.enter(() => one.tabs.ask('await', 1, 'a'))
    while (world.locks.names().length === 0) await world.pass(0.01)
    one.page.enter(() => one.tabs.ask('unlock', 1, 'a'))
    await settle()
    assert.deepEqual([one.heard(), world.locks.names()], [[], []])
  })

  it('stay released with their databases, also if a write was about to be tried again', async () => {
    const one = await founded()
    one.write(1, 'a', 1, 1, 'hard-2')
    close(one.page, 'conflux:c:a')
    await one.ask('unlockAll', 2)
    assert.equal(one.page.connections.size, 0)
  })

  it('are all released when the node closes, and the core hears nothing any more', async () => {
    const one = open()
    await one.ask('try', 1, 'a')
    await one.ask('try', 1, 'b')
    one.page.enter(() => one.tabs.ask('read', 1, 'a'))
    one.page.enter(() => one.tabs.close())
    await settle()
    assert.deepEqual([one.heard(), world.locks.names()], [[], []])
    assert.equal(one.page.connections.size, 0)
  })
})

describe('page events', () => {
  const events = [['document', 'freeze', 'suspend'], ['document', 'resume', 'resume']]

  const watch = (suspends) => {
    const { page, browser } = open()
    const calls = []
    const note = (name) => (...args) => calls.push([name, ...args].join(' '))
    const core = Object.fromEntries(['turn', 'visible', 'suspend', 'resume'].map((name) => [name, note(name)]))
    const watched = page.enter(() => browser.watchPage(core, suspends))
    return { page, browser, watched, calls, heard: () => calls.splice(0) }
  }

  it('reach the core until its node ends', async () => {
    const { page, browser, watched, heard } = watch(true)
    for (const [target, name] of events) page.dispatch(target, name)
    assert.deepEqual(heard(), events.map(([, , call]) => call))
    page.dispatch('window', 'pageshow', { persisted: false })
    assert.deepEqual(heard(), [])
    page.dispatch('window', 'pageshow', { persisted: true })
    assert.deepEqual(heard(), ['resume'])
    assert.equal(browser.hidden(), false)
    page.hidden = true
    assert.equal(browser.hidden(), true)
    page.dispatch('document', 'visibilitychange')
    page.hidden = false
    page.dispatch('document', 'visibilitychange')
    assert.deepEqual(heard(), ['visible false', 'visible true'])
    page.enter(() => watched.end())
    for (const [target, name] of events) page.dispatch(target, name)
    page.dispatch('document', 'visibilitychange')
    page.dispatch('window', 'pageshow', { persisted: true })
    assert.deepEqual(heard(), [])
  })

  it('suspend a node that is left behind all that the application may still perform', () => {
    const { page, heard } = watch(true)
    page.dispatch('window', 'pagehide')
    assert.deepEqual(heard(), [], 'a visible page is told next that it is hidden')
    page.dispatch('window', 'pageshow', { persisted: true })
    // A page that has come back goes on when it is hidden the next time.
    page.dispatch('window', 'visibilitychange')
    assert.deepEqual(heard(), ['resume'])
    page.leave(true)
    assert.deepEqual(heard(), ['visible false', 'suspend'])
    page.hidden = true
    page.leave(true)
    assert.deepEqual(heard(), ['suspend'])
  })

  it('do not suspend a node that keeps nothing in the page’s storage', () => {
    const { page, heard } = watch(false)
    for (const [target, name] of events) page.dispatch(target, name)
    page.leave(true)
    assert.deepEqual(heard(), ['visible false'])
    page.dispatch('window', 'pageshow', { persisted: true })
    assert.deepEqual(heard(), [])
    page.dispatch('document', 'visibilitychange')
    assert.deepEqual(heard(), ['visible true'])
  })

  it('tell a connection to look whether it still works', () => {
    const { page, browser } = open()
    let looks = 0
    const end = page.enter(() => browser.onReturn(() => looks++))
    const all = () => {
      for (const event of ['online', 'offline']) page.dispatch('window', event)
      page.dispatch('document', 'visibilitychange')
      return looks
    }
    assert.equal(all(), 3)
    page.hidden = true
    assert.equal(all(), 5, 'nobody looks at a hidden page')
    page.enter(end)
    page.hidden = false
    assert.equal(all(), 5)
  })

  it('are followed by timers of a worker, also when the page is hidden; the last one that is set counts', async () => {
    const { page, watched, heard } = watch(true)
    page.hidden = true
    page.enter(() => {
      watched.wake(50)
      watched.wake(10)
    })
    await world.pass(9)
    assert.deepEqual(heard(), [])
    await world.pass(3)
    assert.deepEqual(heard(), ['turn true'])
    await world.pass(100)
    assert.deepEqual(heard(), [])
    page.enter(() => watched.wake(0))
    await world.pass(1)
    assert.deepEqual(heard(), ['turn true'])
    page.enter(() => {
      watched.wake(10)
      watched.end()
    })
    await world.pass(100)
    assert.deepEqual(heard(), [])
  })

  it('stop the timers of a node that has ended, also one whose message is under way', async () => {
    const { page, watched, heard } = watch(true)
    const posted = []
    const { Worker } = page.global
    page.global.Worker = class extends Worker {
      constructor(...args) {
        super(...args)
        const post = this.postMessage
        this.postMessage = (message) => {
          posted.push(message.ms)
          post(message)
        }
      }
    }
    page.enter(() => watched.wake(10))
    // The worker gets its message after 0.05 ms, and its answer takes as long.
    await world.pass(10.07)
    assert.deepEqual(heard(), [])
    page.enter(() => watched.end())
    await settle()
    assert.deepEqual([heard(), posted], [[], [10, -1]])
  })

  it('have one worker for all nodes of a page', async () => {
    const { page, browser, watched, heard } = watch(true)
    let workers = 0
    const { Worker } = page.global
    page.global.Worker = class extends Worker {
      constructor(...args) {
        super(...args)
        workers += 1
      }
    }
    const other = []
    const second = page.enter(() => browser.watchPage({ turn: (due) => other.push(due) }, true))
    page.enter(() => {
      watched.wake(10)
      second.wake(20)
    })
    await world.pass(11)
    assert.deepEqual([heard(), other], [['turn true'], []])
    await world.pass(11)
    assert.deepEqual([heard(), other, workers], [[], [true], 1])
  })

  for (const how of ['refused', 'broken']) {
    it(`need no worker: it may be ${how}`, async () => {
      const { page, watched, heard } = watch(true)
      world.conditions.worker = how
      let [workers, posted] = [0, 0]
      const { Worker } = page.global
      page.global.Worker = class extends Worker {
        constructor(...args) {
          workers += 1
          super(...args)
        }

        postMessage() {
          posted += 1
        }
      }
      page.enter(() => watched.wake(10))
      await world.pass(20)
      page.enter(() => watched.wake(10))
      await world.pass(20)
      assert.deepEqual([heard(), workers], [[], 1], 'none is tried again')
      page.enter(() => watched.end())
      assert.equal(posted, how === 'broken' ? 1 : 0, 'nothing is sent to one that has failed')
    })
  }
})

describe('outside of a page', () => {
  it('it is said what is missing, and nothing is hidden or watched', async () => {
    const { browser } = await import(pathToFileURL(path.join(modulesDir, 'platform.js')))
    const names = ['indexedDB', 'document', 'navigator', 'origin', 'location']
    const before = names.map((name) => Object.getOwnPropertyDescriptor(globalThis, name))
    const set = (name, value) => Object.defineProperty(globalThis, name, { value, configurable: true, writable: true })
    try {
      assert.match(browser.missing(), /^IndexedDB/)
      assert.equal(browser.hidden(), false)
      const { wake, end } = browser.watchPage({}, true)
      wake(1)
      end()
      set('indexedDB', {})
      assert.match(browser.missing(), /^a page/)
      set('document', {})
      set('navigator', {})
      assert.match(browser.missing(), /^Web Locks/)
      set('navigator', { locks: {} })
      assert.equal(browser.missing(), undefined)
      set('origin', 'null')
      set('location', { protocol: 'file:' })
      assert.equal(browser.missing(), undefined)
      set('location', { protocol: 'https:' })
      assert.match(browser.missing(), /sandboxed frame only has with `allow-same-origin`/)
    } finally {
      for (const [at, name] of names.entries()) {
        if (before[at]) Object.defineProperty(globalThis, name, before[at])
        else delete globalThis[name]
      }
    }
  })
})

describe('ports between pages', () => {
  /** Opens a page that asks for ports to the others in its room. */
  const join = async (room) => {
    const { page, browser } = open()
    const own = { page, received: [], ports: [] }
    const meet = (port) => {
      own.ports.push(port)
      port.onmessage = ({ data }) => own.received.push(data)
    }
    own.leave = page.enter(() => browser.introduce(room, meet))
    await settle()
    return own
  }
  const counts = (...pages) => pages.map(({ ports }) => ports.length)

  it('connect each two pages of a room, and go on without the worker', async () => {
    const [a, b, elsewhere] = [await join('one'), await join('one'), await join('other')]
    const c = await join('one')
    assert.deepEqual(counts(a, b, c, elsewhere), [2, 2, 2, 0])
    world.ports.end()
    for (const { page, ports } of [a, b, c]) page.enter(() => ports.forEach((port) => port.postMessage(page.name)))
    await settle()
    const [first, second, third] = [a, b, c].map(({ page }) => page.name)
    assert.deepEqual([a, b, c].map(({ received }) => received.toSorted()), [[second, third], [first, third], [first, second]])
    // A new worker knows only those who come after it.
    const [d, e] = [await join('one'), await join('one')]
    assert.deepEqual(counts(a, b, c, d, e), [2, 2, 2, 1, 1])
  })

  it('are not given to a page that has left', async () => {
    const [a, b] = [await join('one'), await join('one')]
    a.page.enter(a.leave)
    await settle()
    assert.deepEqual([counts(a, b), counts(await join('one'))], [[1, 1], [1]])
    assert.deepEqual(counts(a, b), [1, 2])
    // The browser says when a page is left. Its node may still send by the ports that it has.
    b.page.dispatch('window', 'pagehide')
    await settle()
    assert.deepEqual([counts(await join('one')), counts(b), world.ports.openedBy(b.page)], [[1], [2], 2])
    // Nor to one that leaves before it has got them.
    const late = open()
    const met = []
    const leave = late.page.enter(() => late.browser.introduce('one', (port) => met.push(port)))
    late.page.enter(leave)
    await settle()
    assert.deepEqual([met, world.ports.openedBy(late.page)], [[], 0])
  })

  it('are not there where the browser refuses the worker, and nobody minds', async () => {
    world = undefined
    site()
    world.conditions.ports = 'refused'
    const [a, b] = [await join('one'), await join('one')]
    for (const { page, leave } of [a, b]) page.enter(leave)
    assert.deepEqual(counts(a, b), [0, 0])
  })
})
