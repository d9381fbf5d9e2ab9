// Loads the app's server module as its bundler would: with TypeScript, imports without extensions,
// the `paths` of tsconfig.json, and ES syntax in a project of any `type`.
import { registerHooks } from 'node:module'
import { fileURLToPath } from 'node:url'
import { createJiti } from 'jiti'

/**
 * @param {string} file
 * @param {(file: string) => void} [onFile] Gets each file that is loaded, also later.
 * @returns {Promise<import('./dev-server.js').ServerModule>}
 */
export const importModule = (file, onFile) => {
  // The cache may be in a temporary folder to which other users can write.
  const options = { fsCache: false, jsx: true, tsconfigPaths: true }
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
