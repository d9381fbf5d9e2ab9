// The shared parts of a state, from the options `sync`, `local` and `merge`.
import { invalid } from '../../common/options.js'
import { ANY, DEEP, STORED_DEEP, hasMisplacedDeep, parsePath, spellPath } from './paths.js'
import { RESERVED, patternOf, patternsOf, scopeAt } from './scope.js'
import { getIn, isPlain, setIn } from './values.js'

/** @import { Step } from './paths.js' */
/** @import { Kind, Rules, Scope } from './scope.js' */
/**
 * @typedef {{ name: string, path: string[], scope: Scope, isSynced: boolean }} Part A shared key,
 *   or a path of `sync`.
 */

/** @param {Step[]} path */
const nameOf = (path) => spellPath(path).join('.')

/** @type {(option: string, names: unknown) => Step[][]} */
const parsePaths = (option, names) => {
  if (!Array.isArray(names))
    throw invalid(`\`${option}\` must be an array of paths, such as ['notes.items']`)
  return names.map((name) => {
    const path = parsePath(typeof name === 'string' ? name : '')
    if (path.some((key) => key === '' || RESERVED.includes(`${key}`)))
      throw invalid(`\`${option}\` has ${JSON.stringify(name)}, which is not a path`)
    if (hasMisplacedDeep(path))
      throw invalid(`\`${option}\` has \`${name}\`: use \`**\` once, as in \`items.**.text\``)
    return path
  })
}

/** @param {unknown} local The option: paths, or an object with the default value for each. */
const localPaths = (local) => parsePaths('local', isPlain(local) ? Object.keys(local) : local)

/** @param {unknown} local */
export const localPatterns = (local) =>
  localPaths(local).map((path) => {
    if (path.at(-1) === ANY)
      throw invalid(`\`local\` has \`${nameOf(path)}\`, which is not a property`)
    return patternOf(path, getIn(local, [nameOf(path)]))
  })

/** @type {(path: Step[], prefix: string[]) => boolean} */
const startsWith = (path, prefix) =>
  prefix.every((key, i) => key === path[i] || path[i] === ANY || path.lastIndexOf(DEEP, i) >= 0)

/** @type {Kind[]} */
export const KINDS = ['keyed', 'positional', 'whole', 'counter', 'text', 'date', 'map', 'set']

/** @param {unknown} rule */
const isRule = (rule) => {
  if (isPlain(rule)) return KINDS.includes(rule.kind) && Object.keys(rule).length === 1
  return rule === false || (typeof rule === 'string' && rule !== '')
}

/**
 * The rules of the option `merge`, as they are stored. A store without that option and without
 * `sync` paths has none, and so its state has no bookkeeping for them.
 * @type {(merge: unknown, sync?: readonly string[]) => Rules | undefined}
 */
export const rulesOf = (merge, sync) => {
  if (merge === undefined) return sync?.length ? {} : undefined
  if (merge === true) return {}
  if (merge === false)
    throw invalid('`merge` cannot be false: remove it, and increase `version` if you use `sync`')
  if (isPlain(merge) && Object.values(merge).every(isRule))
    return Object.fromEntries(
      parsePaths('merge', Object.keys(merge)).map((path) => [
        spellPath(path, STORED_DEEP).join('.'),
        merge[nameOf(path)],
      ]),
    )
  throw invalid(
    `\`merge\` must be an object with a rule for each path, and is ${JSON.stringify(merge)}. A rule is the name of an id, \`false\`, or \`{ kind }\` with one of ${KINDS.join(', ')}`,
  )
}

/**
 * All shared parts of a state.
 * @param {string[]} keys The keys that are shared by actions.
 * @param {unknown} [sync]
 * @param {unknown} [local]
 * @param {Rules} [rules]
 * @returns {Part[]}
 */
export const partsOf = (keys, sync = [], local = [], rules = {}) => {
  const paths = parsePaths('sync', sync).map((path) => {
    if (path.every((key) => typeof key === 'string')) return path
    throw invalid(`\`sync\` has \`${nameOf(path)}\`: only \`local\` accepts a \`*\``)
  })
  const patterns = localPatterns(local)
  for (const path of paths) {
    const outer = [...keys.map((key) => [key]), ...paths].find(
      (other) => other !== path && startsWith(path, other),
    )
    if (outer)
      throw invalid(`\`sync\` has \`${nameOf(path)}\`, but \`${nameOf(outer)}\` is already shared`)
  }
  for (const path of localPaths(local)) {
    /** @param {string[]} synced */
    const isInside = (synced) =>
      (path.length > synced.length || path.includes(DEEP)) && startsWith(path, synced)
    if (!paths.some(isInside))
      throw invalid(
        `\`local\` has \`${nameOf(path)}\`, which is not a property inside a path of \`sync\``,
      )
  }
  for (const path of Object.keys(rules).map((name) => parsePath(name, STORED_DEEP))) {
    if (!paths.some((synced) => startsWith(path, synced)))
      throw invalid(`\`merge\` has \`${nameOf(path)}\`, which is not inside a path of \`sync\``)
  }
  return [
    ...keys.map((key) => ({ name: key, path: [key], scope: scopeAt([key]), isSynced: false })),
    ...paths.map((path) => ({
      name: path.join('.'),
      path,
      scope: scopeAt(path, patterns, patternsOf(rules, STORED_DEEP)),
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
 * Writes `values` into a state, each at the path of its part. Parts that `values` lacks stay
 * unchanged.
 * @type {(parts: Pick<Part, 'name' | 'path'>[], state: any, values: Record<string, any>) => any}
 */
export const writeParts = (parts, state, values) =>
  parts.reduce(
    (state, { name, path }) => (name in values ? setIn(state, path, values[name]) : state),
    state,
  )
