// `node xtask/pack-relay.mjs PROGRAM VERSION FOLDER`: packs the relay for npm into two tarballs.
// One has the program for this platform. The other one has a script that runs it, and lets npm
// choose the platform.
import { cpSync, mkdirSync, rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { npmPack } from './npm.mjs'
import { links, project } from './project.mjs'

/** The platforms for which `.github/workflows/release.yml` builds the relay. */
export const PLATFORMS = [
  'darwin-arm64',
  'darwin-x64',
  'linux-arm64',
  'linux-x64',
  'win32-arm64',
  'win32-x64',
]

const { scope } = project()

/**
 * npm's spam filter often refuses such names without a scope.
 * @param {string} platform
 */
export const packageOf = (platform) => `${scope ? `${scope}/` : ''}conflux-relay-${platform}`

const root = fileURLToPath(new URL('..', import.meta.url))
const description = 'Keeps the state of Conflux rooms, which people on different devices share'
const common = { description, license: 'MIT', ...links() }

/**
 * @param {string} version
 * @param {string} platform
 */
export const manifestOf = (version, platform) => {
  const [os, cpu] = platform.split('-')
  return {
    name: packageOf(platform),
    version,
    ...common,
    os: [os],
    cpu: [cpu],
    preferUnplugged: true,
  }
}

/** @param {string} version */
export const launcher = (version) => ({
  name: 'conflux-relay',
  version,
  ...common,
  type: 'module',
  bin: 'conflux-relay.mjs',
  main: 'program.cjs',
  engines: { node: '>=26' },
  optionalDependencies: Object.fromEntries(
    PLATFORMS.map((platform) => [packageOf(platform), version]),
  ),
})

/**
 * @param {{ name: string }} manifest
 * @param {string} into
 * @param {string[]} files
 */
const pack = (manifest, into, files) => {
  const folder = path.join(into, path.basename(manifest.name))
  rmSync(folder, { recursive: true, force: true })
  mkdirSync(folder, { recursive: true })
  for (const file of [path.join(root, 'LICENSE'), ...files])
    cpSync(file, path.join(folder, path.basename(file)))
  writeFileSync(path.join(folder, 'package.json'), `${JSON.stringify(manifest, null, 2)}\n`)
  console.log(npmPack(folder, into))
  rmSync(folder, { recursive: true })
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const [program, version, into] = process.argv.slice(2)
  const notices = path.join(root, 'relay/npm/NOTICES.txt')
  pack(manifestOf(version, `${process.platform}-${process.arch}`), into, [program, notices])
  pack(
    launcher(version),
    into,
    ['conflux-relay.mjs', 'program.cjs', 'README.md'].map((name) =>
      path.join(root, 'relay/npm', name),
    ),
  )
}
