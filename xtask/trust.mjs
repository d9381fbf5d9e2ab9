// `node xtask/trust.mjs [PACKAGE...]`: makes `release.yml` the trusted publisher of the npm
// packages. It needs npm 11.15 or newer, and a terminal for the second factor.
import { spawnSync } from 'node:child_process'
import { setTimeout as sleep } from 'node:timers/promises'
import { PACKAGES_IN_ORDER } from './packages.mjs'
import { project } from './project.mjs'

/** npm's docs recommend this pause between requests, in ms. */
const PAUSE = 2_000

const [, repository] = project().repository?.split('https://github.com/') ?? []
if (!repository) throw new Error('Set `repository` in Cargo.toml to the address on GitHub')

const given = process.argv.slice(2)
const names = given.length > 0 ? given : PACKAGES_IN_ORDER.flat()
// Without `--allow-publish`, the workflow could only stage a release.
const settings = ['--repository', repository, '--file', 'release.yml', '--allow-publish', '--yes']

for (const [i, name] of names.entries()) {
  if (i > 0) await sleep(PAUSE)
  const args = ['trust', 'github', name, ...settings]
  const { status, error } = spawnSync('npm', args, { stdio: 'inherit' })
  if (error) throw error
  if (status !== 0) {
    const rest = names.slice(i).join(' ')
    throw new Error(`Fix the error above, and continue with: node xtask/trust.mjs ${rest}`)
  }
}
