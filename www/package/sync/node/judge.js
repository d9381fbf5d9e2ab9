// The methods of a store's node. A page can send anything, so the judge checks each action and
// change again.
import { fail } from '../../common/errors.js'
import { hostOf } from '../../common/host-of.js'
import { checkFunction, isMissing } from '../../common/options.js'
import { originalOf } from '../../common/tables.js'
import { CHANGE, asTypeError } from '../data/change.js'
import { IMPORT, META, decode, isPlain, map, pick, setIn } from '../data/values.js'
import { rulesToAdd, withRules } from '../merge/added-rules.js'
import { judgeEdits } from '../merge/merge-judge.js'
import { applyEdits } from '../merge/merge-state.js'
import { applyChange, checkChange } from '../patches/patch-change.js'
import { missingRule } from './marks.js'
import { checkWritten } from './mergeable.js'
import { RealInverses } from './real-inverses.js'
import { createValidation, isTrusted } from './validation.js'

/** @import { AnyNode, Callback, Judge } from '../../api/context.js' */
/** @import { SharingOptions } from '../../types/stores.js' */
/** @import { Action, Slices } from '../data/values.js' */
/** @import { MergeWriter } from '../merge/merge-writer.js' */
/** @import { Edit } from '../merge/operations.js' */
/** @import { Enforced } from './marks.js' */
/** @import { Model } from './node-options.js' */
/** @typedef {ReturnType<MergeWriter['ownChange']>} Own */
/**
 * @typedef {{ change: Action, names: string[], after: () => Slices }} Judged What to commit, the
 *   paths of `sync` that it touches, and the state after it.
 */

/**
 * The node's provisional state, without the frozen copy that `getProvisionalState()` makes. On a
 * server, a method's `this` has no host, and has the state under a symbol instead.
 * @param {AnyNode} node
 * @returns {any}
 */
export const provisionalOf = (node) => {
  const host = hostOf(node)
  if (host) return host.provisional()
  return Reflect.get(node, Symbol.for('conflux.provisional')) ?? node.getProvisionalState()
}

const notAnObject = () => fail('REJECTED', 'a change must leave the document an object')

/**
 * A page marks a change of an older version that it has not converted. Such a change may have the
 * wrong shape, unless neither this judge nor the page has `migrate`.
 * @type {(change: Action, hasMigrate: boolean) => void}
 */
const checkConverted = ({ unconverted }, hasMigrate) => {
  if (!unconverted || !(hasMigrate || unconverted.reason)) return
  const { version, reason = 'the page has no `migrate`' } = unconverted
  throw fail(
    'MIGRATION_FAILED',
    `an unsent change of version ${version} cannot be converted (${reason}), so it was not saved`,
  )
}

/**
 * The judge of an earlier release may have let a change replace a document with another value.
 * Returns the state with an empty document in its place, and the edits that lead there.
 * @type {(model: Model, state: Slices) => [Slices, Edit[]]}
 */
export const repairRoot = ({ root }, state) => {
  if (!root || isPlain(state[root.name]) || state[META].unused.length > 0) return [state, []]
  /** @type {Edit[]} */
  const edits = [{ op: 'set', path: [root.name], value: {}, isDefault: true }]
  return [applyEdits(state, edits), edits]
}

/** @type {(model: Model, action: Action, state: Slices) => Judged | undefined} */
const judgeLoad = ({ parts, root }, action, state) => {
  const { unused } = state[META]
  const change = checkChange(action, parts)
  const names = Object.keys(change.changes).filter((name) => unused.includes(name))
  change.changes = pick(change.changes, names)
  if (root && names.some((name) => !isPlain(change.changes[name].value))) throw notAnObject()
  return names.length > 0
    ? { change, names, after: () => applyChange(state, change, unused) }
    : undefined
}

/**
 * Returns `dispatch` and the app's own methods, with their checks.
 * @param {Model} model
 * @param {Pick<SharingOptions<Slices>, 'validate' | 'allowImport' | 'methods'> & {
 *   enforced: () => Enforced,
 *   hasMigrate: boolean,
 *   plain: (state: Slices) => Slices,
 *   predict?: MergeWriter['predict'],
 *   ownChange?: MergeWriter['ownChange'],
 * }} options
 */
