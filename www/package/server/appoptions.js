// Validates the options that `createServer` adds to those of `serveRooms`.
import { checkFunction, describe, invalid, isMissing } from '../common/options.js'
import { DEFAULT_PATH } from './gateway.js'

/** @import { ServerOptions } from '../types/server.js' */

/** @param {unknown} value */
const isText = (value) => typeof value === 'string' && value !== ''
/** @param {any} value */
const isOrigin = (value) => /^[a-z][\w+.-]*:\/\/[^/*\sA-Z]+$/.test(value)
/** @param {(item: unknown) => boolean} isItem */
const listOf = (isItem) => (/** @type {unknown} */ list) =>
  Array.isArray(list) && list.every(isItem)

/** @type {Record<string, [string, (value: any) => boolean]>} */
const OPTIONS = {
  authorize: ['a function', (value) => typeof value === 'function'],
  profile: ['a function', (value) => typeof value === 'function'],
  middleware: ['a list of functions', listOf((item) => typeof item === 'function')],
  allowOrigins: ['a list of origins, such as "https://example.org"', listOf(isOrigin)],
  path: ['a path such as "/conflux"', (value) => /^(\/[\w.~-]+)+$/.test(value)],
  data: ['the path of a folder', isText],
  waitForData: ['a whole number of milliseconds', (ms) => Number.isSafeInteger(ms) && ms > 0],
  relayArgs: ['a list of strings, such as ["--history", "30"]', listOf(isText)],
  database: ['a PostgreSQL connection string', isText],
  bus: ['a Redis connection string', isText],
}
export const OWN_OPTIONS = Object.keys(OPTIONS)

/**
 * Whether a value of `rooms` covers a room.
 * @param {string} pattern
 * @param {string} room
 */
export const covers = (pattern, room) =>
  pattern.endsWith('*') ? room.startsWith(pattern.slice(0, -1)) : room === pattern

/** @param {Record<string, any>} options */
const checkRelay = (options) => {
  const { url, key, bus = process.env.CONFLUX_BUS } = options
  if (url !== undefined) {
    const unused = ['data', 'waitForData', 'relayArgs', 'database', 'bus'].find(
      (name) => options[name],
    )
    if (unused) throw invalid(`\`${unused}\` is for the server's own relay, which \`url\` replaces`)
  } else if (key !== undefined && typeof key !== 'string' && !(key instanceof Uint8Array)) {
    throw invalid(
      "without `url`, `key` must be a secret, as a string or bytes, for the server's own relay",
    )
  } else if (bus && key === undefined) {
    throw invalid('`bus` needs `key`, because all servers must accept the same tokens')
  }
}

/**
 * The options of `serveRooms` for each kind of room, apart from the relay's.
 * @param {Record<string, any>} options
 * @returns {(Record<string, any> & { rooms: string })[]}
 */
const servicesOf = ({ rooms = '*', ...common }) => {
  if (typeof rooms !== 'object' || rooms === null) return [{ ...common, rooms }]
  const patterns = Object.keys(rooms)
  if (Array.isArray(rooms) || patterns.length === 0)
    throw invalid('`rooms` must be a name, a prefix followed by *, or an object with such keys')
  for (const pattern of patterns) {
    const other = patterns.find((it) => it !== pattern && covers(pattern, it.replace(/\*$/, '')))
    if (other) throw invalid(`\`rooms\` overlap: ${describe(pattern)} and ${describe(other)}`)
    // It would be ignored there.
    const misplaced = OWN_OPTIONS.find((name) => rooms[pattern]?.[name] !== undefined)
    if (misplaced) throw invalid(`\`${misplaced}\` applies to all rooms: put it beside \`rooms\``)
  }
  return patterns.map((pattern) => ({ ...common, ...rooms[pattern], rooms: pattern }))
}

/** @param {ServerOptions} options */
export const readOptions = (options) => {
  if (isMissing(options?.authorize)) throw invalid('`authorize` is required')
  for (const [name, [expected, isValid]] of Object.entries(OPTIONS)) {
    const value = Reflect.get(options, name)
    if (value !== undefined && !isValid(value))
      throw invalid(`\`${name}\` must be ${expected}, and is ${describe(value)}`)
  }
  if (options.onError !== undefined) checkFunction('onError', options.onError)
  checkRelay(options)
  const { middleware = [], allowOrigins = [], path = DEFAULT_PATH } = options
  const { data = 'conflux-data', relayArgs = [] } = options
  const services = servicesOf(options)
  return { ...options, middleware, allowOrigins, path, data, relayArgs, services }
}
