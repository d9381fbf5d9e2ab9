// Finds the likely mistakes in a document's options and values. They are logged as warnings.
import { isCollection } from '../../common/is-collection.js'
import { describe } from '../../common/options.js'
import { knownOptions } from '../data/document-options.js'
import { KINDS } from '../data/parts.js'
import { enter, enterItem, kindOf, pathOf } from '../data/scope.js'
import { MAX_DEPTH, isContainer, isPlain, own } from '../data/values.js'

/** @import { Kind, Scope } from '../data/scope.js' */
/** @import { Slices } from '../data/values.js' */

/**
 * How many characters must be added, removed, replaced or swapped to turn one word into another.
 * @type {(a: string, b: string) => number}
 */
const distance = (a, b) => {
  const rows = [Array.from({ length: b.length + 1 }, (_, j) => j)]
  for (let i = 1; i <= a.length; i++) {
    const [above, row] = [rows[i - 1], (rows[i] = [i])]
    for (let j = 1; j <= b.length; j++) {
      const replaced = above[j - 1] + Number(a[i - 1] !== b[j - 1])
      const isSwap = i > 1 && a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1]
      row[j] = Math.min(above[j] + 1, row[j - 1] + 1, isSwap ? rows[i - 2][j - 2] + 1 : replaced)
    }
  }
  return rows[a.length][b.length]
}

/**
 * The name that is most similar to `word`, ignoring case, if its distance is at most `most`.
 * @type {(word: string, names: string[], most: number) => string | undefined}
 */
const closest = (word, names, most) =>
  names
    .map((name) => ({ name, away: distance(word.toLowerCase(), name.toLowerCase()) }))
    .filter(({ away }) => away <= most)
    .sort((a, b) => a.away - b.away)[0]?.name

/** @type {(name: string, value: unknown) => string[]} */
const checkOption = (name, value) => {
  if (value === undefined) return []
  if (['validate', 'migrate'].includes(name) && typeof value !== 'function')
    return [`\`${name}\` must be a function, and is ${describe(value)}`]
  if (knownOptions().includes(name)) return []
  if (name === 'reduce')
    return ['a document ignores `reduce`: let each method return the keys that change']
  const meant = closest(name, knownOptions(), name.length / 2)
  const hint = meant ? `: did you mean \`${meant}\`?` : ''
  return [`a document has no option \`${name}\`, so it is ignored${hint}`]
}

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
 * Follows a path through `initial`, and corrects mistyped keys and a missing `*` for a list. A key
 * that is merely missing is not a mistake: it may have no default, or belong to an attached store.
 * @type {(steps: string[], value: any) => { steps: string[], value: unknown }}
 */
const follow = ([step, ...rest], value) => {
  if (step === undefined) return { steps: [], value }
  if (Array.isArray(value) && step !== '*' && !/^\d+$/.test(step)) {
    const item = value.find((it) => partsOf(it).includes(step))
    if (!item) return follow(['*', step, ...rest], value)
  }
  const keys = isPlain(value) && step !== '*' ? Object.keys(value) : []
  const key = keys.includes(step) ? step : (closest(step, keys, toleranceFor(step)) ?? step)
  const inner = follow(rest, step === '*' ? partsOf(value)[0] : own(value, key))
  return { steps: [key, ...inner.steps], value: inner.value }
}

/** @type {(name: string, initial: unknown) => { meant: string, value: unknown }} */
const resolvePath = (name, initial) => {
  const isKey = own(initial, name.split('.')[0]) !== undefined && !/\.[^.]*\[/.test(name)
  const dotted = isKey ? name : name.replace(/\[(\*?|\d+)\]/g, (_, index) => `.${index || '*'}`)
  const { steps, value } = follow(dotted.split('.'), initial)
  return { meant: steps.join('.'), value }
}

/**
 * The kind that the app probably meant by a string rule, such as `{ kind: 'counter' }` for
 * `'counter'`. A string rule is read as the name of an id.
 * @type {(rule: string, value: unknown) => string | undefined}
 */
const kindMeant = (rule, value) => {
  const records = Array.isArray(value) ? value : [value]
  if (records.some((record) => own(record, rule) !== undefined)) return undefined
  const kind = closest(rule, KINDS, value === undefined || isContainer(value) ? 0 : 2)
  // In a list, `date`, `map` or `text` may really be the name of the items' id.
  const mayBeList = value === undefined || Array.isArray(value)
  return mayBeList && ['date', 'map', 'text'].includes(kind ?? '') ? undefined : kind
}

/**
 * The warnings about the options of a document. A page and its server both log them.
 * @param {Slices} options
 */
export const optionWarnings = (options) => {
  const { initial, merge, local, methodsOnly } = options
  const warnings = Object.entries(options).flatMap(([name, value]) => checkOption(name, value))
  if (options.firstView && options.channel?.token)
    warnings.push(
      '`firstView` is ignored beside `channel.token`: send a login with `channel.headers`',
    )
  for (const [option, paths] of Object.entries({ merge, local, methodsOnly })) {
    for (const name of Array.isArray(paths) ? paths : Object.keys(isPlain(paths) ? paths : {})) {
      const { meant, value } = resolvePath(`${name}`, initial)
      const version = option === 'merge' ? ' Correcting it needs a higher `version`' : ''
      if (meant !== name)
        warnings.push(
          `\`${option}\` has \`${name}\`, which matches nothing in \`initial\`: did you mean \`${meant}\`?${version}`,
        )
      const rule = option === 'merge' && paths[name]
      const kind = typeof rule === 'string' && meant === name && kindMeant(rule, value)
      if (kind)
        warnings.push(
          `\`merge\` gives \`${name}\` the rule '${rule}', which is read as the name of an id: did you mean \`{ kind: '${kind}' }\`?${version}`,
        )
    }
  }
  return warnings
}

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

/**
 * Returns a function that warns of values that their rules cannot merge. It visits each object
 * once.
 * @param {(message: string, topic: string) => void} warn
 */
export const valueChecker = (warn) => {
  const seen = new WeakSet()
  /** @type {(json: any, scope: Scope) => void} */
  const check = (json, scope) => {
    const kind = kindOf(scope)
    const isWhole = kind === 'whole' || scope.rule === false
    if (json === undefined || json === null || isWhole || seen.has(json)) return
    const [expected, fits] = (kind && EXPECTED[kind]) ?? []
    if (fits && !fits(json))
      return warn(
        `\`${pathOf(scope).join('.')}\` has the kind '${kind}', so it must be ${expected}, and is ${describe(json)}`,
        `${kind} ${scope.key}`,
      )
    if (!isContainer(json) || scope.depth > MAX_DEPTH) return
    seen.add(json)
    if (isCollection(json))
      return warn(
        `\`${pathOf(scope).join('.')}\` is a collection, which concurrent edits corrupt in a document: use a list or an object`,
        'collection',
      )
    if (Array.isArray(json)) json.forEach((item, i) => check(item, enterItem(scope, item, i)))
    else for (const [key, part] of Object.entries(json)) check(part, enter(scope, key))
  }
  return check
}