export const createJudge = (model, options) => {
  const { validate, allowImport, methods = {}, enforced, hasMigrate, plain, predict } = options
  const validation = validate && createValidation(validate, plain)

  /** @type {(node: Judge, encoded: Action) => unknown} */
  const judgeAction = (node, encoded) => {
    const action = decode(encoded) ?? {}
    const isImport = action.type === IMPORT
    if (!(isImport ? allowImport : model.accepts(action)))
      return fail(
        'REJECTED',
        isImport
          ? 'loading shared slices or keys needs `allowImport: true`'
          : `${action.type} is not shared`,
      )
    const verdict = !node.optimistic && validation?.ofAction(node, action)
    if (verdict || !isImport) return verdict || encoded
    const { unused } = provisionalOf(node)[META]
    const keys = model.keys.filter((key) => key in encoded.payload && unused.includes(key))
    return { type: IMPORT, payload: pick(encoded.payload, keys) }
  }

  /** @type {(node: Judge, action: any, state: Slices, repair: Edit[], own?: Own) => Judged} */
  const judgeMerge = (node, action, state, repair, own) => {
    const old =
      action.edits === undefined &&
      model.convertChange?.(action, state, model.parts, node.performId)
    const judge = (node.optimistic && predict) || judgeEdits
    const [change, draft] =
      own ??
      judge(old || action, state, model.parts, {
        isDocument: Boolean(model.root),
      })
    if (model.root && !draft.root(model.root.name).isObject) throw notAnObject()
    change.edits.unshift(...repair)
    if (old && old.dropped) change.dropped = old.dropped
    /** @type {Slices | undefined} */
    let after
    // `validate` and the guard must see the reducer's own result, not the judge's draft.
    return { change, names: draft.names, after: () => (after ??= applyEdits(state, change.edits)) }
  }

  /** @type {(node: Judge, action: Action, own?: Own) => unknown} */
  const judgeChange = (node, action, own) => {
    checkConverted(action, hasMigrate)
    const validates = validation && !node.optimistic
    const current = validates ? originalOf(node.getProvisionalState()) : provisionalOf(node)
    const isServer = () => !node.optimistic && node.status().access === 'judge'
    const rules = action.isLoad
      ? undefined
      : rulesToAdd(current, model.merge, action.rules, isServer)
    const [state, repair] = repairRoot(model, withRules(current, rules))
    const judged = action.isLoad
      ? judgeLoad(model, action, state)
      : judgeMerge(node, model.guard?.admit(action) ?? action, state, repair, own)
    if (judged && rules) judged.change.rules = rules
    if (judged) model.guard?.check(state, judged.after)
    if (!judged || node.optimistic) return judged?.change

    const { change, names } = judged
    const afterAll = () => {
      const { unused } = state[META]
      const stillUnused = unused.filter(/** @param {string} it */ (it) => !names.includes(it))
      return setIn(judged.after(), [META, 'unused'], action.isLoad ? stillUnused : unused)
    }
    // `validate` goes first, because its messages are worded for users.
    const refusal = validation?.ofChange(node, {
      label: change.label,
      names,
      state,
      after: afterAll(),
    })
    if (!refusal) checkWritten(change, model.parts, judged.after)
    return refusal ?? change
  }

  /** @type {(node: Judge, method: string, result: any) => unknown} */
  const judgeResult = (node, method, result) => {
    // The node reports an Error and a Promise itself.
    const isAction = !isMissing(result) && !(result instanceof Error || result instanceof Promise)
    if (!isAction || node.optimistic) return result
    const validates = validation && !isTrusted(node)
    if (result.type !== CHANGE || !result.edits)
      return (validates && validation.ofAction(node, decode(result), method)) || result
    const state = validates ? originalOf(node.getProvisionalState()) : provisionalOf(node)
    /** @type {Slices | undefined} */
    let next
    const after = () => (next ??= applyEdits(state, result.edits))
    const names = model.parts.filter(({ isSynced }) => isSynced).map(({ name }) => name)
    const refusal =
      validates &&
      validation.ofChange(node, { label: method, names, state, after: after() }, method)
    if (!refusal) asTypeError(() => checkWritten(result, model.parts, after))
    return refusal || result
  }

  const inverses = new RealInverses()
  /** @type {(node: Judge, action: Action) => unknown} */
  const dispatch = (node, action) => {
    if (action?.type !== CHANGE) return judgeAction(node, action)
    if (!model.merge)
      return fail('REJECTED', `${action.label} changes a path that is not in \`sync\``)
    if (node.optimistic) return judgeChange(node, action)
    const where = { room: node.room, state: provisionalOf(node) }
    // Its page's predicted inverse is the real one, so none needs remembering.
    const own =
      !action.rules && !action.defaults && options.ownChange?.(Object(action), where.state)
    if (own) return judgeChange(node, action, own)
    return inverses.judge(action, where, (change) => judgeChange(node, change))
  }

  /** @type {(judge: (node: Judge, ...args: any[]) => unknown) => Callback} */
  const toMethod = (judge) =>
    /** @this {Judge} */
    function (...args) {
      return missingRule(this, enforced()) ?? judge(this, ...args)
    }
  /** @type {(method: Callback, name: string) => Callback} */
  const checked = (method, name) => {
    checkFunction(`methods.${name}`, method)
    return toMethod((node, ...args) => judgeResult(node, name, method.apply(node, args)))
  }
  return { ...map({ ...methods }, checked), dispatch: toMethod(dispatch) }
}
