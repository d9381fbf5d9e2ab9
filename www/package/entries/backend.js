// The entry for a backend in another process than its room server. It loads no WebAssembly.
import { checkNames } from '../common/options.js'
import { toAppState } from '../server/app-state.js'
import { createClient } from '../server/client.js'
import { readServerUrl } from '../server/read-url.js'
import { signerFor } from '../server/sign.js'

/** @import * as api from '../types/backend.js' */

const OPTIONS = ['url', 'key', 'kid', 'audience', 'issuer', 'profile', 'shared', 'deserialize']

/** @type {typeof api.connectServer} */
export const connectServer = (options) => {
  const base = readServerUrl(options?.url)
  checkNames('connectServer', Object.keys(options), OPTIONS)
  return createClient({
    fetch: (route, init) => fetch(base + route, { ...init, redirect: 'manual' }),
    sign: signerFor(options),
    profile: (user, room) => options.profile?.(user, room),
    toState: (json) => toAppState(json, options),
  })
}
export { deleteRoom, revokeAccess } from '../server/client.js'
