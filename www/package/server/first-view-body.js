// Adds a document's state to a token response, for a page with the option `firstView`. The relay
// supplies the state for the user's own token, so it checks what it checks for a socket.
import { promisify } from 'node:util'
import { gzip } from 'node:zlib'
import { META, isPlain } from '../sync/data/values.js'

/** The page's connection waits for its token, so a slower room gets no first view. In ms. */
const TIMEOUT = 1000
/** A larger state is not even parsed. In bytes, with the room's bookkeeping. */
const MAX_JSON = 1_000_000
/** A larger response would compete with the download of the engine. In bytes. */
const MAX_GZIPPED = 50_000

/**
 * Returns the gzipped token, a line break and `{ index, epoch, state }`. The state has its
 * bookkeeping, without which an edit would not find an item that has moved. Returns nothing if the
 * room does not exist, is no document, has another version, is large or slow, or if anything fails.
 *
 * Compressing a secret with users' text reveals nothing here, because other origins cannot cause
 * these requests, and tokens differ from second to second.
 *
 * @param {(route: string, init: RequestInit) => Promise<Response>} fetch Asks the relay.
 * @param {{ token: string, room: string, version: number }} page
 */
export const firstViewBody = async (fetch, { token, room, version }) => {
  try {
    const query = new URLSearchParams({ name: room, timeout: `${TIMEOUT}` })
    const headers = { authorization: `Bearer ${token}` }
    const signal = AbortSignal.timeout(TIMEOUT)
    // This comes first, so that a deleted room's state never gets the epoch of its successor.
    const info = await fetch(`/api/rooms/-/info?${query}`, { headers, signal })
    if (!info.ok) return void (await info.body?.cancel())
    const epoch = Number((await info.json()).at.split('.')[1])
    const answer = await fetch(`/api/rooms/-/state?${query}`, { headers, signal })
    if (!answer.ok || Number(answer.headers.get('content-length')) > MAX_JSON)
      return void (await answer.body?.cancel())
    const { state, index, version: stored } = await answer.json()
    // See document-parts.js.
    const isDocument = state?.[META]?.merge?.rules?.doc === META && isPlain(state.doc)
    if (!isDocument || stored !== version) return undefined
    const body = await promisify(gzip)(`${token}\n${JSON.stringify({ index, epoch, state })}`)
    return body.length <= MAX_GZIPPED ? body : undefined
  } catch {
    // The socket runs into the same problem, and reports it.
    return undefined
  }
}
