// Runs the tests of the bindings again, with the oldest version of each framework and its compiler.
// docs/internals/frameworks.md lists the internals that they cover.
import assert from 'node:assert/strict'
import { execFile } from 'node:child_process'
import { it } from 'node:test'
import { promisify } from 'node:util'
import { OLDEST } from '../oldest-frameworks.mjs'

const FILES = [
  'tests/browser/oracle.test.mjs',
  'tests/browser/use-shared.test.mjs',
  'tests/browser/bindings.test.mjs',
  'tests/node/frameworks.test.mjs',
  'tests/node/mutable-state.test.mjs',
  'tests/node/mutation-loops.test.mjs',
  'tests/node/item-identity.test.mjs',
  'tests/node/vue-internals.test.mjs',
  'tests/node/document-stores.test.mjs',
  'tests/node/pinia.test.mjs',
  'tests/node/pinia-cost.test.mjs',
  'tests/node/jotai.test.mjs',
]

const hook = new URL('../oldest-frameworks.mjs', import.meta.url)
const register = `import { register } from 'node:module'; register(${JSON.stringify(hook)})`

/** Runs Node.js with the oldest frameworks, and returns its output. */
const run = async (...args) => {
  const env = { ...process.env, CONFLUX_FRAMEWORKS: 'oldest', NODE_TEST_CONTEXT: undefined }
  const options = ['--import', `data:text/javascript,${encodeURIComponent(register)}`, ...args]
  const { stdout } = await promisify(execFile)(process.execPath, options, { env }).catch(
    ({ stdout, stderr }) => assert.fail(stdout + stderr),
  )
  return stdout
}

it('Node.js and the bundler get the oldest versions that Conflux supports', async () => {
  for (const [name, alias] of Object.entries(OLDEST)) {
    const script = `import { bundlePage } from './tests/browser/bundle-page.mjs'
      const stdin = { contents: "export * from '${name}'", resolveDir: '.' }
      const bundle = await bundlePage(undefined, { entryPoints: undefined, stdin, external: ['react'] })
      console.log(import.meta.resolve('${name}').includes('/${alias}/'), bundle.includes('/${alias}/'))`
    assert.equal(await run('--input-type=module', '--eval', script), 'true true\n', name)
  }
})

for (const file of FILES) it(file, () => run('--test-reporter=spec', file))
