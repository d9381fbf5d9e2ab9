// The options of `createShared`, and what a document does with each.
import { NODE_OPTIONS } from '../../common/options.js'

/** @import { AppOptions } from '../../common/options.js' */
/** @import { SharedOptions } from '../../types/shared.js' */
/** @typedef {keyof SharedOptions<any>} Name */

/**
 * The options that only a document has. This is an object, so that `tsc` finds a missing one.
 * @type {Record<Exclude<Name, keyof AppOptions>, true>}
 */
const OWN_OPTIONS = {
  name: true,
  room: true,
  initial: true,
  merge: true,
  local: true,
  methodsOnly: true,
  validate: true,
  undo: true,
  firstView: true,
  conflux: true,
  onRejected: true,
  onUnshared: true,
}

/**
 * `createShared` throws if one of these is not a function.
 * @type {Name[]}
 */
export const FUNCTION_OPTIONS = ['validate', 'migrate', 'onRejected', 'onUnshared', 'conflux']

/**
 * If one of these changes, as in a hot reload, the document gets a new node.
 * @type {Name[]}
 */
export const FIXED_OPTIONS = ['merge', 'local', 'version', 'validate', 'methods']

/** The options that a document passes to its node. */
export const passedOptions = () => ['allowImport', ...NODE_OPTIONS.filter((it) => it !== 'reduce')]

/** The names that a document accepts. It throws for any other. */
export const knownOptions = () => [...Object.keys(OWN_OPTIONS), ...passedOptions()]
