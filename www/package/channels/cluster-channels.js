// The channels that only clusters use, in browsers and in Node.js.
import { broadcast } from './broadcast.js'
import { socketIo } from './io.js'

/** @type {Record<string, import('../common/channel.js').CreateChannel>} */
export const CLUSTER_CHANNELS = { broadcast, 'socket.io': socketIo }
