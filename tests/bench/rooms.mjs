// What a room's history and its guests cost the relay and the judge.
import { fork } from 'node:child_process'
import { once } from 'node:events'
import { readdir, mkdtemp, readFile, rm, stat } from 'node:fs/promises'
import os from 'node:os'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { WebSocket } from 'ws'
import { imported as conflux, startRelay } from '../node/support.mjs'

export const compares =
  'Relay disk usage, memory and join time for a room that holds a counter; memory for 1,000 rooms with one idle ' +
  'guest each; and the time for 1,000 guests to reconnect after a relay restart. The judge’s CPU time covers its ' +
  'whole process, at 20 actions per second.'

/** The memory of a process, in MB. */
const memory = async (pid) => Number(/VmRSS:\s+(\d+)/.exec(await readFile(`/proc/${pid}/status`, 'utf8'))[1]) / 1024

const size = async (folder) => {
  const files = await readdir(folder)
  const sizes = await Promise.all(files.map(async (file) => (await stat(path.join(folder, file))).size))
  return sizes.reduce((sum, bytes) => sum + bytes) / 1e6
}

const join = (relay, room) =>
  conflux({
    channel: { name: 'websocket', url: `ws://${relay.address}/ws`, room, WebSocket },
    methods: { add: (n) => n },
    reduce: (state = 0, action) => state + (action ?? 0),
  })

/** The milliseconds of processor time that an action costs the judge while so many others listen. */
const judgeCost = async (count, actions) => {
  const relay = await startRelay({ args: ['--memory', '--max-connections', '2000', '--max-guests', '2000'] })
  const judge = join(relay, 'crowd')
  await judge.ready
  const crowd = fork(fileURLToPath(new URL('crowd.mjs', import.meta.url)), [`ws://${relay.address}/ws`, 'crowd', String(count)])
  await once(crowd, 'message')
  const begin = process.cpuUsage()
  for (let i = 0; i < actions; i++) {
    await Promise.all([judge.perform('add', [1]), new Promise((resolve) => setTimeout(resolve, 50))])
  }
  const { user, system } = process.cpuUsage(begin)
  crowd.kill()
  await once(crowd, 'exit')
  await judge.close()
  await relay.stop()
  return (user + system) / 1000 / actions
}

/** The processor time that a process has used, in s. */
const processorTime = async (pid) => {
  const fields = (await readFile(`/proc/${pid}/stat`, 'utf8')).split(' ')
  return (Number(fields[13]) + Number(fields[14])) / 100
}

/** A relay with so many guests in a room ends and starts again: the seconds until all are back, and the relay's processor time. */
const restart = async (count) => {
  const folder = await mkdtemp(path.join(os.tmpdir(), 'conflux-bench-restart-'))
  const args = ['--data', folder, '--max-connections', '2000', '--max-guests', '2000']
  const before = await startRelay({ args })
  const guests = []
  while (guests.length < count) {
    guests.push(join(before, 'restart'))
    if (guests.length % 50 === 0) await Promise.all(guests.map((guest) => guest.ready))
  }
  await guests[0].perform('add', [1])
  await before.stop()
  const begin = performance.now()
  const after = await startRelay({ args, port: before.port })
  await Promise.all(guests.map((guest) => guest.read()))
  const seconds = (performance.now() - begin) / 1000
  const cost = await processorTime(after.pid)
  await Promise.all(guests.map((guest) => guest.close()))
  await after.stop()
  await rm(folder, { recursive: true })
  return { seconds, cost }
}

export default async ({ results, rounds, quick }) => {
  for (const round of rounds(quick ? 1 : 3)) {
    const folder = await mkdtemp(path.join(os.tmpdir(), 'conflux-bench-history-'))
    const relay = await startRelay({ args: ['--data', folder] })
    const judge = join(relay, 'history')
    await judge.ready
    for (const actions of quick ? [1_000, 10_000] : [1_000, 100_000]) {
      while (judge.getState() < actions) await Promise.all(Array.from({ length: 1_000 }, () => judge.perform('add', [1])))
      const what = `after ${actions.toLocaleString('en')} actions`
      const begin = performance.now()
      const guest = join(relay, 'history')
      await guest.ready
      results.add(what, 'a guest joins', 'ms', performance.now() - begin)
      if (guest.getState() !== actions) throw new Error(`the guest has ${guest.getState()}`)
      await guest.close()
      results.add(what, 'disk', 'MB', await size(folder))
      results.add(what, 'memory', 'MB', await memory(relay.pid))
    }
    await judge.close()
    await relay.stop()
    await rm(folder, { recursive: true })
    for (const guests of [10, 1_000]) {
      const cost = await judgeCost(guests, quick ? 20 : 100)
      results.add(`${guests.toLocaleString('en')} guests`, 'judge CPU per action', 'ms', cost)
    }
    const { seconds, cost } = await restart(quick ? 100 : 1_000)
    results.add('relay restart', 'all guests reconnected', 's', seconds)
    results.add('relay restart', 'relay CPU time', 's', cost)
    const idle = await startRelay({ args: ['--memory'] })
    results.add('no room', 'memory', 'MB', await memory(idle.pid))
    const guests = []
    for (let i = 0; i < 1_000; i++) {
      guests.push(join(idle, `idle-${round}-${i}`))
      if (i % 50 === 49) await Promise.all(guests.map((guest) => guest.ready))
    }
    results.add('1,000 idle rooms', 'memory', 'MB', await memory(idle.pid))
    await Promise.all(guests.map((guest) => guest.close()))
    await idle.stop()
  }
}
