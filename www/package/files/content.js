// What a file's bytes are called, and how they reach the app.
import { sha256 } from '@noble/hashes/sha2.js'
import { fail } from '../common/errors.js'
import { badArgument } from '../common/options.js'

/** @import { FileReference } from '../types/files.js' */

/** Without Web Crypto, the page gets a turn after hashing so many bytes. */
const SLICE = 1 << 20
/**
 * The types that no browser runs scripts in. It excludes every `+xml`, such as SVG. The type comes
 * from another user, and a blob's object URL has the app's origin.
 */
const INERT = /^(image|audio|video)\/[\w.-]+$|^text\/plain$|^application\/pdf$/

/**
 * Pages on plain HTTP have no Web Crypto, and a phone opens a development server that way.
 * @param {Uint8Array} bytes
 */
const digest = async (bytes) => {
  const subtle = globalThis.crypto?.subtle
  if (subtle) return new Uint8Array(await subtle.digest('SHA-256', /** @type {any} */ (bytes)))
  const hash = sha256.create()
  for (let at = 0; at < bytes.length; at += SLICE) {
    hash.update(bytes.subarray(at, at + SLICE))
    await new Promise((resolve) => setTimeout(resolve))
  }
  return hash.digest()
}

/** @param {Uint8Array} bytes */
export const idOf = async (bytes) =>
  Array.from(await digest(bytes), (byte) => byte.toString(16).padStart(2, '0')).join('')

/**
 * @param {string} method
 * @param {any} file
 */
export const checkReference = (method, file) => {
  if (typeof file?.id !== 'string' || !/^[0-9a-f]{64}$/.test(file.id))
    throw badArgument(method, 'a file reference returned by `add`', file)
}

/** @param {FileReference} file */
const essenceOf = ({ type }) => String(type).split(';')[0].trim().toLowerCase()

/** @param {FileReference} file */
const safeTypeOf = (file) => {
  const type = essenceOf(file)
  if (!INERT.test(type)) return 'application/octet-stream'
  const charset = type === 'text/plain' && /;\s*charset="?([\w-]+)/i.exec(file.type)?.[1]
  return charset ? `${type};charset=${charset}` : type
}

/** @type {(file: FileReference, bytes: Uint8Array) => Blob} */
export const toBlob = (file, bytes) =>
  new Blob([/** @type {BlobPart} */ (bytes)], { type: safeTypeOf(file) })

/**
 * A URL for an `<img>`. An SVG needs its real type, so it gets a `data:` URL, which has no origin.
 * @type {(file: FileReference, blob: Blob) => Promise<string>}
 */
export const toImageUrl = async (file, blob) => {
  const type = essenceOf(file)
  if (type !== 'image/svg+xml') return URL.createObjectURL(blob)
  const reader = new FileReader()
  reader.readAsDataURL(new Blob([blob], { type }))
  await new Promise((resolve) => (reader.onloadend = resolve))
  return String(reader.result)
}

export const onlyJudgeRemoves = () =>
  fail('FORBIDDEN', 'this token cannot remove a file: remove it on your server')
