// The entry for trusted backends. Node.js only.
import { AppServer } from '../server/app-server.js'
import { Service } from '../server/service.js'
import conflux from './node.cjs'

/** @type {typeof import('../types/server.js').serveRooms} */
export const serveRooms = (/** @type {any} */ options) => new Service(conflux, options)
/** @param {any} options */
export const createServer = (options) => AppServer.start(conflux, options)
export { deleteRoom, revokeAccess } from '../server/client.js'
export { signToken } from '../server/sign.js'
