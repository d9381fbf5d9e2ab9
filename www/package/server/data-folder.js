// Where a server keeps its rooms and keys. Without the option `data`, the mode alone decides.
import { execFileSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import {
  copyFileSync,
  existsSync,
  globSync,
  mkdirSync,
  realpathSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { homedir } from 'node:os'
import path from 'node:path'
import { isProduction } from '../common/development.js'
import { fail } from '../common/errors.js'
import { invalid } from '../common/options.js'
import { SEAL_KEY_FILE } from './seal-keys.js'

export const DATA_FOLDER = 'conflux-data'
/** A folder without this file may be from 0.6.0, where both modes used whichever folder existed. */
const MARK = '.single-mode'
const DATABASES = ['rooms.sqlite', 'rooms.redb']

/**
 * A development server such as Vite serves every file of a project, so this is outside of it.
 * @param {string} project
 */
const developmentFolder = (project) => {
  const real = realpathSync(project)
  const hash = createHash('sha256').update(real).digest('hex').slice(0, 12)
  const state = process.env.XDG_STATE_HOME || path.join(homedir(), '.local', 'state')
  return path.join(state, 'conflux', `${path.basename(real)}-${hash}`)
}

/** @param {string} project */
export const defaultDataFolder = (project) =>
  isProduction() ? path.join(project, DATA_FOLDER) : developmentFolder(project)

/** @param {string} folder */
const hasDatabase = (folder) => DATABASES.some((name) => existsSync(path.join(folder, name)))
/** @param {string} folder */
const isMarked = (folder) => existsSync(path.join(folder, MARK))
/** @param {string} folder */
const mark = (folder) => writeFileSync(path.join(folder, MARK), '')

/** @param {string} data It may be an empty volume. */
export const createDataFolder = (data) => {
  if (mkdirSync(data, { recursive: true, mode: 0o700 }))
    writeFileSync(path.join(data, '.gitignore'), '*\n')
  if (!hasDatabase(data)) mark(data)
}

/**
 * @param {string} program The relay.
 * @param {string} folder
 * @param {string[]} command
 */
const run = (program, folder, ...command) => {
  try {
    const options = /** @type {const} */ ({ stdio: 'pipe', maxBuffer: Infinity })
    return `${execFileSync(program, [...command, '--data', folder], options)}`
  } catch (/** @type {any} */ error) {
    throw fail('RELAY', `cannot read the rooms in ${folder}: ${error.stderr ?? error.message}`)
  }
}

/** @type {(program: string, folder: string) => boolean} */
const hasRooms = (program, folder) =>
  hasDatabase(folder) && run(program, folder, 'room', 'list') !== ''

/** @type {(program: string, project: string) => void} */
const checkProduction = (program, project) => {
  const inside = path.join(project, DATA_FOLDER)
  let outside
  try {
    outside = developmentFolder(project)
  } catch {
    // A container's user may have no home.
    return
  }
  if (isMarked(outside) || !hasRooms(program, outside) || hasRooms(program, inside)) return
  throw invalid(
    `${inside} has no rooms, but ${outside} has some. If they are your users' rooms, replace the first folder by the second. If they are only for development, create the empty file ${path.join(outside, MARK)}`,
  )
}

/** @type {(program: string, project: string) => void} */
const prepareDevelopment = (program, project) => {
  const [inside, outside] = [path.join(project, DATA_FOLDER), developmentFolder(project)]
  if (!['development', 'test'].includes(process.env.NODE_ENV ?? '') && existsSync(inside)) {
    throw invalid(
      `it is unclear whether to use ${inside}. Set NODE_ENV to "production" to use it, or to "development" to use ${outside}, or set \`data\``,
    )
  }
  console.info(`conflux: the data folder is ${outside}, because NODE_ENV is not "production"`)
  if (isMarked(inside) || (isMarked(outside) && hasDatabase(outside))) return
  if (!hasRooms(program, inside) || hasRooms(program, outside)) return
  for (const empty of globSync('rooms.*', { cwd: outside })) rmSync(path.join(outside, empty))
  createDataFolder(outside)
  const sealKey = path.join(inside, SEAL_KEY_FILE)
  if (existsSync(sealKey)) copyFileSync(sealKey, path.join(outside, SEAL_KEY_FILE))
  run(program, inside, 'backup', outside)
  mark(inside)
  console.info(`conflux: development continues with a copy of the rooms in ${inside}`)
}

/**
 * Keeps rooms from seeming to vanish because they are in the other mode's default folder.
 * @param {string} project
 * @param {string} program The relay.
 */
export const checkOtherMode = (project, program) =>
  (isProduction() ? checkProduction : prepareDevelopment)(program, project)

/**
 * Throws if the data would be in a folder that the app publishes.
 * @param {string} data
 * @param {string} folder
 */
export const checkOutside = (data, folder) => {
  if (`${path.resolve(data)}${path.sep}`.startsWith(`${path.resolve(folder)}${path.sep}`))
    throw invalid(`\`data\` must not be in ${folder}, whose files are public`)
}
