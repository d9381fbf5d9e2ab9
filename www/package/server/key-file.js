// The random keys that a server keeps in its data folder.
import { randomBytes } from 'node:crypto'
import { linkSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs'

/**
 * Writes a key beside its file, and lets `install` put it there. A full disk or a crash therefore
 * leaves no partial key, and another server never reads one.
 * @param {string} file
 * @param {string | Uint8Array} key
 * @param {(written: string, file: string) => void} [install]
 */
export const writeKeyFile = (file, key, install = renameSync) => {
  const written = `${file}.${process.pid}`
  try {
    writeFileSync(written, key, { mode: 0o600, flush: true })
    install(written, file)
  } finally {
    rmSync(written, { force: true })
  }
}

/** @param {string} file */
const hasKey = (file) => Boolean(statSync(file, { throwIfNoEntry: false })?.size)

/**
 * Creates a random key unless the file has one. An earlier release may have left it empty.
 * @param {string} file
 */
export const ensureKeyFile = (file) => {
  if (hasKey(file)) return
  writeKeyFile(file, randomBytes(32).toString('hex'), (written) => {
    try {
      // Unlike a rename, this keeps the key of a server that started at the same time.
      linkSync(written, file)
    } catch {
      // The file is empty, or the file system has no links.
      if (!hasKey(file)) renameSync(written, file)
    }
  })
}
