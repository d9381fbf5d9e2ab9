// The user's methods and reducer, as the core calls them. To the core actions are JSON, and states
// are any values.
import { decodeArgs, encodeArgs, withNulls } from '../common/args.js'
import { traitsOf } from '../common/builtin.js'
import { skipsGuards } from '../common/development.js'
import { largeDifference } from '../common/difference.js'
import { fail } from '../common/errors.js'
import { freeze } from '../common/freeze.js'
import { initialStateOf } from '../common/initial-state.js'
import { isThenable, serializer, toJson } from '../common/json.js'
import { checkFunction, describe, invalid, isMissing } from '../common/options.js'
import { forApp } from '../common/tables.js'
import { createSaver } from './saver.js'
import { createFrozenCopies } from './frozen-copies.js'

/** @import { AppOptions } from '../common/options.js' */
/** @import { AnyNode, Callback, Context } from './context.js' */
/** @import { Greeting } from '../common/channel.js' */
/** @import { RoomHeap } from '../server/heap.js' */
/** @import { MigrateChanges } from '../storage/journals/migration.js' */
/** @import { TextAccess } from '../sync/replica/text-access.js' */
/** @import { Sealer } from '../types/index.js' */

/**
 * What the package's own stores and servers add to a node's options, as `conflux.hooks`.
 * @typedef {LifeHooks & StoreHooks & ServiceHooks} MachineHooks
 */

/**
 * @typedef {object} LifeHooks
 * @property {() => unknown} [found] May replace a cluster's first state.
 * @property {(greeting: Greeting) => void} [greeted] Gets a relay's greeting.
 * @property {() => Promise<void>} [ready] Delays the node's `ready`.
 * @property {(state: unknown) => void} [load] May throw to refuse a loaded state.
 * @property {(action: unknown, isMigrated: boolean) => void} [replay] May throw to refuse an older
 *   version's action.
 */

/**
 * @typedef {object} StoreHooks
 * @property {() => void} [flush] Performs what the store has held back.
 * @property {(state: unknown) => unknown} [plain] Turns a state into the app's.
 * @property {(state: unknown) => unknown} [mirror] Turns a state into the app's JSON.
 * @property {(method: string, isEffect?: boolean) => string} [marks] Whitespace that goes before a
 *   perform's arguments: see sync/node/marks.js.
 * @property {boolean} [isDocument] The node belongs to `createShared`.
 * @property {TextAccess} [texts] For bound text fields.
 * @property {(action: unknown) => boolean} [isChange] Whether an action needs none of the app's code.
 * @property {MigrateChanges} [migrateChanges] Converts the changes that an older version has not
 *   sent.
 * @property {(state: any, change: unknown) => unknown} [reduceChange] Replays an older version's
 *   change, if the reducer is the app's own.
 * @property {(state: unknown) => unknown} [withoutMerge] For a history: drops the keys that edits use
 *   for items.
 * @property {(state: unknown) => unknown} [unmigratedData] For a history: returns what a release
 *   leaves unchanged. It is absent if the app has `migrate`.
 */

/**
 * @typedef {object} ServiceHooks
 * @property {boolean} [isService]
 * @property {(error: Error) => void} [onError] Gets the errors of effects.
 * @property {(method: string, claims: string, performId: string, error?: Error) => void} [judged]
 *   Gets each verdict.
 * @property {(hooks: Record<string, Callback>, context: Context) => void} [intercept] May replace the
 *   core's hooks.
 * @property {Sealer} [sealer] Has the service's keys.
 * @property {(why: string) => void} [cannotCopy] Stops the service, instead of a replay that cannot
 *   be undone.
 * @property {RoomHeap} [heap]
 * @property {() => number} [patience] How long `close()` waits for each answer, in ms.
 * @property {boolean} [defersChanges] The service saves changes later than other actions.
 */

/**
 * Refuses a Promise where user code must be synchronous.
 * @param {any} value
 * @param {string} code
 * @param {string} message
 */
