// Random programs on stores with `sync`, against plain stores and a record of what each page has
// done. CONFLUX_SEEDS says how many.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { setImmediate as turn, setTimeout as sleep } from 'node:timers/promises'
import { isDeepStrictEqual } from 'node:util'
import { configureStore, createEntityAdapter } from '@reduxjs/toolkit'
import { Immer } from 'immer'
import { createStore } from 'zustand/vanilla'
import { members, redux, settle, undoEntry, warnings, zustand } from './stores.mjs'
import { imported as conflux } from './support.mjs'

const SEEDS = Number(process.env.CONFLUX_SEEDS ?? 8)
const FIRST = Number(process.env.CONFLUX_SEED ?? 1)
const generator = (seed) => (below) =>
  ((seed = (Math.imul(seed, 1664525) + 1013904223) >>> 0) >>> 12) % below
const json = (value) => JSON.parse(JSON.stringify(value))

const adapter = createEntityAdapter()
const initial = () => ({
  doc: { tree: { id: 'root', children: [] }, jobs: adapter.getInitialState(), tool: '' },
  words: [],
})
const OPTIONS = {
  sync: ['doc.tree', 'doc.jobs', 'words'],
  local: ['doc.tree.mine', 'doc.tree.children.*.mine', 'doc.jobs.entities.*.mine'],
}
const sharedPart = ({ doc: { tree, jobs }, words }) =>
  JSON.parse(
    JSON.stringify({ tree, jobs, words }, (key, value) => (key === 'mine' ? undefined : value)),
  )

/** Every item of a state by its id, with the ids around it. */
const itemsOf = ({ doc: { tree, jobs } }) => {
  const items = new Map()
  const add = (item, above) => {
    items.set(item.id, { item, above })
    for (const child of item.children ?? []) add(child, [...above, item.id])
  }
  for (const item of [tree, ...Object.values(jobs.entities)]) add(item, [])
  return items
}

/**
 * A store of either library, with or without Conflux. `run` applies a recipe of Immer as one
 * action.
 */
const make = (library, options) => {
  const { produce } = new Immer({ autoFreeze: library === 'redux' })
  const rejected = []
  if (library === 'zustand') {
    const onRejected = (_, action) => rejected.push(action)
    const store = createStore(
      options ? zustand.shared(initial, { conflux, ...OPTIONS, onRejected, ...options }) : initial,
    )
    const run = (type, recipe) => store.setState((state) => produce(state, recipe), false, type)
    const load = (recipe) => (options ? store.load(() => run('load', recipe)) : run('load', recipe))
    return { getState: store.getState, run, load, rejected, ...store.conflux }
  }
  const store = configureStore({
    reducer: (state = initial(), { recipe = () => {} }) => produce(state, recipe),
    middleware: () => [
      () => (next) => (action) => (
        redux.actionRejected.match(action) && rejected.push(action.payload.action),
        next(action)
      ),
    ],
    enhancers: (defaults) =>
      defaults().concat(
        options ? redux.confluxEnhancer(conflux, { ...OPTIONS, load: 'load', ...options }) : [],
      ),
  })
  store.getState()
  return {
    ...store,
    rejected,
    run: (type, recipe) => store.dispatch({ type, recipe }),
    load: (recipe) => store.dispatch({ type: 'load', recipe }),
  }
}

/**
 * Invents a step for a state. Only `page` writes the field of that name. Returns a recipe, and what
 * it does.
 */
