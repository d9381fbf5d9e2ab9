// Compares the paths of `merge` and `local` with the initial state. A rule that matches nothing
// would share a private value, or lose an edit.
import { closest } from '../../common/closest.js'
import { invalid, isMissing } from '../../common/options.js'
import { KINDS } from './parts.js'
import { isContainer, isPlain, own } from './values.js'

/** @type {(value: unknown) => unknown[]} */
const partsOf = (value) => {
  if (value instanceof Map || value instanceof Set) return [...value.values()]
  return isContainer(value) ? Object.values(Object(value)) : []
}

/**
 * How many differences a mistyped key may have. Short and numbered keys are often similar.
 * @param {string} key
 */
const toleranceFor = (key) => (key.length > 3 && !/\d/.test(key) ? 1 : 0)

/**
 * Follows a path through the initial state, and corrects mistyped keys and a missing `*` for a list.
 * A key that is merely missing is not a mistake: it may have no default, or belong to an attached
 * store.
 * @type {(steps: string[], value: any, readsItems: boolean) => { steps: string[], value: unknown }}
 */
const follow = ([step, ...rest], value, readsItems) => {
  if (step === undefined) return { steps: [], value }
  if (step === '**') return { steps: [step, ...rest], value: undefined }
  if (Array.isArray(value) && step !== '*' && !/^\d+$/.test(step)) {
    const item = value.find((it) => partsOf(it).includes(step))
    if (!item) return follow(['*', step, ...rest], value, readsItems)
  }
  const keys = isPlain(value) && step !== '*' ? Object.keys(value) : []
  const key = keys.includes(step) ? step : (closest(step, keys, toleranceFor(step)) ?? step)
  const item = step === '*' && readsItems ? partsOf(value)[0] : undefined
  const inner = follow(rest, item ?? own(value, key), readsItems)
  return { steps: [key, ...inner.steps], value: inner.value }
}

/**
 * The steps of a path, with `cards[].title` read as `cards.*.title`.
 * @type {(name: string, initial: unknown) => string[]}
 */
const stepsOf = (name, initial) => {
  const isKey = own(initial, name.split('.')[0]) !== undefined && !/\.[^.]*\[/.test(name)
  return (isKey ? name : name.replace(/\[(\*?|\d+)\]/g, (_, i) => `.${i || '*'}`)).split('.')
}

/**
 * The kind that the app probably meant by a string rule, such as `{ kind: 'counter' }` for
 * `'counter'`. A string rule is read as the name of an id.
 * @type {(rule: string, value: unknown) => string | undefined}
 */
const kindMeant = (rule, value) => {
  const records = Array.isArray(value) ? value : [value]
  if (records.some((record) => own(record, rule) !== undefined)) return undefined
  const kind = closest(rule, KINDS, isMissing(value) || isContainer(value) ? 0 : 2)
  // In a list, `date`, `map` or `text` may really be the name of the items' id.
  const mayBeList = isMissing(value) || Array.isArray(value)
  return mayBeList && ['date', 'map', 'text'].includes(kind ?? '') ? undefined : kind
}

/**
 * Throws `INVALID_OPTIONS` for a malformed rule.
 * @param {{ merge?: any, local?: any }} options
 * @param {unknown} initial
 * @param {boolean} readsItems False for a store. Its first items may come from the user's storage,
 *   and must not decide whether the app starts.
 */
export const checkRulePaths = ({ merge, local }, initial, readsItems) => {
  for (const [option, paths] of Object.entries({ merge, local })) {
    const version = option === 'merge' ? ' A corrected rule may need a higher `version`.' : ''
    for (const name of Array.isArray(paths) ? paths : Object.keys(isPlain(paths) ? paths : {})) {
      const { steps, value } = follow(stepsOf(name, initial), initial, readsItems)
      const meant = steps.join('.')
      if (meant !== name)
        throw invalid(
          `\`${option}\` has \`${name}\`, which matches nothing: did you mean \`${meant}\`?${version} If the path is right, add it to the initial state`,
        )
      const rule = option === 'merge' && paths[name]
      const kind = typeof rule === 'string' && kindMeant(rule, value)
      if (kind)
        throw invalid(
          `\`merge\` gives \`${name}\` the rule '${rule}', which is read as the name of an id: did you mean \`{ kind: '${kind}' }\`?${version}`,
        )
    }
  }
}
