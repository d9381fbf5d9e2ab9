// `node xtask/publish.mjs FOLDER VERSION [--crates]`: publishes a release's tarballs to npm, and
// then its crates.
//
// The rule: a package is published only when everything that it needs can be installed. What is
// published already is skipped, so a run that has failed can be repeated.
import { execFile, execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { readdirSync } from 'node:fs'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { promisify } from 'node:util'
import { PACKAGES_IN_ORDER } from './packages.mjs'

/**
 * npm scans a new version before it shows it. How long to wait for that, and the longest pause, in
 * ms.
 */
const [PATIENCE, MAX_PAUSE] = [3_600_000, 30_000]

const [folder, version, ...flags] = process.argv.slice(2)
const run = promisify(execFile)

/**
 * A package's version under a tag or number, or `undefined`. Any other failure than a 404 stops the
 * release.
 * @param {string} spec
 */
const view = (spec) =>
  run('npm', ['view', spec, 'version', '--prefer-online']).then(
    ({ stdout }) => stdout.trim() || undefined,
    (error) => {
      if (!error.stderr?.includes('E404')) throw error
      return undefined
    },
  )

/**
 * `latest` never moves back, or to a prerelease. A tag must not look like a version.
 * @param {string} name
 */
const tagFor = async (name) => {
  if (version.includes('-')) return 'next'
  const latest = (await view(`${name}@latest`))?.split('-')[0]
  const isBackport = latest && version.localeCompare(latest, 'en', { numeric: true }) < 0
  return isBackport ? `release-${version.split('.', 2).join('.')}` : 'latest'
}

/**
 * @param {string} name
 * @param {string} file
 */
const publish = async (name, file) => {
  if (await view(`${name}@${version}`)) return console.log(`${name} is published already`)
  const tag = await tagFor(name)
  // On GitHub, npm logs in by itself and adds the provenance. Elsewhere it asks for a second
  // factor, but only if its input and output are the terminal.
  const npm = spawn('npm', ['publish', file, '--access', 'public', '--tag', tag], {
    stdio: ['inherit', 'inherit', 'pipe'],
  })
  let errors = ''
  npm.stderr.on('data', (text) => (errors += text)).pipe(process.stderr, { end: false })
  const [status] = await once(npm, 'close')
  // An earlier run may have published it, and it is not visible yet.
  if (status !== 0 && !/EPUBLISHCONFLICT|E409|cannot publish over/i.test(errors))
    throw new Error(`npm could not publish ${name}: fix the error above, and run this again`)
  console.log(`${name} is published as ${tag}`)
}

/** @param {string} name */
const waitFor = async (name) => {
  const deadline = performance.now() + PATIENCE
  for (
    let pause = 1_000;
    !(await view(`${name}@${version}`));
    pause = Math.min(2 * pause, MAX_PAUSE)
  ) {
    if (performance.now() > deadline)
      throw new Error(`${name}@${version} is still not visible: run this again later`)
    console.log(`waiting for ${name}`)
    await sleep(pause)
  }
}

const tarballs = readdirSync(folder)
  .filter((name) => name.endsWith('.tgz'))
  .map((name) => path.resolve(folder, name))
const files = new Map(
  tarballs.map((file) => {
    const manifest = JSON.parse(
      execFileSync('tar', ['-xzOf', file, 'package/package.json'], { encoding: 'utf8' }),
    )
    return [`${manifest.name}@${manifest.version}`, file]
  }),
)
const missing = PACKAGES_IN_ORDER.flat().filter((name) => !files.has(`${name}@${version}`))
if (missing.length > 0)
  throw new Error(
    `${folder} lacks version ${version} of ${missing.join(', ')}: does the tag match Cargo.toml?`,
  )

for (const names of PACKAGES_IN_ORDER) {
  for (const name of names) await publish(name, files.get(`${name}@${version}`) ?? '')
  for (const name of names) await waitFor(name)
}
for (const crate of flags.includes('--crates') ? ['conflux-wasm', 'conflux-relay'] : []) {
  await run('cargo', ['info', '--registry', 'crates-io', `${crate}@${version}`]).catch(() =>
    execFileSync('cargo', ['publish', '-p', crate], { stdio: 'inherit' }),
  )
}
