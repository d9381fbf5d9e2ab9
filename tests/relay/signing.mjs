// Keys of every type, the package's signer, and a relay that verifies with given files.
import crypto from 'node:crypto'
import { renameSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import { packageDir } from '../node/support.mjs'
import { eventually, folderWith, relay } from './support.mjs'

export const { signToken } = await import(pathToFileURL(path.join(packageDir, 'server.js')).href)

export const newSecret = () => crypto.randomBytes(32).toString('hex')
export const pem = (key) =>
  key.export({ type: key.type === 'public' ? 'spki' : 'pkcs8', format: 'pem' })
export const jwk = (key, more) => ({ ...key.export({ format: 'jwk' }), ...more })
export const jwks = (...keys) => JSON.stringify({ keys })

export const newPair = crypto.generateKeyPairSync
export const pairs = {
  EdDSA: newPair('ed25519'),
  RS256: newPair('rsa', { modulusLength: 2048 }),
  ES256: newPair('ec', { namedCurve: 'P-256' }),
}

export const claims = { sub: 'ann', role: 'write', room: 'r' }
export const token = (key, more) => signToken({ key, ...claims, ...more })

/** Signs with the key's own algorithm, whatever the header and the claims say. */
export const rawToken = (key, header, more) => {
  const parts = [header, { ...claims, exp: Date.now() / 1000 + 600, ...more }]
  const text = parts
    .map((part) => Buffer.from(JSON.stringify(part)).toString('base64url'))
    .join('.')
  const signature =
    key.type === 'private'
      ? crypto.sign(key.asymmetricKeyType === 'ed25519' ? null : 'sha256', Buffer.from(text), {
          key,
          dsaEncoding: 'ieee-p1363',
        })
      : crypto.createHmac('sha256', key).update(text).digest()
  return `${text}.${signature.toString('base64url')}`
}

/** Starts a relay with one `--auth-key` for each of these files. */
export const relayWithKeys = async (t, files, args = [], options = {}) => {
  const keys = Object.keys(files).flatMap((name) => ['--auth-key', name])
  const server = await relay(t, ['--memory', '--judges', 'all', ...keys, ...args], {
    cwd: folderWith(files),
    ...options,
  })
  const reloads = () => server.log.match(/(tokens are verified with|keeping the old keys).*\n/g)
  return Object.assign(server, {
    reloads,
    statusOf: async (token, room = 'r') =>
      (
        await server.request(`/api/rooms/${encodeURIComponent(room)}`, {
          headers: { authorization: `Bearer ${token}` },
        })
      ).status,
    /**
     * Overwrites a key file, or calls a function with its path. Returns what the relay logs about
     * it.
     */
    change(name, content) {
      const [file, count] = [path.join(server.cwd, name), reloads().length]
      if (typeof content === 'function') content(file)
      else {
        // The relay must not see the file while it is empty.
        writeFileSync(`${file}.new`, content)
        renameSync(`${file}.new`, file)
      }
      return eventually(
        () =>
          reloads()
            .slice(count)
            .find((line) => line.includes(` ${name}`)),
        () => server.log,
      )
    },
  })
}
