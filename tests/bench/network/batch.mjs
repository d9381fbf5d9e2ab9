// Runs cases at the same time, and records their rows.
//
// A case is `{ name, prepare }`. `prepare(testbed)` sets it up, and returns an async function that
// measures it and returns rows of `{ what, unit, value, over }`. `over` marks a lower bound.
// A case with `hasFiles` runs only for this build, whose relay then stores in SQLite.
import { setTimeout as sleep } from 'node:timers/promises'
import { median } from '../table.mjs'
import { startTestbed } from './testbed.mjs'

/** The ms between the starts of a batch's cases, which need the most CPU as they begin. */
const STAGGER = 600

export const row = (what, unit, value, over = false) => ({ what, unit, value, over })

/** A row for a time in ms, which is `Infinity` if it exceeded `cap`. */
export const waitRow = (what, ms, cap) =>
  ms === Infinity
    ? row(what, 's', cap / 1000, true)
    : row(what, 's', Math.max(0, Math.round(ms)) / 1000)

export const delayRows = (delays, cap) => [
  waitRow('median above idle', median(delays), cap),
  waitRow('worst above idle', Math.max(...delays), cap),
]

export const idleLatency = async (user) => Math.min(...(await user.call('type', 4)))

/** Repeats a `key` or `drag` until `until` resolves. Returns each delay above `idle`. */
export const delaysOf = async (user, kind, { interval, until, idle, cap }) => {
  await user.call('startRepeating', kind, interval, cap + idle)
  await until
  return (await user.call('stopRepeating')).map((wait) => wait - idle)
}

/** `trials` are cases with a `subject`. All are prepared before any is measured. */
export const runBatch = async (results, trials, site) => {
  const cleanups = []
  const scope = { after: (cleanup) => cleanups.push(cleanup) }
  const stop = () => Promise.allSettled(cleanups.map((cleanup) => cleanup()))
  process.once('exit', stop)
  const measures = await Promise.all(
    trials.map(async ({ subject, prepare, hasFiles }) =>
      prepare(await startTestbed(scope, subject, site, hasFiles)),
    ),
  )
  const rows = await Promise.all(measures.map((measure, i) => sleep(i * STAGGER).then(measure)))
  await stop()
  process.off('exit', stop)
  for (const [i, { name, subject, reference }] of trials.entries()) {
    for (const { what, unit, value, over } of rows[i]) {
      results.add(`${name}: ${what}`, subject.name, unit, value, reference)
      if (over) results.markOver(`${name}: ${what}`, subject.name)
    }
  }
}
