// Random data and random edits on stores with `sync`, against an oracle that follows the items by
// itself. CONFLUX_SEEDS says how many.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { isDeepStrictEqual } from 'node:util'
import {
  applyEdit,
  chainOf,
  createInventor,
  factsOf,
  misplaced,
  placesOf,
  render,
  reportFor,
  sparing,
  takeOrder,
  unordered,
} from './merge-oracle.mjs'
import { missesOf, openStore, redux, settle, undoEntry, warnings } from './stores.mjs'

const SEEDS = Number(process.env.CONFLUX_SEEDS ?? 8)
const FIRST = Number(process.env.CONFLUX_SEED ?? 1)
const generator = (seed) => (below) =>
  ((seed = (Math.imul(seed, 1664525) + 1013904223) >>> 0) >>> 12) % below
const seeds = Array.from({ length: SEEDS }, (_, i) => FIRST + i)

/** A store of either library, whose reducer copies everything or only what changes. */
const openPage = (t, random, room, data, options) => {
  const cache = random(2) ? new Map() : undefined
  const library = ['redux', 'zustand'][random(2)]
  const store = openStore(t, library, render(data, cache), {
    channel: { name: 'memory', room },
    ...options,
  })
  const show = (root, label) => store.set(() => render(root, cache), label)
  return Object.assign(store, { show, misses: missesOf(store) })
}

/** One synchronous handler with up to three edits, each in its own dispatch or in two. */
const runHandler = (page, root, label, { newEdit }, random) => {
  const [edits, busy] = [[], new Set()]
  for (let i = 1 + random(3); i > 0 && !edits.at(-1)?.isLast; i--) {
    const edit = newEdit(root, busy)
    if (!edit) continue
    busy.add(root)
    edit.chain = chainOf(root, edit)
    applyEdit(root, edit, () => random(2) && page.show(root, label))
    page.show(root, label)
    edits.push(edit)
  }
  return edits
}

it('every change survives unless its item was removed, and what else is dropped is reported', async (t) => {
  const warned = warnings(t)
  const totals = { edits: 0, reported: 0 }
  for (const seed of seeds) {
    const random = generator(seed)
    const inventor = createInventor(random)
    const shared = inventor.newData()
    const room = `merge-${seed}`
    // It is the first guest, so it judges. It never loses its connection.
    const judge = openPage(t, random, room, shared)
    await settle(judge)
    const pages = [0, 1, 2].map(() => openPage(t, random, room, shared))
    await settle(...pages)

    const reconnect = async (page) => {
      const before = structuredClone(shared)
      const { handlers } = page.away
      const edits = handlers.flatMap(({ edits }) => edits)
      page.away = undefined
      page.node.simulate({ isolated: false })
      await page.node.settled()
      // It may have sent a long string again.
      await settle(page, judge)
      const dropsRemoval = (label) =>
        page.rejected.some(
          ({ action }) => action.label === label && action.dropped.some(({ value }) => !value),
        )
      // A handler is one change, which moves items before it removes any.
      const inOrder = (edits) =>
        edits.toSorted((a, b) => (a.kind === 'remove') - (b.kind === 'remove'))
      const reports = handlers.map(({ label, edits }) => {
        const each = inOrder(edits).flatMap((edit) => {
          const spares = sparing(shared, edit)
          if (spares === 'must' || (spares && dropsRemoval(label))) return ['must', 'rejects']
          const report = reportFor(shared, edit)
          // A later edit of the same handler may take this one back.
          const isSure = report === 'must' && edits.length === 1
          if (applyEdit(shared, edit)) return ['must', 'rejects']
          return isSure ? 'must' : report ? 'may' : []
        })
        return {
          label,
          rejects: each.includes('rejects'),
          must: each.includes('must'),
          may: each.length > 0,
        }
      })
      const message = `seed ${seed}`
      const [actual, wanted] = [factsOf(judge.get()), factsOf(render(shared))]
      const only = (facts, others) => facts.filter((fact) => !others.includes(fact))
      assert.deepEqual(only(actual, wanted), only(wanted, actual), message)
      assert.equal(unordered(judge.get()), unordered(render(shared)), message)
      assert.deepEqual(page.get(), judge.get(), message)
      const rejected = page.rejected.splice(0).map(({ action }) => action.label)
      const labels = new Set([...rejected, ...page.misses.splice(0).map(({ label }) => label)])
      const reported = [...labels].sort((a, b) => a.localeCompare(b, 'en', { numeric: true }))
      assert.deepEqual(
        rejected,
        reports.filter(({ rejects }) => rejects).map(({ label }) => label),
        message,
      )
      const expected = reports.filter(
        ({ label, must, may }) => must || (may && reported.includes(label)),
      )
      assert.deepEqual(
        reported,
        expected.map(({ label }) => label),
        message,
      )
      totals.reported += rejected.length
      takeOrder(shared, judge.get())
      assert.deepEqual(misplaced(before, shared, edits), [], message)
    }

    for (let step = 0; step < 80; step++) {
      const at = random(3)
      const page = pages[at]
      if (!page.away) {
        await settle(page)
        assert.deepEqual(page.get(), render(shared), `seed ${seed}`)
        page.away = { root: structuredClone(shared), handlers: [] }
        page.node.simulate({ isolated: true })
      }
      const { root, handlers } = page.away
      const label = `step ${step}`
      handlers.push({ label, edits: runHandler(page, root, label, inventor, random) })
      totals.edits += handlers.at(-1).edits.length
      await undefined
      assert.deepEqual(page.get(), render(root), `seed ${seed}, ${label}`)
      // The last page stays away for long.
      if (random([3, 6, 25][at]) === 0) await reconnect(page)
    }
    for (const page of pages) if (page.away) await reconnect(page)
    await Promise.all([judge, ...pages].map(({ node }) => node.close()))
  }
  t.diagnostic(JSON.stringify(totals))
  assert.equal(warned.length, totals.reported)
})

