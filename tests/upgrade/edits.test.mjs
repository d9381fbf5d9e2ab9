// A stored edit keeps its result: the previous release and this build reduce the same random edits.
// CONFLUX_SEEDS says how many.
import assert from 'node:assert/strict'
import { createRequire } from 'node:module'
import path from 'node:path'
import { it } from 'node:test'
import { pathToFileURL } from 'node:url'
import WebSocket from 'ws'
import { costlyChanges, openEngine } from '../node/costly-changes.mjs'
import { RULES, generator, largeDocument, randomUpdate } from '../node/random-edits.mjs'
import { settle } from '../node/stores.mjs'
import { imported, packageDir, startRelay } from '../node/support.mjs'
import { previous as old } from './previous.mjs'

const current = { packageDir, conflux: imported }
const FIRST = Number(process.env.CONFLUX_SEED ?? 1)
const seeds = Array.from({ length: Number(process.env.CONFLUX_SEEDS ?? 4) }, (_, i) => FIRST + i)

/** A judge and two users, each of the given build. */
const openRoom = async (t, channel, room, builds) => {
  const pages = []
  for (const { packageDir, conflux } of builds) {
    const { createShared } = await import(pathToFileURL(path.join(packageDir, 'sharednode.js')))
    const reports = []
    const onRejected = ({ code }, { dropped }) => reports.push({ code, dropped })
    const options = { conflux, name: `${pages.length}`, room, channel, onRejected }
    const page = createShared({ ...RULES, ...options, initial: largeDocument() })
    await page.ready()
    page.node.on('commit', ({ action }) => reports.push(action))
    page.node.on('divergence', ({ message }) => reports.push({ code: 'divergence', message }))
    pages.push(Object.assign(page, { reports }))
  }
  return pages
}

/** One handler of a user: some updates, perhaps as a gesture, or an undo or redo. */
const act = async (page, seed, focus) => {
  const random = generator(seed)
  const kind = random(10)
  if (kind < 2) return void page[random(3) ? 'undo' : 'redo']()
  const end = kind === 2 ? page.gesture() : undefined
  for (let i = 0; i <= (end ? 2 : random(4) && random(2)); i++) {
    page.set(randomUpdate(random(2 ** 20), random(3) ? focus : random(100)))
    if (end) await undefined
  }
  await undefined
  end?.()
}

/** Random edits rarely conflict. These two do, if the removal comes first. */
const CONFLICT = [
  (page) => page.set('rows', (rows) => rows.slice(1)),
  (page) => page.set('rows', (rows) => rows.with(0, { ...rows[0], n: -1 })),
]

/** Two users act without seeing each other. */
const play = async ([judge, ...users], seed, script) => {
  const order = seed % 2 ? users : users.toReversed()
  for (const [i, page] of order.entries()) {
    page.node.simulate({ isolated: true })
    await (script ? script[i](page) : act(page, 2 * seed + i, seed))
  }
  for (const page of order) {
    page.node.simulate({ isolated: false })
    await page.node.settled()
  }
  for (let i = 0; i < 2; i++) await settle(judge, ...users)
}

it('in one room, both builds have the same state', async (t) => {
  const relay = await startRelay({ args: ['--memory'] })
  t.after(() => relay.stop())
  const channel = { name: 'websocket', url: `ws://${relay.address}/ws`, WebSocket }
  const seen = new Set()
  for (const seed of seeds) {
    const builds = seed % 2 ? [old, current, old] : [current, old, current]
    const pages = await openRoom(t, channel, `room-${seed}`, builds)
    try {
      for (let step = 0; step < 25; step++) {
        await play(pages, 7919 * (100 * seed + step), step === 1 && CONFLICT)
        const reports = pages.flatMap(({ reports }) => reports.splice(0))
        for (const { code, edits = [] } of reports)
          for (const kind of [code, ...edits.map(({ op }) => op)]) seen.add(kind)
        // With the keys of list items, and the order of properties.
        const stored = new Set(pages.map((page) => JSON.stringify(page.node.getState())))
        assert.deepEqual([seed, step, stored.size], [seed, step, 1])
      }
    } finally {
      await Promise.all(pages.map((page) => page.close()))
    }
  }
  for (const kind of ['set', 'add', 'remove', 'order', 'move', 'SYNC_CONFLICT'])
    assert.ok(seen.has(kind), kind)
  assert.ok(!seen.has('divergence'))
})

