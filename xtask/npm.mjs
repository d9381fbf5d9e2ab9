// On Windows npm is a batch file, which `node:child_process` can neither start nor quote for.
import path from 'node:path'
import spawn from 'cross-spawn'

/**
 * Packs a folder into a tarball, and returns the tarball's path.
 * @param {string} folder
 * @param {string} destination
 */
export const npmPack = (folder, destination) => {
  const args = ['pack', '--silent', '--pack-destination', path.resolve(destination)]
  const { error, status, stdout, stderr } = spawn.sync('npm', args, {
    cwd: folder,
    encoding: 'utf8',
  })
  if (status !== 0) throw error ?? new Error(`npm cannot pack ${folder}: ${stderr}`)
  return path.resolve(destination, stdout.trim())
}
