// `createShared` returns a handle to a document. A page has one document for each name, room and
// user, however many handles there are. Outside a page, two calls share a document only if their
// options show that they are for the same user.
import { call, fail } from '../../common/errors.js'
import { jobs } from '../../common/finishing.js'
import { freeze } from '../../common/freeze.js'
import { badArgument, checkFunction, describe, invalid } from '../../common/options.js'
import { INTERNALS, ON_ATTACH, TIMING } from '../../common/source.js'
import { forApp, tableFunctions } from '../../common/tables.js'
import { FUNCTION_OPTIONS } from '../data/document-options.js'
import { toData, withoutProxies } from '../data/without-proxies.js'
import { isContainer, isPlain } from '../data/values.js'
import { Attachment } from './attachment.js'
import { readiness } from './readiness.js'
import { changesOfRecipe } from './recipe.js'
import { FIRST_STATUS, SharedDocument } from './shared-document.js'

/** @import { Shared, SharedOptions } from '../../types/shared.js' */
/** @import { Internals } from '../../common/source.js' */
/** @import { Slices } from '../data/values.js' */
/** @import { LoadEngine } from './shared-document.js' */

/**
 * The documents by key. The references are weak, because a render that React discards never
 * releases its document.
 * @type {Map<string, WeakRef<SharedDocument>>}
 */
const documents = new Map()
let handles = 0

const forgetAll = () => documents.forEach((document) => document.deref()?.forget())

/** @param {SharedOptions<any>} options */
const check = (options) => {
  if (!isPlain(options)) throw badArgument('createShared', 'an object of options', options)
  // With `room: undefined`, all documents of a route that is still loading would be the same one.
  const address = 'room' in options ? 'room' : 'name'
  if (typeof options[address] !== 'string' || options[address] === '')
    throw invalid(`\`${address}\` must be a non-empty string, and is ${describe(options[address])}`)
  if (!isPlain(options.initial ?? {}))
    throw invalid(`\`initial\` must be an object, and is ${describe(options.initial)}`)
  for (const name of FUNCTION_OPTIONS)
    if (options[name] !== undefined) checkFunction(name, options[name])
}

/**
 * Whether JSON would lose a part of a value, such as a function that returns a token.
 * @type {(value: any) => boolean}
 */
const isOpaque = (value) =>
  isContainer(value) ? Object.values(value).some(isOpaque) : Object(value) === value

/** @type {(options: SharedOptions<any>, loadEngine: LoadEngine) => SharedDocument} */
const findDocument = (options, loadEngine) => {
  const { name, room, channel, offline, id } = options
  // A page has one user at a time. A server's modules are shared by the requests of all users.
  if (!globalThis.document && (!options.conflux || isOpaque(channel)))
    return new SharedDocument(options, loadEngine)
  const key = JSON.stringify([name, id, room && [room, channel, offline, jobs().logouts]])
  const document = documents.get(key)?.deref() ?? new SharedDocument(options, loadEngine)
  documents.set(key, new WeakRef(document))
  jobs().onLogout = (jobs().onLogout ?? new Set()).add(forgetAll)
  return document
}

/** @type {(document: SharedDocument, state: Slices, keyOrChanges: unknown, value: unknown) => Slices} */
const changesOf = ({ connection }, state, keyOrChanges, value) => {
  const compare = connection?.compare
  /** @type {(update: unknown, current: unknown) => any} */
  const resolve = (update, current) => {
    const given = typeof update === 'function' ? update(forApp(current)) : update
    const value = freeze(withoutProxies(given, current, compare), current, compare)
    return tableFunctions.fromApp?.(value, current) ?? value
  }
  if (typeof keyOrChanges === 'string')
    return { [keyOrChanges]: resolve(value, state[keyOrChanges]) }
  const changes = resolve(keyOrChanges, state)
  if (isPlain(changes)) return changes
  throw badArgument('set', 'a key and a value, or an object with the keys that change', changes)
}

const onServer = () =>
  fail(
    'UNSUPPORTED',
    'a document has only its initial state outside a page: change it in an event handler or effect, or pass the option `conflux` in Node.js or a worker',
  )

/**
 * @param {SharedOptions<any>} options
 * @param {LoadEngine} loadEngine
 * @param {(options: SharedOptions<any>) => void} [checkRules] Without it, the engine checks the rules
 *   when it has loaded.
 * @returns {Shared<any>}
 */
