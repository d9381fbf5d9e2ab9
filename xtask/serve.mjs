// `node xtask/serve.mjs HOST PORT FOLDER`: serves files until the relay is built and takes over.
import { createReadStream, statSync } from 'node:fs'
import http from 'node:http'
import path from 'node:path'

const [host, port, folder] = process.argv.slice(2)
/** @type {Record<string, string>} */
const TYPES = {
  '.css': 'text/css; charset=utf-8',
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.json': 'application/json',
  '.svg': 'image/svg+xml',
  '.wasm': 'application/wasm',
}

const server = http.createServer((request, response) => {
  const address = `http://localhost${request.url}`
  const pathname = URL.canParse(address) ? new URL(address).pathname : ''
  const file = path.join(folder, pathname.endsWith('/') ? `${pathname}index.html` : pathname)
  if (!statSync(file, { throwIfNoEntry: false })?.isFile())
    return response.writeHead(404).end('not found\n')
  const type = TYPES[path.extname(file)] ?? 'application/octet-stream'
  response.writeHead(200, { 'content-type': type, 'cache-control': 'no-cache' })
  createReadStream(file)
    .on('error', () => response.destroy())
    .pipe(response)
})
// Whoever is in the middle of a file gets the rest of it.
process.on('SIGTERM', () => server.close())
server.on('error', ({ message }) => {
  console.error(`cannot listen on ${host}:${port}: choose another --port (${message})`)
  process.exit(1)
})
server.listen(Number(port), host, () => {
  const address = /** @type {import('node:net').AddressInfo} */ (server.address())
  console.log(`http://${host}:${address.port}/`)
})
