// Where a server keeps its rooms and keys. Without the option `data`, the mode alone decides.
import { execFileSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { copyFileSync, existsSync, mkdirSync, realpathSync, writeFileSync } from 'node:fs'
import { homedir } from 'node:os'
import path from 'node:path'
import { isProduction } from '../common/development.js'
import { fail } from '../common/errors.js'
import { invalid } from '../common/options.js'
import { SEAL_KEY_FILE } from './seal-keys.js'

export const DATA_FOLDER = 'conflux-data'
/** A folder without this file may be from 0.6.0, where both modes used whichever folder existed. */
const MARK = '.single-mode'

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

/** @param {string} data */
export const createDataFolder = (data) => {
  if (!mkdirSync(data, { recursive: true, mode: 0o700 })) return
  writeFileSync(path.join(data, '.gitignore'), '*\n')
  writeFileSync(path.join(data, MARK), '')
}

/** @param {string} folder */
const hasDatabase = (folder) =>
  ['rooms.sqlite', 'rooms.redb'].some((name) => existsSync(path.join(folder, name)))

/**
 * Keeps rooms from seeming to vanish because they are in the other mode's default folder.
 * @param {string} project
 * @param {string} program The relay.
 */
export const checkOtherMode = (project, program) => {
  const [inside, outside] = [path.join(project, DATA_FOLDER), developmentFolder(project)]
  /** @type {(folder: string, ...command: string[]) => string} */
  const run = (folder, ...command) => {
    try {
      const options = /** @type {const} */ ({ stdio: 'pipe', maxBuffer: Infinity })
      return `${execFileSync(program, [...command, '--data', folder], options)}`
    } catch (/** @type {any} */ error) {
      throw fail('RELAY', `cannot read the rooms in ${folder}: ${error.stderr ?? error.message}`)
    }
  }
  /** @param {string} folder */
  const hasRooms = (folder) => hasDatabase(folder) && run(folder, 'room', 'list') !== ''
  /** @param {string} folder */
  const hasOldRooms = (folder) => !existsSync(path.join(folder, MARK)) && hasRooms(folder)

  if (isProduction()) {
    if (!hasOldRooms(outside) || hasRooms(inside)) return
    throw invalid(
      `${inside} has no rooms, but ${outside} has some. If they are your users' rooms, move that folder's files to the first. If they are only for development, create the empty file ${path.join(outside, MARK)}`,
    )
  }
  if (!['development', 'test'].includes(process.env.NODE_ENV ?? '') && existsSync(inside)) {
    throw invalid(
      `it is unclear whether to use ${inside}. Set NODE_ENV to "production" to use it, or to "development" to use ${outside}, or set \`data\``,
    )
  }
  if (hasDatabase(outside) || !hasOldRooms(inside)) return
  createDataFolder(outside)
  const sealKey = path.join(inside, SEAL_KEY_FILE)
  if (existsSync(sealKey)) copyFileSync(sealKey, path.join(outside, SEAL_KEY_FILE))
  run(inside, 'backup', outside)
  console.info(`conflux: development continues with a copy of the rooms in ${inside}`)
}

/**
 * Throws if the data would be in a folder that the app publishes.
 * @param {string} data
 * @param {string} folder
 */
export const checkOutside = (data, folder) => {
  if (`${path.resolve(data)}${path.sep}`.startsWith(`${path.resolve(folder)}${path.sep}`))
    throw invalid(`\`data\` must not be in ${folder}, whose files are public`)
}
