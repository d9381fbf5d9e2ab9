// A project is three layers on top of each other: the shared files, a framework, and a way to share
// the state. The files of a layer that depend on the API are in `document/` and `reducer/`. The
// template for Next.js stands alone, because it does not use Vite.
import {
  existsSync,
  lstatSync,
  mkdirSync,
  readFileSync,
  readdirSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import path from 'node:path'
import { fileURLToPath } from 'node:url'

const templates = fileURLToPath(new URL('templates', import.meta.url))

/** @type {(code: string, message: string) => Error} */
export const fail = (code, message) => Object.assign(new Error(message), { code })

/**
 * A name that is valid for an npm package, and safe in HTML and in a string literal.
 * @param {string} folder
 */
const nameOf = (folder) => {
  const words = path
    .basename(path.resolve(folder))
    .normalize('NFKD')
    .replace(/\p{M}/gu, '')
    .toLowerCase()
    .match(/[a-z\d]+/g)
  return words?.join('-').slice(0, 100) ?? 'conflux-app'
}

/** @type {(base: any, more: any) => any} */
const merge = (base, more) => {
  if (!base || typeof more !== 'object') return more
  if (Array.isArray(more)) return [...base, ...more]
  return {
    ...base,
    ...Object.fromEntries(
      Object.entries(more).map(([key, value]) => [key, merge(base[key], value)]),
    ),
  }
}

/**
 * Adds the first import and the plugin of one Vite config to another.
 * @type {(base: string, more: string) => string}
 */
const addPlugin = (base, more) => {
  const [, firstLine, plugin] = /^(.*\n)[^]*\[(.*)\]/.exec(more) ?? []
  return firstLine + base.replace('()]', `(), ${plugin}]`)
}

/**
 * A later template adds to a JSON file, a Markdown file or the Vite config, and replaces any other.
 * @type {(name: string, base: string | undefined, more: string) => string}
 */
const combine = (name, base, more) => {
  if (base && name.endsWith('.json'))
    return `${JSON.stringify(merge(JSON.parse(base), JSON.parse(more)), null, 2)}\n`
  if (base && name === 'vite.config.ts') return addPlugin(base, more)
  return base && name.endsWith('.md') ? `${base}\n${more}` : more
}

/** @typedef {{ framework: string, share: string, api: 'document' | 'reducer' }} Choices */

/**
 * The folders that make up a project, from the bottom to the top.
 * @param {Choices} choices
 */
const templatesFor = ({ framework, share, api }) =>
  (framework === 'next' ? [framework] : ['shared', framework, share])
    .flatMap((layer) => [path.join(templates, layer), path.join(templates, api, layer)])
    .filter((folder) => existsSync(folder))

/**
 * Returns the text of each file by its path.
 * @param {Choices & { folder: string, version: string }} choices
 */
export const projectFiles = ({ folder, framework, share, api, version }) => {
  /** @type {Map<string, string>} */
  const files = new Map()
  const entry = `main.${['react', 'solid'].includes(framework) ? 'tsx' : 'ts'}`
  for (const template of templatesFor({ framework, share, api })) {
    for (const file of readdirSync(template, { recursive: true, encoding: 'utf8' })) {
      if (statSync(path.join(template, file)).isDirectory()) continue
      // npm leaves .gitignore out of packages.
      const name = file.replace(/^_/, '.')
      const text = readFileSync(path.join(template, file), 'utf8')
      files.set(
        name,
        combine(
          name,
          files.get(name),
          text
            .replaceAll('__NAME__', nameOf(folder))
            .replaceAll('__VERSION__', version)
            .replaceAll('__ENTRY__', entry),
        ),
      )
    }
  }
  return files
}

/**
 * Writes all files, or none if one of them exists.
 * @param {string} folder
 * @param {Map<string, string | Buffer>} files
 */
export const writeProject = (folder, files) => {
  const stat = (/** @type {string} */ name) =>
    lstatSync(path.join(folder, name), { throwIfNoEntry: false })
  const folders = [...new Set(['.', ...[...files.keys()].map(path.dirname)])]
  const notFolder = folders.find(
    (name) => statSync(path.join(folder, name), { throwIfNoEntry: false })?.isDirectory() === false,
  )
  const existing = notFolder ? [notFolder] : [...files.keys()].filter(stat)
  if (existing.length > 0) {
    throw fail(
      'FILES_EXIST',
      `Nothing was written, because these exist: ${existing.map((name) => path.join(folder, name)).join(', ')}. Choose another name.`,
    )
  }
  for (const name of folders) mkdirSync(path.join(folder, name), { recursive: true })
  for (const [name, text] of files) writeFileSync(path.join(folder, name), text, { flag: 'wx' })
}