/** The paths of all lists in a state, and the keys of their items that can be told without hashing. */
const listsOf = (value, ids, path) => {
  if (!Array.isArray(value))
    return Object.entries(Object(value) === value ? value : {}).flatMap(([key, part]) =>
      listsOf(part, ids?.[key], [...path, key]),
    )
  const keys =
    ids?.keys ?? value.map((item, i) => (path.at(-1) === 'slots' ? i : (item?.id ?? item)))
  const inner = value.flatMap((item, i) => listsOf(item, ids?.items?.[i], [...path, [keys[i]]]))
  return [{ path, keys: keys.filter((key) => key !== null && typeof key !== 'object') }, ...inner]
}

/** An edit as anybody could write it by hand. `lists` may be those of an older state. */
const randomEdit = (random, lists) => {
  const pick = (all) => all[random(all.length)]
  const pickList = () =>
    random(2) ? pick(lists) : pick(lists.filter(({ path }) => path.length < 3))
  const { path, keys } = pickList()
  const key = (from = keys) =>
    pick(random(8) ? from.slice(0, random(2) ? 4 : Infinity) : pickList().keys) ?? 0
  const place = (from) => ({
    ...(random(4) && { after: key(from) }),
    ...(random(4) && { before: key(from) }),
  })
  const item = () => {
    const id = pick([key(), `n${random(5)}`, `~+new.${random(5)}`, keys.length])
    return [id, pick([{ id, sub: [{ id: 's' }] }, { id: `n${random(5)}` }, `${id}`, null])]
  }
  const expects = () => random(3) === 0 && { expects: place() }
  const target = pickList()
  return pick([
    () => ({ op: 'set', path: [...path, [key()], pick(['n', 'id'])], value: random(5) }),
    () => ({ op: 'set', path: [...path, [key()]], value: item()[1], isNew: true }),
    () => ({ op: 'remove', path, items: [[key()], [key()]] }),
    () => ({ op: 'add', path, items: [item(), item()], ...place() }),
    () => ({
      op: 'move',
      path: [...path, [key()]],
      to: target.path,
      ...place(target.keys),
      ...expects(),
    }),
    () => ({
      op: 'order',
      path,
      places: [[key()], [key(), key()]]
        .slice(random(2))
        .map((ids) => ({ ids, ...place(), ...expects() })),
    }),
  ])()
}

it('both reducers give hand-written edits the same result and the same undo', () => {
  const rows = (name, length) =>
    Array.from({ length }, (_, i) => ({ id: name + i, ...(i < 3 && { sub: [{ id: 's' }] }) }))
  const doc = { a: rows('a', 120), b: rows('b', 5), tags: ['x', 'y', 'x'], slots: rows('s', 3) }
  const merge = { 'doc.tags': { kind: 'keyed' }, 'doc.slots': { kind: 'positional' } }
  const [before, now] = [old, current].map(({ packageDir }) => {
    const redux = createRequire(path.join(packageDir, 'package.json'))('conflux-wasm/redux')
    return { ...redux.sharedOptions({ sync: ['doc'], merge }), invert: redux.invertSync }
  })
  const type = '@@conflux/change'
  const load = { type, label: 'load', isLoad: true, changes: { doc: { value: doc } } }
  for (let seed = 15 * FIRST; seed < 15 * (FIRST + seeds.length); seed++) {
    const random = generator(seed)
    let states = [before, now].map(({ reduce }) => reduce(reduce(), structuredClone(load)))
    const [history, undos] = [[], []]
    for (let step = 0; step < 60; step++) {
      const [{ doc, '@@conflux': meta }] = states
      history.unshift(listsOf(doc, meta.merge.ids.doc, ['doc']))
      const lists = history[random(3) ? 0 : random(history.length)]
      const edits = Array.from({ length: 1 + random(random(8) ? 4 : 60) }, () =>
        randomEdit(random, lists),
      )
      const undo = random(4) === 0 && undos[random(undos.length || 1)]
      const json = JSON.stringify(undo || { type, label: 'edit', edits })
      const inverses = [before, now].map(({ invert }, i) => invert(JSON.parse(json), states[i]))
      const [expected, actual] = inverses.map((it) => it?.[1][0].edits)
      assert.deepEqual([seed, step, actual], [seed, step, expected])
      if (inverses[0]) undos.push(inverses[0][1][0])
      // A node that has loaded the state must get the same result as one that has computed it.
      const loaded = now.reduce(JSON.parse(JSON.stringify(states[1])), JSON.parse(json))
      states = [before, now].map(({ reduce }, i) => reduce(states[i], JSON.parse(json)))
      for (const state of [states[1], loaded]) {
        assert.deepEqual([seed, step, state], [seed, step, states[0]])
        assert.equal(JSON.stringify(state), JSON.stringify(states[0]))
      }
    }
  }
})

