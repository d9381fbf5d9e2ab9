// Counts the work of one edit at two sizes, with V8's coverage counters. Unlike a time, a count does
// not depend on the machine.
import assert from 'node:assert/strict'
import { Session } from 'node:inspector/promises'
import { describe, it } from 'node:test'
import { pathToFileURL } from 'node:url'

// Development builds check each value, and counters exist only in code that loads later.
process.env.NODE_ENV = 'production'
const session = new Session()
session.connect()
await session.post('Profiler.enable')
await session.post('Profiler.startPreciseCoverage', { callCount: true, detailed: true })

const { default: WebSocket } = await import('ws')
const { createShared, entry } = await import('../node/documents.mjs')
const { openRoom, settle } = await import('../node/stores.mjs')
const { imported: conflux, packageDir } = await import('../node/support.mjs')
const { listening } = await import('./app-server.mjs')

const [SMALL, LARGE] = [1000, 3000]
/** How often all pages and the server together may scan each list or map that an edit changes. */
const SCANS = 8
/** The cases that change more than one. */
const CHANGED = { 'a move between lists': 2, 'a gesture': 3 }

/** The calls of each of the package's functions since the last count, and the steps of its busiest loop. */
const count = async () => {
  const { result } = await session.post('Profiler.takePreciseCoverage')
  const functions = result
    .filter(({ url }) => url.startsWith(pathToFileURL(packageDir).href))
    .flatMap(({ scriptId, functions }) =>
      functions.map(({ ranges }) => ({ id: `${scriptId}:${ranges[0].startOffset}`, ranges })),
    )
  return {
    calls: new Map(functions.map(({ id, ranges }) => [id, ranges[0].count])),
    steps: Math.max(...functions.flatMap(({ ranges }) => ranges.map(({ count }) => count))),
  }
}

const card = (id) => ({ id, x: 0, due: new Date(0) })
const cards = (name, length) => Array.from({ length }, (_, i) => card(name + i))
const changed = (list, at, changes) => list.with(at, { ...list[at], ...changes })

const dataOf = (size) => ({
  todo: cards('t', size),
  done: cards('d', size),
  byId: Object.fromEntries(cards('k', size).map((it) => [it.id, it])),
  groups: [{ id: 'g', cards: cards('g', size) }],
})
const RULES = {
  merge: Object.fromEntries(
    ['todo', 'done', 'byId', 'groups.*.cards'].map((path) => [`${path}.*.due`, { kind: 'date' }]),
  ),
  local: { 'todo.*.selected': false, 'done.*.selected': false },
}

/** Each returns the keys that its nth use changes. All uses must be the same amount of work. */
const EDITS = {
  'a field in a list': ({ todo }, n) => ({ todo: changed(todo, 700 + n, { x: n }) }),
  'a field and a local one': ({ todo }, n) => ({
    todo: changed(todo, n, { x: n, selected: true }),
  }),
  'a field in an inner list': ({ groups }, n) => ({
    groups: changed(groups, 0, { cards: changed(groups[0].cards, n, { x: n }) }),
  }),
  'a field in a map': ({ byId }, n) => ({ byId: { ...byId, k7: { ...byId.k7, x: n } } }),
  'a new key in a map': ({ byId }, n) => ({ byId: { ...byId, [`new${n}`]: card(`k-${n}`) } }),
  'an append': ({ todo }, n) => ({ todo: [...todo, card(`new${n}`)] }),
  'a removal': ({ todo }, n) => ({ todo: todo.toSpliced(500 + n, 1) }),
  'a move within a list': ({ todo }, n) => ({
    todo: todo.toSpliced(20 * n, 1).toSpliced(todo.length - 20 * n, 0, todo[20 * n]),
  }),
  'a move between lists': ({ todo, done }, n) => ({
    todo: todo.toSpliced(n, 1),
    done: done.toSpliced(500, 0, todo[n]),
  }),
  'an append behind moved items': ({ done }, n) => ({ done: [...done, card(`late${n}`)] }),
}

/**
 * The work that several edits have in common. The first one builds indexes, and heartbeats or saves
 * can run during any of them, so each function counts with its fewest calls.
 */
const workOf = async (edit, pages) => {
  const counts = []
  for (let n = 1; n <= 6; n++) {
    await count()
    await edit(n)
    await settle(...pages)
    counts.push(await count())
  }
  const least = (read) => Math.min(...counts.map(read))
  let calls = 0
  for (const id of counts[0].calls.keys()) calls += least((it) => it.calls.get(id) ?? 0)
  return { calls, steps: least((it) => it.steps) }
}

const assertSameWork = async (t, rooms, edit, most = SCANS * (CHANGED[t.name] ?? 1)) => {
  const work = []
  for (const room of rooms) work.push(await workOf((n) => edit(room.writer, n), room.pages))
  const [small, large] = work
  t.diagnostic(`calls: ${small.calls} and ${large.calls}; steps: ${small.steps} and ${large.steps}`)
  assert.ok(small.calls > 1000, 'the calls are counted')
  assert.ok(large.calls - small.calls < (LARGE - SMALL) / 4, 'no function runs for each record')
  const scans = (large.steps - small.steps) / (LARGE - SMALL)
  assert.ok(scans <= most, `${scans} scans`)
}

