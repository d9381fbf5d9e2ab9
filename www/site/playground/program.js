// Turns the editor's text into a script for a worker. It only parses the text, and never runs it.
import { parse } from 'acorn'

/** @typedef {{ message: string, line?: number }} Problem */
/**
 * @typedef {{ name: string, value: string }} Parameter `value` is what its field starts
 *   with.
 */
/** @typedef {{ script: string, lines: number, parameters: Map<string, Parameter[]> }} Program */

/** @type {Record<string, string>} */
const SAMPLES = {
  methods: ', such as: const methods = { add: (item) => ({ item }) }',
  reduce: ', such as: const reduce = (list = [], action) => list',
  buttons: ", such as: const buttons = { clear: () => board.set('items', []) }",
}

/** @type {(message: string, line?: number) => Error & Problem} */
const problem = (message, line) => Object.assign(new Error(message), { line })

/**
 * @param {string} source
 * @param {'module' | 'script'} sourceType
 * @returns {any[]}
 */
const statementsOf = (source, sourceType) => {
  try {
    return parse(source, {
      ecmaVersion: 'latest',
      sourceType,
      locations: true,
      allowHashBang: false,
    }).body
  } catch (/** @type {any} */ error) {
    throw problem(error.message.replace(/ \(\d+:\d+\)$/, ''), error.loc?.line)
  }
}

/**
 * @param {any} parameter
 * @returns {Parameter}
 */
const parameterOf = ({ name, left, right }) => {
  const literal = right?.type === 'Literal' ? String(right.value) : ''
  // Without a default, the name is the sample: an empty field would pass `undefined`.
  return { name: name ?? left?.name ?? 'JSON', value: name ?? literal }
}

/**
 * Throws a {@link Problem} if the text is not a program. Line numbers are the same in the script.
 * @param {string} source
 * @returns {Program}
 */
export const compile = (source) => {
  let body = source
  /** @type {Map<string, any>} */
  const declared = new Map()
  for (const statement of statementsOf(source, 'module')) {
    const { type, start, loc } = statement
    if (type === 'ExportNamedDeclaration' && statement.declaration)
      body = `${body.slice(0, start)}      ${body.slice(start + 'export'.length)}`
    else if (type === 'ImportDeclaration')
      throw problem('The playground cannot import modules.', loc.start.line)
    else if (type.startsWith('Export'))
      throw problem('Write `export const methods` and `export function reduce`.', loc.start.line)
    const declaration = statement.declaration ?? statement
    for (const { id, init } of declaration.declarations ?? [declaration])
      declared.set(id?.name, init)
  }
  // Scripts have a different grammar: `<!--` starts a comment, and `import.meta` and a top-level
  // `await` are errors.
  statementsOf(body, 'script')
  const isDocument =
    !(declared.has('methods') && declared.has('reduce')) &&
    (declared.has('buttons') || /\bcreateShared\s*\(/.test(source))
  const names = isDocument ? ['buttons'] : ['methods', 'reduce']
  const missing = names.find((name) => !declared.has(name))
  if (missing) throw problem(`The program must declare \`${missing}\`${SAMPLES[missing]}`)
  /** @type {any[]} */
  const methods = declared.get(names[0])?.properties ?? []
  return {
    script: `self.program = () => { 'use strict'; ${body}\n; return { ${names} } };\n`,
    lines: source.split('\n').length,
    parameters: new Map(
      methods
        .filter(({ value }) => value?.params)
        .map(({ key, value }) => [key.name ?? key.value, value.params.map(parameterOf)]),
    ),
  }
}
