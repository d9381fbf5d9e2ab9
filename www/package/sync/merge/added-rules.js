// Lets an app add a rule of the kind `text` or `counter` without a new `version`. Such a rule changes
// no item's key, so the stored data needs no conversion. The next change carries it in `rules`, and
// from then on the state has it. A page that lacks a stored rule is outdated.
import { invalid } from '../../common/options.js'
import { STORED_DEEP, parsePath, spellPath } from '../data/paths.js'
import { META, isPlain, own, pick, setIn } from '../data/values.js'
import { canonical } from './identity.js'

/** @import { Rules } from '../data/scope.js' */
/** @import { Slices } from '../data/values.js' */

/** @param {any} rule */
const isAddable = (rule) => ['text', 'counter'].includes(rule?.kind)

/**
 * The paths of rules, without those of release 0.5.0 in which `**` has matched nothing.
 * @param {Rules} rules
 */
const pathsIn = (rules) => Object.keys(rules).filter((name) => !name.split('.').includes('**'))

/**
 * The rules that `other` lacks and could get, if there are any.
 * @type {(rules: Rules | undefined, other: Rules | undefined) => Rules | undefined}
 */
export const rulesBeyond = (rules, other) => {
  if (!rules || !other) return undefined
  const names = pathsIn(rules).filter(
    (name) => isAddable(rules[name]) && !Object.hasOwn(other, name),
  )
  return names.length > 0 ? pick(rules, names) : undefined
}

/**
 * A rule's path as the app has written it.
 * @type {(name: string, isDocument: boolean) => string}
 */
export const appNameOf = (name, isDocument) =>
  spellPath(parsePath(name, STORED_DEEP).slice(Number(isDocument))).join('.')

/**
 * The path of a rule that differs in a way that needs a new `version`, if there is one.
 * @type {(stored?: Rules, mine?: Rules) => string | undefined}
 */
export const changedRule = (stored = {}, mine = {}) =>
  pathsIn({ ...stored, ...mine }).find((name) => {
    const [old, rule] = [own(stored, name), own(mine, name)]
    const isOneSided = old === undefined || rule === undefined
    return isOneSided ? !isAddable(old ?? rule) : canonical(old) !== canonical(rule)
  })

/**
 * The rules that a judge adds with its next change. Pages that judge trust each other, so they take
 * those of a newer page. A server throws for them.
 * @type {(state: Slices, mine: Rules | undefined, ofPage: unknown, isServer: () => boolean) => Rules | undefined}
 */
export const rulesToAdd = (state, mine, ofPage, isServer) => {
  const stored = state[META]?.merge?.rules
  const asked = rulesBeyond(isPlain(ofPage) ? ofPage : undefined, { ...stored, ...mine })
  if (!asked) return rulesBeyond(mine, stored)
  if (isServer())
    throw invalid("the page has more rules in `merge` than the room's server: give both the same")
  const kinds = Object.entries(asked).map(([name, rule]) => [name, { kind: Object(rule).kind }])
  return rulesBeyond({ ...mine, ...Object.fromEntries(kinds) }, stored)
}

/**
 * The state with more rules. Its bases stay valid, as an origin with the old rules.
 * @type {(state: Slices, added?: Rules) => Slices}
 */
export const withRules = (state, added) => {
  if (!added) return state
  const { merge } = state[META]
  const { rules, bases, origins = [] } = merge
  const next = { ...merge, rules: { ...rules, ...added }, origins: [...origins, { rules, bases }] }
  return setIn(state, [META, 'merge'], next)
}