const openDocument = async (t, data, rules) => {
  const shared = { ...rules, initial: { todo: [], done: [], byId: {}, groups: [] } }
  const options = { methods: undefined, reduce: undefined, shared, seed: () => data }
  const { site } = await listening(t, options)
  const pages = ['ann', 'bob'].map((cookie) => {
    const channel = { url: `${site}/conflux`, headers: { cookie }, WebSocket }
    const page = createShared({ ...shared, conflux, room: 'r', channel, onRejected: assert.fail })
    t.after(page.close)
    return page
  })
  for (const page of pages) await page.ready()
  return { writer: pages[0], pages }
}

describe("an edit's work does not grow with the data", () => {
  it('in a document, for the writer, another page and the server', async (t) => {
    const rooms = []
    for (const size of [SMALL, LARGE]) rooms.push(await openDocument(t, dataOf(size), RULES))
    for (const [name, edit] of Object.entries(EDITS))
      await t.test(name, (t) =>
        assertSameWork(t, rooms, (page, n) => page.set((it) => edit(it, n))),
      )
    await t.test('an undo', (t) => assertSameWork(t, rooms, (page) => page.undo()))
    await t.test('a gesture', (t) =>
      assertSameWork(t, rooms, (page, n) => {
        const end = page.gesture()
        // `settled` sends each move at once, so they fold into one commit. Two commits would cost one
        // comparison or two, depending on whether they arrive together.
        for (const x of [1, 2, 3]) {
          page.set('todo', (todo) => changed(todo, 70 + n, { x }))
          page.node.settled()
        }
        end()
      }),
    )
    for (const { pages } of rooms) assert.deepEqual(pages[1].getState(), pages[0].getState())
  })

  it('in an object or a `Map` by id, which nobody scans unless the app reads all of it', async (t) => {
    const [bindings, vue, svelte] = await Promise.all(['bindings', 'vue', 'svelte'].map(entry))
    const rules = {
      merge: { map: { kind: 'map' }, 'map.*.due': { kind: 'date' }, '**.text': { kind: 'text' } },
      local: { 'byId.*.selected': false },
      validate: ({ paths }) => paths.length === 1,
    }
    const rooms = []
    for (const size of [SMALL, LARGE]) {
      const byId = JSON.parse(JSON.stringify(dataOf(size).byId))
      const room = await openDocument(t, { byId, map: byId, canvas: { byId } }, rules)
      for (const key of ['byId', 'map']) {
        const item = bindings.itemWithSetter(key, 'k7')[0]
        for (const page of room.pages) t.after(item.watch(page, () => item.read(page)))
      }
      rooms.push(room)
    }
    const setItem = (page, key, changes) =>
      bindings.itemWithSetter(key, 'k7')[1](page, (it) => ({ ...it, ...changes }))
    for (const [name, edit] of Object.entries({
      '`useSharedItem`': (page, n) => setItem(page, 'byId', { x: n }),
      'the same in a `Map`': (page, n) => setItem(page, 'map', { due: new Date(n) }),
      typing: (page, n) => setItem(page, 'byId', { text: 'a'.repeat(n) }),
      '`update`': (page, n) => page.update(({ byId }) => void (byId.k8.x = n)),
      'a nested object': (page, n) => page.update(({ canvas }) => void (canvas.byId.k8.x = n)),
      'an undo': (page) => page.undo(),
    }))
      await t.test(name, (t) => assertSameWork(t, rooms, edit, 0.1))
    for (const [name, read] of Object.entries({
      Vue: (page) => vue.useShared(page, 'byId').value,
      Svelte: (page) => svelte.useShared(page, 'byId').current,
    })) {
      const shown = rooms.map(({ pages }) => read(pages[1]).k9)
      const edit = (page, n) => (read(page).k9.x = `${name} ${n}`)
      await t.test(name, (t) => assertSameWork(t, rooms, edit, 0.1))
      for (const { x } of shown) assert.equal(x, `${name} 6`)
    }
    for (const { pages } of rooms) assert.deepEqual(pages[1].getState(), pages[0].getState())
  })

  it("in a document's methods", async (t) => {
    const methods = {
      run(name, n) {
        return EDITS[name](this.getProvisionalState(), n)
      },
    }
    const [rooms, withDates] = [[], []]
    for (const size of [SMALL, LARGE]) {
      rooms.push(await openDocument(t, JSON.parse(JSON.stringify(dataOf(size))), { methods }))
      withDates.push(await openDocument(t, dataOf(size), { ...RULES, methods }))
    }
    const run = (name) => (page, n) => page.perform('run', [name, n])
    for (const name of ['a field in a list', 'a field in a map', 'a move between lists'])
      await t.test(name, (t) => assertSameWork(t, rooms, run(name)))
    await t.test('a field beside a date', (t) =>
      assertSameWork(t, withDates, run('a field in a list')),
    )
  })

  it('in Redux and Zustand stores with `sync`', async (t) => {
    const rooms = []
    for (const size of [SMALL, LARGE]) {
      const options = { ...RULES, maxActionBytes: 2 ** 22 }
      const { judge, ann, bob } = await openRoom(t, dataOf(size), options)
      rooms.push({ writer: [ann, bob], pages: [ann, bob, judge] })
    }
    for (const [name, edit] of Object.entries(EDITS))
      await t.test(name, (t) =>
        assertSameWork(t, rooms, (stores, n) => stores[n % 2].set((it) => edit(it, n))),
      )
    for (const { pages } of rooms)
      assert.deepEqual(
        pages.flatMap(({ rejected }) => rejected),
        [],
      )
  })
})
