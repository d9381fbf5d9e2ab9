// Runs the option `validate`: on a page's actions and changes, and on what a user's method returns.
import { fail } from '../../common/errors.js'
import { describe, invalid } from '../../common/options.js'
import { isOwnCall, isServer } from '../../common/roles.js'
import { CHANGE } from '../data/change.js'
import { clone } from '../data/values.js'
import { pathsBetween } from '../patches/patch-change.js'
import { EFFECT, hasMark } from './marks.js'

/** @import { Judge } from '../../api/context.js' */
/** @import { SharingOptions } from '../../types/stores.js' */
/** @import { Action, Slices } from '../data/values.js' */

/**
 * Converts the result of `validate` into the value that the method returns to reject the action.
 * Returns nothing if `validate` has accepted the action.
 * @type {(verdict: any, name: string) => unknown}
 */
const refusal = (verdict, name) => {
  if (verdict === true) return undefined
  // The node reports an Error and a Promise itself.
  if (verdict instanceof Error || typeof verdict?.then === 'function') return verdict
  if (verdict === false || typeof verdict === 'string')
    return fail('REJECTED', verdict || `${name} was rejected`)
  return invalid(
    `\`validate\` returned ${describe(verdict)}, so the change was rejected. Return \`true\` to accept a change, and \`false\`, a message or an Error to reject it`,
  )
}

/**
 * Whether a method's result skips `validate`. An effect whose result is refused would run again. In
 * a room, any page could claim to be one, so only the judge's own effects count.
 * @param {Judge} node
 */
export const isTrusted = (node) =>
  isServer(node) || (hasMark(node, EFFECT) && (!node.room || isOwnCall(node)))

/**
 * Each function returns what rejects the perform, or nothing.
 * @param {NonNullable<SharingOptions<Slices>['validate']>} validate
 * @param {(state: Slices) => Slices} plain
 */
export const createValidation = (validate, plain) => ({
  /** @type {(node: Judge, action: Action, method?: string) => unknown} */
  ofAction(node, action, method) {
    const state = plain(node.getProvisionalState())
    return refusal(validate(clone(action), state, node.performer, undefined, method), action.type)
  },
  /**
   * @param {Judge} node
   * @param {{ label: string, names: string[], state: Slices, after: Slices }} change
   * @param {string} [method]
   */
  ofChange(node, { label, names, state, after }, method) {
    const summary = { type: CHANGE, label, paths: pathsBetween(names, state, after) }
    return refusal(validate(summary, plain(state), node.performer, plain(after), method), label)
  },
})
