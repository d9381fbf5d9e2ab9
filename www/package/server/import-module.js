// Loads the app's server module as its bundler would: with TypeScript, imports without extensions,
// aliases, and ES syntax in a project of any `type`.
import { registerHooks } from 'node:module'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { createPathsMatcher, getTsconfig } from 'get-tsconfig'
import { createJiti } from 'jiti'

export const CONFIGS = ['tsconfig.json', 'tsconfig.app.json', 'jsconfig.json']

/** @param {string} pattern */
const withoutStar = (pattern) => pattern.replace(/\*$/, '')

/**
 * The `paths` of a config as aliases. jiti itself reads only tsconfig.json.
 * @type {(file: string, name: string) => string[][]}
 */
const aliasesIn = (file, name) => {
  const found = getTsconfig(path.dirname(file), name)
  const match = found && createPathsMatcher(found)
  const patterns = Object.keys(found?.config.compilerOptions?.paths ?? {})
  return patterns.map((pattern) => [pattern, ...(match?.(pattern) ?? [])].map(withoutStar))
}

/**
 * @param {string} file
 * @param {(file: string) => void} [onFile] Gets each file that is loaded, also later.
 * @returns {Promise<import('./dev-server.js').ServerModule>}
 */
export const importModule = (file, onFile) => {
  /** @type {import('jiti').JitiOptions} */
  const options = {
    // The cache may be in a temporary folder to which other users can write.
    fsCache: false,
    jsx: { runtime: 'automatic' },
    tsconfigPaths: true,
    alias: Object.fromEntries(CONFIGS.slice(1).flatMap((name) => aliasesIn(file, name))),
    // In Next.js, this import marks code that no page may load.
    virtualModules: { 'server-only': {} },
  }
  const jiti = createJiti(file, options)
  if (!onFile) return jiti.import(file)

  // jiti leaves plain JavaScript to Node.js, and transforms the rest.
  registerHooks({
    resolve(specifier, context, next) {
      const resolved = next(specifier, context)
      if (resolved.url.startsWith('file:')) onFile(fileURLToPath(resolved.url))
      return resolved
    },
  })
  /** @param {import('jiti').TransformOptions} source */
  const transform = (source) => {
    if (source.filename) onFile(source.filename)
    return { code: jiti.transform(source) }
  }
  return createJiti(file, { ...options, transform }).import(file)
}
