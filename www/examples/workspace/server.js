// What a workspace with a relay needs from its server: tokens, and deleting a document's room.
// Replace "anybody" with your login.
import { signToken } from 'conflux-wasm/server'

/**
 * A Vite plugin.
 * @param {{ relay: string, key: string }} options
 */
export const server = ({ relay, key }) => {
  const token = (/** @type {'write' | 'judge'} */ role) =>
    signToken({ key, roomPrefix: 'workspace-', sub: 'anybody', role, claims: { history: true } })

  /**
   * @param {import('node:http').IncomingMessage} request
   * @param {import('node:http').ServerResponse} response
   * @param {() => void} next
   */
  const handle = async ({ method, url }, response, next) => {
    if (method === 'POST' && url === '/token') return response.end(token('write'))
    const id = /^\/documents\/([\w-]+)$/.exec(url)?.[1]
    if (method !== 'DELETE' || !id) return next()
    const room = new URL(`/api/rooms/workspace-document-${id}`, relay.replace(/^ws/, 'http'))
    const answer = await fetch(room, {
      method,
      headers: { authorization: `Bearer ${token('judge')}` },
    }).catch(() => ({ status: 502 }))
    return response.writeHead(answer.status).end()
  }
  const configure = ({ middlewares }) => void middlewares.use(handle)
  return { name: 'workspace', configureServer: configure, configurePreviewServer: configure }
}
