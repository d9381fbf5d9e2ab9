// The route at which a user gets their private view. The relay supplies the state, for the user's
// own token. So it also checks that token, and any server of several can answer.
import { expandShared } from '../sync/node/document-model.js'
import { fail } from '../common/errors.js'
import { toJson } from '../common/json.js'
import { createSealer } from '../common/sealer.js'
import { viewerOf } from '../common/viewer.js'
import { toAppState } from './app-state.js'
import { bearerClaims } from './forward.js'
import { runHook } from './run-hook.js'
import { readSealKeys } from './seal-keys.js'
import { TIMES } from './settings.js'

/** @import { HookContext } from '../types/server.js' */
/**
 * @typedef {object} ViewSettings
 * @property {(room: string) => Record<string, any> | undefined} serviceOf
 * @property {(route: string, init: RequestInit) => Promise<Response>} fetch Asks the relay.
 * @property {import('./seal-keys.js').GetKeys | undefined} developmentKey
 * @property {import('./reporting.js').Report} report
 */
/** @typedef {{ authorization: string, query: URLSearchParams, signal?: AbortSignal | null }} ViewRequest */

/** @type {(status: number, error: { code: string, message: string }) => Response} */
const refusal = (status, { code, message }) =>
  Response.json({ error: { code, message } }, { status })

/**
 * Responds with `{ view, version }`, or with an error like those of the HTTP API.
 * @type {(settings: ViewSettings, request: ViewRequest) => Promise<Response>}
 */
export const answerView = async (settings, { authorization, query, signal }) => {
  const room = query.get('name') ?? ''
  const claims = bearerClaims(authorization)
  if (!claims) return refusal(401, fail('UNAUTHORIZED', "this route needs a user's token"))
  const service = settings.serviceOf(room)
  if (!service?.view)
    return refusal(404, fail('UNSUPPORTED', 'the server has no `view` for this room'))

  const passed = new URLSearchParams([...query].filter(([name]) => name === 'timeout'))
  passed.set('name', room)
  const headers = { authorization }
  const answer = await settings.fetch(`/api/rooms/-/state?${passed}`, { headers, signal })
  if (!answer.ok) return answer
  const { state, version } = await answer.json()
  if (version !== (expandShared(service).version ?? 1))
    return refusal(503, fail('RELAY', `the room has app version ${version}, unlike this server`))

  const { unseal } = createSealer(room, readSealKeys(service, settings.developmentKey))
  /** @param {HookContext} context */
  const view = async (context) => {
    const user = viewerOf(claims)
    const value = await service.view(toAppState(state, service), user, { ...context, unseal })
    return toJson(value ?? null, 'its result')
  }
  try {
    const hookTimeout = service.hookTimeout ?? TIMES.hookTimeout
    const json = await runHook({ view, hookTimeout }, 'view', { room })
    return new Response(`{"view":${json},"version":${version}}`)
  } catch (/** @type {any} */ error) {
    const isMissingKey = error.cause?.code === 'MISSING_KEY'
    settings.report(isMissingKey ? error.cause : error, room)
    // The app's message may quote what this user must not see.
    const hidden = fail('HOOK_FAILED', "`view` failed: see the server's log")
    return refusal(500, isMissingKey ? error.cause : hidden)
  }
}
