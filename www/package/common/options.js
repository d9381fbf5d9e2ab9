// The options of a node: copied for the core, which checks them, and refused here if they are
// nothing that can be copied.
import { fail } from './errors.js'

/** @import * as api from '../types/index.js' */
/** @import { SharedOptions } from '../types/shared.js' */
/**
 * The fields of all channels, for code that reads one without checking the channel's name.
 * @typedef {{ name: NonNullable<api.Options<unknown, {}>['channel']['name']> } & Partial<
 *   Omit<api.MemoryChannel, 'name'> & Omit<api.WebsocketChannel, 'name'> &
 *   Omit<api.RedisChannel, 'name'> & Omit<api.SocketIoChannel, 'name'> &
 *   Omit<api.CustomChannel, 'name'>
 * >} ChannelOptions
 */
/**
 * The options as the app has passed them.
 * @typedef {Omit<api.Options<any, any>, 'channel' | 'methods'> & {
 *   channel: ChannelOptions,
 *   methods: api.Methods,
 * }} AppOptions
 */
/**
 * The copy that the core gets and validates.
 * @typedef {Pick<AppOptions, Exclude<keyof typeof OPTIONS, 'storage'>> & {
 *   kind: 'fixed' | 'elastic' | 'room',
 *   storage?: ('memory' | 'indexeddb') & { name?: undefined } | { name: string, path?: string },
 * }} PlainOptions
 */

/** @type {(value: unknown) => boolean} */
export const isMissing = (value) => value === undefined || value === null

/**
 * Describes a value in words, for error messages.
 * @param {unknown} value
 */
export const describe = (value) => {
  if (isMissing(value)) return 'nothing'
  if (typeof value === 'string') return JSON.stringify(value.slice(0, 40))
  if (typeof value === 'object') return Array.isArray(value) ? 'a list' : 'an object'
  return typeof value === 'function' || typeof value === 'symbol'
    ? `a ${typeof value}`
    : String(value)
}

/** @param {string} message */
export const invalidArgument = (message) => fail('INVALID_ARGUMENT', message)

/** @type {(method: string, expected: string, value: unknown) => Error} */
export const badArgument = (method, expected, value) =>
  invalidArgument(`${method}() expects ${expected}, and got ${describe(value)}`)

/** @param {string} message */
export const invalid = (message) => fail('INVALID_OPTIONS', `Invalid options: ${message}`)

/**
 * Throws if an option is unknown, which usually means a typo.
 * @param {string} caller
 * @param {string[]} names
 * @param {string[]} known
 * @param {(message: string) => Error} [toError]
 */
export const checkNames = (caller, names, known, toError = invalid) => {
  const odd = names.find((name) => !known.includes(name))
  if (odd) throw toError(`${caller}() has no option \`${odd}\`; it has ${known.join(', ')}`)
}

/**
 * @param {string} name
 * @param {unknown} value
 */
export const checkFunction = (name, value) => {
  if (typeof value !== 'function')
    throw invalid(`\`${name}\` must be a function, and is ${describe(value)}`)
}

/**
 * Whether UTF-8 can carry a text: it cannot when half of a character is missing, such as of an
 * emoji that was cut.
 * @param {string} text
 */
const isWhole = (text) => {
  try {
    return encodeURIComponent(text) !== undefined
  } catch {
    return false
  }
}

/**
 * The options that the core checks; for those that are objects, their keys.
 * @satisfies {{ [Name in keyof AppOptions]?: string[] }}
 */
const OPTIONS = {
  id: [],
  clusterSize: [],
  members: [],
  cluster: [],
  channel: ['name', 'channel', 'url', 'room', 'channelName', 'connectionString', 'host'],
  electionTimeout: ['min', 'max'],
  heartbeatInterval: [],
  maxActionBytes: [],
  maxStateBytes: [],
  storage: ['name', 'path'],
  durability: [],
  persistentStorage: [],
  productionGuards: [],
  maxVoters: [],
  optimistic: [],
  offline: [],
  replaceAfter: [],
  learners: [],
  version: [],
}

