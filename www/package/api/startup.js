// Starts a node: channel, core and storage for each kind of cluster.
import { fail } from '../common/errors.js'
import { jobs } from '../common/finishing.js'
import { checkFunction, invalid } from '../common/options.js'
import { appOf } from '../storage/owner.js'
import { Records } from '../storage/records.js'
import { Builds } from './builds.js'
import { notice } from './events.js'
import { crashed, guard, guardAll } from './guard.js'
import { NOTHING } from './handed-back.js'
import { createHooks } from './hooks.js'
import { JournalHost } from './host.js'
import { replaceEarlierRun } from './hot.js'
import { Replays } from './replays.js'
import { crash, mute, stop } from './shutdown.js'
import { connect, createTransport } from './transport.js'

/** @import { AppOptions, PlainOptions } from '../common/options.js' */
/** @import { Storage } from '../storage/records.js' */
/** @import { Status } from '../types/index.js' */
/** @import { Callback, Context } from './context.js' */
/** @import { Machine } from './machine.js' */
/** @import { Channel } from '../common/channel.js' */

const DENIED = 'the browser denies storage to this page: are cookies blocked?'
const IN_WORKER =
  'a worker cannot join a cluster of tabs: create the node in a page and use postMessage(), or use a room'

/**
 * The status during server-side rendering.
 * @type {Status}
 */
const NOWHERE = {
  id: '',
  phase: 'forming',
  role: 'follower',
  term: 0,
  leaderId: null,
  commitIndex: 0,
  lastApplied: 0,
  lastIndex: 0,
  snapshotIndex: 0,
  members: [],
  learners: [],
  adopted: [],
  hidden: [],
  running: [],
  clusterSize: 0,
  present: 0,
  pending: 0,
  unsentElsewhere: 0,
  unsentByOthers: 0,
  handedBack: NOTHING,
  connected: false,
  access: null,
  reason: null,
  paused: false,
  hasState: false,
  waitingForJudge: false,
  migrationError: null,
  isolated: false,
  matchIndex: {},
  counters: {
    framesSent: 0,
    framesReceived: 0,
    badFrames: 0,
    foreignFrames: 0,
    invalidMessages: 0,
  },
}

/** @type {(context: Context, options: AppOptions) => void} */
export const start = (context, options) => {
  const checked = context.options
  context.replays = new Replays(context)
  context.builds = new Builds(context, Boolean(options.hot))
  const { state: initial, json } = /** @type {NonNullable<Machine['first']>} */ (
    context.machine.first
  )
  context.state = context.provisional = initial
  const elastic = checked.kind === 'elastic'
  const isRoom = checked.kind === 'room'
  const earlier = [...jobs()].flatMap((job) => job.blocks(checked) || [])
  // Bundlers replace `process.env.NODE_ENV`, and only they have a `hot`.
  if (options.hot && process.env.NODE_ENV !== 'production')
    earlier.push(...replaceEarlierRun(options.hot, context.node))
  // A prerendered page's sockets stay pending, which would look like an outage.
  const activation =
    ['websocket', 'socket.io'].includes(checked.channel?.name) && context.platform.activation?.()
  if (activation) earlier.push(activation)
  if (earlier.length > 0) context.background = Promise.all(earlier)
  // An elastic node waits for its predecessor instead.
  const isDeferred =
    ['file', 'custom'].includes(checked.storage?.name ?? '') || (!elastic && earlier.length > 0)
  const transport = createTransport(context, options.channel, isRoom, isDeferred)
  // Without a copy in storage a guest begins with what the relay sends.
  if (isRoom && (checked.storage ?? null) === null && !context.platform.missing())
    checked.storage = 'indexeddb'
  const isCopied = isRoom && checked.storage === 'indexeddb'
  const missing = (elastic || isCopied) && context.platform.missing()
  // A server that renders pages imports the module that makes the node. There it shows the first
  // state, which is also what a page must show when it takes over what the server has rendered.
  if (elastic) context.rendered = { state: context.machine.forApp(initial), status: NOWHERE }
  if (elastic && missing && context.platform.isServer?.()) return startOnServer(context)
  // A store works without sharing, while a node would do nothing at all.
  if (elastic && missing && globalThis.isSecureContext === false && context.machine.hooks.plain)
    return startRefused(context, `this store is not shared or saved, because that needs ${missing}`)
  if (missing) {
    if (isCopied)
      throw fail('UNSUPPORTED', `the storage \`indexeddb\` needs ${missing}: remove \`storage\``)
    const isWorker = 'WorkerGlobalScope' in globalThis
    throw fail('UNSUPPORTED', isWorker ? IN_WORKER : `sharing between tabs needs ${missing}`)
  }
  if (elastic && context.platform.isDenied?.()) return startRefused(context, DENIED)
  const openStorage = storageOpener(context, checked, /** @type {Storage} */ (options.storage))
  startCore(context, checked, transport)
  if (elastic) {
    const app = appOf(context.machine.names, checked.version ?? 1, JSON.parse(json))
    context.tabs = context.platform.tabs?.(
      { .../** @type {PlainOptions & { cluster: string }} */ (checked), app },
      context.core,
      context.report,
    )
  }
  afterBackground(context, () => {
    if (openStorage && !context.closing)
      context.storage = new Records(openStorage(), context.core, () => connect(context))
    else if (isDeferred) connect(context)
  })
  if (['broadcast', 'websocket'].includes(options.channel?.name)) {
    const host = new JournalHost(context, options.migratePerform)
    context.journals = context.platform.journals?.(host, context.background)
    context.handedBack.refresh()
  }
  if (isCopied)
    context.storage = context.platform.copy?.(
      checked,
      context.core,
      {
        isConnected: () => context.channel?.connected,
        catchUp: () =>
          context.catchUp().then(
            () => true,
            () => false,
          ),
      },
      context.journals,
    )
  context.page = context.platform.watchPage?.(context.core, elastic, () => context.wouldLoseWork)
}

