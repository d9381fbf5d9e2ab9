// Records one app while two users edit its document. It uses only what 0.3.0 has.
import { createShared } from 'conflux-wasm/shared'
import { generator } from '../../node/random-edits.mjs'
import { initial } from './data.js'
import { openSide, use } from './page.js'

export { join } from './other-user.js'

/** The buttons that use an item which the component holds. */
const HELD = ['edit selected', 'edit the row', 'hold a row', 'put selected back']

const sorted = (_, it) =>
  Object(it) === it && !Array.isArray(it) ? Object.fromEntries(Object.entries(it).sort()) : it
const json = (value) => JSON.stringify(value, sorted)

/** Resolves when nothing is pending, and both users have the same state. */
const agree = (boards, key) =>
  new Promise((resolve, reject) => {
    const states = () => boards.map((it) => json(key ? it.get()[key] : it.get()))
    const timer = setTimeout(() => reject(new Error(`the users disagree: ${states()}`)), 30_000)
    const check = () => {
      if (boards.some((it) => it.status().pending > 0) || new Set(states()).size > 1) return
      stops.forEach((stop) => stop())
      resolve(clearTimeout(timer))
    }
    const stops = boards.map((it) => it.subscribe(check))
    check()
  })

const openOtherUser = async (...args) => {
  const frame = Object.assign(document.createElement('iframe'), { src: '/' })
  await new Promise((onload) => document.body.append(Object.assign(frame, { onload })))
  const { join } = await frame.contentWindow.eval("import('/app.js')")
  return join(...args)
}

/**
 * Subscribes as an app does before it mounts. A listener, and what it reads, may change how a
 * binding works, so the seed chooses between one that reads, none, and one that only counts.
 */
const listen = (board, seed, getSide) => {
  const heard = { count: 0, states: [], staleReads: 0 }
  let last = json(board.get())
  const read = () => {
    // How often the status changes depends on timing.
    if (last === (last = json(board.get()))) return
    heard.states.push(last)
    const { key, unfinished } = getSide() ?? {}
    const { todos } = (key && board.get()[key]) ?? board.get()
    if (unfinished && json(unfinished()) !== json(todos.filter((it) => !it.done)))
      heard.staleReads++
  }
  if (seed % 3 !== 2) board.subscribe(() => void heard.count++)
  if (seed % 3 === 1) board.subscribe(read)
  return heard
}

/** The next step's name, and a function that does it. */
const chooseStep = (random, { side, board, other, log }) => {
  const [kind, which, n] = [random(20), random(1e6), random(100)]
  const pick = (list) => list[which % list.length]
  const travel = (user, way) => () => user[way]().catch(({ code }) => log(way, code))
  if (kind < 4) return [`the other user ${pick(other.edits)}`, () => other.edit(pick(other.edits))]
  if (kind < 5) return ['the other user undoes', travel(other.board, 'undo')]
  if (kind < 7) return ['undo', travel(board, 'undo')]
  if (kind < 8) return ['redo', travel(board, 'redo')]
  const held = side.controls().filter((it) => HELD.includes(it.textContent))
  const control = pick(kind < 11 && held.length > 0 ? held : side.controls())
  return [control.type === 'button' ? control.textContent : control.type, () => use(control, n)]
}

/**
 * Returns what happened in each step. `listenerCalls` counts the calls during the step's handler,
 * and `staleReads` those in which the app's computed value was behind the document.
 */
export const record = async (mount, seed, steps) => {
  const rejected = []
  const log = (...parts) => void rejected.push(parts.join(' '))
  const name = `oracle-${crypto.randomUUID()}`
  const board = createShared({ name, initial: initial(), onRejected: ({ code }) => log(code) })
  await board.ready()
  let side
  const heard = listen(board, seed, () => side)
  side = await openSide(mount, seed, board)
  const other = await openOtherUser(name, seed, side.key)
  const random = generator(seed + 1000)
  const trace = []
  const take = async (step, run) => {
    Object.assign(heard, { count: 0, states: [], staleReads: 0 })
    const rows = (side.rows?.() ?? []).map((row) => [row, row.n])
    const running = run()
    const listenerCalls = heard.count
    await running
    // Twice, because a watcher may write.
    for (const _ of [1, 2]) {
      await side.idle()
      await agree([board, other.board], side.key)
    }
    await side.idle()
    const { canUndo, canRedo } = board.status()
    trace.push({
      step,
      stored: JSON.parse(json(other.board.get())),
      // For each row, its number before and after the step, or `null` if its object has left.
      rows: rows.map(([row, n]) => [n, side.rows().includes(row) ? row.n : null]),
      ...side.look(),
      listenerCalls,
      listenerStates: heard.states,
      staleReads: heard.staleReads,
      history: { canUndo, canRedo, rejected: rejected.splice(0) },
    })
  }
  await take('mount', () => {})
  for (let i = 0; i < steps; i++) await take(...chooseStep(random, { side, board, other, log }))
  side.unmount()
  await Promise.all([board.close(), other.board.close()])
  document.body.replaceChildren()
  return JSON.stringify(trace)
}
