// Connects Node.js processes through a Redis server.
import { backoff } from '../common/backoff.js'
import { bytes, place } from '../common/channel.js'
import { fail } from '../common/errors.js'
import { peerTooOld } from '../common/peers.js'
import { outage, requirePeer } from './client-library.js'

/** @import { RedisClientType } from 'redis' */
/** @import { Channel, Platform, Report } from '../common/channel.js' */

/** The pauses before the server is asked again. */
const RETRIES = { first: 1000, longest: 60_000 }
/**
 * How often the server is asked for a sign of life, and how long it has for it, in ms. A dead line
 * looks open for many minutes.
 */
const HEARTBEAT = 5_000

/**
 * @param {string} where
 * @param {unknown} why
 */
const refused = (where, why) =>
  `${where} refuses a command that this node needs (${why}): its user must be allowed to publish and subscribe to channels that begin with \`conflux:\`; until then this node receives nothing, and keeps retrying`

/**
 * The channel for broadcasts, and the prefix of all others. Pub/Sub ignores the selected database, so
 * the name contains its number, except for database 0.
 * @param {string} room
 * @param {number} database
 */
const prefixOf = (room, database) =>
  database === 0 ? `conflux:${room}` : `conflux:${room}:@db${database}`

/**
 * @param {{ connectionString?: string }} options
 * @param {Platform} platform
 * @param {Report} report
 * @returns {Channel}
 */
export const redis = ({ connectionString: url }, platform, report) => {
  const { createClient, RESP_TYPES } = requirePeer(platform, 'redis', 'redis')
  // The npm package conflux 1.1.8 brings version 2 along.
  if (!RESP_TYPES) throw peerTooOld('redis', '5')
  const where = `the Redis server at ${place(url ?? 'redis://localhost:6379')}`
  const down = outage(report, 'REDIS', where)
  // No offline queue: frames that cannot be sent now would be useless later.
  const client = () => {
    try {
      return createClient({
        url,
        disableOfflineQueue: true,
        // Version 6 would drop frames that have waited 5 s for a slow connection.
        commandOptions: { timeout: undefined },
        socket: {
          /** @param {number} tries */
          reconnectStrategy: (tries) => backoff({ first: 20, longest: 1000 }, tries),
        },
      })
    } catch {
      // The error of the package names the address with its password.
      throw fail(
        'INVALID_OPTIONS',
        '`channel.connectionString` must be the address of a Redis server, such as redis://localhost:6379',
      )
    }
  }
  /** @type {RedisClientType[]} */
  const [publisher, subscriber] = [client(), client()]
  /**
   * The server has confirmed that frames for this node arrive. After a lost connection the client
   * subscribes again.
   */
  let isSubscribed = false
  let closed = false
  let attempt = 0
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  let retry
  /** @type {ReturnType<typeof setInterval> | undefined} */
  let heart
  /**
   * The clients that have received nothing since their last ping. Any reply or frame counts,
   * because on a slow connection the ping waits behind the frames.
   * @type {Set<RedisClientType>}
   */
  const silent = new Set()
  let prefix = ''
  const isConnected = () => publisher.isReady && subscriber.isReady && isSubscribed
  /** @param {unknown} error */
  const refuses = (error) => {
    if (!closed) down.begins(error, refused)
  }
  /**
   * @param {string} to
   * @param {Uint8Array} frame
   */
  const publish = (to, frame) => {
    // A connection that is lost meanwhile is reported by its own event.
    if (publisher.isReady)
      publisher
        .publish(to, Buffer.from(frame))
        .then(() => silent.delete(publisher))
        .catch((error) => publisher.isReady && refuses(error))
  }
  return {
    get connected() {
      return isConnected()
    },
    connect(id, receive, changed, room) {
      prefix = prefixOf(room, publisher.options?.database ?? 0)
      /** @param {Buffer} frame */
      const hear = (frame) => {
        silent.delete(subscriber)
        receive(bytes(frame))
      }
      const update = () => {
        if (isConnected()) down.ends()
        changed()
      }
      // Everyone's frames arrive on one Redis channel, those for this node on another.
      const subscribe = async () => {
        clearTimeout(retry)
        if (isSubscribed || closed || !subscriber.isReady) return
        try {
          await subscriber.subscribe([prefix, `${prefix}:${id}`], hear, true)
          isSubscribed = true
          attempt = 0
          update()
        } catch (error) {
          // With a lost connection it is tried again as soon as there is another one.
          if (!subscriber.isReady || closed) return
          refuses(error)
          retry = setTimeout(subscribe, backoff(RETRIES, attempt++))
        }
      }
      /**
       * Drops a connection that has fallen silent, and opens another one.
       * @param {any} one
       */
      const renew = (one) => {
        down.begins('the connection timed out')
        if (one === subscriber) isSubscribed = false
        one.destroy()
        one.connect().catch(() => {})
        changed()
      }
      heart = setInterval(() => {
        for (const one of [publisher, subscriber]) {
          const wasSilent = silent.delete(one)
          if (!one.isReady) continue
          if (wasSilent) {
            renew(one)
            continue
          }
          silent.add(one)
          // If it fails, the connection is lost, which its own event reports.
          one
            .ping()
            .catch(() => {})
            .finally(() => silent.delete(one))
        }
      }, HEARTBEAT)
      for (const one of [publisher, subscriber]) {
        one.on('error', (error) => {
          if (!closed) down.begins(error)
          changed()
        })
        one.on('ready', () => {
          update()
          if (one === subscriber) subscribe()
        })
        one.connect().catch(() => {})
      }
    },
    disconnect() {
      closed = true
      clearTimeout(retry)
      clearInterval(heart)
      for (const one of [publisher, subscriber]) {
        // A client that was never connected throws. Version 4 has another name for it.
        Promise.resolve()
          .then(() => (one.destroy ? one.destroy() : one.disconnect()))
          .catch(() => {})
      }
    },
    send: (to, frame) => publish(`${prefix}:${to}`, frame),
    broadcast: (frame) => publish(prefix, frame),
  }
}
