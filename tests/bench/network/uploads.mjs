// What a large upload costs, and how long it delays small performs.
import { setTimeout as sleep } from 'node:timers/promises'
import { delayRows, delaysOf, idleLatency, row, waitRow } from './batch.mjs'

export const UPLOADS = [
  { name: '400 KB as a guest', imageBytes: 300_000 },
  { name: '400 KB alone', imageBytes: 300_000, alone: true },
  { name: 'burst of 2,000', count: 2_000 },
  { name: 'offline queue of 2,000', count: 2_000, offline: true },
]
export const IMAGES = [
  { name: '3 MB image as a guest', imageBytes: 3e6 },
  { name: '3 MB image alone', imageBytes: 3e6, alone: true },
]

const COMMIT_CAP = 20_000

/** Waits until the uplink carries only small performs. Returns whether it did in time. */
const becomesIdle = async ({ bytes }, cap) => {
  for (let waited = 0; waited < cap; waited += 1_000) {
    const before = bytes.up
    await sleep(1_000)
    if (bytes.up - before < 2_000) return true
  }
  return false
}

export const upload = (load, network, platform, { cap }) => ({
  name: `${load.name}, ${network.name}, ${platform}`,
  async prepare(testbed) {
    if (!load.alone) await (await testbed.directUser()).open()
    const user = await testbed.linkedUser(platform)
    await user.open()
    await user.call('type', 1)
    user.link.set(network.limits)
    return async () => {
      const idle = await idleLatency(user)
      const before = user.link.bytes.up
      const { size, took } = await user.call('upload', load, COMMIT_CAP)
      const ratio = () => (user.link.bytes.up - before) / size
      const [next] = await user.call('type', 1, cap + idle)
      const isStalled = next === Infinity
      const untilNext = ratio()
      // A judge's snapshot may begin only after the next perform.
      const until = !isStalled && becomesIdle(user.link, cap)
      const later = await delaysOf(user, 'key', { interval: 250, until, idle, cap })
      return [
        waitRow('confirmed', took, COMMIT_CAP),
        waitRow('next perform above idle', next - idle, cap),
        waitRow('worst above idle', Math.max(next - idle, ...later), cap),
        row('upload', '×', untilNext, isStalled),
        row('upload until idle', '×', ratio(), !(await until)),
      ]
    }
  },
})

/** Together, the two users' moves are about 0.4 Mbit/s, all of which the judge uploads. */
const MOVE_INTERVAL = 35

/** Waits until the judge takes a snapshot. Hocuspocus has none. */
const nextSnapshot = async (judge, index) => {
  if (index === undefined) return
  for (let waited = 0; waited < 60_000; waited += 500) {
    await sleep(500)
    if ((await judge.call('snapshotIndex')) !== index) return
  }
  throw new Error('the judge took no snapshot during the drag')
}

export const snapshot = (network, platform, { cap, dragTime }) => ({
  name: `two users drag on 1 MB, ${network.name}, ${platform}`,
  async prepare(testbed) {
    const users = [await testbed.linkedUser(platform), await testbed.linkedUser(platform)]
    const [judge, guest] = users
    await judge.open()
    await judge.call('buildBoard', 1e6)
    await judge.call('fillLog', 1e6)
    await guest.open()
    await becomesIdle(judge.link, cap)
    for (const { link } of users) link.set(network.limits)
    return async () => {
      const idle = await Promise.all(users.map(idleLatency))
      const index = await judge.call('snapshotIndex')
      const until = nextSnapshot(judge, index).then(() => sleep(dragTime))
      const drag = (user, i) =>
        delaysOf(user, 'drag', { interval: MOVE_INTERVAL, until, idle: idle[i], cap })
      const delays = await Promise.all(users.map(drag))
      return delayRows(delays.flat(), cap)
    }
  },
})
