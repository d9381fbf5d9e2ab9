// An edit of a large Pinia store reads only the records that it changes, and misses none.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { createPinia, defineStore } from 'pinia'
import * as vue from 'vue'
import { attachAll, entry, openDocuments } from './documents.mjs'
import { generator } from './random-edits.mjs'
import { settle } from './stores.mjs'

const { fromPinia } = await entry('vue')

const json = (value) => JSON.parse(JSON.stringify(value))
const range = (length, make) => Array.from({ length }, (_, i) => make(i))
const record = (id) => ({ id, n: 0, at: { x: 0 } })
const recordsOf = (length, prefix) => range(length, (i) => record(`${prefix}${i}`))
const byId = (records) => Object.fromEntries(records.map((it) => [it.id, it]))

/** Ann's and Bob's stores. `sync` waits until both have every edit. */
const openStores = async (t, state) => {
  const { ann, bob } = await openDocuments(t)
  const [mine, theirs] = [ann, bob].map((page) => {
    const store = defineStore('app', { state })(createPinia())
    attachAll(page, 'app', fromPinia(store))
    return store
  })
  const sync = async () => {
    await ann.settled()
    await settle(ann, bob)
    await bob.settled()
  }
  return { ann, bob, mine, theirs, sync }
}

const SIZE = 1000
const EDITS = {
  'a field in a list': ({ rows }) => rows[500].at.x++,
  'an addition at the end': ({ rows }) => rows.push(record('new')),
  'an addition at the top': ({ rows }) => rows.unshift(record('top')),
  'a removal': ({ rows }) => rows.splice(300, 1),
  'a removal with `filter`': (store) => (store.rows = store.rows.filter(({ id }) => id !== 'r7')),
  'a move': ({ rows }) => rows.splice(900, 0, ...rows.splice(100, 1)),
  'a move to another list': ({ rows, done }) => done.push(...rows.splice(200, 1)),
  'a field in an object by id': ({ shapes }) => shapes.s500.n++,
  'a new key': ({ shapes }) => (shapes.new = record('new')),
  'a deleted key': ({ shapes }) => delete shapes.s3,
  'a key beside a shallow list': (store) => store.count++,
}

it('an edit tracks only the records that it changes, in both stores', async (t) => {
  let reads = 0
  /** Counts the reads of the record's field through Vue's proxy, which are the slow ones. */
  const counted = (item) => {
    let { n } = item
    function get() {
      reads += vue.isReactive(this)
      return n
    }
    const set = (value) => {
      n = value
    }
    return Object.defineProperty(item, 'n', { get, set })
  }
  const { bob, mine, theirs, sync } = await openStores(t, () => ({
    rows: recordsOf(SIZE, 'r').map(counted),
    done: [],
    shapes: byId(recordsOf(SIZE, 's').map(counted)),
    shallow: vue.shallowRef(recordsOf(SIZE, 'p').map(counted)),
    count: 0,
  }))
  await sync()
  const held = theirs.rows[200]
  for (const [name, edit] of Object.entries(EDITS)) {
    reads = 0
    edit(mine)
    await sync()
    assert.ok(reads < 10, `${name}: ${reads} reads`)
    assert.deepEqual(json(theirs.$state), json(mine.$state), name)
  }
  assert.ok([...theirs.rows, ...theirs.done].includes(held))
  assert.equal(bob.status().canUndo, false, 'nothing is sent back')
})

it('an edit in a large object tracks only the keys near it', async (t) => {
  let reads = 0
  const { mine, theirs, sync } = await openStores(t, () => {
    const shapes = {}
    for (const item of recordsOf(5000, 's')) {
      function get() {
        reads += vue.isReactive(this)
        return item
      }
      Object.defineProperty(shapes, item.id, {
        get,
        set() {},
        enumerable: true,
        configurable: true,
      })
    }
    return { shapes }
  })
  await sync()
  for (const name of ['a field in an object by id', 'a new key', 'a deleted key']) {
    reads = 0
    EDITS[name](mine)
    await sync()
    assert.ok(reads < 300, `${name}: ${reads} reads`)
  }
  assert.deepEqual(json(theirs.$state), json(mine.$state))
})

/** Returns a function that makes the same random edit in a store or in plain data. */
const randomEdit = (seed) => (state) => {
  const random = generator(seed)
  const [name, other] = random(2) ? ['rows', 'done'] : ['done', 'rows']
  const [list, { shapes }] = [state[name], state]
  const [at, to, count] = [random(list.length || 1), random(list.length + 1), 1 + random(90)]
  const key = Object.keys(shapes).sort()[random(100)]
  const edits = [
    () => list[at] && list[at].at.x++,
    () => list.splice(to, 0, ...recordsOf(count, `${seed}-`)),
    () => list.splice(at, count),
    () => list.splice(to, 0, ...list.splice(at, count)),
    () => state[other].unshift(...list.splice(at, count)),
    () => (state[name] = list.filter((_, i) => i % 50 !== count)),
    () => list.reverse(),
    () => list.forEach((item, i) => i % count || item.n++),
    () => shapes[key].at.x++,
    () => (shapes[key] = { ...shapes[key], at: { x: seed } }),
    () => Object.assign(shapes, byId(recordsOf(count, `${seed}-`))),
    () => delete shapes[key],
    () => state.numbers.splice(at % 100, 1, seed % 3, seed % 2),
  ]
  edits[random(edits.length)]()
}

