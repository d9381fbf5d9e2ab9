// Sharing by changes: the options `sync`, `local` and `merge`, and the actions that carry patches.
import { fail } from '../../common/errors.js'
import { applyPatch, changedPaths, checkPatch, diff } from './patch.js'
import { RESERVED, pathOf, patternsOf, scopeAt } from './scope.js'
import { getIn, isPlain, setIn } from './values.js'

/** @import { Observer, Patch } from './patch.js' */
/** @import { Scope } from './scope.js' */
/**
 * @typedef {{ name: string, path: string[], scope: Scope, isSynced: boolean }} Part A shared key,
 *   or a path of `sync`.
 */
/**
 * @typedef {object} Change
 * @property {string} type Always `CHANGE`.
 * @property {string} label The name of the page's action.
 * @property {Record<string, Patch>} changes By the path in `sync`.
 * @property {boolean} [isLoad] Gives paths their first value. It does nothing to a path that has
 *   one.
 * @property {boolean} [isEarly] The page had not seen the shared state yet, so the change must fit
 *   it exactly.
 * @property {import('./patch-fit.js').RecordChange[]} [records] For the judge, which removes them.
 * @property {Dropped[]} [dropped] Added by the judge.
 */
/**
 * @typedef {{ path: string[], value?: unknown, string?: import('./merge/identity.js').Path }} Dropped
 *   A part of a change that no longer fits. `string` is set if it is a range of that string.
 */
/**
 * @typedef {'early' | 'cached' | 'live'} Freshness What a page showed when it made a change: its
 *   own values, the browser's copy of the shared state, or a state that it has caught up with.
 */

export const CHANGE = '@@conflux/change'
/** The label of a change that reverts another. */
export const UNDO = '@@conflux/undo'

/** @param {string} problem */
const invalid = (problem) => fail('INVALID_OPTIONS', `Invalid options: ${problem}`)

/** @type {(option: string, names: unknown) => string[][]} */
const parsePaths = (option, names) => {
  if (!Array.isArray(names))
    throw invalid(`\`${option}\` must be an array of paths, such as ['notes.items']`)
  return names.map((name) => {
    const path = typeof name === 'string' ? name.split('.') : ['']
    if (path.some((key) => key === '' || RESERVED.includes(key)))
      throw invalid(`\`${option}\` has ${JSON.stringify(name)}, which is not a path`)
    return path
  })
}

/** @type {(path: string[], prefix: string[]) => boolean} */
const startsWith = (path, prefix) => prefix.every((key, i) => key === path[i] || path[i] === '*')

/**
 * The rules of the option `merge`, or `undefined` if it is off.
 * @type {(merge: unknown) => Record<string, string | false> | undefined}
 */
export const rulesOf = (merge = false) => {
  if (typeof merge === 'boolean') return merge ? {} : undefined
  const isRules =
    isPlain(merge) &&
    Object.values(merge).every((rule) => rule === false || (rule && typeof rule === 'string'))
  if (isRules) return merge
  throw invalid(
    `\`merge\` must be true, or an object with the name of an id or \`false\` for each path, and is ${JSON.stringify(merge)}`,
  )
}

/**
 * All shared parts of a state.
 * @param {string[]} keys The keys that are shared by actions.
 * @param {unknown} [sync]
 * @param {unknown} [local] Patterns, or an object with the default value for each.
 * @param {Record<string, string | false>} [rules]
 * @returns {Part[]}
 */
export const partsOf = (keys, sync = [], local = [], rules = {}) => {
  const paths = parsePaths('sync', sync)
  const patterns = parsePaths('local', isPlain(local) ? Object.keys(local) : local).map((path) => ({
    path,
    value: getIn(local, [path.join('.')]),
  }))
  for (const path of paths) {
    const name = path.join('.')
    if (path.includes('*'))
      throw invalid(`\`sync\` has \`${name}\`: only \`local\` accepts a \`*\``)
    const outer = [...keys.map((key) => [key]), ...paths].find(
      (other) => other !== path && startsWith(path, other),
    )
    if (outer)
      throw invalid(`\`sync\` has \`${name}\`, but \`${outer.join('.')}\` is already shared`)
  }
  for (const { path } of patterns) {
    const isInside = paths.some((synced) => path.length > synced.length && startsWith(path, synced))
    if (!isInside || path.at(-1) === '*')
      throw invalid(
        `\`local\` has \`${path.join('.')}\`, which is not a property inside a path of \`sync\``,
      )
  }
  for (const path of parsePaths('merge', Object.keys(rules))) {
    if (!paths.some((synced) => startsWith(path, synced)))
      throw invalid(`\`merge\` has \`${path.join('.')}\`, which is not inside a path of \`sync\``)
  }
  return [
    ...keys.map((key) => ({ name: key, path: [key], scope: scopeAt([key]), isSynced: false })),
    ...paths.map((path) => ({
      name: path.join('.'),
      path,
      scope: scopeAt(path, patterns, patternsOf(rules)),
      isSynced: true,
    })),
  ]
}