/**
 * Which kind of cluster the options mean: with a size it is `fixed`, and without one its channel
 * decides.
 * @param {AppOptions} options
 * @returns {PlainOptions['kind']}
 */
const kindOf = ({ clusterSize, members, channel }) => {
  if ((clusterSize ?? members ?? null) !== null) return 'fixed'
  if (channel?.name === 'broadcast') return 'elastic'
  return channel?.name === 'websocket' || (channel?.name === 'memory' && 'room' in channel)
    ? 'room'
    : 'fixed'
}

/** The options that the core never sees, because they are or hold functions. */
const FUNCTIONS = [
  'methods',
  'reduce',
  'serialize',
  'deserialize',
  'migrate',
  'migrateAction',
  'migratePerform',
  'view',
  'hot',
]

/** The same for the options of channels. */
const CHANNEL_OPTIONS = ['token', 'tokenUrl', 'headers', 'role', 'claims', 'WebSocket', 'io']

/**
 * What a node or a store needs in place of a document's option. A store takes some of these itself.
 * @type {Record<Exclude<keyof SharedOptions<any>, keyof AppOptions>, string>}
 */
const IN_PLACE_OF = {
  name: "write `cluster: name, channel: { name: 'broadcast' }`",
  room: 'write `channel: { room }`',
  initial: 'give the reducer or store a default state',
  onRejected: "call `node.on('rejected', …)`, or in Redux, handle `actionRejected`",
  undo: 'call `createUndo(node, …)`',
  validate: 'return an Error from the method',
  merge: 'remove it',
  local: 'remove it',
  methodsOnly: 'remove it',
  firstView: 'remove it',
  conflux: 'remove it',
  onUnshared: 'remove it',
}

/** @type {(options: any) => string[]} */
const givenIn = (options) => Object.keys(options).filter((name) => options[name] !== undefined)

export const NODE_OPTIONS = /* @__PURE__ */ FUNCTIONS.concat(/* @__PURE__ */ Object.keys(OPTIONS))

/**
 * Copies the options for the core, plain values only, with the kind of the cluster. Throws for
 * unknown options.
 * @param {AppOptions} options
 */
export const plain = (options) => {
  /**
   * @param {any} value
   * @param {string} name
   */
  const check = (value, name) => {
    if (['function', 'symbol', 'bigint'].includes(typeof value)) {
      throw invalid(`\`${name}\` must not be a ${typeof value}`)
    }
    for (const text of Array.isArray(value) ? value : [value]) {
      // Two names that differ only there would be one.
      if (typeof text === 'string' && !isWhole(text))
        throw invalid(
          `\`${name}\` has a lone surrogate in ${describe(text)}: was the string cut inside an emoji?`,
        )
    }
    return value
  }
  const given = givenIn(options)
  for (const [name, advice] of Object.entries(IN_PLACE_OF))
    if (given.includes(name)) throw invalid(`\`${name}\` is for createShared(): here, ${advice}`)
  checkNames('conflux', given, NODE_OPTIONS)
  /** @type {Record<string, unknown>} */
  const result = { kind: kindOf(options) }
  for (const [name, keys] of Object.entries(OPTIONS)) {
    const value = check(options[/** @type {keyof AppOptions} */ (name)], name)
    const isObject = value !== null && typeof value === 'object' && !Array.isArray(value)
    // A custom channel is the app's own object.
    if (isObject && keys.length > 0 && value.name !== 'custom') {
      const known = name === 'channel' ? [...keys, ...CHANNEL_OPTIONS] : keys
      const odd = givenIn(value).find((key) => !known.includes(key))
      if (odd) throw invalid(`\`${name}\` has no option \`${odd}\`; it has ${known.join(', ')}`)
    }
    result[name] = isObject
      ? Object.fromEntries(keys.map((key) => [key, check(value[key], `${name}.${key}`)]))
      : value
  }
  // The core never reads these.
  for (const name of /** @type {const} */ (['persistentStorage', 'productionGuards'])) {
    if (typeof (options[name] ?? true) !== 'boolean')
      throw invalid(`\`${name}\` must be true or false, and is ${describe(options[name])}`)
  }
  return /** @type {PlainOptions} */ (result)
}
