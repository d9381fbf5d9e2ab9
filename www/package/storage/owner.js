// Whose a cluster is. Two applications of one site may use the same name for their clusters, such
// as one from the docs on a port of localhost. Each would destroy the other's state, so the
// registry has a mark of the application.
import { isCollection } from '../common/is-collection.js'

/**
 * What is known of an application: the names of its methods, the version of its state, and what its
 * first state looks like: the kind of the state, and of each of its parts. Older releases neither
 * write nor read `fields`.
 * @typedef {{
 *   methods: string[],
 *   version: number,
 *   kind: string,
 *   parts: Record<string, string>,
 *   fields?: Fields,
 * }} App
 */

/** What to do about a changed initial state. */
export const MIGRATE_OR_START_OVER =
  'raise `version` and add `migrate`, or during development click "Start over" in the devtools'

/** @param {unknown} value */
const kindOf = (value) =>
  Array.isArray(value)
    ? 'a list'
    : value === null
      ? 'nothing'
      : `a${typeof value === 'object' ? 'n' : ''} ${typeof value}`

/**
 * @typedef {{ [name: string]: Fields } | null} Fields An object's field names at all depths; `null`
 *   for other values.
 */

/**
 * Skips keys with digits: those are usually ids or dates, which may differ on every visit. A
 * collection's fields depend on its size.
 * @type {(value: any) => Fields}
 */
const fieldsOf = (value) =>
  kindOf(value) === 'an object' && !isCollection(value)
    ? Object.fromEntries(
        Object.keys(value)
          .filter((name) => !/\d/.test(name))
          .map((name) => [name, fieldsOf(value[name])]),
      )
    : null

/** @type {(mine?: Fields, theirs?: Fields) => unknown} */
const addsField = (mine, theirs) =>
  mine &&
  theirs &&
  Object.keys(mine).some((name) => !(name in theirs) || addsField(mine[name], theirs[name]))

/**
 * Whether a loaded state lacks a field of the initial state.
 * @type {(first: any, state: any) => boolean}
 */
export const lacksField = (first, state) =>
  kindOf(state) === 'an object' &&
  Object.keys(fieldsOf(first) ?? {}).some(
    (name) => name !== '@@conflux' && (!(name in state) || lacksField(first[name], state[name])),
  )

/**
 * @param {string[]} methods
 * @param {number} version
 * @param {unknown} first The first state, as JSON has it.
 * @returns {App}
 */
export const appOf = (methods, version, first) => {
  const kind = kindOf(first)
  const parts = kind === 'an object' ? Object.entries(/** @type {object} */ (first)) : []
  return {
    methods,
    version,
    kind,
    parts: Object.fromEntries(parts.map(([name, value]) => [name, kindOf(value)])),
    fields: fieldsOf(first),
  }
}

/**
 * @param {string[]} some
 * @param {string[]} others
 */
const share = (some, others) =>
  some.length === 0 || others.length === 0 || some.some((one) => others.includes(one))

/** @param {App} app */
const begins = ({ kind, parts }) =>
  kind === 'an object' ? `an object with ${Object.keys(parts).join(', ')}` : kind

/**
 * Compares this application with the one whose mark is stored.
 * - `foreign`: its reducer would fail on the state that is there, or destroy it.
 * - `changed`: the state has got another shape, and nobody has said so.
 * - `doubtful`: no method has the same name.
 * @param {App} mine
 * @param {App | undefined} theirs
 * @returns {'same' | 'foreign' | 'changed' | 'doubtful'}
 */
export const compare = (mine, theirs) => {
  // Another version may have another state: `migrate` is for that.
  if (!theirs || mine.version !== theirs.version) return 'same'
  const [names, others] = [mine, theirs].map(({ parts }) => Object.keys(parts))
  /** @param {string} kind */
  const isEither = (kind) => mine.kind === kind || theirs.kind === kind
  if ((mine.kind !== theirs.kind && !isEither('nothing')) || !share(names, others)) return 'foreign'
  if (!share(mine.methods, theirs.methods)) return 'doubtful'
  if (addsField(mine.fields, theirs.fields)) return 'changed'
  /** @param {string} name */
  const differs = (name) =>
    mine.parts[name] !== theirs.parts[name] &&
    ![mine.parts[name], theirs.parts[name]].includes('nothing')
  return mine.kind === theirs.kind && [...names, ...others].some(differs) ? 'changed' : 'same'
}

/**
 * @param {string} cluster
 * @param {App} mine
 * @param {App} theirs
 */
export const explain = (cluster, mine, theirs) =>
  `\`${cluster}\` in this browser belongs to another application: its initial state was ${begins(theirs)}, and this application's is ${begins(mine)}. ` +
  'Its data is unchanged. Give this application a name of its own; or, if it is the same one with a new kind of state, ' +
  MIGRATE_OR_START_OVER
