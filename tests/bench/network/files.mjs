// What the upload of a file costs on a slow link.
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
