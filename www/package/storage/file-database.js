// The files of all rooms and clusters, in one IndexedDB database, so that the downloads can share
// one limit. A file has two records: a small one about it, and its bytes.
//
// | Key | What |
// | --- | --- |
// | `['unsent', room, id, owner]` | added here, and not uploaded yet |
// | `['cached', room, id]` | a download; it is deleted whenever the room's copy is |
// | `['kept', room, queue, id]` | a state (journals/kept-states.js); it is deleted like a download |
// | `['tabs', cluster, id]` | a file of a cluster of tabs |
//
// `room` is the name of the room's copy.
import { Database, databaseNames } from './database.js'

/** @import { Stamp } from './journals/ownership.js' */
/**
 * @typedef {object} FileInfo
 * @property {string} type
 * @property {number} size
 * @property {Stamp} [stamp] Its owner, in a room.
 * @property {number} [used] When a download was last read, in ms since 1970.
 * @property {string} [url] The relay of an unsent file.
 * @property {string} [room]
 * @property {string} [from] The room that has its bytes, while they are not stored here.
 * @property {number} [epoch] Any epoch of the room that it is for; 0 if none is known.
 */
/** @typedef {{ key: string[], about: FileInfo }} Listed */
/**
 * Without `about` it deletes the file, and without `bytes` it keeps them.
 * @typedef {{ key: string[], about?: FileInfo, bytes?: Uint8Array }} FileChange
 */
/**
 * @typedef {object} FileStore
 * @property {(group: string[]) => Promise<Listed[]>} list The files whose keys begin with `group`.
 * @property {(key: string[]) => Promise<Uint8Array | undefined>} read
 * @property {(...changes: FileChange[]) => Promise<unknown>} write Makes all changes, or none.
 */

const NAME = 'conflux-files'

/** @type {{ database: Database, users: number } | undefined} */
let open

/**
 * Calls that overlap share a connection, and the last one closes it.
 * @template T
 * @param {(database: Database) => Promise<T>} use
 */
const connect = (use) => {
  const shared = (open ??= { database: new Database(NAME), users: 0 })
  shared.users++
  return use(shared.database).finally(() => {
    if (--shared.users > 0) return
    shared.database.end()
    open = undefined
  })
}

/** @type {FileStore['list']} */
export const listFiles = async (group) => {
  const [keys, values] = await connect((database) => database.read(['keys', 'values'], group))
  return keys.map((key, at) => ({ key, about: values[at] }))
}

/** @type {FileStore['read']} */
export const readFile = async (key) =>
  (await connect((database) => database.read(['values'], ['bytes', ...key])))[0][0]

/** @type {FileStore['write']} */
export const writeFiles = (...changes) =>
  connect((database) =>
    database.write(
      ...changes.flatMap(({ key, about, bytes }) => [
        { key, value: about, clear: !about && key },
        { key: ['bytes', ...key], value: bytes, clear: !about && ['bytes', ...key] },
      ]),
    ),
  )

/**
 * Like `listFiles`, but creates no database in an app without files.
 * @type {FileStore['list']}
 */
export const findFiles = async (group) =>
  (await databaseNames(NAME)).includes('') ? listFiles(group) : []

/**
 * Deletes the files of a group.
 * @param {string[]} group
 * @param {(about: FileInfo) => unknown} [accepts]
 */
export const clearFiles = async (group, accepts = () => true) => {
  const found = (await findFiles(group)).filter(({ about }) => accepts(about))
  if (found.length > 0) await writeFiles(...found.map(({ key }) => ({ key })))
}

/**
 * Deletes what goes with the copy of one room, or of all rooms.
 * @param {string[]} room
 */
export const clearCached = (...room) =>
  Promise.all(['cached', 'kept'].map((kind) => clearFiles([kind, ...room])))
