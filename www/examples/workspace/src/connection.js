// Tabs share the workspace. With VITE_RELAY=ws://…/ws, devices do, and server.js issues their
// tokens.
const url = import.meta.env.VITE_RELAY

/**
 * @param {string} method
 * @param {string} path
 */
const request = async (method, path) => {
  const response = await fetch(path, { method })
  if (!response.ok) throw new Error(`the server responded with ${response.status}`)
  return response.text()
}
const token = () => request('POST', '/token')

/**
 * The options of the room or cluster with this name.
 * @param {string} name
 */
export const connection = (name) =>
  url
    ? { channel: { name: 'websocket', url, room: `workspace-${name}`, token }, offline: true }
    : { cluster: `workspace-${name}`, channel: { name: 'broadcast' } }

/**
 * Deletes a document's content for everybody.
 * @param {string} id
 * @param {import('conflux-wasm').Node<unknown>} node
 */
export const deleteContent = (id, node) =>
  url ? request('DELETE', `/documents/${id}`) : node.destroy()
