// Passes each verdict of a room's judge to `onPerform`, and the bugs among them to `onError`.
import { fail } from '../common/errors.js'
import { withBudget } from '../common/work.js'
import { idOf } from '../sync/data/scope.js'
import { map } from '../sync/data/values.js'
import { Cell } from '../sync/merge/cell.js'
import { Draft } from '../sync/merge/draft.js'
import { isHidden, readable } from '../sync/merge/identity.js'
import { eachSet } from '../sync/merge/set-runs.js'
import { provisionalOf } from '../sync/node/judge.js'
import { isChange } from '../sync/node/node-options.js'
import { changedPaths } from '../sync/patches/patch.js'

/** @import { Callback, Judge } from '../api/context.js' */
/** @import { Id } from '../sync/data/scope.js' */
/** @import { Action, Slices } from '../sync/data/values.js' */
/** @import { Path } from '../sync/merge/identity.js' */
/** @import { PackedEdit } from '../sync/merge/operations.js' */
/** @import { Verdict } from '../types/server.js' */
/** @import { Report } from './reporting.js' */
/** @typedef {(method: string, claims: string, performId: string, error?: any) => void} OnJudged */
/** @typedef {{ change: Action, state: Slices }} Attempt A change, and the state before it. */

/**
 * With these codes, the node has refused what a method, `validate` or the reducer returned, or lacks
 * a rule that the page has.
 */
const BAD_RESULTS = ['NOT_JSON', 'ASYNC_METHOD', 'REDUCER_FAILED', 'INVALID_OPTIONS']
/** An edit of more items is named by its list, because each item would repeat the list's path. */
const MAX_ITEMS = 100

/**
 * The stored paths of the values and items that an edit changes.
 * @type {(edit: PackedEdit) => Path[]}
 */
const targetsOf = (edit) => {
  /** @type {(keys: Id[]) => Path[]} */
  const ofItems = (keys) =>
    keys.length > MAX_ITEMS ? [edit.path] : keys.map((key) => [...edit.path, [key]])
  if (edit.op === 'add' || edit.op === 'remove') return ofItems(edit.items.map(([key]) => key))
  if (edit.op === 'order') return ofItems(edit.places.flatMap(({ ids }) => ids))
  if (edit.op === 'move') return [edit.path, [...edit.to, ...edit.path.slice(-1)]]
  return edit.op === 'set' && edit.isDefault ? [] : [edit.path]
}

/** @param {Path[number]} step */
const isHiddenStep = (step) => Array.isArray(step) && isHidden(step[0])

/**
 * The paths of edits, with ids. An item that has moved to another list has a hash as its key, so
 * its id comes from the state, or from the edit that adds the item again.
 * @type {(edits: PackedEdit[], state: Slices) => string[][]}
 */
const pathsOfEdits = (edits, state) => {
  const draft = new Draft(state)
  /** @type {Map<Id, Id | undefined>} */
  const ids = new Map()
  return edits.flatMap(eachSet).flatMap((edit) => {
    const list = edit.op === 'add' && draft.find(edit.path)
    if (list) for (const [key, item] of edit.items) ids.set(key, idOf(item, list.scope))
    return targetsOf(edit).map((path) => {
      for (const [i, item] of (path.some(isHiddenStep) ? draft.trace(path) : []).entries()) {
        const step = path[i]
        if (Array.isArray(step) && item instanceof Cell && item.parent)
          ids.set(step[0], idOf(item.value, item.parent.scope))
      }
      return readable(path, ids)
    })
  })
}

/**
 * What a change edits, or would have edited. Comparing states, as for `validate`, would miss a
 * rejected change and an edit of a removed item. A malformed change has no paths.
 * @type {(attempt: Attempt, isDocument: boolean) => string[][]}
 */
const pathsOf = ({ change: { edits, changes }, state }, isDocument) => {
  const find = () =>
    edits
      ? pathsOfEdits(edits, state)
      : Object.keys(changes).flatMap((name) => changedPaths(changes[name], name.split('.')))
  /** @type {string[][]} */
  let all
  try {
    // A page can send edits whose items take very long to find.
    all = withBudget({ change: 0, document: 0 }, find)
  } catch {
    return []
  }
  const paths = isDocument ? all.flatMap(([root, ...path]) => (root === 'doc' ? [path] : [])) : all
  return [...new Map(paths.map((path) => [JSON.stringify(path), path])).values()]
}

/**
 * Wraps a room's methods. `takeAttempt` ends a perform, and returns its change if it had one.
 * @param {Record<string, Callback>} methods
 */
const watchChanges = (methods) => {
  /** @type {Attempt | undefined} */
  let attempt
  /** @type {(method: Callback, name: string) => Callback} */
  const watch = (method, name) =>
    /** @this {Judge} */
    function (...args) {
      const state = provisionalOf(this)
      attempt = name === 'dispatch' && isChange(args[0]) ? { change: args[0], state } : undefined
      const action = method.apply(this, args)
      // A document's method returns edits, and the judge may have corrected those of an undo.
      if (isChange(action) && action.edits) attempt = { change: action, state }
      return action
    }
  return {
    methods: map(methods, watch),
    takeAttempt() {
      const taken = attempt
      attempt = undefined
      return taken
    },
  }
}

/**
 * Returns the methods for a room's node, and its hook `judged`.
 * @param {string} room
 * @param {{ methods: Record<string, Callback>, isDocument: boolean }} app
 * @param {object} listeners
 * @param {((verdict: Verdict) => unknown) | undefined} listeners.onPerform
 * @param {Report} listeners.report
 * @param {() => { bug?: Error } | undefined} listeners.takeThrown See watchdog.js.
 */
export const watchVerdicts = (room, { methods, isDocument }, { onPerform, report, takeThrown }) => {
  const watched = onPerform && watchChanges(methods)
  /** @type {OnJudged} */
  const judged = (method, claims, performId, error) => {
    const thrown = takeThrown()
    const isServersFault = thrown
      ? error?.code === 'MISSING_KEY'
      : BAD_RESULTS.includes(error?.code)
    const bug = thrown?.bug ?? (isServersFault ? error : undefined)
    if (!bug && !onPerform) return
    const details = { room, user: JSON.parse(claims || '{}').sub, method, performId }
    const attempt = watched?.takeAttempt()
    const edited = attempt && { paths: pathsOf(attempt, isDocument) }
    // The hooks must not run while the core is on the stack.
    queueMicrotask(async () => {
      if (bug) report(Object.assign(bug, details), room)
      try {
        await onPerform?.({ ...details, ...edited, error: bug ?? error })
      } catch (/** @type {any} */ cause) {
        const failed = fail('HOOK_FAILED', `\`onPerform\` failed: ${cause?.message ?? cause}`)
        report(Object.assign(failed, details, { cause }), room)
      }
    })
  }
  return { methods: watched?.methods ?? methods, judged }
}
