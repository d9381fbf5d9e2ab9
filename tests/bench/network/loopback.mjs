// Rooms without a limited link, where flow control and compression can only cost time.
import { row } from './batch.mjs'

export const loopback = {
  name: 'loopback',
  async prepare(testbed) {
    const [judge, guest] = await Promise.all([testbed.directUser(), testbed.directUser()])
    /** Each measurement has its own room, and so inherits no backlog. */
    const enter = async (room) => {
      await judge.open(room)
      return guest.open(room)
    }
    const upload = async (what, load) => {
      await enter(what)
      const { took } = await guest.call('upload', load)
      await guest.call('type', 1)
      return row(what, 'ms', took)
    }
    await enter('warm-up')
    await guest.call('type', 200)
    return async () => {
      const rows = [
        row('open a small room', 'ms', await enter('small')),
        row('perform as the judge', 'ms', await judge.call('type', 200)),
        row('perform as a guest', 'ms', await guest.call('type', 200)),
        await upload('burst of 2,000', { count: 2_000 }),
        await upload('400 KB', { imageBytes: 300_000 }),
      ]
      await judge.open()
      await judge.call('buildBoard', 2e6)
      rows.push(row('open 2 MB', 'ms', await guest.open()))
      return [...rows, await upload('3 MB image', { imageBytes: 3e6 })]
    }
  },
}