const invent = (random, state, page, name) => {
  const items = itemsOf(state)
  const {
    item: { id, children },
    above,
  } = [...items.values()][random(items.size)]
  const [n, m] = [random(100), random(100)]
  const edit = (change) => (draft) => void change(itemsOf(draft).get(id).item, draft)
  const value = [name, { [name]: [n] }, [name, n], null][random(4)]
  const victim = children?.[n % children.length]?.id
  const steps = [
    { sets: [id, value], recipe: edit((item) => (item[page] = json(value))) },
    {
      sets: [id, undefined],
      recipe: edit((item) => (n % 2 ? delete item[page] : (item[page] = undefined))),
    },
    { recipe: edit((item) => (item.contested = json([n, { n }, { m }, [n], [{ id: n }]][m % 5]))) },
    { recipe: (draft) => void (draft.words = n % 3 ? [...draft.words, name] : []) },
    { recipe: (draft) => void (draft.doc.tool = `private ${page}`) },
    {
      adds: [name, []],
      recipe: (draft) => void adapter.addOne(draft.doc.jobs, { id: name, mine: `private ${page}` }),
    },
    above.length < 2 && { keeps: id, recipe: edit((item) => (item.mine = `private ${page}`)) },
    ...(children
      ? [0, 1].map(() => ({
          adds: [name, [...above, id]],
          recipe: edit((item) =>
            item.children.splice(n % (children.length + 1), 0, { id: name, children: [] }),
          ),
        }))
      : []),
    victim && {
      removes: victim,
      recipe: edit((item) => item.children.splice(n % children.length, 1)),
    },
    victim && {
      recipe: edit((item) =>
        item.children.splice(
          m % children.length,
          0,
          ...item.children.splice(n % children.length, 1),
        ),
      ),
    },
    victim && { recipe: edit((item) => item.children.reverse()) },
    !children && { removes: id, recipe: (draft) => void adapter.removeOne(draft.doc.jobs, id) },
    !children && {
      recipe: (draft) =>
        void draft.doc.jobs.ids.sort((a, b) => (n % 2 ? a.localeCompare(b) : b.localeCompare(a))),
    },
  ].filter(Boolean)
  return steps[random(steps.length)]
}

for (const library of ['redux', 'zustand']) {
  it(`${library}: a single store equals the plain library after every step, and undo walks back through its states`, async (t) => {
    const warned = warnings(t)
    for (let seed = FIRST; seed < FIRST + SEEDS; seed++) {
      const random = generator(seed)
      const undo = (node) => undoEntry.createUndo(node, { invert: redux.invertSync })
      const [plain, store] = [make(library), make(library, { ...members(1)[0], undo })]
      t.after(() => store.node.close())
      const past = [sharedPart(plain.getState())]
      for (let i = 0; i < 80; i++) {
        const compare = () =>
          assert.deepEqual(
            json(store.getState()),
            json(plain.getState()),
            `seed ${seed}, step ${i}`,
          )
        const { recipe } = invent(random, plain.getState(), 'p', `s${i}`)
        for (const { run } of [plain, store]) run(`s${i}`, recipe)
        compare()
        await [() => {}, () => {}, turn, () => settle(store)][random(4)]()
        compare()
        if (!isDeepStrictEqual(sharedPart(plain.getState()), past.at(-1)))
          past.push(sharedPart(plain.getState()))
      }
      for (const state of past.reverse()) {
        await settle(store)
        assert.deepEqual(sharedPart(store.getState()), state, `seed ${seed}`)
        await store.undo.undo()
      }
      await store.node.close()
    }
    assert.deepEqual(warned, [])
  })
}

