// Adds a document's state to a token response, for a page that asks for a first view. The relay
// supplies the state for the user's own token, so it checks what it checks for a socket.
import { promisify } from 'node:util'
import { gzip } from 'node:zlib'
import { META, isPlain } from '../sync/data/values.js'

/** The page's connection waits for its token, so a slower room gets no first view. In ms. */
const TIMEOUT = 1000
/** The relay does not even read a larger state. In bytes, with the room's bookkeeping. */
const MAX_JSON = 1_000_000
/** A larger response would compete with the download of the engine. In bytes. */
const MAX_GZIPPED = 50_000

/** @typedef {(route: string, query?: string) => Promise<any>} Ask Resolves with the relay's JSON. */
/** @typedef {{ at: string, index: number, version: number, state: any }} Current */

/**
 * Starts a judge if the room has none. The position comes first, so that a deleted room's state
 * never gets the epoch of its successor.
 * @type {(ask: Ask) => Promise<Current>}
 */
const fromAnyJudge = async (ask) => {
  const { at } = await ask('/info')
  return { ...(await ask('/state')), at }
}

/**
 * Starts no judge, because that runs the app's hooks for a page that may never connect.
 * @type {(ask: Ask) => Promise<Current>}
 */
const fromWhatIsThere = async (ask) => {
  const { at, actions, ...saved } = await ask('', '&latest=true&save=false')
  if (actions.length === 0) return { ...saved, at, index: parseInt(at) }
  return { ...(await ask('/state', '&start=false')), at }
}

/**
 * Returns the gzipped token, a line break and `{ index, epoch, state }`. The state has its
 * bookkeeping, without which an edit would not find an item that has moved. Returns nothing if the
 * room does not exist, is no document, has another version, is large or slow, or if anything fails.
 *
 * Compressing a secret with users' text reveals nothing here, because other origins cannot cause
 * these requests, and tokens differ from second to second.
 *
 * @param {(route: string, init: RequestInit) => Promise<Response>} fetch Asks the relay.
 * @param {{ token: string, room: string, version: number, startsJudge: boolean }} page
 */
export const firstViewBody = async (fetch, { token, room, version, startsJudge }) => {
  const named = new URLSearchParams({ name: room, timeout: `${TIMEOUT}`, maxBytes: `${MAX_JSON}` })
  const headers = { authorization: `Bearer ${token}` }
  const signal = AbortSignal.timeout(TIMEOUT)
  /** @type {Ask} */
  const ask = async (route, query = '') => {
    const answer = await fetch(`/api/rooms/-${route}?${named}${query}`, { headers, signal })
    if (answer.ok) return answer.json()
    await answer.body?.cancel()
    throw new Error('the relay has no first view')
  }
  try {
    const read = startsJudge ? fromAnyJudge : fromWhatIsThere
    const { state, index, at, version: stored } = await read(ask)
    // See document-parts.js.
    const isDocument = state?.[META]?.merge?.rules?.doc === META && isPlain(state.doc)
    if (!isDocument || stored !== version) return undefined
    const epoch = Number(at.split('.')[1])
    const body = await promisify(gzip)(`${token}\n${JSON.stringify({ index, epoch, state })}`)
    return body.length <= MAX_GZIPPED ? body : undefined
  } catch {
    // If this is a fault, the socket runs into it too, and reports it.
    return undefined
  }
}
