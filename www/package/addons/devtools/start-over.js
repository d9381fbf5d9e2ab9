// Deletes a cluster of tabs or a room during development, and reloads the pages that show it.
import { requestToken } from '../../common/address.js'
import { contextOf } from '../../common/host-of.js'
import { httpUrl } from '../../common/relay-http.js'

/** @import { AnyNode, Context } from '../../api/context.js' */

/** @param {AnyNode} node */
const channelOf = (node) =>
  new BroadcastChannel(`conflux-start-over:${node.room ?? contextOf(node)?.options.cluster}`)

/** @param {AnyNode} node */
export const canStartOver = (node) => Boolean(node.room ?? contextOf(node)?.tabs)

/**
 * Reloads this page when another one starts over. Returns a function that stops listening.
 * @param {AnyNode} node
 */
export const followStartOver = (node) => {
  const channel = channelOf(node)
  channel.onmessage = () => location.reload()
  return () => channel.close()
}

/**
 * Calls the route in server/start-over-route.js, as the user who would ask for a token.
 * @param {Context} context
 */
const resetRoom = async ({ channelOptions }) => {
  const { url, room = '', headers } = /** @type {any} */ (channelOptions)
  const route = new URL(`start-over?${new URLSearchParams({ name: room })}`, httpUrl(url))
  const answer = await requestToken(route.href, { room, headers }).catch(() => undefined)
  if (answer?.response.status === 204) return
  const why = /^conflux: (.*)/.exec(answer?.text ?? '')?.[1]
  if (why) throw new Error(`The server refused: ${why}`)
  if ([401, 403].includes(Number(answer?.response.status))) throw new Error('Log in first')
  throw new Error('This needs the Vite plugin. Without it, run: conflux-relay room delete NAME')
}

/** @param {AnyNode} node */
export const startOver = async (node) => {
  const context = /** @type {Context} */ (contextOf(node))
  if (!context.tabs) await resetRoom(context)
  // A node that has refused a changed initial state does not own the cluster.
  if (context.tabs && node.status().phase === 'refused') await context.tabs.deleteAny()
  // In a room, the reloaded page would otherwise show the cached copy first.
  else if (context.tabs || context.storage?.remove) await node.destroy()
  channelOf(node).postMessage(0)
  location.reload()
}
