// `saveRooms`: stores the state of each room that still ends with actions, which the next build would
// have to replay.
import { setTimeout as sleep } from 'node:timers/promises'
import { backoff } from '../common/backoff.js'
import { fail } from '../common/errors.js'
import { apiUrl, faultOf, fetchApi } from '../common/relay-http.js'

/** @import { SavedRooms } from '../types/server.js' */
/** @import { Settings } from './settings.js' */

/** How many rooms are saved at once, beside those that have users. */
const CONCURRENCY = 8
/** So often the relay is asked again for the state of an open room, within about five seconds. */
const [MAX_POLLS, POLL_PAUSES] = [8, { first: 20 }]

/** @type {(settings: Settings, route: string) => Promise<any>} */
const get = async ({ url, token, WebSocket, hookTimeout }, route) => {
  const relay = { url, WebSocket }
  const address = apiUrl(relay, route)
  const body = await fetchApi(relay, address, token(), { signal: AbortSignal.timeout(hookTimeout) })
    .then((response) => response.json())
    .catch((cause) => {
      const message = `saveRooms() cannot read ${address.pathname} from the relay: ${faultOf(cause)}`
      throw Object.assign(fail('RELAY', message), { cause })
    })
  if (body.error) throw fail(body.error.code, body.error.message)
  return body
}

/**
 * The rooms that the service's token covers.
 * @param {Settings} settings
 * @returns {AsyncGenerator<string>}
 */
async function* listRooms(settings) {
  for (let after = ''; after !== undefined;) {
    const page = await get(settings, `rooms?${new URLSearchParams({ after })}`)
    for (const { name } of page.rooms) yield name
    after = page.next
  }
}

/**
 * @param {Settings} settings
 * @param {(room: string) => Promise<boolean>} visit Opens and leaves a room. Rejects if its replay
 *   misses the stored hash. Resolves with `true` if the room is open already, and has begun to save.
 * @returns {Promise<SavedRooms>}
 */
export const saveRooms = async (settings, visit) => {
  /** @type {SavedRooms} */
  const result = { saved: [], skipped: [] }
  /** @param {string} room */
  const save = async (room) => {
    const query = new URLSearchParams({ name: room, latest: 'true', save: 'false' })
    const read = () => get(settings, `rooms/-?${query}`)
    const { version, actions } = await read()
    if (actions.length === 0) return
    if (version !== settings.hello.version)
      throw new Error(`it has version ${version}, and this server has ${settings.hello.version}`)
    const maxPolls = (await visit(room)) ? MAX_POLLS : 0
    for (let polls = 0; (await read()).actions[0]?.at === actions[0].at; polls++) {
      if (polls === maxPolls)
        throw new Error('it is in use, and its server saves it when it goes quiet')
      await sleep(backoff(POLL_PAUSES, polls))
    }
    result.saved.push(room)
  }
  const rooms = listRooms(settings)
  const work = async () => {
    for await (const room of rooms)
      await save(room).catch(({ message }) => result.skipped.push({ room, reason: message }))
  }
  await Promise.all(Array.from({ length: CONCURRENCY }, work))
  return result
}
