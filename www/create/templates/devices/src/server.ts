import type { Authorize } from 'conflux-wasm/server'
import { methods } from './methods'
import { reduce } from './reducer'

// Lets everybody in, as one user. Replace 'guest' with the id of the request's logged-in user.
// `devUser` is the name in ?conflux-user=ann, and only `npm run dev` passes it.
const authorize: Authorize = (req, room, devUser) => ({ sub: devUser ?? 'guest', role: 'write' })

export default { rooms: '__NAME__', methods, reduce, authorize }
