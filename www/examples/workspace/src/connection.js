// Devices share the workspace through server.js. Built with `--mode tabs`, it needs no server, and
// the tabs of one browser share it.
export const hasServer = import.meta.env.MODE !== 'tabs'

/**
 * The options of the room or cluster with this name.
 * @param {string} room
 */
export const connection = (room) =>
  hasServer ? { channel: { room } } : { cluster: room, channel: { name: 'broadcast' } }

/**
 * Deletes a document's content for everybody.
 * @param {string} id
 * @param {import('conflux-wasm').Node<unknown>} node
 */
export const deleteContent = async (id, node) => {
  if (!hasServer) return node.destroy()
  const response = await fetch(`/documents/${id}`, { method: 'DELETE' })
  if (!response.ok) throw new Error(`the server responded with ${response.status}`)
}
