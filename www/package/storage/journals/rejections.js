// Stores what a node has handed back to its user (api/handed-back.js). The entries are in
// localStorage, because that write ends before the app can reload the page.
import { local } from '../../common/local.js'
import { keysWith, readAll } from './tails.js'

/** @import { HandedBack } from '../../types/index.js' */
/** @import { Stamp } from './ownership.js' */
/** @typedef {{ key: string, stamp: Stamp, entry: HandedBack }} StoredEntry */

/** A key goes on with its room or cluster, as a tail's does, and ends with the entry's id. */
export const HANDED_BACK_PREFIX = 'conflux:rejected:'
/** The limits for all rooms and users together. The app needs localStorage too. */
export const [MAX_ENTRIES, MAX_CHARACTERS] = [200, 1_000_000]

/** @param {string} key */
const idOf = (key) => key.slice(key.lastIndexOf(']') + 1)

/**
 * Deletes the oldest entries until one of this size fits. Ids begin with their time.
 * @param {number} size
 */
const makeRoom = (size) => {
  const newestFirst = keysWith(HANDED_BACK_PREFIX).sort((a, b) => (idOf(a) < idOf(b) ? 1 : -1))
  for (const [i, key] of newestFirst.entries()) {
    size += local().getItem(key)?.length ?? 0
    if (size > MAX_CHARACTERS || i + 1 >= MAX_ENTRIES) local().removeItem(key)
  }
}

/**
 * Returns `false` if the entry is too large or not JSON, or localStorage is full.
 * @param {StoredEntry} stored
 */
export const storeEntry = ({ key, stamp, entry }) => {
  try {
    const json = JSON.stringify({ stamp, entry })
    if (json.length > MAX_CHARACTERS) return false
    makeRoom(json.length)
    local().setItem(key, json)
    return true
  } catch {
    return false
  }
}

/**
 * Gives the entries of all rooms of a relay another owner. Throws if localStorage is full.
 * @type {(url: string, change: (stamp: Stamp) => Stamp | false) => void}
 */
export const restampEntries = (url, change) => {
  for (const { key, stamp, entry } of readAll(HANDED_BACK_PREFIX)) {
    const changed = key.includes(JSON.stringify(url)) && change(stamp)
    if (changed) local().setItem(key, JSON.stringify({ stamp: changed, entry }))
  }
}