const refusePromise = (value, code, message) => {
  if (!isThenable(value)) return
  // Nobody else handles it: without this, a rejection would be reported as unhandled.
  value.then(undefined, () => {})
  throw fail(code, message)
}

/**
 * The longest JSON of a state for which it is checked whether the reducer changes it, in
 * characters.
 */
const SMALL = 10_000
/** Keys can be ids, so warnings about `undefined` properties need a limit. */
const MAX_WARNINGS = 10

export class Machine {
  #methods
  #reduce
  /** Whether the reducer's result for an action needs no check. */
  #keepsJson
  #migrate
  #migrateAction
  #serializer
  /** Serializes the states that the core asks for. */
  saver
  /**
   * Absent with `deserialize`, and once the reducer has mutated a state.
   * @type {ReturnType<typeof createFrozenCopies> | undefined}
   */
  #frozenCopies
  /** The built-in reducer never mutates, so its states are frozen in place. */
  #freezes
  /** @type {unknown} Only what differs from this state needs freezing. */
  #lastFrozen
  #skipsGuards
  /**
   * The names of `undefined` properties that have had their warning.
   * @type {Set<unknown>}
   */
  #dropped = new Set()
  /** @type {MachineHooks} */
  hooks
  /**
   * The local first state and its JSON, until the cluster's is there.
   * @type {{ state: unknown, json: string } | undefined}
   */
  #first
  /**
   * How many more actions are checked for a reducer that mutates a small state. Its author makes
   * that mistake early.
   */
  #watched = 20
  /**
   * What a method or the reducer has thrown last.
   * @type {any}
   */
  thrown
  /** Whether the reducer was seen to mutate a state. */
  mutates = false
  /**
   * The running method's arguments as its caller passed them, with `undefined`.
   * @type {unknown[] | undefined}
   */
  args
  /** The text before the running method's arguments. */
  marks = ''
  /** The running method is a prediction that needs a key, even if it catches the error. */
  dropsAction = false
  /** The option `view`. */
  privateView

  /** @param {AppOptions} options */
  constructor(options) {
    const { methods, reduce, migrate } = options
    for (const [name, value] of Object.entries({ methods, reduce })) {
      if (isMissing(value)) throw invalid(`\`${name}\` is required`)
    }
    if (typeof methods !== 'object')
      throw invalid(`\`methods\` must be an object, and is ${describe(methods)}`)
    checkFunction('reduce', reduce)
    for (const [name, method] of Object.entries(methods)) checkFunction(`methods.${name}`, method)
    this.hooks = Reflect.get(options, Symbol.for('conflux.hooks')) ?? {}
    this.#methods = methods
    this.#reduce = reduce
    const { isOwn, isImmutable } = traitsOf(reduce)
    this.#keepsJson = options.serialize ? undefined : isOwn
    this.privateView = options.view
    this.#skipsGuards = skipsGuards(options)
    this.#serializer = serializer(options)
    this.saver = createSaver(this.#serializer.pieces)
    this.#freezes = isImmutable && !options.deserialize
    if (!isImmutable && !options.deserialize)
      this.#frozenCopies = createFrozenCopies(
        () => this.#frozenCopies && this.#mutated('in a recent action'),
      )
    const state = this.reduce(undefined, null)
    // Check now that the state can be saved, because snapshots carry it.
    this.#serializer.check(state)
    this.#first = { state, json: this.save(state) }
    for (const name of /** @type {const} */ (['migrate', 'migrateAction', 'migratePerform']))
      if (!isMissing(options[name])) checkFunction(name, options[name])
    this.#migrate = migrate
    this.#migrateAction = options.migrateAction
  }

  /** With what the application begins; `undefined` once the state of the cluster is there. */
  get first() {
    return this.#first
  }