/**
 * The values of a state's parts, by name.
 * @type {(parts: Part[], state: unknown) => Record<string, any>}
 */
export const readParts = (parts, state) =>
  Object.fromEntries(
    parts.map(({ name, path, isSynced }) => [
      name,
      isSynced ? getIn(state, path) : /** @type {any} */ (state)[name],
    ]),
  )

/**
 * Puts those of the parts into a state that `values` has.
 * @type {(parts: Pick<Part, 'name' | 'path'>[], state: any, values: Record<string, any>) => any}
 */
export const writeParts = (parts, state, values) =>
  parts.reduce(
    (state, { name, path }) => (name in values ? setIn(state, path, values[name]) : state),
    state,
  )

/**
 * The node's reducer for a change. It needs no options, so the changes of every version of an app
 * can be replayed.
 * @param {Record<string, any>} state
 * @param {Change} change
 * @param {string[]} unwritten
 */
export const applyChange = (state, { changes, isLoad, isEarly }, unwritten) =>
  Object.entries(changes).reduce((state, [name, patch]) => {
    const path = name.split('.')
    if (isLoad) return unwritten.includes(name) ? setIn(state, path, patch.value) : state
    if (unwritten.includes(name))
      throw fail(
        'REDUCER_FAILED',
        `\`${name}\` cannot be changed, because its first value was not accepted`,
      )
    return setIn(state, path, applyPatch(getIn(state, path), patch, scopeAt(path), isEarly))
  }, state)

/**
 * A change as a judge may commit it. Throws if it reaches outside `sync`.
 * @type {(action: any, parts: Part[]) => Change}
 */
export const checkChange = ({ label, changes, isLoad, isEarly }, parts) => {
  if (!isPlain(changes) || typeof label !== 'string')
    throw fail('REJECTED', 'a change needs a `label` and `changes`')
  for (const [name, patch] of Object.entries(changes)) {
    const part = parts.find((part) => part.isSynced && part.name === name)
    if (!part) throw fail('REJECTED', `\`${name}\` is not in \`sync\``)
    checkPatch(patch, part.scope)
  }
  return {
    type: CHANGE,
    label,
    changes,
    ...(isLoad && { isLoad: true }),
    ...(isEarly && { isEarly: true }),
  }
}

/**
 * The patches between two states of a node.
 * @type {(names: string[], from: unknown, to: unknown, observer?: Observer) => [Scope, Patch][]}
 */
const patchesBetween = (names, from, to, observer) =>
  names.flatMap((name) => {
    const path = name.split('.')
    const patch = diff(getIn(from, path), getIn(to, path), scopeAt(path), observer)
    return patch ? [[scopeAt(path), patch]] : []
  })

/**
 * What a change to these paths has really changed, whatever the page claims.
 * @type {(names: string[], before: unknown, after: unknown) => string[][]}
 */
export const pathsBetween = (names, before, after) =>
  patchesBetween(names, before, after).flatMap(([scope, patch]) =>
    changedPaths(patch, pathOf(scope)),
  )

/**
 * The change that reverts one. It is rejected if somebody else has changed one of the values since.
 * @type {(change: Change, before: Record<string, any>) => Change | undefined}
 */
export const invertChange = (change, before) => {
  const after = applyChange(before, change, [])
  const patches = patchesBetween(Object.keys(change.changes), after, before, { guards: () => true })
  const changes = Object.fromEntries(
    patches.map(([scope, patch]) => [pathOf(scope).join('.'), patch]),
  )
  return patches.length > 0 ? { type: CHANGE, label: UNDO, changes } : undefined
}
