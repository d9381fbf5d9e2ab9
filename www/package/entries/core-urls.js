// Chooses the WebAssembly module that a document downloads.
import { isRequested } from '../common/core-response.js'

/** @import { SharedOptions } from '../types/shared.js' */

/**
 * A room needs no Raft, so it gets a smaller module, unless the page has requested only the full one.
 * @type {(options: SharedOptions<any>) => { full: URL, small?: URL }}
 */
export const coreUrls = ({ room, channel, clusterSize, members }) => {
  const full = new URL('conflux_bg.wasm', import.meta.url)
  const small = new URL('conflux_room.wasm', import.meta.url)
  const isRoom = room && !clusterSize && !members && (channel?.name ?? 'websocket') === 'websocket'
  return isRoom && (isRequested(small) || !isRequested(full)) ? { full, small } : { full }
}
