// The files of a cluster of tabs, or of a room in memory. All nodes use the same store, so there is
// nothing to upload.
import { fail } from '../common/errors.js'
import { requestLock } from '../common/web-lock.js'
import { onlyJudgeRemoves } from './content.js'
import { browserStore, memoryStore } from './file-stores.js'
import { createQueue } from './waiting.js'

/** @import { NodeHost } from '../api/host.js' */
/** @import { FileStore } from '../storage/file-database.js' */
/** @import { Backend } from './files.js' */

/**
 * @param {string} own The name of this node's cluster or room.
 * @param {(id: string, name: string) => Promise<{ store: FileStore, key: string[] }>} locate
 * @param {(id: string, task: () => Promise<any>) => Promise<any>} lock Runs one task for a file at a time, across all nodes.
 * @returns {Backend}
 */
const localFiles = (own, locate, lock) => {
  /** @type {(id: string, name: string) => Promise<Uint8Array>} */
  const read = async (id, name) => {
    const { store, key } = await locate(id, name)
    const bytes = await store.read(key)
    if (!bytes) throw fail('NOT_FOUND', `the file ${id} was removed, or was never added here`)
    return bytes
  }
  /** @type {Backend['add']} */
  const add = async ({ id, type }, bytes) => {
    const { store, key } = await locate(id, own)
    await store.write({ key, about: { type, size: bytes.length }, bytes })
  }
  return {
    add,
    // A reference can be in the state before the copy of its file has finished.
    get: ({ id }) => read(id, own).catch(() => lock(id, () => read(id, own))),
    copy: (file, { from }) => lock(file.id, async () => add(file, await read(file.id, from))),
    async remove(id) {
      const { store, key } = await locate(id, own)
      await store.write({ key })
    },
  }
}

/** @param {string} cluster */
export const tabFiles = (cluster) =>
  localFiles(
    cluster,
    async (id, name) => ({ store: browserStore, key: ['tabs', name, id] }),
    (id, task) => requestLock(`conflux-file:${id}`, {}, task),
  )

const inTurn = createQueue(1)

/** @type {(host: NodeHost) => Backend} */
export const memoryFiles = (host) => {
  const files = localFiles(
    String(host.options.channel.room),
    async (id, room) => ({ store: memoryStore(await host.memoryFiles(room)), key: [id] }),
    (_id, task) => inTurn(new AbortController().signal, task),
  )
  return {
    ...files,
    async remove(id) {
      if (!(await host.mayJudgeInMemory())) throw onlyJudgeRemoves()
      await files.remove(id)
    },
  }
}