/** @type {(context: Context, step: Callback) => unknown} */
const afterBackground = (context, step) => context.background?.then(step) ?? step()

/** @type {(context: Context) => void} */
const startOnServer = (context) => {
  context.status = NOWHERE
  const only = fail(
    'UNSUPPORTED',
    'a server only has the initial state: sharing between tabs needs a browser',
  )
  stop(context, only, () => NOWHERE)
  context.core.read = () => {}
}

/**
 * Blocked storage and plain HTTP are no programming errors, so the app gets a stopped node instead of
 * an exception.
 * @type {(context: Context, why: string) => void}
 */
const startRefused = (context, why) => {
  const error = fail('UNSUPPORTED', why)
  const status = (context.status = { ...NOWHERE, phase: 'refused' })
  stop(context, error, () => status)
  queueMicrotask(() => notice(context, 'error', error.code, error.message))
}

/**
 * Creates the guarded core. In an elastic cluster, it replaces this page's previous node.
 * @type {(context: Context, checked: PlainOptions, transport: Channel | undefined) => void}
 */
const startCore = (context, checked, transport) => {
  const elastic = checked.kind === 'elastic'
  const hidden = context.platform.hidden?.() ?? false
  const CoreNode = context.load()
  // At the class, because this file may have been loaded twice, and the class is there once for
  // each instance.
  context.instance = CoreNode.instance ??= { ends: new Map() }
  const hooks = createHooks(context)
  context.machine.hooks.intercept?.(hooks, context)
  const predecessor = elastic ? context.handles.get(checked.cluster) : undefined
  /** @type {Callback} */
  let begin
  if (predecessor) context.predecessor = new Promise((resolve) => (begin = resolve))
  const { isService, defersChanges } = context.machine.hooks
  const settings = { ...checked, isService, defersChanges }
  let refusal
  const core = guard(
    context,
    () => {
      try {
        return new CoreNode(settings, transport, hooks, context.state, hidden)
      } catch (/** @type {any} */ error) {
        // Wrong options have a code, and what a channel throws was thrown on purpose, too.
        if (
          error instanceof Error &&
          /** @type {any} */ (error).code === undefined &&
          error !== context.connectError
        )
          throw error
        refusal = [error]
      }
    },
    () => {
      refusal = [crashed(context.instance.cause)]
      mute(transport)
    },
  )()
  if (refusal) throw refusal[0]
  if (predecessor) {
    if (!predecessor.closing && !context.background) {
      console.info(
        `conflux: this page has opened \`${checked.cluster}\` again, which closes the first instance`,
      )
    }
    afterBackground(context, () =>
      predecessor.node.close().then(() => {
        context.predecessor = undefined
        begin()
      }),
    )
  }
  if (elastic) context.handles.set(checked.cluster, context)
  context.rawCore = core
  context.core = guardAll(context, core, (name, args) => Reflect.get(context.core, name)(...args))
  context.status = core.status()
  context.instance.ends.set(context.node, (error) => crash(context, hooks, transport, error))
}

/**
 * Returns a function that opens the node's record storage, if any. `own` is the user's original
 * option.
 * @type {(context: Context, checked: PlainOptions, own: Storage) => (() => Storage) | undefined}
 */
const storageOpener = (context, checked, own) => {
  // Members are meant to restart, and would come back without what they have acknowledged.
  if (checked.members && !checked.storage && checked.channel?.name !== 'memory') {
    throw invalid(
      "`storage` is required with `members`: pass a folder, or 'memory' to lose the state on exit",
    )
  }
  // The core reports any other name.
  if (checked.storage?.name === 'custom') {
    for (const name of /** @type {const} */ (['read', 'append', 'replace']))
      checkFunction(`storage.${name}`, own[name])
    return () => own
  }
  if (checked.storage?.name !== 'file') return undefined
  const { files: openFolder } = context.platform
  if (!openFolder) {
    throw fail(
      'UNSUPPORTED',
      'the storage `file` is for Node.js, and this is a browser: remove `storage`',
    )
  }
  return () => openFolder(checked, context.report)
}
