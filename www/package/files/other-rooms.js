// Reads the files of other rooms on the same relay, for `files.copy`.
import { fail } from '../common/errors.js'

/** @import { CopyOptions, FileReference } from '../types/files.js' */
/** @import { Downloads, Wait } from './downloads.js' */
/** @import { FileCache } from './file-cache.js' */
/** @typedef {{ place: string, cache: FileCache, downloads: Downloads }} Readable */

export class OtherRooms {
  #open
  /**
   * They are kept, so that a paste of many files needs one token.
   * @type {Map<string, Readable & { token: unknown }>}
   */
  #rooms = new Map()

  /** @param {(source: CopyOptions) => Readable} open */
  constructor(open) {
    this.#open = open
  }

  /** @param {CopyOptions} source */
  get({ from, token }) {
    let room = this.#rooms.get(from)
    if (!room || room.token !== token)
      this.#rooms.set(from, (room = { ...this.#open({ from, token }), token }))
    return room
  }

  /**
   * Unlike a download from the node's own room, it does not wait for an upload that has not begun.
   * @type {(file: FileReference, source: CopyOptions, wait: Wait) => Promise<Uint8Array>}
   */
  download(file, source, wait) {
    const onState = (/** @type {string} */ state) => {
      if (state === 'missing')
        throw fail('NOT_FOUND', `the room ${JSON.stringify(source.from)} has no file ${file.id}`)
    }
    return this.get(source).downloads.get(file, { ...wait, onState })
  }
}