it('three stores converge, lose no change, and keep local data, under latency, reloads and rejections', async (t) => {
  const warned = warnings(t)
  for (let seed = FIRST; seed < FIRST + SEEDS; seed++) {
    const random = generator(seed)
    const options = {
      channel: { name: 'memory', room: `sync-${seed}` },
      validate: ({ label }) => !label.endsWith('!'),
      onUnshared: ({ discard }) => discard(),
    }
    const [steps, log] = [[], []]
    const open = () => {
      const store = make(['redux', 'zustand'][random(2)], options)
      t.after(() => store.node.close())
      store.node.simulate({ latency: random(3) && random(15) })
      return Object.assign(store, { kept: new Set() })
    }
    const pages = [open(), open(), open()]
    const closed = []
    const observer = make('redux', options)
    t.after(() => observer.node.close())
    observer.node.on('commit', ({ action }) => action && log.push(action))
    await settle(observer, ...pages)
    // Stale data that a later page loads must not matter, so every path is written first.
    pages[0].load(
      (draft) =>
        void (draft.doc.tree.title =
          adapter.addOne(draft.doc.jobs, { id: 'job' }) && draft.words.push('first')),
    )
    await settle(observer, ...pages)
    const reopen = () => {
      const store = open()
      const load = () =>
        store.load(
          (draft) =>
            void Object.assign(draft, {
              words: ['stale'],
              doc: { ...initial().doc, tree: { id: 'root', children: [{ id: 'stale' }] } },
            }),
        )
      const isEarly = random(2)
      if (isEarly) load()
      store.opened = store.node.ready.then(() => isEarly || load())
      return store
    }

    for (let i = 0; i < 120; i++) {
      const at = random(3)
      if (random(25) === 0) {
        closed.push(pages[at])
        await pages[at].disconnect()
        pages[at] = reopen()
      }
      const store = pages[at]
      await store.opened
      const step = { name: `s${i}${random(8) === 0 ? '!' : ''}`, page: `p${at}`, store }
      steps.push(Object.assign(step, invent(random, store.getState(), step.page, step.name)))
      store.run(step.name, step.recipe)
      if (step.keeps) store.kept.add(step.keeps)
      if (random(4) === 0) await sleep(random(6))
    }
    await settle(observer, ...pages)
    await settle(observer, ...pages)

    const final = sharedPart(observer.getState())
    const [items, message] = [itemsOf(observer.getState()), `seed ${seed}`]
    for (const store of pages) assert.deepEqual(sharedPart(store.getState()), final, message)
    assert.deepEqual(final.jobs.ids.toSorted(), Object.keys(final.jobs.entities).sort(), message)
    assert.doesNotMatch(JSON.stringify([log, observer.getState()]), /private|stale/, message)
    // Pages give `contested` values of different kinds, so a change inside it may not fit.
    const isContested = ({ dropped }) => dropped?.every(({ path }) => path.includes('contested'))
    assert.deepEqual(
      [...closed, ...pages]
        .flatMap(({ rejected }) => rejected)
        .filter((action) => !action.label.endsWith('!') && !isContested(action)),
      [],
      message,
    )
    const accepted = steps.filter(({ name }) => !name.endsWith('!'))
    const removed = new Set(accepted.map(({ removes }) => removes))
    for (const {
      name,
      adds: [id, above],
    } of steps.filter(({ adds }) => adds)) {
      const isGone = [name, ...above].some((id) => id.endsWith('!') || removed.has(id))
      assert.equal(items.has(id), !isGone, `${message}: ${id}`)
    }
    // A write that follows a rejected one of the same field is a change from the rejected value.
    const fields = new Map()
    for (const {
      name,
      page,
      sets: [id, value],
    } of steps.filter(({ sets }) => sets)) {
      const isTainted = name.endsWith('!') || fields.get(`${id} ${page}`)?.isTainted
      fields.set(`${id} ${page}`, { id, page, value, isTainted })
    }
    for (const { id, page, value, isTainted } of fields.values()) {
      if (items.has(id) && !isTainted)
        assert.deepEqual(items.get(id).item[page], value, `${message}: ${id}.${page}`)
    }
    const wasHidden = (id) => steps.some(({ removes }) => removes === id)
    pages.forEach((store, at) => {
      for (const [id, { item }] of itemsOf(store.getState())) {
        if (store.kept.has(id) && !wasHidden(id))
          assert.equal(item.mine, `private p${at}`, `${message}: ${id}`)
        else assert.ok([undefined, `private p${at}`].includes(item.mine), `${message}: ${id}`)
      }
    })

    // A page that only opens and loads changes nothing.
    const [length, last] = [log.length, reopen()]
    await last.opened
    await settle(observer, last)
    assert.deepEqual([log.length, sharedPart(last.getState())], [length, final], message)
    await Promise.all([observer, last, ...pages].map(({ node }) => node.close()))
  }
  assert.deepEqual(
    warned.filter((text) => !text.includes('contested')),
    [],
  )
})
