// Finds what a bundler would find and Node.js does not: an alias, a folder's index, or a file whose
// extension is left out or is that of its compiled form.
import { existsSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { parse } from 'jsonc-parser'
import { ResolverFactory } from 'oxc-resolver'

/** @typedef {(file: string) => void} OnFile */

/** @type {import('oxc-resolver').NapiResolveOptions} */
const OPTIONS = {
  extensions: ['.mjs', '.js', '.mts', '.ts', '.jsx', '.tsx', '.cjs', '.cts', '.json'],
  extensionAlias: {
    '.js': ['.js', '.ts', '.tsx', '.jsx'],
    '.mjs': ['.mjs', '.mts'],
    '.cjs': ['.cjs', '.cts'],
  },
  nodePath: false,
}
const resolver = new ResolverFactory({ tsconfig: 'auto' })

/**
 * A file's tsconfig or jsconfig, and those that it references. Vue and Nuxt declare their aliases
 * in referenced configs, which do not list a file in the project's root.
 * @param {string} file
 */
const configsOf = (file) => {
  // The library would take a `#` for the start of a fragment.
  const [own] = resolver.findTsconfigSync(file.replaceAll('#', '\0#'))?.tsconfigFilePaths ?? []
  if (!own) return []
  /** @type {{ path: string }[]} */
  const references = parse(readFileSync(own, 'utf8'))?.references ?? []
  return [own, ...references.map((it) => path.resolve(own, '..', it.path))]
}

/**
 * Returns the path of a module that Node.js has not found, or throws.
 * @param {string} specifier
 * @param {import('node:module').ResolveHookContext} context
 * @param {Error} error That of Node.js.
 * @param {OnFile} onFile Gets each config that is needed.
 */
export const resolveImport = (specifier, { parentURL, conditions }, error, onFile) => {
  // `import.meta.resolve('./public/')` also comes here, and means the folder itself.
  if (!parentURL?.startsWith('file:') || specifier.endsWith('/')) throw error
  const file = fileURLToPath(parentURL)
  const options = { ...OPTIONS, conditionNames: [...conditions] }
  const plain = resolver.cloneWithOptions(options).resolveFileSync(file, specifier)
  if (plain.path) return plain.path
  if (specifier.startsWith('.')) throw error

  /** @param {string} why */
  const explained = (why) =>
    Object.assign(new Error(`${error.message}\nIf "${specifier}" is an alias: ${why}`), error)
  /** @type {string[]} */
  let configs
  try {
    configs = configsOf(file)
    for (const configFile of configs) {
      onFile(configFile)
      if (!existsSync(configFile)) continue
      const withAliases = resolver.cloneWithOptions({ ...options, tsconfig: { configFile } })
      for (const base of withAliases.findTsconfigSync(file)?.tsconfigFilePaths ?? []) onFile(base)
      const aliased = withAliases.resolveFileSync(file, specifier)
      if (aliased.path) return aliased.path
    }
  } catch (/** @type {any} */ unreadable) {
    throw explained(unreadable.message)
  }
  if (configs.length === 0) throw error
  throw explained(`check that ${configs[0]} has it, and that the configs which it names exist here`)
}