  /** The names of the methods. */
  get names() {
    return Object.keys(this.#methods)
  }

  /** @param {string} name */
  hasMethod(name) {
    return Object.hasOwn(this.#methods, name)
  }

  /**
   * Runs a method. Returns the action as JSON, or nothing.
   * @param {AnyNode} node What the method has as `this`.
   * @param {string} name
   * @param {string} args
   */
  judge(node, name, args) {
    const method = this.hasMethod(name) ? this.#methods[name] : undefined
    if (typeof method !== 'function')
      throw fail('UNKNOWN_METHOD', `${name} is not a registered method`)
    let action
    this.dropsAction = false
    try {
      this.args = decodeArgs(args)
      this.marks = args.slice(0, args.indexOf('['))
      action = method.apply(node, withNulls(this.args))
      if (action instanceof Error) throw action
    } catch (error) {
      this.thrown = error
      throw error
    } finally {
      this.args = undefined
    }
    if (isMissing(action) || this.dropsAction) return undefined
    refusePromise(
      action,
      'ASYNC_METHOD',
      `\`${name}\` returned a Promise: methods must be synchronous`,
    )
    return this.#isBuiltIn(name, action)
      ? JSON.stringify(action)
      : this.toJson(action, `\`${name}\`: action`)
  }

  /**
   * Whether this is a change that the merge engine has made, which has checked its values.
   * @type {(name: string, value: unknown) => boolean | undefined}
   */
  #isBuiltIn(name, value) {
    return name === 'dispatch' && this.hooks.isChange?.(value)
  }

  /**
   * A perform's arguments as the core carries them.
   * @param {string} name
   * @param {unknown[]} args
   * @param {{ root?: string, isEffect?: boolean }} [how] `root` names the arguments in errors.
   */
  encodeCall(name, args, { root = `\`${name}\`: arguments`, isEffect } = {}) {
    const isChecked = this.#isBuiltIn(name, args[0])
    const json = encodeArgs(args, isChecked ? undefined : (list) => this.toJson(list, root))
    return (this.hooks.marks?.(name, isEffect) ?? '') + json
  }

  /**
   * The JSON of an action or of arguments. Warns of `undefined` properties.
   * @param {unknown} value
   * @param {string} root
   */
  toJson(value, root) {
    return toJson(value, root, (path, key) => {
      if (this.#dropped.has(key) || this.#dropped.size >= MAX_WARNINGS) return
      this.#dropped.add(key)
      console.warn(`conflux: ${path} is undefined, so JSON drops it: use null to clear a field`)
    })
  }

  /**
   * The JSON of a state; nothing for one that has none, or that is too large to be watched.
   * @param {unknown} state
   */
  #tellApart(state) {
    try {
      const json = this.save(state)
      if (json.length <= SMALL) return json
      this.#watched = 0
    } catch {
      // Whoever saves it says why.
    }
    return undefined
  }

  /**
   * What the app gets for the node's state.
   * @param {unknown} state
   * @returns {any}
   */
  forApp(state) {
    return this.#skipsGuards && !this.hooks.isDocument ? state : this.copy(state)
  }

  /**
   * A frozen copy of a state, if frozen-copies.js makes one. That also finds a reducer that mutates.
   * @param {unknown} state
   * @returns {any}
   */
  copy(state) {
    if (this.#freezes)
      return forApp((this.#lastFrozen = freeze(state, this.#lastFrozen, largeDifference)))
    const copy = this.#frozenCopies?.get(state)
    // `get` may have detected a mutation.
    return this.#frozenCopies ? copy : state
  }

  /**
   * Warns of a reducer that mutates. The app shares its objects from now on, because copies would
   * go stale.
   * @param {string} when
   */
  #mutated(when) {
    if (this.mutates) return
    this.mutates = true
    this.#watched = 0
    this.#frozenCopies = undefined
    console.warn(
      `conflux: the reducer mutated the previous state, ${when}: it must return a new object, or React and other subscribers see no change`,
    )
  }

  /**
   * @param {unknown} state
   * @param {unknown} action
   * @param {boolean} [isExact] The leader found nothing to normalize in the result.
   */
  reduce(state, action, isExact) {
    // An optimistic perform runs at once, and its reducer may mutate the state that is being saved.
    this.saver.finish()
    const before = this.#watched-- > 0 ? this.#tellApart(state) : undefined
    const hasMutated = this.#frozenCopies?.watch(state, action)
    const blame = () => this.#mutated(`with the action ${JSON.stringify(action)}`.slice(0, 200))
    let reduced
    try {
      reduced = state === undefined ? initialStateOf(this.#reduce) : this.#reduce(state, action)
    } catch (error) {
      this.thrown = error
      throw error
    } finally {
      if (hasMutated?.(reduced)) blame()
    }
    const next = this.#serializer.settle(reduced, state, isExact || this.#keepsJson?.(action))
    if (before !== undefined && before !== this.#tellApart(state)) blame()
    if (next === undefined)
      throw fail('REDUCER_FAILED', 'the reducer returned nothing: it must return a state')
    refusePromise(next, 'REDUCER_FAILED', 'the reducer returned a Promise: it must be synchronous')
    return next
  }

  /**
   * Like `reduce`, and finds a reducer that mutates even if nobody reads the state. Without guards,
   * it copies the state only after a new kind of action.
   * @type {Machine['reduce']}
   */
  reduceWatched(state, action, isExact) {
    if (!this.#skipsGuards || this.#frozenCopies?.hasDoubts()) this.#frozenCopies?.get(state)
    return this.reduce(state, action, isExact)
  }

  /**
   * Reduces an action of an older version.
   * @param {unknown} state
   * @param {unknown} action
   * @param {number} from
   * @param {boolean} isMigrated whether the state is of this version
   */
  replay(state, action, from, isMigrated) {
    this.hooks.replay?.(action, isMigrated)
    const { isChange, reduceChange } = this.hooks
    if (reduceChange && !isMigrated && isChange?.(action)) return reduceChange(state, action)
    if (!this.#migrateAction || isChange?.(action)) return this.reduce(state, action)
    // This reducer knows only its own version. The core ignores the error, and keeps the result of
    // migrating first.
    if (!isMigrated) throw new Error()
    const migrated = this.#migrateAction(action, from)
    return migrated === null
      ? state
      : this.reduce(state, JSON.parse(this.toJson(migrated, 'the result of `migrateAction`')))
  }

  /**
   * Throws if a new state cannot be saved. Returns whether it is exactly what the reducer returned.
   * @param {unknown} state
   */
  check(state) {
    const isChanged = this.#serializer.isChanged(state)
    this.#serializer.check(state)
    return !isChanged
  }

  /**
   * @param {unknown} state
   * @returns {string}
   */
  save(state) {
    return [...this.#serializer.pieces(state)].join('')
  }

  /**
   * The same JSON in pieces, so that a large state can take several tasks.
   * @param {unknown} state
   * @returns {Iterable<string>}
   */
  pieces(state) {
    return this.#serializer.pieces(state)
  }

  /**
   * Serializes a cluster's first state.
   * @param {unknown} state
   */
  found(state) {
    const seed = this.hooks.found?.()
    if (seed) this.#serializer.check(seed)
    return this.save(seed ?? state)
  }

  /**
   * @param {string} json
   * @param {boolean} isOld whether an older version of the application has saved it
   */
  load(json, isOld) {
    if (json.length > SMALL) this.#watched = 0
    const state = this.#serializer.load(json, isOld)
    if (!isOld) this.hooks.load?.(state)
    // The same object as long as the state is the same.
    const first = this.#first
    this.#first = undefined
    return first?.json === json ? first.state : state
  }

  /**
   * @param {unknown} state
   * @param {number} from
   */
  migrate(state, from) {
    if (!this.#migrate)
      throw fail('MIGRATION_FAILED', `there is no \`migrate\` for a state of version ${from}`)
    const next = this.#serializer.settle(this.#migrate(state, from), state)
    refusePromise(next, 'MIGRATION_FAILED', '`migrate` returned a Promise: it must be synchronous')
    this.#serializer.check(next)
    return this.save(next)
  }
}
