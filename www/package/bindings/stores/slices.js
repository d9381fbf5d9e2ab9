// The options of a node whose state is the shared parts of a store.
import { fail } from '../../common/errors.js'
import { CHANGE, applyChange, checkChange, pathsBetween } from './sync.js'
import { clone, decode, getIn, pick } from './values.js'

/** @import { Options } from '../../types/index.js' */
/** @import { Judge } from '../../api/context.js' */
/** @import { NodeOptions, SharingOptions } from '../../types/stores.js' */

/**
 * The key under which the state has its bookkeeping:
 * - `keys` and `sync`: the slices and paths that this version of the app shares. `sync` is absent
 *   if it is empty.
 * - `unused`: those that nobody has written yet. Only these can be loaded or imported. Such a path
 *   has no value.
 * - `missed`: old actions that a migration could not reduce, because their slice is no longer
 *   shared. They wait for its return.
 */
export const META = '@@conflux'
export const IMPORT = '@@conflux/import'

/**
 * @typedef {Record<string, any>} Slices
 * @typedef {{ type: string, [key: string]: any }} Action
 * @typedef {object} Model
 * @property {string[]} keys The slices that are shared by actions.
 * @property {import('./sync.js').Part[]} parts Those slices, and the paths that are shared by
 *   changes.
 * @property {Slices} initial The first value of each slice.
 * @property {(slices: Slices, action: Action) => Slices} reduce Returns the slices that may have
 *   changed.
 * @property {(action: Action) => unknown} accepts Whether an action is shared.
 * @property {(state: Slices, action: Action, encoded: Action) => Action[]} [missed] The value of
 *   `missed` after an action.
 * @property {(action: Action) => Action} encode Prepares an action for JSON.
 */

/** @typedef {NodeOptions<any> & SharingOptions<any>} StoreOptions */

/**
 * An action from the log, as the app knows it. A change is JSON already.
 * @type {(encoded: any) => any}
 */
export const decodeAction = (encoded) => (encoded?.type === CHANGE ? encoded : decode(encoded))

/**
 * Returns what a method returns to reject, if `validate` has refused.
 * @type {(verdict: any, name: string) => unknown}
 */
const refusal = (verdict, name) => {
  // The node reports an Error and a Promise itself.
  if (verdict instanceof Error || verdict?.then) return verdict
  return (
    (verdict === false || typeof verdict === 'string') &&
    fail('REJECTED', verdict || `${name} was rejected`)
  )
}

/**
 * The node's `dispatch` method. A page decides what it sends, so the judge checks again.
 * @param {Model} model
 * @param {SharingOptions<Slices>} options
 */
const judge = (model, { validate, allowImport }) => {
  /** @type {(node: Judge, encoded: Action) => unknown} */
  const judgeAction = (node, encoded) => {
    const action = decode(encoded)
    const isImport = action.type === IMPORT
    if (!(isImport ? allowImport : model.accepts(action)))
      return fail('REJECTED', isImport ? 'set `allowImport`' : `${action.type} is not shared`)
    // Reading the state copies it.
    const { [META]: meta, ...slices } = (validate || isImport) && node.getProvisionalState()
    const refused =
      !node.optimistic &&
      refusal(validate?.(clone(action), slices, node.performer, undefined), action.type)
    if (refused || !isImport) return refused || encoded
    return {
      type: IMPORT,
      payload: pick(
        encoded.payload,
        model.keys.filter((key) => key in encoded.payload && meta.unused.includes(key)),
      ),
    }
  }
  /** @type {(node: Judge, action: Action) => unknown} */
  const judgeChange = (node, action) => {
    const change = checkChange(action, model.parts)
    const validates = validate && !node.optimistic
    if (!validates && !change.isLoad) return change
    const { [META]: meta, ...before } = node.getProvisionalState()
    if (change.isLoad)
      change.changes = pick(
        change.changes,
        Object.keys(change.changes).filter((name) => meta.unused.includes(name)),
      )
    if (Object.keys(change.changes).length === 0) return undefined
    if (!validates) return change
    const after = applyChange(before, change, meta.unused)
    const summary = {
      type: CHANGE,
      label: change.label,
      paths: pathsBetween(change, before, after),
    }
    return refusal(validate(summary, before, node.performer, after), change.label) || change
  }
  /**
   * @this {Judge}
   * @param {Action} action
   */
  return function dispatch(action) {
    return action?.type === CHANGE ? judgeChange(this, action) : judgeAction(this, action)
  }
}

