// A logout from one room, as a store makes it. `logout()` in entries/background.js ends the whole
// login instead.
import { readNames } from '../../common/login.js'
import { COPY_PREFIX, clearCopy } from '../copy.js'

/** @import { Login } from '../../common/login.js' */

/**
 * Empties the room's copy, and keeps the work that has no owner yet from the next user.
 * @param {{ url: string, room: string }} room
 * @param {Login} login The one that the user has left.
 */
export const leaveRoom = async ({ url, room }, login) => {
  const logins = { ...login, earlier: [], names: readNames(url) }
  const ended = import('./offline.js').then(({ endLogin }) => endLogin(url, logins))
  await Promise.all([clearCopy(`${COPY_PREFIX}${url}:${room}`), ended])
}
