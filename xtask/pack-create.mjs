// `node xtask/pack-create.mjs VERSION FOLDER [TARBALL...]`: packs `create-conflux`, whose projects
// depend on the packages of that version. With tarballs, they get copies of those instead.
import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { nameByContent, npmPack } from './npm.mjs'
import { links } from './project.mjs'

const [version, into, ...vendored] = process.argv.slice(2)
const folder = path.join(into, 'create-conflux')

cpSync(new URL('../www/create', import.meta.url), folder, { recursive: true })
cpSync(new URL('../LICENSE', import.meta.url), path.join(folder, 'LICENSE'))
for (const tarball of vendored) cpSync(tarball, path.join(folder, 'vendor', path.basename(tarball)))
const manifest = path.join(folder, 'package.json')
writeFileSync(
  manifest,
  `${JSON.stringify({ ...JSON.parse(readFileSync(manifest, 'utf8')), version, ...links() }, null, 2)}\n`,
)
const packed = npmPack(folder, into)
console.log(vendored.length > 0 ? nameByContent(packed) : packed)
rmSync(folder, { recursive: true })
