// Copies the package's sources into one folder and adjusts their imports.
import { readFileSync, readdirSync, statSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { fileURLToPath } from 'node:url'

const sources = fileURLToPath(new URL('../www/package', import.meta.url))

/** @param {string} folder */
export const flatten = (folder) => {
  const files = readdirSync(sources, { recursive: true, encoding: 'utf8' }).map((file) =>
    path.join(sources, file),
  )
  const names = new Set()
  for (const file of files) {
    const name = path.basename(file)
    if (name.startsWith('.') || !statSync(file).isFile()) continue
    if (names.has(name))
      throw new Error(
        `www/package has two files named ${name}: rename one, because the published package is flat`,
      )
    names.add(name)
    const text = readFileSync(file, 'utf8')
    writeFileSync(
      path.join(folder, name),
      name.endsWith('js')
        ? text.replace(/'\.\.?\/(?:[\w.-]+\/)*([\w.-]+\.c?js)'/g, "'./$1'")
        : text,
    )
  }
}
