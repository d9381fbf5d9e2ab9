// Encrypts and decrypts a room's private values, for a server or a memory room. Node.js only.
//
// A sealed value is the string `sealed:1:KEY_ID:DATA`. `DATA` is Base64url of a random nonce, the
// padded JSON under AES-256-GCM, and the tag. The room and the place are authenticated, not stored.
import { createCipheriv, createDecipheriv, hkdfSync, randomBytes } from 'node:crypto'
import { fail } from './errors.js'
import { toJson } from './json.js'
import { describe } from './options.js'

/** @import { Sealer } from '../types/index.js' */
/** @typedef {{ id: string, bytes: Buffer }} SealKey */

const CIPHER = 'aes-256-gcm'
const [NONCE_BYTES, TAG_BYTES] = [12, 16]
/** Values up to this many bytes of JSON all have the same length. Larger ones get a power of two. */
const MIN_PADDED = 64
const SEALED = /^sealed:1:([0-9a-f]{8}):([\w-]+)$/

/** @type {(secret: string) => SealKey} */
export const deriveKey = (secret) => {
  const derived = Buffer.from(hkdfSync('sha256', secret, '', 'conflux seal 1', 36))
  return { id: derived.toString('hex', 32), bytes: derived.subarray(0, 32) }
}

/**
 * These messages may name private things. `createServer` treats a TypeError as a bug, so only its
 * `onError` gets them.
 * @type {(message: string, code?: string) => Error}
 */
const misuse = (message, code = 'INVALID_ARGUMENT') =>
  Object.assign(new TypeError(message), { code })

/** @param {unknown} value */
const toPadded = (value) => {
  let json
  try {
    json = Buffer.from(toJson(value, 'the value to seal'))
  } catch (/** @type {any} */ error) {
    throw misuse(error.message, 'NOT_JSON')
  }
  const padded = Buffer.alloc(Math.max(MIN_PADDED, 2 ** Math.ceil(Math.log2(json.length))), ' ')
  json.copy(padded)
  return padded
}

/**
 * @param {string} room
 * @param {() => SealKey[]} getKeys The first one seals.
 * @returns {Sealer}
 */
export const createSealer = (room, getKeys) => {
  /** @type {(caller: string, place: unknown) => Buffer} */
  const binding = (caller, place) => {
    if (typeof place === 'string' && place !== '') return Buffer.from(JSON.stringify([room, place]))
    throw misuse(
      `${caller}() expects a place such as "vote/ROUND/USER", and got ${describe(place)}`,
    )
  }
  return {
    seal(value, place) {
      const [bound, padded] = [binding('seal', place), toPadded(value)]
      const [key] = getKeys()
      if (!key) throw fail('MISSING_KEY', 'seal() needs a key: set `sealKeys` on the server')
      const nonce = randomBytes(NONCE_BYTES)
      const cipher = createCipheriv(CIPHER, key.bytes, nonce).setAAD(bound)
      const parts = [nonce, cipher.update(padded), cipher.final(), cipher.getAuthTag()]
      return `sealed:1:${key.id}:${Buffer.concat(parts).toString('base64url')}`
    },

    unseal(sealed, place) {
      const bound = binding('unseal', place)
      const [, id, text] = (typeof sealed === 'string' && SEALED.exec(sealed)) || []
      if (!id) {
        // It may be a secret that the app has forgotten to seal.
        const given = typeof sealed === 'string' ? 'another string' : describe(sealed)
        throw misuse(`unseal() expects a result of seal(), and got ${given}`)
      }
      const keys = getKeys()
      const key = keys.find((it) => it.id === id)
      if (!key) {
        const known = keys.map((it) => it.id).join(', ') || 'none'
        const why = `a value was sealed with the key ${id}, and the server has ${known}`
        throw fail('MISSING_KEY', `${why}: add that key to \`sealKeys\``)
      }
      const data = Buffer.from(text, 'base64url')
      try {
        const nonce = data.subarray(0, NONCE_BYTES)
        const decipher = createDecipheriv(CIPHER, key.bytes, nonce, { authTagLength: TAG_BYTES })
        decipher.setAAD(bound).setAuthTag(data.subarray(-TAG_BYTES))
        const parts = [decipher.update(data.subarray(NONCE_BYTES, -TAG_BYTES)), decipher.final()]
        return JSON.parse(Buffer.concat(parts).toString())
      } catch {
        const where = `${JSON.stringify(place)} in the room ${JSON.stringify(room)}`
        throw misuse(`this value was not sealed for the place ${where}, or was changed since`)
      }
    },
  }
}
