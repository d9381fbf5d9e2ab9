// Effects in a service's rooms that have no users.
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { describe, it } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import WebSocket from 'ws'
import { reduce } from '../node/support.mjs'
import { secured } from './backend.mjs'
import { idle, runEffects, serve, user } from './service.mjs'
import { eventually, numbers } from './support.mjs'

/** Serves rooms whose state is a list of jobs. `ends` has the methods that have removed one. */
const serveJobs = async (t, effects, options) => {
  const [server, ends, errors] = [await secured(t), [], []]
  const end = (how) => (id) => ends.push(`${how} ${id}`) && { done: id }
  const service = await serve(t, server, {
    methods: { add: (job) => job, done: end('done'), failed: end('failed') },
    reduce: (jobs, action) =>
      action?.done ? jobs.filter(({ id }) => id !== action.done) : reduce(jobs, action),
    onOpen: ({ node }) => runEffects(node, { outbox: (jobs) => jobs, done: 'done', ...effects }),
    onError: (error, room) => errors.push({ room, code: error.code, error }),
    ...options,
  })
  const leaveJob = async (job, room) => {
    const node = user(t, server, room)
    await node.perform('add', [job])
    await node.close()
  }
  return { server, service, ends, errors, leaveJob }
}

describe('an effect in an empty room', { concurrency: 3, timeout: 120_000 }, () => {
  it('runs once to its end, for longer than `hookTimeout`', async (t) => {
    let runs = 0
    const run = (_, signal) => sleep(3_000, runs++, { signal })
    const { service, ends, errors, leaveJob } = await serveJobs(t, { run }, { hookTimeout: 500 })
    await leaveJob({ id: 'summary' })
    await eventually(() => ends.length > 0 || runs > 1)
    await idle(service)
    assert.deepEqual([runs, ends, errors], [1, ['done summary'], []])
  })

  it('fails after `effectTimeout`, which counts towards its `attempts`', async (t) => {
    const signals = []
    const run = (_, signal) => new Promise(() => signals.push(signal))
    const { service, ends, errors, leaveJob } = await serveJobs(
      t,
      { run, attempts: 2, failed: 'failed' },
      { effectTimeout: 500 },
    )
    await leaveJob({ id: 'hangs' })
    await eventually(() => ends.length > 0)
    await idle(service)
    assert.deepEqual(
      [ends, signals.map(({ aborted }) => aborted)],
      [['failed hangs'], [true, true]],
    )
    assert.match(errors[0].error.message, /effect "hangs" failed: .* 500 ms .* `effectTimeout`/)
  })

  it('keeps its count between attempts, and reports each failure with its room', async (t) => {
    const cause = new Error('the model is unavailable')
    const { ends, errors, leaveJob } = await serveJobs(t, {
      run: () => Promise.reject(cause),
      attempts: 3,
      failed: 'failed',
    })
    await leaveJob({ id: 'mail' })
    await eventually(() => ends.length > 0)
    const [{ room, code, error }] = errors
    assert.deepEqual(
      [ends, room, code, error.cause],
      [['failed mail'], 'doc-1', 'HOOK_FAILED', cause],
    )
  })

  it('has no time limit once a user is back', async (t) => {
    const runs = []
    const run = (_, signal) => new Promise((end) => runs.push({ signal, end }))
    const options = { effectTimeout: 5_000, hookTimeout: 200 }
    const { server, ends, errors, leaveJob } = await serveJobs(t, { run }, options)
    await leaveJob({ id: 'watched' })
    await sleep(500)
    await user(t, server).ready
    // The clock is an effect in another room, which is empty from now on.
    await leaveJob({ id: 'alone' }, 'doc-2')
    await eventually(() => errors.length > 0)
    assert.deepEqual([errors[0].room, runs[0].signal.aborted], ['doc-2', false])
    runs[0].end()
    await eventually(() => ends.includes('done watched'))
  })

  it('does not keep the timers of other rooms waiting', async (t) => {
    // The test wakes the rooms in the relay's place, so that their order is certain.
    let [time, wake] = [Infinity]
    class Tapped extends WebSocket {
      constructor(url) {
        super(url)
        if (!url.endsWith('/judges')) return
        wake = (room) =>
          this.emit('message', Buffer.from(JSON.stringify({ wake: { room } })), false)
      }
    }
    const { service, ends, leaveJob } = await serveJobs(
      t,
      { run: ({ id }) => id === 'timer' || new Promise(() => {}), due: () => time },
      { hookTimeout: 1_000, WebSocket: Tapped },
    )
    // As many rooms as a service works on at once.
    const rooms = numbers(1, 100).map((n) => `doc-${n}`)
    await Promise.all(rooms.map((room) => leaveJob({ id: 'hangs' }, room)))
    await leaveJob({ id: 'timer' }, 'doc-timer')
    await idle(service)
    time = 0
    for (const room of rooms) wake(room)
    // The relay repeats it too: a service leaves a room that has not loaded within `hookTimeout`.
    assert.equal(await eventually(() => ends[0] ?? void wake('doc-timer')), 'done timer')
  })

  it('does not delay `close`', async (t) => {
    let aborted
    const run = (_, signal) => new Promise(() => (aborted = once(signal, 'abort')))
    const { service, leaveJob } = await serveJobs(t, { run })
    await leaveJob({ id: 'long' })
    await eventually(() => Boolean(aborted))
    await Promise.all([service.close(), aborted])
  })

  it('disturbs no other room if its time or its outbox cannot be read', async (t) => {
    const { service, ends, errors, leaveJob } = await serveJobs(t, {
      outbox: (jobs) => jobs.flatMap((job) => job.list.slice()),
      due: (job) => job.when.at,
      run() {},
    })
    await leaveJob({ list: [{ id: 'text', when: { at: 'soon' } }] }, 'doc-text')
    await leaveJob({ list: [{ id: 'throws' }] }, 'doc-due')
    await leaveJob({ list: [null] }, 'doc-null')
    await leaveJob({}, 'doc-outbox')
    await leaveJob({ id: 'good', list: [{ id: 'good', when: { at: Date.now() + 1_500 } }] })
    await eventually(() => ends.length > 0)
    await idle(service)
    assert.deepEqual(
      [ends, [...new Set(errors.map(({ room, code }) => `${code} ${room}`))].sort()],
      [['done good'], ['due', 'null', 'outbox', 'text'].map((name) => `HOOK_FAILED doc-${name}`)],
    )
  })
})
