// The gateway as a middleware of Express, and as a plugin of Fastify.
import { invalid } from '../common/options.js'
import { attach } from './attach.js'
import { TEXT } from './forward.js'

/** @import { FastifyInstance } from 'fastify' */
/** @import { Middleware } from '../types/server.js' */
/** @import { Gateway } from './gateway.js' */

/** @type {(gateway: Gateway) => Middleware} */
export const forExpress = (gateway) => {
  gateway.isMounted = true
  return (request, response, next) => void (gateway.serve(request, response) || next())
}

/** @type {(gateway: Gateway, path: string) => (app: FastifyInstance) => Promise<void>} */
export const forFastify = (gateway, path) => async (app) => {
  if (!`${path}/`.startsWith(`${app.prefix}/`))
    throw invalid(`\`path\` must begin with Fastify's prefix "${app.prefix}", and is "${path}"`)
  gateway.isMounted = true
  attach(app.server, gateway)
  // Bodies go to the relay unread. This applies only inside the plugin.
  app.removeAllContentTypeParsers()
  app.addContentTypeParser('*', (_request, _body, done) => done(null))
  // All routes, because `app.server` is only the first of the servers for `localhost`.
  app.all(`${path.slice(app.prefix.length)}/*`, (request, reply) => {
    const isOwn = gateway.serve(request.raw, reply.raw, {
      request,
      // Sessions renew their cookies in hooks, which only `reply` runs.
      send: (status, text) => void reply.code(status).type(TEXT).send(text),
    })
    if (!isOwn) reply.callNotFound()
  })
}
