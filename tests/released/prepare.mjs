// `node prepare.mjs COMMIT CHECKOUT`: applies exceptions.mjs to a checkout of a release, and prints
// the test files that the current build must pass. xtask/src/test/released.rs runs them.
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { EXCEPTIONS, REASONS, SUITES } from './exceptions.mjs'

const [commit, checkout] = process.argv.slice(2)
assert.ok(EXCEPTIONS[commit], `tests/released/exceptions.mjs has no list for ${commit}`)

const git = (...args) => execFileSync('git', args, { cwd: checkout, encoding: 'utf8' })
const lines = (text) => text.trim().split('\n')

const replace = (file, before, after) => {
  const code = readFileSync(path.join(checkout, file), 'utf8')
  assert.ok(code.includes(before), `${commit}:${file} does not contain ${before}`)
  writeFileSync(path.join(checkout, file), code.split(before).join(after))
}

git('checkout', '--quiet', '--force', commit)
for (const [from, file] of EXCEPTIONS[commit].flatMap(({ take = [] }) => take))
  git('checkout', '--quiet', from, '--', file)

// Other tests find the package and the relay through the environment. These would run the
// release's own programs.
const OWN_RELAY = 'env!("CARGO_BIN_EXE_conflux-relay")'
for (const file of lines(git('grep', '-lF', OWN_RELAY, 'relay/tests')))
  replace(file, OWN_RELAY, 'std::env::var("CONFLUX_RELAY").unwrap()')
const create = fileURLToPath(new URL('../../www/create/index.js', import.meta.url))
replace('tests/node/create.test.mjs', "'www/create/index.js'", JSON.stringify(create))

const files = new Set(lines(git('--glob-pathspecs', 'ls-files', ...SUITES)))
for (const { reason, why, exclude = [], patch = [] } of EXCEPTIONS[commit]) {
  assert.ok(REASONS.includes(reason) && why, `an exception needs a known reason, and a \`why\``)
  const pathOf = (name) => (path.extname(name) ? name : `tests/${name}.test.mjs`)
  for (const name of exclude) assert.ok(files.delete(pathOf(name)), `${commit} has no ${name}`)
  for (const [name, before, after] of patch) replace(pathOf(name), before, after)
}
console.log([...files].join('\n'))
