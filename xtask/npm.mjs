import { execSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { readFileSync, renameSync } from 'node:fs'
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

/**
 * Adds a hash of its content to a tarball's name, and returns the new path. npx and Yarn cache a
 * local tarball by its path, so they would otherwise keep using an earlier build.
 * @param {string} tarball
 */
export const nameByContent = (tarball) => {
  const hash = createHash('sha256').update(readFileSync(tarball)).digest('hex').slice(0, 8)
  const renamed = tarball.replace(/\.tgz$/, `-${hash}.tgz`)
  renameSync(tarball, renamed)
  return renamed
}
