// `node xtask/pack-create.mjs VERSION FOLDER`: packs `create-conflux`, whose projects depend on the
// packages of that version.
import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { npmPack } from './npm.mjs'
import { links } from './project.mjs'

const [version, into] = process.argv.slice(2)
const folder = path.join(into, 'create-conflux')

cpSync(new URL('../www/create', import.meta.url), folder, { recursive: true })
cpSync(new URL('../LICENSE', import.meta.url), path.join(folder, 'LICENSE'))
const manifest = path.join(folder, 'package.json')
writeFileSync(
  manifest,
  `${JSON.stringify({ ...JSON.parse(readFileSync(manifest, 'utf8')), version, ...links() }, null, 2)}\n`,
)
console.log(npmPack(folder, into))
rmSync(folder, { recursive: true })
