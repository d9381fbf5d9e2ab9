// Validates the options of `serveRooms`.
import { randomUUID } from 'node:crypto'
import { expandShared } from '../sync/node/document-model.js'
import { isChange, reduceChange } from '../sync/node/node-options.js'
import { traitsOf } from '../common/builtin.js'
import { checkFunction, checkNames, describe, invalid, isMissing } from '../common/options.js'
import { createSealer } from '../common/sealer.js'
import { readRelayUrl } from './read-url.js'
import sockets from './relaysocket.cjs'
import { reporter, throttle } from './reporting.js'
import { readSealKeys } from './seal-keys.js'
import { signerFor } from './sign.js'
import { Streams } from './streams.js'
import { watchVerdicts } from './verdicts.js'
import { WatchedRoom, Watchdog } from './watchdog.js'

/** @import { AppOptions } from '../common/options.js' */
/** @import { AnyNode, Conflux } from '../api/context.js' */
/** @import { Machine } from '../api/machine.js' */
/** @import { ServiceOptions } from '../types/server.js' */

/** @typedef {ReturnType<typeof readSettings>} Settings */
/** @typedef {ServiceOptions<any, any> & Omit<AppOptions, 'channel'>} ServeOptions */

/** The options that each room's node gets. */
const NODE_OPTIONS = /** @type {const} */ ([
  'methods',
  'reduce',
  'version',
  'migrate',
  'migrateAction',
  'migratePerform',
  'serialize',
  'deserialize',
  'maxActionBytes',
  'maxStateBytes',
  'productionGuards',
])
const HOOKS = ['seed', 'mirror', 'onOpen', 'onDelete', 'onPerform', 'onError']
/** Defaults, in ms. */
export const TIMES = {
  idleTimeout: 10_000,
  debounce: 2_000,
  maxDebounce: 10_000,
  hookTimeout: 30_000,
  effectTimeout: 900_000,
  methodTimeout: 10_000,
}
const KNOWN = [
  'url',
  'rooms',
  'key',
  'kid',
  'audience',
  'issuer',
  'sealKeys',
  'WebSocket',
  'shared',
  ...NODE_OPTIONS,
  ...HOOKS,
  ...Object.keys(TIMES),
]

/**
 * What differs under `createServer`.
 * @typedef {object} Caller
 * @property {string} name
 * @property {string[]} options Its own options.
 * @property {import('./seal-keys.js').GetKeys} [developmentKey]
 * @property {Streams} [streams] What all its services share.
 */

/** @type {Caller} */
const SERVE_ROOMS = { name: 'serveRooms', options: [] }

/**
 * @param {ServeOptions} options
 * @param {Caller} caller
 */
const check = (options, caller) => {
  for (const name of /** @type {const} */ (['url', 'key', 'rooms', 'methods', 'reduce'])) {
    if (isMissing(options?.[name])) throw invalid(`\`${name}\` is required`)
  }
  for (const [name, value] of Object.entries(options).filter(([, value]) => value !== undefined)) {
    checkNames(caller.name, [name], [...caller.options, ...KNOWN])
    if (HOOKS.includes(name) || name === 'view') checkFunction(name, value)
    if (name in TIMES && !(Number.isInteger(value) && value >= 0 && value < 2 ** 31)) {
      throw invalid(`\`${name}\` must be a whole number of milliseconds, and is ${describe(value)}`)
    }
  }
  const { rooms } = options
  if (typeof rooms !== 'string' || rooms === '' || rooms.slice(0, -1).includes('*')) {
    throw invalid(
      `\`rooms\` must be a room's name or a prefix followed by *, such as "doc-*", and is ${describe(rooms)}`,
    )
  }
}

/**
 * @param {Conflux} conflux
 * @param {ServeOptions} given
 * @param {Caller} [caller]
 */
