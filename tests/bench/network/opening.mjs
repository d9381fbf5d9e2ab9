// The bytes, time and round trips that opening a room takes.
import assert from 'node:assert/strict'
import { setTimeout as sleep } from 'node:timers/promises'
import { gzipSync } from 'node:zlib'
import { row, waitRow } from './batch.mjs'

/** A user whose library has loaded, so that only the room is timed. */
const warmUser = async (testbed, limits) => {
  const user = await testbed.linkedUser()
  await user.open(crypto.randomUUID())
  user.link.set(limits)
  return user
}

export const openBoard = (networks, isDragged) => ({
  name: `open 2 MB, ${isDragged ? 'after drags' : 'as built'}`,
  async prepare(testbed) {
    const owner = await testbed.directUser()
    await owner.open()
    await owner.call('buildBoard', 2e6)
    if (isDragged) await owner.call('fillLog', 2e6)
    const json = await owner.call('json')
    const gzipped = gzipSync(json).length
    const users = await Promise.all(networks.map(({ limits }) => warmUser(testbed, limits)))
    // The last snapshot may still be on its way.
    await sleep(500)
    return async () => {
      const entries = await owner.call('logLength')
      const rows = entries === undefined ? [] : [row('log after the snapshot', 'entries', entries)]
      for (const [i, { link, open, call }] of users.entries()) {
        const { name } = networks[i]
        const before = link.bytes.down
        rows.push(waitRow(`${name}: time`, await open()))
        rows.push(row(`${name}: download`, '×', (link.bytes.down - before) / gzipped))
        assert.equal((await call('json')).length, json.length, 'the board is incomplete')
      }
      return rows
    }
  },
})

/** Long enough that CPU time does not count. */
const RTT = 500

export const openSmallRoom = (isNew) => ({
  name: isNew ? 'open a new room' : 'open a small room',
  async prepare(testbed) {
    if (!isNew) {
      const owner = await testbed.directUser()
      await owner.open()
      await owner.call('type', 10)
    }
    const user = await warmUser(testbed, { rtt: RTT })
    return async () => [row('time', 'round trips', Math.round((await user.open()) / RTT))]
  },
})
