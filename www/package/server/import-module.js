// Lets Node.js run the app's server module. Hooks add only what the app's bundler has and Node.js
// lacks, so that the server and the page can share their files.
import { registerHooks, setSourceMapsSupport } from 'node:module'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { compileFunction } from 'node:vm'
import { transformSync } from 'oxc-transform'
import { resolveImport } from './resolve-import.js'

/** @import { LoadHookSync, ResolveHookSync } from 'node:module' */
/** @import { OnFile } from './resolve-import.js' */

const PLAIN = /\.[cm]?js$/
const COMPILED = /\.([cm]?ts|[jt]sx)$/
const IN_PACKAGE = /[/\\]node_modules[/\\]/

/** `import.meta.env` as Vite has it on a server. */
const ENV = `const MODE = process.env.NODE_ENV, PROD = MODE === 'production'
export default { ...process.env, MODE, PROD, DEV: !PROD, SSR: true }`

/** @type {(file: string, source: string, isModule: boolean) => string} */
const compile = (file, source, isModule) => {
  const { code, map, errors } = transformSync(file, source, {
    ...(isModule && { sourceType: 'module' }),
    sourcemap: true,
    decorator: { legacy: true, emitDecoratorMetadata: true },
    inject: { 'import.meta.env': [`data:text/javascript,${encodeURIComponent(ENV)}`, 'default'] },
  })
  const error = errors.find(({ severity }) => severity === 'Error')
  if (error) throw new SyntaxError(error.codeframe ?? `${error.message} in ${file}`)
  const encoded = Buffer.from(JSON.stringify({ ...map, sources: [pathToFileURL(file)] }))
  return `${code}\n//# sourceMappingURL=data:application/json;base64,${encoded.toString('base64')}`
}

/**
 * Node.js tests a file in this way only if its package has no `type`, but `npm init` writes one.
 * @param {string} code
 */
const isCommonJs = (code) => {
  try {
    return Boolean(compileFunction(code, ['exports', 'require', 'module']))
  } catch {
    return false
  }
}

/**
 * A bundler also exports each member of a JSON object.
 * @type {(file: string, json: string) => string}
 */
const jsonModule = (file, json) => {
  /** @type {unknown} */
  let value
  try {
    value = JSON.parse(json)
  } catch (/** @type {any} */ error) {
    throw new SyntaxError(`${file}: ${error.message}`, { cause: error })
  }
  const names = value instanceof Object && !Array.isArray(value) ? Object.keys(value) : []
  const members = names
    .filter((name) => name !== 'default')
    .map((name) => JSON.stringify(name))
    .map((name, i) => `const _${i} = value[${name}]; export { _${i} as ${name} }`)
  const head = `const value = JSON.parse(${JSON.stringify(json)}); export default value`
  return [head, ...members].join('\n')
}

/** @type {(onFile: OnFile) => ResolveHookSync} */
const resolveHook = (onFile) => (specifier, context, next) => {
  // In Next.js, this import only marks code that no page may load, so any module will do.
  if (specifier === 'server-only') return next('node:util', context)
  // Compiled decorators import their helpers, which the app does not depend on.
  if (specifier.startsWith('@oxc-project/runtime/'))
    return next(specifier, { ...context, parentURL: import.meta.url })
  try {
    return next(specifier, context)
  } catch (/** @type {any} */ error) {
    const file = resolveImport(specifier, context, error, onFile)
    return next(context.conditions.includes('import') ? pathToFileURL(file).href : file, context)
  }
}

/** @type {(onFile: OnFile) => LoadHookSync} */
const loadHook = (onFile) => (url, context, next) => {
  if (!url.startsWith('file:')) return next(url, context)
  const file = fileURLToPath(url)
  // `next` overwrites the context.
  const { format, conditions, importAttributes } = context
  const read = () => {
    const { source } = next(url, { ...context, format: 'module' })
    return typeof source === 'string' ? source : new TextDecoder().decode(source)
  }
  if (!IN_PACKAGE.test(file)) onFile(file)
  else if (PLAIN.test(file)) return next(url, context)

  const lacksAttribute = conditions.includes('import') && !importAttributes?.type
  if (file.endsWith('.json') && lacksAttribute)
    return { format: 'module', source: jsonModule(file, read()) }
  const isDeclaredModule = Boolean(format?.startsWith('module'))
  /** @param {string} code */
  const isModule = (code) => isDeclaredModule || !(/\.c[jt]s$/.test(file) || isCommonJs(code))
  if (COMPILED.test(file)) {
    const source = compile(file, read(), isDeclaredModule)
    return { format: isModule(source) ? 'module' : 'commonjs', source }
  }
  const text = PLAIN.test(file) ? read() : undefined
  if (text === undefined || !isModule(text)) return next(url, { ...context, format })
  const source = text.includes('import.meta.env') ? compile(file, text, true) : text
  return { format: 'module', source }
}

/**
 * @param {string} file
 * @param {OnFile} [onFile] Gets each of the app's files that is read, also later.
 * @returns {Promise<import('./dev-server.js').ServerModule>}
 */
export const importModule = (file, onFile = () => {}) => {
  setSourceMapsSupport(true)
  registerHooks({ resolve: resolveHook(onFile), load: loadHook(onFile) })
  return import(pathToFileURL(file).href)
}
