// Where a server without the option `data` keeps its rooms and keys.
import { createHash } from 'node:crypto'
import { existsSync, realpathSync } from 'node:fs'
import { homedir } from 'node:os'
import path from 'node:path'
import { invalid } from '../common/options.js'

export const DATA_FOLDER = 'conflux-data'

/**
 * The project's own folder among the user's files.
 * @param {string} project
 */
const outsideOf = (project) => {
  const real = realpathSync(project)
  const hash = createHash('sha256').update(real).digest('hex').slice(0, 12)
  const state = process.env.XDG_STATE_HOME || path.join(homedir(), '.local', 'state')
  return path.join(state, 'conflux', `${path.basename(real)}-${hash}`)
}

/**
 * A development server such as Vite serves every file of a project, so a new folder goes elsewhere
 * unless that is ruled out. An existing one stays in use, or its rooms would seem to vanish.
 * @param {string} project
 * @param {boolean} isPrivate Nothing serves the project's data folder.
 */
export const defaultDataFolder = (project, isPrivate) => {
  const inside = path.join(project, DATA_FOLDER)
  if (existsSync(inside)) return inside
  const outside = outsideOf(project)
  if (isPrivate && !existsSync(outside)) return inside
  console.info(`conflux: the data folder is ${outside}. Set \`data\` to choose another`)
  return outside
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
