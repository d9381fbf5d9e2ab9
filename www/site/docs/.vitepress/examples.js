// Finds the code blocks that can run in the playground, and links them to it.
import { parse } from 'acorn'
import { toFragment } from '../../playground/fragment.js'

/**
 * Every node of a syntax tree.
 * @param {any} node
 * @returns {any[]}
 */
const walk = (node) =>
  node && typeof node === 'object'
    ? [...(node.type ? [node] : []), ...Object.values(node).flatMap(walk)]
    : []

/**
 * Extracts the `methods` and `reduce` of a call to `conflux()`. Returns `undefined` if the code has
 * none, or if they use its other declarations.
 * @param {string} code
 */
export const programOf = (code) => {
  let tree
  try {
    tree = /** @type {any} */ (
      parse(code, { ecmaVersion: 'latest', sourceType: 'module', locations: true })
    )
  } catch {
    // Docs also show fragments, and JSX.
    return undefined
  }
  const options =
    walk(tree).find(({ callee }) => callee?.name === 'conflux')?.arguments[0]?.properties ?? []
  const [methods, reduce] = ['methods', 'reduce'].map((name) =>
    options.find((/** @type {any} */ it) => it.key?.name === name && !it.shorthand),
  )
  if (!methods || !reduce) return undefined
  const bindings = tree.body.flatMap(
    (/** @type {any} */ it) => it.specifiers ?? (it.declaration ?? it).declarations ?? [it],
  )
  const declared = bindings.map((/** @type {any} */ { local, id }) => (local ?? id)?.name)
  if (walk([methods.value, reduce.value]).some(({ name }) => name && declared.includes(name)))
    return undefined
  const textOf = (/** @type {any} */ { value, loc }) =>
    code.slice(value.start, value.end).replaceAll(`\n${' '.repeat(loc.start.column)}`, '\n')
  return `export const methods = ${textOf(methods)}\n\nexport ${reduce.method ? 'function reduce' : 'const reduce = '}${textOf(reduce)}\n`
}

/**
 * A markdown-it plugin.
 * @param {import('vitepress').MarkdownRenderer} markdown
 */
export const playgroundLinks = (markdown) => {
  const fence = markdown.renderer.rules.fence
  markdown.renderer.rules.fence = (tokens, index, options, env, self) => {
    const program = /^jsx?\b/.test(tokens[index].info) && programOf(tokens[index].content)
    const html = fence?.(tokens, index, options, env, self) ?? ''
    if (!program) return html
    const root = '../'.repeat(env.relativePath.split('/').length)
    // With a target, the docs' router leaves the link to the browser.
    return `${html}<p class="playground"><a href="${root}playground/${toFragment(program)}" target="_self">Open in the playground</a></p>`
  }
}
