// A registry for npm on this machine, with the packages of a release.
import { execFileSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { once } from 'node:events'
import { readFileSync, readdirSync } from 'node:fs'
import http from 'node:http'
import path from 'node:path'
import { PLATFORMS, manifestOf } from '../../xtask/pack-relay.mjs'

/**
 * Serves the tarballs in a folder. Of the relay's platforms all are there, as after a release, and
 * only the tarball of this one: npm must not ask for another. Other packages come from the registry
 * that npm is configured with.
 */
export const startRegistry = async (folder, version) => {
  const packed = (name) =>
    JSON.parse(
      execFileSync('tar', [
        '-xzOf',
        path.join(folder, `${name}-${version}.tgz`),
        'package/package.json',
      ]),
    )
  const upstream = execFileSync('npm', ['config', 'get', 'registry'], { encoding: 'utf8' }).trim()
  const manifests = [
    packed('conflux-wasm'),
    packed('create-conflux'),
    packed('conflux-relay'),
    ...PLATFORMS.map((platform) => manifestOf(version, platform)),
  ]
  const tarballs = new Map(
    readdirSync(folder).map((name) => [`/${name}`, readFileSync(path.join(folder, name))]),
  )
  const missing = []
  const server = http.createServer((request, response) => {
    const origin = `http://${request.headers.host}`
    const manifest = manifests.find(({ name }) => decodeURIComponent(request.url) === `/${name}`)
    const tarball = tarballs.get(request.url)
    if (tarball) return response.end(tarball)
    if (!manifest && !request.url.includes('conflux'))
      return response.writeHead(307, { location: upstream + request.url.slice(1) }).end()
    if (!manifest) {
      missing.push(request.url)
      return response.writeHead(404).end('{}')
    }
    const file = `/${manifest.name.replace('@', '').replace('/', '-')}-${version}.tgz`
    const integrity = `sha512-${createHash('sha512')
      .update(tarballs.get(file) ?? '')
      .digest('base64')}`
    // The public registry normalizes `bin` in this way.
    const bin = typeof manifest.bin === 'string' ? { [manifest.name]: manifest.bin } : manifest.bin
    const versions = {
      [version]: { ...manifest, bin, dist: { tarball: origin + file, integrity } },
    }
    response.end(
      JSON.stringify({ name: manifest.name, 'dist-tags': { latest: version }, versions }),
    )
  })
  server.listen(0, '127.0.0.1')
  await once(server, 'listening')
  return { url: `http://127.0.0.1:${server.address().port}/`, missing, stop: () => server.close() }
}
