// What moving cursors cost a user on a slow link, and the server.
import { readFile } from 'node:fs/promises'
import { setTimeout as sleep } from 'node:timers/promises'
import { delayRows, delaysOf, idleLatency, row } from './batch.mjs'

/** The CPU time that a process has used, in ms. */
const cpuTime = async (pid) => {
  const fields = (await readFile(`/proc/${pid}/stat`, 'utf8')).split(' ')
  return 10 * (Number(fields[13]) + Number(fields[14]))
}

/** Moves the cursors during `action`. Returns its result, and counts and CPU time per second. */
const whileMoving = async (crowd, server, action) => {
  const before = await crowd.call('counts')
  const cpuBefore = await cpuTime(server.pid)
  await crowd.call('startCursors')
  const result = await action()
  const after = await crowd.call('counts')
  const seconds = after.seconds - before.seconds
  const cpu = ((await cpuTime(server.pid)) - cpuBefore) / seconds
  return { result, cpu, seconds, rate: (name) => (after[name] - before[name]) / seconds }
}

/** One user types in each of `places`, which are `[network, platform]`. */
export const amongCursors = (places, { cap, cursorTime }) => ({
  name: '40 cursors',
  async prepare(testbed) {
    // The judge is not in the crowd, whose process is busy.
    const judge = await testbed.directUser()
    await judge.openCrowd(1)
    const crowd = await testbed.directUser()
    await crowd.openCrowd(40)
    const join = async ([network, platform]) => {
      const user = await testbed.linkedUser(platform)
      await user.open()
      user.link.set(network.limits)
      return { ...user, place: `${network.name}, ${platform}` }
    }
    const users = await Promise.all(places.map(join))
    return async () => {
      const idle = await Promise.all(users.map(idleLatency))
      const type = async (user, i) => {
        const pace = { interval: 250, until: sleep(cursorTime), idle: idle[i], cap }
        const delays = await delaysOf(user, 'key', pace)
        return delayRows(delays, cap).map((row) => ({ ...row, what: `${user.place}: ${row.what}` }))
      }
      const { result, rate, cpu, seconds } = await whileMoving(crowd, testbed.server, () =>
        Promise.all(users.map(type)),
      )
      return [
        ...result.flat(),
        row('moves per cursor', 'per s', rate('moves')),
        row('updates seen per cursor', 'per s', (await judge.call('counts')).seen / 40 / seconds),
        row('server CPU', 'ms per s', cpu),
      ]
    }
  },
})

const CROWD = 100

export const manyCursors = ({ cursorTime }) => ({
  name: `${CROWD} cursors, loopback`,
  async prepare(testbed) {
    const crowd = await testbed.directUser()
    await crowd.openCrowd(CROWD)
    return async () => {
      const { rate, cpu } = await whileMoving(crowd, testbed.server, () => sleep(cursorTime))
      // A saturated machine makes fewer moves, so totals alone would flatter a slow subject.
      const moves = rate('moves') * CROWD
      return [
        row('moves per cursor', 'per s', rate('moves')),
        row('updates seen per cursor', 'per s', rate('seen') / (CROWD - 1)),
        row('messages to the server', 'per s', rate('up')),
        row('messages from the server', 'per s', rate('down')),
        row('server CPU', 'ms per s', cpu),
        row('messages per move', 'messages', (rate('up') + rate('down')) / moves),
        row('server CPU per move', 'ms', cpu / moves),
      ]
    }
  },
})