for (let seed = 1; seed <= Number(process.env.CONFLUX_SEEDS ?? 2); seed++)
  it(`large stores follow random edits like plain data, seed ${seed}`, async (t) => {
    const state = () => ({
      rows: recordsOf(400, 'r'),
      done: recordsOf(100, 'd'),
      shapes: byId(recordsOf(200, 's')),
      numbers: range(200, (i) => i % 2),
    })
    const { ann, bob, mine, theirs, sync } = await openStores(t, state)
    const expected = state()
    const itemsOf = ({ rows, done }) => new Map([...rows, ...done].map((it) => [it.id, it]))
    for (let step = 0; step < 40; step++) {
      const edit = randomEdit(7919 * (seed * 100 + step))
      const [writer, watcher] = step % 3 ? [mine, theirs] : [theirs, mine]
      const held = itemsOf(watcher)
      for (const target of [expected, writer]) edit(target)
      await sync()
      await settle(bob, ann)
      for (const shown of [mine.$state, theirs.$state, ann.get().app, bob.get().app])
        assert.deepEqual(json(shown), expected, `step ${step}`)
      for (const [id, item] of itemsOf(watcher)) assert.ok((held.get(id) ?? item) === item, id)
    }
    assert.deepEqual([ann.rejected, bob.rejected], [[], []])
  })

for (const length of [1, SIZE])
  it(`a write that Vue misses is shared with the next edit, among ${length} records`, async (t) => {
    const { mine, theirs, sync } = await openStores(t, () => ({
      rows: recordsOf(length, 'r'),
      isBusy: true,
    }))
    const file = { id: 'file', name: 'a', status: 'uploading' }
    mine.rows.push(file)
    await sync()
    file.status = 'done'
    mine.isBusy = false
    await sync()
    theirs.rows.at(-1).name = 'b'
    await sync()
    const expected = { id: 'file', name: 'b', status: 'done' }
    assert.deepEqual(json([mine.rows.at(-1), theirs.rows.at(-1)]), [expected, expected])
  })

it('an object that was part of a cycle is shared once the cycle is gone', async (t) => {
  const { ann, mine, theirs, sync } = await openStores(t, () => ({ x: { y: null }, z: null }))
  mine.x.y = { x: mine.x }
  fromPinia(mine).getState()
  ;[mine.z, mine.x.y] = [mine.x.y, null]
  await sync()
  assert.deepEqual([ann.rejected, json(theirs.z)], [[], { x: { y: null } }])
})

it('a record that has left the store is followed again when it returns', async (t) => {
  const { mine, theirs, sync } = await openStores(t, () => ({ rows: recordsOf(200, 'r') }))
  const item = mine.rows.pop()
  await sync()
  item.at.x++
  mine.rows.unshift(item)
  await sync()
  item.at.x++
  await sync()
  assert.deepEqual(json(theirs.rows[0]), { id: 'r199', n: 0, at: { x: 2 } })
})

it('a cycle between objects that are shared already is rejected and rolled back', async (t) => {
  const state = () => ({ tree: { id: 1, children: [{ id: 2, children: [] }] } })
  const { ann, mine, theirs, sync } = await openStores(t, state)
  mine.tree.children[0].parent = mine.tree
  await sync()
  assert.deepEqual([json(mine.$state), ann.rejected], [state(), ['NOT_JSON']])
  mine.tree.children[0].children.push({ id: 3 })
  await sync()
  assert.deepEqual(json(theirs.tree.children[0].children), [{ id: 3 }])
})

it('a store is followed after the scope that has attached it has ended', async (t) => {
  const { ann } = await openDocuments(t)
  const store = defineStore('app', { state: () => ({ rows: recordsOf(2, 'r') }) })(createPinia())
  const scope = vue.effectScope()
  scope.run(() => attachAll(ann, 'app', fromPinia(store)))
  scope.stop()
  store.rows[1].n++
  await vue.nextTick()
  assert.equal(ann.get().app.rows[1].n, 1)
})

const skip = vue.version.startsWith('3.3.') && 'Vue 3.3 runs effects in the order of their creation'

it("a synchronous watcher's call comes after the edit that it has seen", { skip }, async (t) => {
  const { ann, mine, sync } = await openStores(t, () => ({ n: 0 }))
  vue.watch(
    () => mine.n,
    (n) => n === 2 && ann.undo(),
    { flush: 'sync' },
  )
  for (mine.n of [1, 2]) await sync()
  assert.equal(mine.n, 1)
})
