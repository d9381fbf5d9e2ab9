// The entry for trusted backends. Node.js only.
import { Service } from '../server/service.js'
import conflux from './node.cjs'

/** @type {typeof import('../types/server.js').serveRooms} */
export const serveRooms = (options) => new Service(conflux, options)
export { signToken } from '../server/sign.js'
