// The development route behind the devtools' "Start over" button.
import { claimsOf } from '../common/login.js'
import { answerToken } from './token-route.js'

/** @import { Answer, TokenRequest, TokenSettings } from './token-route.js' */

/**
 * Deletes a room for a user who may write to it, and allows its name again. Unlike a reset, that
 * also makes pages drop their copies and their pending performs.
 * @param {TokenSettings & { fetch(route: string, init: RequestInit): Promise<Response> }} settings
 * @param {TokenRequest} asked
 * @returns {Promise<Answer>}
 */
export const startOver = async (settings, asked) => {
  const [status, token] = await answerToken(settings, asked)
  if (status !== 200) return [status, token]
  if (claimsOf(token).role === 'read') return [403, 'this user may only read this room']
  const route = `/api/rooms/-?${new URLSearchParams({ name: asked.room })}`
  try {
    for (const method of ['DELETE', 'PUT']) {
      const answer = await settings.fetch(route, { method })
      const { error } = await answer.json()
      if (error) return [answer.status, error.message]
    }
  } catch {
    return [502, 'the relay is not responding']
  }
  return [204, '']
}
