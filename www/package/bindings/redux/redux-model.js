// The options of the Redux enhancer: which parts and actions are shared, and which actions load
// data or log out.
import { fail } from '../../common/errors.js'
import { INIT } from '../../common/initial-state.js'
import { invalid } from '../../common/options.js'
import { partsOf, rulesOf } from '../../sync/data/parts.js'
import { checkRulePaths } from '../../sync/data/rule-paths.js'
import { META, encode, isPlain, map } from '../../sync/data/values.js'
import { nodeOptions } from '../../sync/node/node-options.js'
import { convertChange } from '../../sync/node/old-patches.js'
import { FrozenSlices } from './frozen-slices.js'
import { SharedReducer } from './shared-reducer.js'
import { guardingOmitted, withoutUnread } from './thunk-data.js'

/** @import { SharedOptions } from '../../types/redux.js' */
/** @import { Action, Slices } from '../../sync/data/values.js' */
/** @import { Model, StoreOptions } from '../../sync/node/node-options.js' */

/**
 * Whether an action is one of Redux, its DevTools or Conflux. Redux 4 allows types that are not
 * strings.
 * @param {Action} action
 */
export const isInternal = ({ type }) =>
  typeof type === 'string' && /^@@(redux\/|conflux\/|INIT$)/.test(type)

/**
 * Turns an option that names actions into a predicate.
 * @param {string} option
 * @param {any} names A type, an action creator or a predicate, or an array of them.
 * @returns {(action: Action) => boolean}
 */
export const matcher = (option, names = []) => {
  const tests = [names].flat().map((name) => {
    if (typeof name === 'function' && name.typePrefix)
      /** @param {Action} action */
      return ({ type }) => String(type).startsWith(`${name.typePrefix}/`)
    if (typeof name === 'function' && name.type === undefined) return name
    const wanted = name?.type ?? name
    if (['string', 'number', 'symbol'].includes(typeof wanted))
      /** @param {Action} action */
      return ({ type }) => type === wanted
    throw invalid(
      `\`${option}\` must have action types, action creators or predicates, and has ${wanted}`,
    )
  })
  return (action) => tests.some((test) => test(action))
}

/** @param {unknown} value */
const dropUnlessJson = (value) =>
  value === null || typeof value === 'boolean' || Number.isFinite(value) ? value : undefined
/** @param {unknown} value */
const dropFunction = (value) => (typeof value === 'function' ? encode(undefined) : value)

/**
 * Callbacks are for the page's own middleware. Libraries put requests and the like into `meta`, so
 * there only JSON is kept.
 * @type {Model['encode']}
 */
const encodeAction = ({ meta, ...rest }) => {
  const json = meta !== undefined && JSON.stringify(encode(meta, dropUnlessJson))
  return { ...encode(rest, dropFunction), ...(json && { meta: JSON.parse(json) }) }
}

/**
 * Returns the model and the node's options.
 * @type {(options: SharedOptions<any>) => [Model, StoreOptions]}
 */
export const split = ({
  sync,
  local,
  merge,
  shared = sync && {},
  predicate,
  load,
  logout,
  ...options
}) => {
  if (!isPlain(shared) || Object.values(shared).some((reducer) => typeof reducer !== 'function')) {
    throw invalid('`shared` must be an object of reducers, or `sync` an array of paths')
  }
  const keys = Object.keys(shared)
  const rules = rulesOf(merge, sync)
  const parts = partsOf(keys, sync, local, rules)
  const isNamed = matcher('load` and `logout', [load ?? [], logout ?? []].flat())
  const reducer = new SharedReducer(shared, options)
  const initial = reducer.reduce({}, INIT)
  const frozen = new FrozenSlices(initial)
  /** @type {Model['reduce']} */
  const reduce = (slices, action) => {
    const next = reducer.reduce(slices, action)
    frozen.reduced(slices, next)
    return next
  }
  /** @type {Model['accepts']} */
  const accepts = (action) =>
    (keys.some((key) => String(action.type).startsWith(`${key}/`)) || predicate?.(action)) &&
    !isNamed(action)
  /** @type {Model['missed']} */
  const missed = (state, action, encoded) => {
    const [slice] = String(action.type).split('/')
    const earlier = state[META]?.missed ?? []
    const isMissed =
      Object.hasOwn(state, slice) && !keys.includes(slice) && slice !== META && !accepts(action)
    if (isMissed && parts.some(({ path }) => path[0] === slice)) {
      throw fail(
        'MIGRATION_FAILED',
        `${action.type} needs its reducer: keep \`${slice}\` in \`shared\`, or use \`sync\` in a new room or cluster`,
      )
    }
    return isMissed ? [...earlier, encoded] : earlier
  }
  const model = {
    keys,
    parts,
    merge: rules,
    initial,
    reduce,
    reducer,
    frozen,
    accepts,
    missed,
    encode: encodeAction,
    /** @type {Model['conceal']} */
    conceal: (action, before, after) =>
      withoutUnread(action, (it) => map(shared, (reduce, key) => reduce(before[key], it)), after),
    convertChange,
  }
  const { validate } = options
  if (typeof validate === 'function')
    options.validate = (action, ...rest) =>
      validate(/** @type {any} */ (guardingOmitted(action)), ...rest)
  return [model, { ...options, allowImport: options.allowImport ?? load !== undefined }]
}

/** @param {Partial<SharedOptions<any>> & { initialState?: Slices }} options */
export const sharedOptions = ({ initialState = {}, derive: _, onUnshared: __, ...options }) => {
  const [model, rest] = split(/** @type {SharedOptions<any>} */ (options))
  checkRulePaths(options, initialState, false)
  return nodeOptions(model, rest, { defaults: () => initialState, constants: initialState })
}
