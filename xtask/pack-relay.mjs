// `node xtask/pack-relay.mjs PROGRAM VERSION FOLDER`: packs the relay for npm into two tarballs.
// One has the program for this platform. The other one has a script that runs it, and lets npm
// choose the platform.
//
// With `--local`, the script and the program are in one tarball, which needs no registry. Yarn
// cannot install a package whose optional dependencies are not published.
import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { nameByContent, npmPack } from './npm.mjs'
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
 * Returns the path of the tarball.
 * @param {object} manifest
 * @param {string} into
 * @param {Record<string, string[]>} files by their folder in the package
 */
const pack = (manifest, into, files) => {
  mkdirSync(into, { recursive: true })
  const folder = mkdtempSync(path.join(into, 'packing-'))
  cpSync(path.join(root, 'LICENSE'), path.join(folder, 'LICENSE'))
  for (const [inner, sources] of Object.entries(files))
    for (const file of sources) cpSync(file, path.join(folder, inner, path.basename(file)))
  writeFileSync(path.join(folder, 'package.json'), `${JSON.stringify(manifest, null, 2)}\n`)
  const tarball = npmPack(folder, into)
  rmSync(folder, { recursive: true })
  return tarball
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const [program, version, into, option] = process.argv.slice(2)
  const platform = `${process.platform}-${process.arch}`
  const source = (/** @type {string} */ name) => path.join(root, 'relay/npm', name)
  const binary = [program, source('NOTICES.txt')]
  const scripts = ['conflux-relay.mjs', 'program.cjs', 'README.md'].map(source)
  if (option === '--local') {
    const manifest = {
      ...launcher(version),
      optionalDependencies: undefined,
      preferUnplugged: true,
      builtFor: platform,
    }
    console.log(nameByContent(pack(manifest, into, { '.': scripts, [platform]: binary })))
  } else {
    console.log(pack(manifestOf(version, platform), into, { '.': binary }))
    console.log(pack(launcher(version), into, { '.': scripts }))
  }
}
