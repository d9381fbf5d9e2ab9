// The workspace's server, which the plugin in vite.config.js runs. Only `vite dev` passes `devUser`.
// docs/production.md shows how to add your login.
import { yjsOptions } from 'conflux-wasm/yjs'
import { titles } from './src/titles.js'

export default {
  rooms: { 'workspace-list': titles, 'workspace-document-*': yjsOptions() },
  authorize: (_request, _room, devUser) => ({
    sub: devUser,
    role: 'write',
    claims: { history: true },
  }),
  history: '30d',
  files: '1GB',
}

/** `DELETE /documents/ID` deletes a document's room. */
export const routes = (server) => async (request, response, next) => {
  const id = /^\/documents\/([\w-]+)$/.exec(request.url)?.[1]
  if (request.method !== 'DELETE' || !id) return next()
  const { status } = await server.fetch(`/api/rooms/workspace-document-${id}`, { method: 'DELETE' })
  return response.writeHead(status).end()
}
