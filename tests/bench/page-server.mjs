// Serves a production bundle as /app.js, with one build of the package.
import { once } from 'node:events'
import { readFile } from 'node:fs/promises'
import { createServer } from 'node:http'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { bundleFiles } from '../browser/bundle-page.mjs'

const COMPETITORS = process.env.CONFLUX_COMPETITORS ?? ''
const TYPES = { '.js': 'text/javascript', '.wasm': 'application/wasm' }
const PAGE = '<!doctype html><link rel="icon" href="data:,"><body>'

/**
 * The result's `sent` has the scripts and modules that pages have requested.
 * @param {string} contents The script. It imports from the folder `page`.
 * @param {string} folder The package.
 */
export const servePage = async (contents, folder) => {
  const files = await bundleFiles({
    stdin: { contents, resolveDir: fileURLToPath(new URL('page', import.meta.url)) },
    // The repository has a Yjs of its own, and the page must have only one.
    alias: { 'conflux-wasm': folder, yjs: path.join(COMPETITORS, 'yjs') },
    nodePaths: [path.resolve('node_modules'), COMPETITORS],
    entryNames: 'app',
    outdir: 'bundle',
    splitting: true,
    minify: true,
  })
  /** @type {Map<string, Uint8Array>} */
  const sent = new Map()
  const server = createServer(async ({ url = '/' }, response) => {
    const name = path.basename(url.split('?')[0])
    const type = Reflect.get(TYPES, path.extname(name))
    if (!type) return response.setHeader('Content-Type', 'text/html').end(PAGE)
    const bundled = files.find((file) => path.basename(file.path) === name)
    sent.set(name, bundled?.contents ?? (await readFile(path.join(folder, name))))
    return response.setHeader('Content-Type', type).end(sent.get(name))
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const origin = `http://127.0.0.1:${Object(server.address()).port}`
  return { server, origin, sent, close: () => server.close().closeAllConnections() }
}
