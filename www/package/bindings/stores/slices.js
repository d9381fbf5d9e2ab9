// The options of a node whose state is the shared slices of a store.
import { fail } from '../../common/errors.js'
import { clone, decode, pick } from './values.js'

/**
 * The key under which the state has its bookkeeping:
 * - `keys`: the slices that this version of the app shares.
 * - `unused`: those that no action has changed yet. Only these can be imported.
 * - `missed`: old actions that a migration could not reduce, because their slice is no longer shared. They wait for its return.
 */
export const META = '@@conflux'
export const IMPORT = '@@conflux/import'

/**
 * @typedef {Record<string, any>} Slices
 * @typedef {{ type: string, [key: string]: any }} Action
 * @typedef {object} Model
 * @property {string[]} keys
 * @property {Slices} initial
 * @property {(slices: Slices, action: Action) => Slices} reduce Returns the slices that may have changed.
 * @property {(action: Action) => unknown} accepts Whether an action is shared.
 * @property {(state: Slices, action: Action, encoded: Action) => Action[]} [missed] The value of `missed` after an action.
 * @property {(action: Action) => Action} encode Prepares an action for JSON.
 */

/** @param {Model} model @param {Record<string, any>} options */
export const nodeOptions = (model, { validate, allowImport, migrate, ...options }) => {
  // The store shows `model.initial`, where the app could mutate it.
  const initial = clone(model.initial)
  const keys = [...model.keys].sort()
  /** @type {(state: Slices, encoded: Action) => Slices} */
  const apply = (state, encoded) => {
    const action = decode(encoded)
    const { unused = [] } = state[META] ?? {}
    const changes = action.type === IMPORT ? action.payload : model.reduce(state, action)
    const isUnused = (/** @type {string} */ key) => !(key in changes) || changes[key] === state[key]
    return { ...state, ...changes, [META]: { keys, unused: unused.filter(isUnused), missed: model.missed?.(state, action, encoded) ?? [] } }
  }
  /** @type {(slices: Slices, meta?: Slices) => Slices} */
  const complete = (slices, { missed = [] } = {}) =>
    missed.reduce(apply, { ...initial, ...slices, [META]: { keys, unused: keys.filter((key) => !(key in slices)), missed: [] } })
  for (const name of ['serialize', 'deserialize']) {
    const convert = options[name]
    options[name] &&= (/** @type {Slices} */ { [META]: meta, ...slices }) => ({ ...convert(slices), [META]: meta })
  }
  return {
    ...options,
    methods: {
      ...options.methods,
      /** @this {any} @param {Action} encoded */
      dispatch(encoded) {
        const action = decode(encoded)
        const isImport = action.type === IMPORT
        // Reading the state copies it.
        const { [META]: meta, ...slices } = (validate || isImport) && this.getProvisionalState()
        // A page decides what it sends, so the judge checks again.
        if (!(isImport ? allowImport : model.accepts(action))) return fail('REJECTED', isImport ? 'set `allowImport`' : `${action.type} is not shared`)
        const verdict = this.optimistic || validate?.(action, slices, this.performer)
        // The node reports an Error and a Promise itself.
        if (verdict instanceof Error || verdict?.then) return verdict
        if (verdict === false || typeof verdict === 'string') return fail('REJECTED', verdict || `${action.type} was rejected`)
        if (!isImport) return encoded
        return { type: IMPORT, payload: pick(encoded.payload, meta.unused.filter((/** @type {string} */ key) => key in encoded.payload)) }
      },
    },
    reduce: (/** @type {Slices} */ state, /** @type {Action | null} */ action) => (action ? apply(state, action) : complete({})),
    migrate: (/** @type {Slices} */ { [META]: meta, ...slices }, /** @type {number} */ from) => complete(migrate?.(slices, from) ?? slices, meta),
    [Symbol.for('conflux.hooks')]: {
      // With other reducers this node would replay the log to another state, and could make that the cluster's.
      load(/** @type {Slices} */ state) {
        const stored = state[META]?.keys ?? []
        if (`${stored}` !== `${keys}`) throw new Error(`the shared keys changed from [${stored}] to [${keys}]: raise \`version\``)
      },
    },
  }
}
