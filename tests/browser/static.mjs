// A file server whose responses a test can change.
import { once } from 'node:events'
import { readFile } from 'node:fs/promises'
import http from 'node:http'
import path from 'node:path'

const TYPES = { '.js': 'text/javascript', '.wasm': 'application/wasm' }

/**
 * Serves a folder until the test ends, and returns its origin. `routes` overrides paths with a
 * body, or with a function that gets the response and the request and returns a body, or nothing
 * for the file.
 */
export const serve = async (t, folder, routes = {}) => {
  const all = { '/': '<!doctype html><body>', '/favicon.ico': '', ...routes }
  const server = http.createServer(async (request, response) => {
    const name = new URL(request.url, 'http://x').pathname
    response.setHeader('content-type', TYPES[path.extname(name)] ?? 'text/html')
    const body = typeof all[name] === 'function' ? await all[name](response, request) : all[name]
    response.end(
      body ??
        (await readFile(path.join(folder, name)).catch(() => void (response.statusCode = 404))),
    )
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  // It is not closed: the test's pages close in later hooks, and may be downloading until then.
  t.after(() => void server.unref())
  return `http://127.0.0.1:${server.address().port}`
}

/**
 * A module that exports `make(options)`, which creates a counter, and `errors`, the counters'
 * `error` events.
 */
export const counterApp = (entry = 'browser') => `
  import conflux from '/${entry}.js'
  export const errors = []
  export const make = (options) => {
    const counter = { methods: { add: (n) => n }, reduce: (sum = 0, n) => sum + (n ?? 0) }
    const node = conflux({ ...counter, ...(!options?.channel && { cluster: 'c', channel: { name: 'broadcast' } }), ...options })
    node.on('error', ({ code, message }) => errors.push(code + ': ' + message))
    return node
  }`

/** Imports `/app.js` into a page, as the globals `make` and `errors`. */
export const importApp = (page) =>
  page.evaluate("import('/app.js').then((app) => void Object.assign(globalThis, app))")
