import { execSync } from 'node:child_process'
import path from 'node:path'

/**
 * Packs a folder into a tarball, and returns the tarball's path.
 * @param {string} folder
 * @param {string} destination
 */
export const npmPack = (folder, destination) => {
  // On Windows only a shell can start npm. A path in a variable needs no quoting there.
  const env = { ...process.env, npm_config_pack_destination: path.resolve(destination) }
  const name = execSync('npm pack --silent', { cwd: folder, env, encoding: 'utf8' })
  return path.resolve(destination, name.trim())
}