it('a store alone shows what its reducer has made, and undo and redo walk through its handlers', async (t) => {
  const warned = warnings(t)
  for (const seed of seeds) {
    const random = generator(seed)
    const inventor = createInventor(random)
    const root = inventor.newData()
    const undo = (node) => undoEntry.createUndo(node, { invert: redux.invertSync })
    const page = openPage(t, random, `merge-alone-${seed}`, root, { undo })
    const states = [render(root)]
    for (let step = 0; step < 40; step++) {
      // Any edits at once: no other page depends on how they are matched.
      for (let i = random(6); i >= 0; i--) runHandler(page, root, `step ${step}`, inventor, random)
      if (random(10) === 0) for (const { list } of placesOf(root)) list?.items.reverse()
      page.show(root, 'last')
      await (random(2) ? settle(page) : undefined)
      assert.deepEqual(page.get(), render(root), `seed ${seed}, step ${step}`)
      if (!isDeepStrictEqual(render(root), states.at(-1))) states.push(render(root))
    }
    for (const [command, expected] of [
      ['undo', states.toReversed()],
      ['redo', states],
    ]) {
      for (const state of expected) {
        await settle(page)
        assert.deepEqual(factsOf(page.get()), factsOf(state), `seed ${seed}, ${command}`)
        assert.deepEqual(page.get(), state, `seed ${seed}, ${command}`)
        await page.undo[command]()
      }
    }
    assert.deepEqual(warned, [], `seed ${seed}`)
    await page.node.close()
  }
})

it('a gesture has the result of its handlers, also while another page edits', async (t) => {
  const warned = warnings(t)
  for (const seed of seeds) {
    const random = generator(seed)
    const inventor = createInventor(random)
    const root = inventor.newData()
    root.fields.count = 0
    const other = openPage(t, random, `merge-gesture-${seed}`, root)
    await settle(other)
    const undo = (node) => undoEntry.createUndo(node, { invert: redux.invertSync })
    const page = openPage(t, random, `merge-gesture-${seed}`, root, { undo })
    await settle(page)
    delete root.fields.count
    const first = render(root)
    page.node.simulate({ latency: 5 })
    const end = page.gesture()
    for (let count = 1; count <= 40; count++) {
      runHandler(page, root, 'drag', inventor, random)
      other.set(() => ({ count }))
      await (random(4) ? undefined : new Promise((resolve) => page.node.subscribe(resolve)))
    }
    end()
    await settle(page, other)
    assert.deepEqual(other.get(), { ...render(root), count: 40 }, `seed ${seed}`)
    await page.undo.undo()
    await settle(page, other)
    assert.deepEqual([other.get(), warned], [{ ...first, count: 40 }, []], `seed ${seed}`)
    await Promise.all([page, other].map(({ node }) => node.close()))
  }
})