export const createHandle = (options, loadEngine, checkRules) => {
  check(options)
  checkRules?.(options)
  const isOnServer = !globalThis.document && !options.conflux
  const document = findDocument(options, loadEngine)
  const handle = { options, number: ++handles, isClosed: false }
  document.define(handle)
  /** @type {Set<Attachment>} */
  const attachments = new Set()
  /** @type {(() => Promise<void>) | undefined} */
  let release
  let [opensItself, opensWhenAwaited] = [!isOnServer, false]
  const open = () => void (opensItself && (release ??= document.retain(handle)))
  queueMicrotask(open)

  /** @type {Internals} */
  const internals = {
    options,
    document,
    first: { state: options.initial ?? {}, status: FIRST_STATUS },
    own(maySuspend) {
      opensItself = false
      opensWhenAwaited = maySuspend
      return () => (isOnServer ? async () => {} : document.retain(handle))
    },
  }
  const loaded = () => (isOnServer ? Promise.reject(onServer()) : document.loaded())
  const get = () => {
    jobs().onRead?.()
    return forApp(document.state)
  }
  /** @type {Shared<any>} */
  const shared = {
    // `__v_skip` keeps Vue from making the handle reactive when the app puts it into a `ref`.
    ...{ __v_skip: true },
    get,
    /** @type {(keyOrChanges: unknown, value?: unknown) => void} */
    set(keyOrChanges, value) {
      if (isOnServer) throw onServer()
      document.set((state) => changesOf(document, state, keyOrChanges, value))
    },
    update(recipe) {
      if (typeof recipe !== 'function') throw badArgument('update', 'a function', recipe)
      shared.set(() => changesOfRecipe(() => document.state, recipe))
    },
    subscribe(callback) {
      if (typeof callback !== 'function') throw badArgument('subscribe', 'a function', callback)
      const listener = () => callback()
      // On a server the document never changes, and each request would leave a listener behind.
      if (!isOnServer) document.listeners.add(listener, Reflect.get(callback, TIMING) ?? 'write')
      return () => document.listeners.delete(listener)
    },
    getProvisionalState: get,
    getState() {
      jobs().onRead?.()
      return forApp(
        document.firstView?.stored ?? document.connection?.committed() ?? document.initial,
      )
    },
    /** @type {(method: string, ...rest: any[]) => any} */
    perform(method, ...rest) {
      const callback = typeof rest.at(-1) === 'function' && rest.pop()
      const [args, how] = rest
      const performing = isOnServer
        ? Promise.reject(onServer())
        : document.perform(method, toData(args), how)
      if (!callback) return performing
      return void performing.then(
        (change) => call(callback, null, change),
        (error) => call(callback, error),
      )
    },
    async load(values) {
      if (!isPlain(values ?? {})) throw badArgument('load', 'an object with top-level keys', values)
      const saved = toData(values ?? {})
      await loaded()
      return Boolean(await document.connection?.saved.load(saved))
    },
    async settled() {
      if (!document.connection) await loaded().catch(() => {})
      await document.settled()
    },
    presence: document.presence,
    status: () => document.status,
    undo: () => document.reverse('undo'),
    redo: () => document.reverse('redo'),
    /** @type {(options?: { hold?: boolean }) => any} */
    gesture: (options) => (options?.hold ? document.hold() : document.gesture()),
    attach(name, store, keys) {
      if (isOnServer) return () => {}
      Object(store)[ON_ATTACH]?.(shared, name)
      const attachment = new Attachment(document, name, store, keys)
      attachments.add(attachment)
      return () => {
        attachments.delete(attachment)
        attachment.detach()
      }
    },
    get node() {
      // After a login, an app calls `node?.reconnect()`. Without a node, that relies on the token
      // being requested later.
      delete document.headStart?.token
      return document.connection?.node
    },
    loaded,
    ready: () =>
      isOnServer ? Promise.reject(onServer()) : readiness(document, handle, opensWhenAwaited),
    async close() {
      handle.isClosed = true
      for (const attachment of attachments) attachment.detach()
      // The handle opens in a microtask, which may not have run yet. Open it now, so that the edits
      // made before `close()` are still sent.
      open()
      await release?.()
      document.forget()
    },
  }
  // Not enumerable, so that `{ ...board, set() {} }` is refused, and does not pass for the document.
  return Object.defineProperty(shared, INTERNALS, { value: internals, writable: true })
}