it('both builds accept and apply the costliest changes alike', () => {
  const [before, now] = [old, current].map(({ packageDir }) => openEngine(packageDir))
  for (const { name, make } of costlyChanges(FIRST, now.state)) {
    const [expected, actual] = [before, now].map(({ run }) => run(make(150)))
    assert.equal(actual.code, expected.code, name)
    if (actual.code) continue
    for (const [{ action, state }, other] of [
      [expected, now],
      [actual, before],
    ])
      assert.ok(JSON.stringify(other.apply(action)) === JSON.stringify(state), name)
  }
})

it('both reducers agree on what each judge makes of hand-written edits', () => {
  const row = (id) => ({ id, sub: [{ id: 's', sub: ['x', { n: 1 }] }, { sub: [] }] })
  const doc = { a: ['a0', 'a1', 'a2'].map(row), b: [row('b0'), { sub: [] }], tags: ['x', 'y'] }
  // The rule for a list then depends on the id of its item, and on where that item is.
  const merge = {
    'doc.a.a0.sub': { kind: 'keyed' },
    'doc.a.1.sub': { kind: 'positional' },
    'doc.b.*.sub.*.sub': { kind: 'set' },
  }
  const builds = [old, current].map(({ packageDir }) => {
    const redux = createRequire(path.join(packageDir, 'package.json'))('conflux-wasm/redux')
    return redux.sharedOptions({ sync: ['doc'], merge })
  })
  const type = '@@conflux/change'
  const load = { type, label: 'load', isLoad: true, changes: { doc: { value: doc } } }
  const seen = new Set()
  for (let seed = 15 * FIRST; seed < 15 * (FIRST + seeds.length); seed++) {
    const random = generator(seed)
    let states = builds.map(({ reduce }) => reduce(reduce(), structuredClone(load)))
    const history = []
    for (let step = 0; step < 30; step++) {
      const [{ doc, '@@conflux': meta }] = states
      const hasKeys = ({ path }) => path.flat().every((key) => typeof key !== 'object')
      history.unshift(listsOf(doc, meta.merge.ids.doc, ['doc']).filter(hasKeys))
      const lists = history[random(2) ? 0 : random(history.length)]
      const edits = Array.from({ length: 1 + random(30) }, () => ({
        ...randomEdit(random, lists),
        ...(random(2) && { isInferred: true }),
      }))
      const json = JSON.stringify({ type, label: 'edit', edits, bases: meta.merge.bases })
      const { methods } = builds[step % 2]
      const action = methods.dispatch.call(
        { getProvisionalState: () => states[step % 2] },
        JSON.parse(json),
      )
      states = builds.map(({ reduce }, i) => reduce(states[i], structuredClone(action)))
      assert.equal(JSON.stringify([seed, step, states[1]]), JSON.stringify([seed, step, states[0]]))
      for (const key of Object.keys(action)) seen.add(key)
    }
  }
  assert.ok(seen.has('dropped') && seen.has('missed'))
})
