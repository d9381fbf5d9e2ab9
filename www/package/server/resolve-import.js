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
  extensions: ['.ts', '.tsx', '.mts', '.cts', '.js', '.jsx', '.mjs', '.cjs', '.json'],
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
  const [own] = resolver.findTsconfigSync(file)?.tsconfigFilePaths ?? []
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
  if (!parentURL?.startsWith('file:')) throw error
  const file = fileURLToPath(parentURL)
  const options = { ...OPTIONS, conditionNames: [...conditions] }
  const plain = resolver.cloneWithOptions(options).resolveFileSync(file, specifier)
  if (plain.path) return plain.path

  const configs = specifier.startsWith('.') ? [] : configsOf(file)
  for (const configFile of configs) {
    onFile(configFile)
    if (!existsSync(configFile)) continue
    const withAliases = resolver.cloneWithOptions({ ...options, tsconfig: { configFile } })
    for (const base of withAliases.findTsconfigSync(file)?.tsconfigFilePaths ?? []) onFile(base)
    const aliased = withAliases.resolveFileSync(file, specifier)
    if (aliased.path) return aliased.path
  }
  if (configs.length === 0) throw error
  const hint = `If "${specifier}" is an alias, check that ${configs[0]} declares it, and that the configs which it extends or references exist here`
  throw Object.assign(new Error(`${error.message}\n${hint}`), error)
}