/**
 * @param {Model} model
 * @param {StoreOptions} options
 * @returns {Options<any, any>}
 */
export const nodeOptions = (model, { validate, allowImport, migrate, ...options }) => {
  // The store shows `model.initial`, where the app could mutate it.
  const initial = clone(model.initial)
  const keys = [...model.keys].sort()
  const sync = model.parts
    .filter(({ isSynced }) => isSynced)
    .map(({ name }) => name)
    .sort()
  /** @type {(state: Slices, unused: string[], missed: Action[]) => Slices} */
  const withMeta = (state, unused, missed) => ({
    ...state,
    [META]: { keys, ...(sync.length > 0 && { sync }), unused, missed },
  })

  /** @type {(state: Slices, encoded: any) => Slices} */
  const apply = (state, encoded) => {
    /** @type {{ unused?: string[], missed?: Action[] }} */
    const { unused = [], missed = [] } = state[META] ?? {}
    if (encoded.type === CHANGE)
      return withMeta(
        applyChange(state, encoded, unused),
        unused.filter((name) => !Object.hasOwn(encoded.changes, name)),
        missed,
      )
    const action = decode(encoded)
    const changes = action.type === IMPORT ? action.payload : model.reduce(state, action)
    /** @param {string} key */
    const isUnused = (key) => !(key in changes) || changes[key] === state[key]
    return withMeta(
      { ...state, ...changes },
      unused.filter(isUnused),
      model.missed?.(state, action, encoded) ?? [],
    )
  }

  /**
   * A state of this version.
   * @type {(slices: Slices, meta?: { missed?: Action[] }) => Slices}
   */
  const complete = (slices, { missed = [] } = {}) => {
    const unused = [
      ...keys.filter((key) => !(key in slices)),
      ...sync.filter((name) => getIn(slices, name.split('.')) === undefined),
    ]
    return missed.reduce(apply, withMeta({ ...initial, ...slices }, unused, []))
  }

  for (const name of /** @type {const} */ (['serialize', 'deserialize'])) {
    const convert = /** @type {(slices: Slices) => Slices} */ (options[name])
    /** @param {any} state */
    options[name] &&= ({ [META]: meta, ...slices }) => ({
      ...convert(slices),
      [META]: meta,
    })
  }
  return {
    ...options,
    methods: { ...options.methods, dispatch: judge(model, { validate, allowImport }) },
    /**
     * @param {Slices} state
     * @param {any} action
     */
    reduce: (state, action) => (action ? apply(state, action) : complete({})),
    /**
     * @param {Slices} state
     * @param {number} from
     */
    migrate: ({ [META]: meta, ...slices }, from) =>
      complete(migrate?.(slices, from) ?? slices, meta),
    [Symbol.for('conflux.hooks')]: {
      // An older version's change fits only that version's state. This makes the core replay first,
      // and migrate last.
      /**
       * @param {Action} action
       * @param {boolean} isMigrated
       */
      replay(action, isMigrated) {
        if (migrate && isMigrated && action.type === CHANGE)
          throw new Error('a change of an older version needs the state of that version')
      },
      // With other reducers this node would replay the log to another state, and could make that
      // the cluster's.
      /** @param {Slices} state */
      load(state) {
        for (const [what, stored = [], mine] of [
          ['shared keys', state[META]?.keys, keys],
          ['synced paths', state[META]?.sync, sync],
        ]) {
          if (`${stored}` !== `${mine}`)
            throw new Error(`the ${what} changed from [${stored}] to [${mine}]: raise \`version\``)
        }
      },
    },
  }
}
