// The `websocket` channel in Node.js, which can say why a request fails, and where an unanswered
// one keeps the process running. Browsers do not download this.
import { faultOf } from '../common/relay-http.js'
import { websocket } from './websocket.js'

/** @import { CreateChannel } from '../common/channel.js' */

/** @type {(loadSocket: () => unknown, createAborter: () => AbortController) => CreateChannel} */
export const nodeWebsocket =
  (loadSocket, createAborter) =>
  ({ token: given, ...options }, ...rest) => {
    const closing = createAborter()
    const request = () =>
      given(closing.signal).catch((/** @type {any} */ error) => {
        if (error?.isOutage && error.cause) error.message += `: ${faultOf(error.cause)}`
        throw error
      })
    // Only the package's own function (common/address.js) takes a signal.
    const token = given?.from ? Object.assign(request, given) : given
    const WebSocket = options.WebSocket ?? loadSocket()
    const channel = websocket({ ...options, token, WebSocket }, ...rest)
    const { disconnect } = channel
    channel.disconnect = () => {
      disconnect()
      closing.abort()
    }
    return channel
  }
