// The keys for private values: the app's `sealKeys`, or in development one in the data folder.
import { readFileSync } from 'node:fs'
import path from 'node:path'
import { isDevelopment } from '../common/development.js'
import { invalid } from '../common/options.js'
import { deriveKey } from '../common/sealer.js'
import { ensureKeyFile } from './key-file.js'

/** @import { SealKey } from '../common/sealer.js' */
/** @typedef {() => SealKey[]} GetKeys */

export const SEAL_KEY_FILE = 'seal.key'
const MIN_LENGTH = 32

/**
 * No message quotes a key.
 * @param {{ sealKeys?: unknown, key?: unknown }} options
 * @param {GetKeys} [fallback]
 * @returns {GetKeys}
 */
export const readSealKeys = (options, fallback) => {
  const { sealKeys, key } = options
  if (sealKeys === undefined && fallback) return fallback
  if (!('sealKeys' in options)) return () => []
  // A deployment must fail now, and not at its first vote.
  if (sealKeys === undefined)
    throw invalid('`sealKeys` is undefined: is its environment variable set?')
  if (!Array.isArray(sealKeys) || sealKeys.length === 0)
    throw invalid('`sealKeys` must be a list with at least one key')
  const tokenKey = key instanceof Uint8Array ? Buffer.from(key).toString() : key
  const keys = Array.from(sealKeys, (given, i) => {
    const secret = typeof given === 'string' ? given.trim() : ''
    if (secret.length < MIN_LENGTH) {
      const expected = `a string of at least ${MIN_LENGTH} characters`
      throw invalid(`\`sealKeys[${i}]\` must be ${expected}: create one with openssl rand -hex 32`)
    }
    if (typeof tokenKey === 'string' && secret === tokenKey.trim())
      throw invalid(`\`sealKeys[${i}]\` must differ from \`key\`, which the relay has too`)
    return deriveKey(secret)
  })
  return () => keys
}

/** @param {{ database?: string, relayArgs: string[] }} options */
export const usesDatabase = ({ database, relayArgs }) =>
  Boolean(database || process.env.CONFLUX_DATABASE) ||
  relayArgs.some((it) => it.startsWith('--database'))

/**
 * The key of a `createServer` without `sealKeys`, which is created when it is first needed. Backups
 * lack it, so it is only for development. Rooms that are stored elsewhere could outlive it.
 * @param {{ data: string, url?: string, database?: string, relayArgs: string[] }} options
 * @returns {GetKeys | undefined}
 */
export const developmentKey = (options) => {
  if (!isDevelopment() || options.url || usesDatabase(options)) return undefined
  const file = path.resolve(options.data, SEAL_KEY_FILE)
  const load = () => {
    ensureKeyFile(file)
    return readSealKeys({ sealKeys: [readFileSync(file, 'utf8')] })()
  }
  /** @type {SealKey[] | undefined} */
  let keys
  return () => (keys ??= load())
}
