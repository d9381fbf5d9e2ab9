// The files of a cluster of tabs, or of a room in memory. All nodes use the same store, so there is
// nothing to upload.
import { fail } from '../common/errors.js'

/** @import { FileStore } from '../storage/filestore.js' */
/** @import { Backend } from './files.js' */

/**
 * @param {() => Promise<FileStore>} open
 * @param {string} cluster
 * @returns {Backend}
 */
export const localFiles = (open, cluster) => {
  const keyOf = (/** @type {string} */ id) => ['tabs', cluster, id]
  return {
    async add({ id, type, size }, bytes) {
      await (await open()).write({ key: keyOf(id), about: { type, size }, bytes })
    },
    async get(id) {
      const bytes = await (await open()).read(keyOf(id))
      if (!bytes) throw fail('NOT_FOUND', `the file ${id} was removed, or was never added here`)
      return bytes
    },
    async remove(id) {
      await (await open()).write({ key: keyOf(id) })
    },
  }
}
