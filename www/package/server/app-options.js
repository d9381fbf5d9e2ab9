// Validates the options that `createServer` adds to those of `serveRooms`.
import { checkFunction, describe, invalid, isMissing } from '../common/options.js'
import { defaultDataFolder } from './data-folder.js'
import { DEFAULT_PATH } from './gateway.js'
import { readRelayUrl } from './read-url.js'
import { TIMES } from './settings.js'

/** @import { ServerOptions } from '../types/server.js' */

/** @param {unknown} value */
const isText = (value) => typeof value === 'string' && value.trim() !== ''
/** @param {any} value */
const isOrigin = (value) => /^[a-z][\w+.-]*:\/\/[^/*\sA-Z]+$/.test(value)
/** @param {unknown} value */
const isFunction = (value) => typeof value === 'function'
/**
 * The relay reads the unit.
 * @param {any} value
 */
const isAmount = (value) =>
  (Number.isSafeInteger(value) && value > 0) || (isText(value) && /^\d/.test(value))

/** @type {Record<string, [string, (value: any) => boolean]>} */
const OPTIONS = {
  authorize: ['a function', isFunction],
  profile: ['a function', isFunction],
  allowBackend: ['true or false', (value) => typeof value === 'boolean'],
  path: ['a path such as "/conflux"', (value) => /^(\/[\w.~-]+)+$/.test(value)],
  data: ['the path of a folder', isText],
  waitForData: ['a whole number of milliseconds', (ms) => Number.isSafeInteger(ms) && ms > 0],
  files: ['a number of bytes, or a size such as "5GB"', isAmount],
  // A number would be days for the relay, and ms beside the other options.
  history: ['a duration with a unit, such as "30d"', (value) => /^\d.*[a-z]$/i.test(value)],
  database: ['a PostgreSQL connection string', isText],
  bus: ['a Redis connection string', isText],
}
/**
 * The same for the items of lists.
 * @type {typeof OPTIONS}
 */
const LISTS = {
  allowOrigins: ['origins such as "https://example.org", without a final slash', isOrigin],
  relayArgs: [
    'flags and values, such as ["--max-file", "50MB"]',
    (it) => isText(it) || Number.isFinite(it),
  ],
}
/** These configure the server's own relay. */
const RELAY_OPTIONS = ['data', 'waitForData', 'files', 'history', 'relayArgs', 'database', 'bus']
/** These say where the rooms are. */
const LOCATIONS = ['url', 'data', 'database', 'bus']
/** @type {Record<string, number>} */
const MS = { ms: 1, s: 1_000, m: 60_000, h: 3_600_000, d: 86_400_000 }

export const OWN_OPTIONS = Object.keys({ ...OPTIONS, ...LISTS })

/**
 * An origin as browsers send it: without a default port, and with its host in Punycode.
 * @param {string} origin
 */
const normalized = (origin) =>
  /^https?:/.test(origin) && URL.canParse(origin) ? new URL(origin).origin : origin

/**
 * Converts the timeouts that have a unit to ms.
 * @type {<Options extends Record<string, any>>(options: Options) => Options}
 */
const withMs = (options) => {
  const names = ['waitForData', ...Object.keys(TIMES)]
  const converted = names
    .filter((name) => typeof options[name] === 'string')
    .map((name) => {
      const [, number, unit] = /^(\d+(?:\.\d+)?) ?(ms|s|m|h|d)$/.exec(options[name]) ?? []
      if (unit) return [name, Math.ceil(Number(number) * MS[unit])]
      const expected = 'a number of milliseconds, or a duration such as "30s"'
      throw invalid(`\`${name}\` must be ${expected}, and is ${describe(options[name])}`)
    })
  return { ...options, ...Object.fromEntries(converted) }
}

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
    const unused = RELAY_OPTIONS.find((name) => options[name])
    if (unused) throw invalid(`\`${unused}\` is for the server's own relay, which \`url\` replaces`)
    return
  }
  // The server would start with other rooms than the ones that were meant.
  const unset = LOCATIONS.find((name) => name in options && options[name] === undefined)
  if (unset) {
    throw invalid(
      `\`${unset}\` is undefined: set its environment variable, or leave the option out`,
    )
  } else if (key !== undefined && typeof key !== 'string' && !(key instanceof Uint8Array)) {
    throw invalid(
      "without `url`, `key` must be a secret, as a string or bytes, for the server's own relay",
    )
  } else if (bus && key === undefined) {
    throw invalid('`bus` needs `key`, because all servers must accept the same tokens')
  } else if (options.allowBackend && key === undefined) {
    throw invalid('`allowBackend` needs `key`, because the backend signs its tokens with it')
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

/**
 * @param {ServerOptions} given
 * @param {string} project The app's folder.
 */
export const readOptions = (given, project) => {
  if (isMissing(given?.authorize) && !given?.allowBackend) throw invalid('`authorize` is required')
  // An app whose login check is in that list must not start without it.
  if (Object(given).middleware !== undefined)
    throw invalid(
      'createServer() has no option `middleware`: pass those functions to `app.use`, followed by `server.express()`',
    )
  const options = withMs(given)
  for (const [name, [expected, isValid]] of Object.entries(OPTIONS)) {
    const value = Reflect.get(options, name)
    if (value !== undefined && !isValid(value))
      throw invalid(`\`${name}\` must be ${expected}, and is ${describe(value)}`)
  }
  for (const [name, [items, isValid]] of Object.entries(LISTS)) {
    const { [name]: list = [] } = Object(options)
    const expected = `\`${name}\` must be a list of ${items}`
    if (!Array.isArray(list)) throw invalid(`${expected}, and is ${describe(list)}`)
    for (const item of list)
      if (!isValid(item)) throw invalid(`${expected}, and has ${describe(item)}`)
  }
  if (options.onError !== undefined) checkFunction('onError', options.onError)
  checkRelay(options)
  if (options.url !== undefined) options.url = readRelayUrl(options.url)
  const { path = DEFAULT_PATH, url } = options
  const { data = url === undefined ? defaultDataFolder(project) : '' } = options
  const flags = {
    '--files': options.files,
    '--history': options.history,
    '--wait-for-data': options.waitForData,
  }
  const ownArgs = Object.entries(flags).filter(([, value]) => value !== undefined)
  const relayArgs = [...(options.relayArgs ?? []), ...ownArgs.flat()].map(String)
  const allowOrigins = options.allowOrigins?.map(normalized) ?? []
  const services = servicesOf(options).map(withMs)
  return { ...options, allowOrigins, path, data, relayArgs, services }
}
