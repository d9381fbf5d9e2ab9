// What a user does in the `network` benchmark, in Node.js or in a tab. Times are in ms, and are
// `Infinity` if they exceed `cap`.
import { board, editsOfSize, image, move, shapes, times } from './board.js'

const time = async (action, cap = 60_000) => {
  let timer
  const expired = new Promise((resolve) => (timer = setTimeout(resolve, cap, Infinity)))
  const begin = performance.now()
  const done = action().then(() => performance.now() - begin)
  return Promise.race([done, expired]).finally(() => clearTimeout(timer))
}

/** `connect` is one of clients.js. `loadFiles` returns `conflux-wasm/files`. */
export const createUser = (connect, WebSocket, loadFiles) => {
  let client, socket, repeating, uploadTime
  let [keys, moves] = [0, 0]
  class Tracked extends WebSocket {
    constructor(...args) {
      super(...args)
      socket = this
    }
  }
  const editAll = (edits) => Promise.all(edits.map(client.edit))
  const key = () => client.edit(['text', { key: keys++ }])
  const drag = () => client.edit(move(moves++))

  const dragUntilSnapshot = async () => {
    const [first, index] = [moves, client.snapshotIndex()]
    while (client.snapshotIndex() === index) {
      if (moves - first > 50_000) throw new Error('the judge takes no snapshot')
      await Promise.all(times(20, drag))
    }
  }

  return {
    open: (url, room) => time(() => (client = connect(url, room, Tracked)).ready),
    json: () => JSON.stringify(client.state()),
    snapshotIndex: () => client.snapshotIndex?.(),
    logLength: () => client.logLength?.(),

    async buildBoard(bytes) {
      for (const edit of board(bytes)) await client.edit(edit)
    },

    /**
     * Leaves moves of a third of the board's size after the snapshot. A much longer log would not
     * last: from half of that size, the next periodic check compacts it.
     */
    async fillLog(boardBytes) {
      if (client.snapshotIndex) await dragUntilSnapshot()
      const edits = editsOfSize(boardBytes / 3, () => move(moves++))
      while (edits.length > 0) await editAll(edits.splice(0, 20))
    },

    /** Times small edits, one after the other. */
    async type(count, cap) {
      const waits = []
      while (waits.length < count) waits.push(await time(key, cap))
      return waits
    },

    /** Times a `key` or `drag` every `interval`, without waiting for the earlier ones. */
    startRepeating(kind, interval, cap) {
      const waits = []
      const act = () => waits.push(time({ key, drag }[kind], cap))
      repeating = { waits, timer: setInterval(act, interval) }
    },

    stopRepeating() {
      clearInterval(repeating.timer)
      return Promise.all(repeating.waits)
    },

    /** Adds files. `uploadTime` returns a number once the relay has them all. */
    async startFiles(count, size) {
      const files = (await loadFiles()).openFiles(client.node)
      const random = (_, i) => Math.random() * 2 ** 32 + i
      const blobs = times(count, () => new Blob([new Uint32Array(size / 4).map(random)]))
      const begin = performance.now()
      const note = () => files.uploads().length === 0 && (uploadTime ??= performance.now() - begin)
      Promise.all(blobs.map((blob) => files.add(blob))).then(() => {
        files.subscribe(note)
        note()
      })
    },
    uploadTime: () => uploadTime,

    /** Times an image, or `count` new shapes. `size` is the length of the edits' JSON. */
    async upload({ imageBytes, count, offline }, cap) {
      const edits = imageBytes ? [image(imageBytes)] : times(count, (i) => shapes(i, 1))
      if (offline) {
        // Both libraries reconnect by themselves.
        socket.close()
        await new Promise((resolve) => socket.addEventListener('close', resolve))
      }
      return { size: JSON.stringify(edits).length, took: await time(() => editAll(edits), cap) }
    },
  }
}
