// Looks for anything that this browser has stored of a room, without reading it.
import { COPY_PREFIX } from './copy.js'
import { databaseNames } from './database.js'
import { keysWith, tailPrefix } from './journals/tails.js'

/**
 * Whether the browser has neither a cached copy of a room, nor pending work for it. Never rejects.
 * @type {(url: string, room: string) => Promise<boolean>}
 */
export const isFirstVisit = async (url, room) => {
  try {
    if (typeof indexedDB.databases !== 'function') return false
    if (keysWith(tailPrefix({ channel: { url, room } })).length > 0) return false
    // A page that stores a log also creates the copy's database, and a logout only empties that.
    return !(await databaseNames(`${COPY_PREFIX}${url}:${room}`)).includes('')
  } catch {
    return false
  }
}
