// The route at which a page gets its token: asks the app's `authorize`, and signs its answer.
import { fail } from '../common/errors.js'
import { describe } from '../common/options.js'

/** @import { Authorize } from '../types/server.js' */
/** @import { Report } from './reporting.js' */
/**
 * @typedef {object} TokenSettings
 * @property {Authorize<any>} [authorize]
 * @property {boolean} allowsDevUsers
 * @property {(room: string) => boolean} serves
 * @property {(room: string, user: any, issuedAt: () => number) => Promise<string>} sign
 * @property {Report} report
 */
/**
 * @typedef {object} TokenRequest
 * @property {unknown} forApp What `authorize` gets as the request.
 * @property {string} room
 * @property {string | null} devUser The user whom the page has named.
 * @property {() => number} revocations How often `revokeAccess` has been called.
 */
/** @typedef {[status: number, text: string]} Answer A token, or why there is none. */

export const NOT_SERVED = 'this room is not in the option `rooms`'

/** @type {(settings: TokenSettings, asked: TokenRequest) => Promise<Answer>} */
const decide = async (settings, { forApp, room, devUser, revocations }) => {
  const { authorize, allowsDevUsers, serves, sign } = settings
  if (!authorize) return [404, 'this server has no `authorize`: give the channel a `tokenUrl`']
  if (devUser !== null && !allowsDevUsers)
    return [403, 'development users work only under `vite dev` and `conflux dev`']
  if (!serves(room)) return [404, NOT_SERVED]
  const [askedAt, revokedBefore] = [Date.now(), revocations()]
  const user = await authorize(forApp, room, allowsDevUsers ? devUser || 'guest' : undefined)
  if (!user || (!user.sub && user.sub !== 0)) return [401, 'log in first']
  // The page must not go on showing another user's copy of the room.
  if (!user.role)
    return [403, `this user has no access to this room\nsub: ${encodeURIComponent(user.sub)}`]
  // The app may have decided before a revocation, which covers only tokens with an earlier date.
  return [200, await sign(room, user, () => (revocations() > revokedBefore ? askedAt : Date.now()))]
}

/** @type {(settings: TokenSettings, asked: TokenRequest) => Promise<Answer>} */
export const answerToken = (settings, asked) =>
  decide(settings, asked).catch((cause) => {
    const why = cause instanceof Error ? cause.message : describe(cause)
    const error = fail('HOOK_FAILED', `\`authorize\` failed: ${why}`)
    settings.report(Object.assign(error, { cause }), asked.room)
    return [500, "`authorize` failed: see the server's log"]
  })
