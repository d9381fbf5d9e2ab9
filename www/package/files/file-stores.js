// The two places where a node keeps files.
import { fail } from '../common/errors.js'
import { describeError } from '../storage/database.js'
import { listFiles, readFile, writeFiles } from '../storage/file-database.js'

/** @import { FileInfo, FileStore } from '../storage/file-database.js' */

/** @param {unknown} error */
const failStorage = (error) => {
  throw fail('STORAGE_FAILED', `IndexedDB cannot read or write files (${describeError(error)})`)
}

/** @type {FileStore} */
export const browserStore = {
  list: (group) => listFiles(group).catch(failStorage),
  read: (key) => readFile(key).catch(failStorage),
  write: (...changes) => writeFiles(...changes).catch(failStorage),
}

/**
 * @param {Map<string, { key: string[], about: FileInfo, bytes?: Uint8Array }>} [files]
 * @returns {FileStore}
 */
export const memoryStore = (files = new Map()) => ({
  list: async (group) =>
    [...files.values()].filter(({ key }) => group.every((part, at) => key[at] === part)),
  read: async (key) => files.get(String(key))?.bytes,
  async write(...changes) {
    for (const { key, about, bytes = files.get(String(key))?.bytes } of changes) {
      if (about) files.set(String(key), { key, about, bytes })
      else files.delete(String(key))
    }
  },
})
