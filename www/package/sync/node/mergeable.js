// Refuses values that concurrent edits would corrupt: those that do not fit their kind in `merge`,
// and collections, whose parallel lists would merge separately. Only what is written is checked, so
// data that already has such a value still opens, and its other values can be edited.
import { isCollection } from '../../common/is-collection.js'
import { describe } from '../../common/options.js'
import { UNDO } from '../data/change.js'
import { cannotSync, enter, enterItem, isLocal, kindOf } from '../data/scope.js'
import { MAX_DEPTH, isContainer, isPlain } from '../data/values.js'
import { Draft } from '../merge/draft.js'
import { eachSet } from '../merge/set-runs.js'

/** @import { Part } from '../data/parts.js' */
/** @import { Kind, Scope } from '../data/scope.js' */
/** @import { Action, Slices } from '../data/values.js' */

/**
 * What each kind expects, and a test of its JSON form.
 * @type {Partial<Record<Kind, [string, (json: any) => boolean]>>}
 */
const EXPECTED = {
  counter: ['a number', (json) => typeof json === 'number'],
  text: ['a string', (json) => typeof json === 'string'],
  date: ['a Date', (json) => typeof json === 'string' && !Number.isNaN(Date.parse(json))],
  keyed: ['a list', Array.isArray],
  positional: ['a list', Array.isArray],
  set: ['a Set', Array.isArray],
  map: ['a Map', isPlain],
}

/** @param {Scope} scope */
const hasWholeRule = (scope) => scope.rule === false || kindOf(scope) === 'whole'

/** @param {Scope} scope */
const collectionAt = (scope) =>
  cannotSync(scope, 'a collection', "use a list or an object, or give it the kind 'whole'")

/**
 * Throws `NOT_JSON` if a value cannot be merged at `scope`.
 * @type {(json: any, scope: Scope) => void}
 */
export const checkMergeable = (json, scope) => {
  if (json === undefined || json === null || hasWholeRule(scope)) return
  const kind = kindOf(scope)
  const [expected, fits] = (kind && EXPECTED[kind]) ?? []
  if (fits && !fits(json))
    throw cannotSync(scope, describe(json), `its kind '${kind}' needs ${expected} or null`)
  if (!isContainer(json) || scope.depth > MAX_DEPTH) return
  if (isCollection(json)) throw collectionAt(scope)
  if (Array.isArray(json))
    return json.forEach((item, i) => checkMergeable(item, enterItem(scope, item, i)))
  for (const key of Object.keys(json))
    if (!isLocal(scope, key)) checkMergeable(json[key], enter(scope, key))
}

/**
 * The same for all that a change writes. An undo only brings back what was there.
 * @type {(change: Action, parts: Part[], after: () => Slices) => void}
 */
export const checkWritten = ({ label, edits = [] }, parts, after) => {
  if (label === UNDO) return
  /** @type {Draft | undefined} */
  let draft
  for (const { op, path, value, items } of edits.flatMap(eachSet)) {
    let scope = parts.find(({ name }) => name === path[0])?.scope
    for (let i = 1; scope && i < path.length; i++) {
      const step = path[i]
      // A condition on a record's id leads nowhere.
      if (isPlain(step)) continue
      if (step === 'keys' || step === 'values') {
        const owner = (draft ??= new Draft(after(), parts)).find(path.slice(0, i))
        if (!hasWholeRule(scope) && isCollection(owner?.value)) throw collectionAt(scope)
      }
      const key = Array.isArray(step) ? step[0] : step
      scope = hasWholeRule(scope) ? undefined : enter(scope, key)
    }
    if (!scope || hasWholeRule(scope)) continue
    if (op === 'set') checkMergeable(value, scope)
    if (op === 'add') for (const [, it] of items) checkMergeable(it, enterItem(scope, it, '*'))
  }
}