export const readSettings = (conflux, given, caller = SERVE_ROOMS) => {
  const options = expandShared(given)
  check(options, caller)
  const url = readRelayUrl(options.url)
  const { rooms, seed, mirror, onOpen, onDelete, onPerform, onError } = options
  const { WebSocket = sockets.DefaultSocket } = options
  const times = /** @type {typeof TIMES} */ (
    Object.fromEntries(
      Object.entries(TIMES).map(([name, ms]) => [
        name,
        options[/** @type {keyof typeof TIMES} */ (name)] ?? ms,
      ]),
    )
  )
  const prefix = rooms.endsWith('*') ? rooms.slice(0, -1) : undefined
  const scope = prefix === undefined ? { room: rooms } : { roomPrefix: prefix }
  const sign = signerFor(options)
  const token = () =>
    sign({ sub: 'conflux-service', role: 'judge', claims: { history: true }, ...scope })
  /**
   * What `sharedOptions` adds for a store. `seed` and `mirror` convert from and to the app's state.
   * @type {Partial<Record<'seed' | 'mirror' | 'isChange', (value: unknown) => any>> & {
   *   isDocument?: boolean,
   * }}
   */
  const storeHooks = Reflect.get(options, Symbol.for('conflux.hooks')) ?? {}
  const app = /** @type {Pick<AppOptions, (typeof NODE_OPTIONS)[number]>} */ (
    Object.fromEntries(NODE_OPTIONS.map((name) => [name, options[name]]))
  )
  // Changes are saved late, so after a crash an app that has switched to a reducer may still find some.
  const changeHooks = storeHooks.isChange
    ? { defersChanges: Boolean(traitsOf(app.reduce).isOwn) }
    : { isChange, reduceChange }
  // A bad key or reducer fails here instead of in the first room.
  token()
  conflux({ ...app, channel: { name: 'memory', room: randomUUID() } }).close()
  const getKeys = readSealKeys(options, caller.developmentKey)
  /** @param {string} room */
  const sealerOf = (room) => createSealer(room, getKeys)
  const report = reporter(onError)
  const [reportBug, reportEffect] = [throttle(report), throttle(report)]
  const watchdog = new Watchdog(times.methodTimeout)
  const streams = caller.streams ?? new Streams({ url, WebSocket, token })
  return {
    ...times,
    seed,
    mirror,
    toMirrored: storeHooks.mirror,
    onOpen,
    onDelete,
    token,
    sealerOf,
    WebSocket,
    report,
    reportBug,
    url,
    ownStreams: caller.streams ? undefined : streams,
    hello: {
      version: app.version ?? 1,
      idleTimeout: times.idleTimeout,
      seeds: Boolean(seed),
      mirrors: Boolean(mirror),
      opens: Boolean(onOpen),
    },
    /**
     * Creates a room's node. `found` supplies the first state of a room that has none.
     * @type {(
     *   room: string,
     *   hooks: Machine['hooks'] & { found(): unknown, taint(error?: Error): void },
     * ) => AnyNode}
     */
    join: (room, { taint, found, ...hooks }) => {
      const { takeThrown, methods, reduce, intercept } = new WatchedRoom(watchdog, app, {
        taint,
        report: (error) => queueMicrotask(() => reportBug(error, room)),
      })
      const verdicts = watchVerdicts(
        room,
        { methods, isDocument: Boolean(storeHooks.isDocument) },
        { onPerform, report: reportBug, takeThrown },
      )
      return conflux({
        ...app,
        methods: verdicts.methods,
        reduce,
        channel: { name: 'websocket', url, room, token, WebSocket: streams.WebSocket },
        [Symbol.for('conflux.hooks')]: {
          ...storeHooks,
          ...changeHooks,
          ...hooks,
          isService: true,
          intercept,
          sealer: sealerOf(room),
          judged: verdicts.judged,
          onError: (/** @type {Error} */ error) => reportEffect(error, room),
          found() {
            const state = found()
            return state && storeHooks.seed ? storeHooks.seed(state) : state
          },
        },
      })
    },
  }
}
