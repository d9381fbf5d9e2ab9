// The files of a cluster of tabs, or of a room in memory. All nodes use the same store, so there is
// nothing to upload.
import { fail } from '../common/errors.js'

/** @import { FileStore } from '../storage/filestore.js' */
/** @import { Backend } from './files.js' */

/**
 * @param {(name: string) => Promise<{ store: FileStore, cluster: string }>} open Finds the files of
 *   the cluster or room with a name.
 * @param {string} own This node's.
 * @returns {Backend}
 */
export const localFiles = (open, own) => {
  /** @param {string} id */
  const locate = async (id, name = own) => {
    const { store, cluster } = await open(name)
    return { store, key: ['tabs', cluster, id] }
  }
  /** @type {(id: string, name?: string) => Promise<Uint8Array>} */
  const read = async (id, name) => {
    const { store, key } = await locate(id, name)
    const bytes = await store.read(key)
    if (!bytes) throw fail('NOT_FOUND', `the file ${id} was removed, or was never added here`)
    return bytes
  }
  return {
    async add({ id, type, size }, bytes) {
      const { store, key } = await locate(id)
      await store.write({ key, about: { type, size }, bytes })
    },
    get: ({ id }) => read(id),
    getFrom: ({ id }, { from }) => read(id, from),
    async remove(id) {
      const { store, key } = await locate(id)
      await store.write({ key })
    },
  }
}
