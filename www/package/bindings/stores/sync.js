// Sharing by changes: the options `sync` and `local`, and the actions that carry patches.
import { fail } from '../../common/errors.js'
import { applyPatch, changedPaths, checkPatch, diff } from './patch.js'
import { RESERVED, pathOf, scopeAt } from './scope.js'
import { getIn, isPlain, setIn } from './values.js'

/** @import { Patch } from './patch.js' */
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
 */

export const CHANGE = '@@conflux/change'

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
 * All shared parts of a state.
 * @param {string[]} keys The keys that are shared by actions.
 * @param {unknown} [sync]
 * @param {unknown} [local] Patterns, or an object with the default value for each.
 * @returns {Part[]}
 */
export const partsOf = (keys, sync = [], local = []) => {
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
  return [
    ...keys.map((key) => ({ name: key, path: [key], scope: scopeAt([key]), isSynced: false })),
    ...paths.map((path) => ({
      name: path.join('.'),
      path,
      scope: scopeAt(path, patterns),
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
 * @type {(parts: Part[], state: any, values: Record<string, any>) => any}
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
 * @type {(change: Change, from: unknown, to: unknown, guard?: () => boolean) => [Scope, Patch][]}
 */
const patchesBetween = ({ changes }, from, to, guard) =>
  Object.keys(changes).flatMap((name) => {
    const path = name.split('.')
    const patch = diff(getIn(from, path), getIn(to, path), scopeAt(path), guard)
    return patch ? [[scopeAt(path), patch]] : []
  })

/**
 * What a change has really changed, whatever the page claims.
 * @type {(change: Change, before: unknown, after: unknown) => string[][]}
 */
export const pathsBetween = (change, before, after) =>
  patchesBetween(change, before, after).flatMap(([scope, patch]) =>
    changedPaths(patch, pathOf(scope)),
  )

/**
 * `invert` for `createUndo`. The inverse is rejected if somebody else has changed one of the values
 * since.
 * @type {(action: any, before: Record<string, any>) => ['dispatch', [Change]] | null}
 */
export const invertSync = (action, before) => {
  if (action?.type !== CHANGE || action.isLoad) return null
  const patches = patchesBetween(action, applyChange(before, action, []), before, () => true)
  const changes = Object.fromEntries(
    patches.map(([scope, patch]) => [pathOf(scope).join('.'), patch]),
  )
  return patches.length > 0
    ? ['dispatch', [{ type: CHANGE, label: '@@conflux/undo', changes }]]
    : null
}
