// The checker with the outliner of tests/checker/outline.mjs. CONFLUX_SEEDS says how many runs.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import {
  RULES,
  WAYS,
  checkAgreement,
  checkOutline,
  chooseEdit,
  placesOf,
} from '../checker/outline.mjs'
import { openDocuments } from './documents.mjs'
import { hooks, rendered } from './hooks.mjs'
import { generator } from './random-edits.mjs'
import { settle } from './stores.mjs'

const { CONFLUX_SEED = 1, CONFLUX_SEEDS = 8 } = process.env

/**
 * A `local` value must stay for as long as its item is in the page. An item that leaves and comes back
 * has the default, or the value that it left with.
 */
const watchLocalValues = (page) => {
  const [closed, leftClosed, faults] = [new Set(), new Set(), []]
  page.subscribe(() => {
    const all = placesOf(page.get().items).map(({ item }) => item)
    for (const id of closed)
      if (!all.some((it) => it.id === id) && closed.delete(id)) leftClosed.add(id)
    for (const { id, isOpen } of all) if (leftClosed.delete(id) && !isOpen) closed.add(id)
    for (const { id, isOpen } of all) if (isOpen === closed.has(id)) faults.push(id)
  })
  return { faults, toggle: ({ id, isOpen }) => closed[isOpen ? 'delete' : 'add'](id) }
}

const play = async (t, seed) => {
  const random = generator(Math.imul(seed, 0x9e3779b1))
  const pick = (list) => list[random(list.length)]
  const { judge, ann, bob, open } = await openDocuments(t, RULES)
  const all = [ann, bob, await open()]
  const hasUndo = seed % 4 === 0
  const run = { steps: [], commits: [] }
  judge.node.on('commit', ({ performer }) => {
    const user = all.findIndex((page) => page.node.status().id === performer?.id)
    run.commits.push({ user, state: judge.getState() })
  })
  for (const page of all) {
    page.hook = pick(Object.values(hooks)).mount(page, 'items')
    page.local = watchLocalValues(page)
    t.after(page.hook.unmount)
  }
  const setAway = (page, isAway) => page.node.simulate({ isolated: (page.isAway = isAway) })

  const take = (page, user, number) => {
    const { finish } = page
    page.finish = undefined
    if (finish) return finish()
    if (random(8) === 0) return setAway(page, !page.isAway)
    if (hasUndo && random(4) === 0) return void page[pick(['undo', 'undo', 'redo'])]()
    const step = { user, ...chooseEdit(page.get(), random, number) }
    const way = step.mark && random(2) ? 'late' : pick(['set', 'draft'])
    run.steps.push({ ...step, way })
    if (step.do === 'toggle') page.local.toggle(step)
    page.finish = WAYS[way](page, step)
    return step
  }
  for (let number = 0; number < 120; number++) {
    const user = random(all.length)
    const page = all[user]
    await rendered(page.hook, () => page.get().items)
    const step = take(page, user, number)
    await undefined
    await checkAgreement([...all.filter((it) => !it.isAway), judge])
    if (step?.do === 'raise' && !page.isAway)
      assert.equal(Object.keys(judge.get().tags).at(-1), step.tag)
  }
  for (const page of all) {
    page.finish?.()
    setAway(page, false)
    await settle(page)
    await page.settled()
  }
  await checkAgreement([...all, judge, await open()])
  assert.deepEqual(
    all.flatMap(({ local }) => local.faults),
    [],
  )
  if (!hasUndo) checkOutline(run, all)
}

for (let i = 0; i < Number(CONFLUX_SEEDS); i++) {
  const seed = Number(CONFLUX_SEED) + i
  it(`seed ${seed}`, (t) => play(t, seed))
}
