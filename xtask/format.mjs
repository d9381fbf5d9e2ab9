// `node xtask/format.mjs [--check]`: runs Prettier on the JavaScript and TypeScript.
import { readFileSync, writeFileSync } from 'node:fs'
import { format, resolveConfig } from 'prettier'
import { sources } from './sources.mjs'

for (const filepath of sources(/\.[cm]?[jt]sx?$/)) {
  const text = readFileSync(filepath, 'utf8')
  const formatted = await format(text, { ...(await resolveConfig(filepath)), filepath })
  if (formatted === text) continue
  if (process.argv.includes('--check')) {
    console.error(`${filepath} is not formatted: run \`cargo xtask format\``)
    process.exitCode = 1
  } else {
    writeFileSync(filepath, formatted)
  }
}
