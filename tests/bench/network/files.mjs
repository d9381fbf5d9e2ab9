// What files cost: an upload on a slow link, opening a room that has many, and a busy relay.
import assert from 'node:assert/strict'
import { createHash, randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import http from 'node:http'
import { json } from 'node:stream/consumers'
import { delayRows, delaysOf, idleLatency, row, waitRow } from './batch.mjs'

const PHOTO = 5e6
/** A modem's buffer, in ms. A single request for the photo would fill it. */
const QUEUE = 3_000

export const uploadPhoto = (network, platform, { cap }) => ({
  name: `5 MB file, ${network.name}, ${platform}`,
  hasFiles: true,
  async prepare(testbed) {
    await (await testbed.directUser()).open()
    const user = await testbed.linkedUser(platform)
    await user.open()
    user.link.set({ ...network.limits, queue: QUEUE })
    return async () => {
      const idle = await idleLatency(user)
      const before = user.link.bytes.up
      await user.call('startFiles', 1, PHOTO)
      const until = user.uploaded()
      const delays = await delaysOf(user, 'key', { interval: 250, until, idle, cap })
      const floor = PHOTO / (network.limits.up * 125)
      return [
        waitRow('time', await until),
        row('time vs. the link’s floor', '×', (await until) / floor),
        row('upload', '×', (user.link.bytes.up - before) / PHOTO),
        ...delayRows(delays, cap),
      ]
    }
  },
})

export const openGallery = (network) => ({
  name: `open 100 references, ${network.name}`,
  hasFiles: true,
  async prepare(testbed) {
    const owner = await testbed.directUser()
    await owner.open('with files')
    await owner.call('startFiles', 100, 200_000)
    await owner.uploaded()
    const references = await owner.call('references')
    const users = []
    for (const room of ['with files', 'without files']) {
      await owner.open(room)
      await owner.call('place', references)
      const user = await testbed.linkedUser()
      await user.open('warm-up')
      user.link.set(network.limits)
      users.push([room, user])
    }
    return async () => {
      const rows = []
      for (const [room, { link, open, call }] of users) {
        const before = link.bytes.down
        rows.push(waitRow(`${room}: time`, await open(room)))
        await call('startFiles', 0, 0)
        await call('type', 1)
        rows.push(row(`${room}: download`, 'KB', (link.bytes.down - before) / 1000))
      }
      return rows
    }
  },
})

export const manyUploads = ({ cap }) => ({
  name: '20 files of 25 MB at once, loopback',
  hasFiles: true,
  async prepare(testbed) {
    const { port, pid } = testbed.server
    const [author, user] = [await testbed.directUser(), await testbed.directUser()]
    await author.open('uploads')
    await user.open()
    await user.call('type', 20)
    const bodies = Array.from({ length: 20 }, () => randomBytes(25e6))
    const ids = bodies.map((body) => createHash('sha256').update(body).digest('hex'))
    const put = async (body, i) => {
      const address = `http://127.0.0.1:${port}/api/rooms/uploads/files/${ids[i]}`
      // `fetch` would copy all bodies, and take the relay's CPU for that.
      const [response] = await once(http.request(address, { method: 'PUT' }).end(body), 'response')
      assert.equal((await json(response)).received, body.length)
    }
    return async () => {
      const began = performance.now()
      const until = Promise.all(bodies.map(put)).then(() => performance.now() - began)
      const waits = await delaysOf(user, 'key', { interval: 20, until, idle: 0, cap })
      waits.sort((a, b) => a - b)
      const [, peak] = /VmHWM:\s+(\d+)/.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))
      return [
        waitRow('time', await until),
        row('relay’s peak memory', 'MB', (peak * 1024) / 1e6),
        row('median perform in another room', 'ms', waits[waits.length >> 1]),
        row('worst perform in another room', 'ms', waits.at(-1)),
      ]
    }
  },
})
