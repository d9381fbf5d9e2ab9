// Finds the mistakes in a document's options. A page and its server both throw for them.
import { closest } from '../../common/closest.js'
import { checkFunction, invalid } from '../../common/options.js'
import { Converter } from '../data/converter.js'
import { FUNCTION_OPTIONS, knownOptions } from '../data/document-options.js'
import { documentParts } from '../data/document-parts.js'
import { checkRulePaths } from '../data/rule-paths.js'
import { checkMergeable } from './mergeable.js'

/** @import { Slices } from '../data/values.js' */

/** @type {(owner: string, options: Slices, known: string[]) => void} */
const checkSpelling = (owner, options, known) => {
  const odd = Object.keys(options).find((it) => options[it] !== undefined && !known.includes(it))
  if (odd === undefined) return
  if (odd === 'reduce')
    throw invalid('a document has no `reduce`: let each method return the keys that change')
  const meant = closest(odd, known, odd.length / 2)
  const hint = meant ? `did you mean \`${meant}\`?` : 'remove it'
  throw invalid(`${owner} has no option \`${odd}\`: ${hint}`)
}

/**
 * Returns the option `methodsOnly`. Throws for a key that would protect nothing: a mistyped one, or
 * a nested path such as `cards.votes`.
 * @type {(rules: Slices) => readonly string[]}
 */
export const methodsOnlyOf = ({ methodsOnly = [], initial = {} }) => {
  if (!Array.isArray(methodsOnly) || methodsOnly.some((key) => typeof key !== 'string'))
    throw invalid(
      `\`methodsOnly\` must be a list of top-level keys, such as ['votes'], and is ${JSON.stringify(methodsOnly)}`,
    )
  const odd = methodsOnly.find((key) => !Object.hasOwn(initial, key))
  if (odd === undefined) return methodsOnly
  const meant = closest(odd, Object.keys(initial), 2)
  const hint = meant ? `did you mean \`${meant}\`?` : 'list only top-level keys that have a default'
  throw invalid(`\`methodsOnly\` has \`${odd}\`, which \`initial\` lacks: ${hint}`)
}

/** @param {Slices} options */
const checkInitial = (options) => {
  const { parts } = documentParts(options)
  try {
    checkMergeable(new Converter(parts).toJson({ doc: options.initial }).doc, parts[0].scope)
  } catch (/** @type {any} */ error) {
    throw invalid(`in \`initial\`, ${error.message}`)
  }
}

/**
 * Throws `INVALID_OPTIONS`.
 * @param {Slices} options
 */
export const checkDocument = (options) => {
  checkSpelling('a document', options, knownOptions())
  checkSpelling('`undo`', Object(options.undo), ['pause', 'limit'])
  for (const name of FUNCTION_OPTIONS)
    if (options[name] !== undefined) checkFunction(name, options[name])
  if (options.firstView && options.channel?.token)
    throw invalid('`firstView` cannot use `channel.token`: send a login with `channel.headers`')
  methodsOnlyOf(options)
  checkInitial(options)
  checkRulePaths(options, options.initial, true)
}
