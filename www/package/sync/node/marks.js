// What a page tells the judge along with each perform: the rules that it expects the judge to
// enforce, and two facts about the caller.
//
// Like those of common/args.js, the marks are whitespace around the JSON of the arguments: one line
// before it for each name, with a hash of that name in blanks. So they are stored and resent with
// their perform, and neither a method nor a judge of an earlier release sees them.
import { invalid } from '../../common/options.js'

/** @import { Judge } from '../../api/context.js' */

/** `runEffects` records a result. Only tabs, which trust each other, may believe this. */
export const EFFECT = 'effect'
/** In a memory room: the caller's document does not declare the method. */
export const UNDECLARED = 'undeclared'
const VALIDATE = 'validate'

/** The blanks that stand for the digits of a hash, and a prime that needs ten such digits. */
const [DIGITS, PRIME] = [' \t\r', 59_029]

/** @param {string} name */
const markOf = (name) => {
  let hash = 0
  for (let i = 0; i < name.length; i++) hash = (hash * 257 + name.charCodeAt(i)) % PRIME
  return hash.toString(3).replace(/./g, (digit) => DIGITS[Number(digit)])
}

/** @type {(names: (string | false | undefined)[]) => string} */
export const toMarks = (names) =>
  names
    .filter(Boolean)
    .map((name) => `${markOf(`${name}`)}\n`)
    .join('')

/** @type {(node: Judge) => string[]} */
const marksOf = (node) =>
  (Reflect.get(node, Symbol.for('conflux.marks')) ?? '').split('\n').slice(0, -1)

/**
 * Whether the perform that is being judged has a mark.
 * @type {(node: Judge, name: string) => boolean}
 */
export const hasMark = (node, name) => marksOf(node).includes(markOf(name))

/** @typedef {{ validates: boolean, methodsOnly: readonly string[] }} Enforced */

/** @type {(rules: Enforced) => (string | false)[]} */
export const namesOf = ({ validates, methodsOnly }) => [
  validates && VALIDATE,
  ...methodsOnly.map((key) => `only ${key}`),
]

/**
 * The error for a perform whose page has a rule that this judge lacks.
 * @type {(node: Judge, rules: Enforced) => Error | undefined}
 */
export const missingRule = (node, rules) => {
  const marks = marksOf(node)
  if (marks.length === 0) return undefined
  const known = [EFFECT, UNDECLARED, ...namesOf(rules)].map((name) => name && markOf(name))
  const missing = marks.find((mark) => !known.includes(mark))
  if (missing === undefined) return undefined
  const judge = node.room ? 'the server' : 'the leading tab or process'
  const what =
    missing === markOf(VALIDATE)
      ? `\`validate\`, but ${judge} has none`
      : `more keys in \`methodsOnly\` than ${judge}, which has ${JSON.stringify(rules.methodsOnly)}`
  return invalid(`the page has ${what}: give both the same rules`)
}
