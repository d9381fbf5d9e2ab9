// A logout from one room, as a store makes it. `logout()` in entries/background.js ends the whole
// login instead.
import { ENDED } from '../../common/login.js'
import { COPY_PREFIX, clearCopy } from '../copy.js'
import { queueName } from './tails.js'

/** @import { Login } from '../../common/login.js' */

/**
 * Empties the room's copy, and keeps the work of `offline: true` from the next user. All other
 * journals name their owner already.
 * @param {{ url: string, room: string, offline?: unknown }} room
 * @param {Login} login The one that the user has left.
 */
export const leaveRoom = async ({ url, room, offline }, { id, users }) => {
  const copy = `${COPY_PREFIX}${url}:${room}`
  const cleared = clearCopy(copy)
  const endJournals = async () => {
    const { Queues, endFilesLogin } = await import('./offline.js')
    const queues = new Queues(queueName(url, room, true))
    await queues.endLogin(id, users[url] ?? null, ENDED).finally(() => queues.close())
    await endFilesLogin(['unsent', copy], { id, users }, ENDED)
  }
  await Promise.all([cleared, offline === true && endJournals()])
}
