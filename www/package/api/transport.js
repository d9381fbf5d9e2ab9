// Connects a node to its channel.
import { CHANNELS } from '../channels/channels.js'
import { deferred } from '../common/channel.js'
import { fail } from '../common/errors.js'
import { checkFunction, invalid, isMissing } from '../common/options.js'
import { emitStatus, notice } from './events.js'
import { guardAll } from './guard.js'
import { mute } from './shutdown.js'

/** @import { ChannelOptions } from '../common/options.js' */
/** @import { Context } from './context.js' */
/** @import { Channel } from '../common/channel.js' */

/**
 * Creates the core's connection state machine, which stops if the core crashes.
 * @type {(context: Context, hasTokens: boolean) => unknown}
 */
const createConnection = (context, hasTokens) => {
  const connection = context.load().connection(hasTokens)
  context.connection = connection
  return guardAll(context, connection)
}

/**
 * Creates the channel that carries the node's frames.
 * @type {(
 *   context: Context,
 *   options: ChannelOptions,
 *   isRoom: boolean,
 *   isDeferred: boolean,
 * ) => Channel | undefined}
 */
export const createTransport = (context, options, isRoom, isDeferred) => {
  // The core reports a missing or unknown name.
  const channels = { ...CHANNELS, ...context.platform.channels }
  if (options?.name === 'redis' && !channels.redis) {
    throw fail(
      'UNSUPPORTED',
      'the channel `redis` is for Node.js, and this is a browser: use `websocket`',
    )
  }
  if (typeof options?.name !== 'string' || !Object.hasOwn(channels, options.name)) return undefined
  const make =
    isRoom && options.name === 'memory' ? context.platform.memoryRoom : channels[options.name]
  if (!make)
    throw fail(
      'UNSUPPORTED',
      'a `memory` room is for Node.js, and this is a browser: use `websocket`',
    )
  if (options.name === 'custom') {
    for (const name of /** @type {const} */ (['connect', 'disconnect', 'send', 'broadcast'])) {
      if (isMissing(options[name])) throw invalid(`\`channel.${name}\` is required`)
      checkFunction(`channel.${name}`, options[name])
    }
  }
  const made = make(
    options,
    context.platform,
    (code, message, ends, cause) => {
      if (!ends) notice(context, 'error', code, message, cause)
      // A page often makes its next node without waiting until this one has closed.
      else if (!context.closing) context.core.broken(code, message)
    },
    isRoom,
    {
      connection: (hasTokens) => createConnection(context, hasTokens),
      limit: (max) => context.core.limit((context.maxMessage = max)),
      access(access) {
        if (access === context.access) return
        context.access = access
        emitStatus(context)
      },
      admitted(admission, denial) {
        if (context.admission?.isRevoked && denial === 'forbidden') context.core.revoked()
        if (admission && !admission.token) context.journals?.logins.handleAdmission()
        context.admission = admission
        context.denial = denial
        for (const listener of [...context.onAdmission]) listener()
      },
      app: () => ({ node: context.node, view: context.machine.privateView }),
      outdated: () => notice(context, 'outdated', 'Infinity', ''),
      secret: () => context.journals?.set.next.secret,
      epoch() {
        // A socket that the page has opened early may greet the relay before the core's first turn.
        context.journals?.deletion.noteEpoch()
        return context.journals?.set.next.epoch ?? 0
      },
      greeted(greeting) {
        if (greeting.snapshot) context.core.wantSnapshot()
        context.mayJudge = Boolean(greeting.mayJudge)
        context.stateLimit?.greeted(greeting)
        context.replays?.greeted(greeting)
        context.machine.hooks.greeted?.(greeting)
      },
      async deleted(error, isReplaced) {
        if (context.closing) return false
        context.wasDeleted = true
        const dropCopy = () => context.storage?.refuse?.(true)
        if (context.journals) return context.journals.deletion.handle(error, isReplaced, dropCopy)
        dropCopy()
        return false
      },
      token: (token) => context.journals?.logins.useToken(token) ?? true,
      turnedAway: (subject) => context.journals?.logins.handleRefusal(subject),
      lost: () => context.journals?.logins.finishLogout(),
      refused: () => context.closing || context.storage?.refuse?.(),
    },
  )
  const channel = (context.channel = isDeferred ? deferred(made) : made)
  for (const name of /** @type {const} */ (['listen', 'unlisten', 'pause', 'resume']))
    channel[name] ??= () => {}
  // The core passes a view of its memory.
  const [send, broadcast] = [channel.send.bind(channel), channel.broadcast.bind(channel)]
  channel.send = (to, view) => context.delay.pass(send.bind(undefined, to, view.slice()))
  channel.broadcast = (view) => context.delay.pass(broadcast.bind(undefined, view.slice()))
  const { connect, disconnect } = channel
  // Twice is possible: when the node is refused, and when it closes or crashes.
  channel.disconnect = () => {
    channel.disconnect = disconnect
    mute(channel)
  }
  /**
   * @param {string} id
   * @param {string} room
   */
  // @ts-expect-error: the core passes no callbacks, so this wrapper adds them.
  channel.connect = (id, room) => {
    try {
      connect(
        id,
        (frame) => context.delay.pass(() => context.core.receive(frame)),
        () => {
          context.delay.drop()
          context.core.changed()
        },
        room,
      )
    } catch (/** @type {any} */ error) {
      context.connectError = error
      throw error
    }
  }
  return channel
}

/**
 * Connects once storage is open. Connecting earlier could displace the process that still owns the
 * storage.
 * @type {(context: Context) => void}
 */
export const connect = (context) => {
  try {
    context.channel?.open?.()
  } catch (/** @type {any} */ error) {
    context.core.broken('CHANNEL_FAILED', `the channel cannot connect: ${error?.message ?? error}`)
  }
}
