// A user of pages.mjs. Edits are numbered from 1: each sets a record's `x` to its number, or types a key.
import { createElement } from 'react'
import { createRoot } from 'react-dom/client'
import { makeInputs, recordPaints, scheduleOf } from '../apps/timing.js'

const DRAG = { inputs: 120, interval: 1000 / 60, isCoalesced: true }
const TEXT = Array.from({ length: 2000 }, (_, i) => (i * 7919).toString(36)).join(' ')
const PART = 5000

const record = (i) => ({
  id: `r${(1e6 + i * 7919).toString(36)}`,
  x: 0,
  y: i % 600,
  title: `Item ${i}`,
})
const frame = () => new Promise((resolve) => setTimeout(resolve, 16))

let setup, store
let [made, shown] = [0]

const paints = recordPaints(() => shown)
export const { paintTimes } = paints

/**
 * `connect` returns the library's store. For the record by id, the store has a hook. Otherwise it
 * calls `show` after each change.
 */
export const openWith = async (connect, given) => {
  setup = given
  const index = setup.size >> 1
  const show = (value) => (shown = setup.data === 'text' ? value.length - TEXT.length : value?.x)
  store = await connect({ ...setup, index, id: record(index).id, show })
  const Row = () => {
    show(store.useItem())
    if (setup.paints) paints.changed()
    return setup.paints ? shown : null
  }
  if (setup.data === 'object') createRoot(document.body).render(createElement(Row))
}

const saved = async () => {
  do await frame()
  while (store.isPending())
}

export const fill = async () => {
  if (setup.data === 'text') store.insert(0, TEXT)
  for (let from = 0; from < setup.size; from += PART) {
    const length = Math.min(PART, setup.size - from)
    store.add(Array.from({ length }, (_, i) => record(from + i)))
    await saved()
  }
  await saved()
}

/** Makes an edit in about each frame, once the last one is saved. Returns the numbers of the edits. */
export const edit = async ({ most, ms }) => {
  const [after, end] = [made, performance.now() + ms]
  while (made - after < most && performance.now() < end) {
    if (setup.data === 'text') store.insert(5000 + made, 'some more words '[made++ % 16])
    else store.setX(++made)
    await saved()
  }
  return { count: made - after, last: made }
}

export const see = async (last) => {
  while (shown !== last) await frame()
}

/** Returns when each move was due, and the number of the edit before the first. */
export const drag = async () => {
  const [after, times] = [made, scheduleOf(DRAG, Date.now() + 100)]
  await makeInputs(DRAG, times, (n) => store.setX((made = after + n)))
  await saved()
  return { after, times }
}
