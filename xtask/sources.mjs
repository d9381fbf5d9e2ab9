// The files that the formatter and the type checker look at.
import { execFileSync } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'

/**
 * The repository's files that match a pattern, except those in older-files.json.
 * @param {RegExp} pattern
 */
export const sources = (pattern) => {
  const older = new Set(JSON.parse(readFileSync('older-files.json', 'utf8')))
  const list = ['ls-files', '-z', '--cached', '--others', '--exclude-standard']
  return execFileSync('git', list, { encoding: 'utf8' })
    .split('\0')
    .filter((name) => pattern.test(name) && !older.has(name) && existsSync(name))
}
