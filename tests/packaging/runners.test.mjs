// The packed package in other people's test runners, with the settings that docs/testing.md names.
// The tests in apps/runners forget to close their nodes, and the runner must end all the same.
import assert from 'node:assert/strict'
import { execFile } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import path from 'node:path'
import { describe, it } from 'node:test'
import { promisify } from 'node:util'
import { snippets } from '../node/support.mjs'

const folder = process.env.CONFLUX_PACKAGING

/** Runs a test runner, and returns what it says. */
const run = async (name, args, project = 'runners') => {
  const { NODE_TEST_CONTEXT: _, ...env } = process.env
  const options = {
    cwd: path.join(folder, project),
    timeout: 60_000,
    env: { ...env, NODE_OPTIONS: '--experimental-vm-modules' },
  }
  const { stdout, stderr } = await promisify(execFile)(
    path.join(folder, 'node_modules/.bin', name),
    args,
    options,
  )
  return stdout + stderr
}

describe('the package in test runners', { concurrency: 2 }, () => {
  for (const environment of ['node', 'jsdom', 'happy-dom']) {
    it(`works in Vitest with ${environment}`, async () => {
      assert.match(
        await run('vitest', ['run', '--globals', `--environment=${environment}`]),
        /3 passed/,
      )
    })
  }
  for (const environment of ['node', 'jsdom']) {
    it(`works in Jest with ${environment}`, async () => {
      const testEnvironmentOptions =
        environment === 'jsdom' ? { customExportConditions: ['node', 'node-addons'] } : {}
      const config = JSON.stringify({
        testEnvironment: environment,
        testEnvironmentOptions,
        transform: {},
      })
      assert.match(await run('jest', [`--config=${config}`]), /3 passed/)
    })
  }
})

describe('the component test of docs/testing.md', async () => {
  const write = (name, code) => writeFileSync(path.join(folder, 'components', name), code)
  const recipes = await snippets('docs/testing.md', 'jsx?')
  const recipe = (name) => recipes.find(({ code }) => code.startsWith(`// ${name}`)).code
  for (const name of ['vitest.config.js', 'test-setup.js', 'App.test.jsx'])
    write(name, recipe(name))

  for (const environment of ['jsdom', 'happy-dom']) {
    it(`passes in Vitest with ${environment}, and leaks nothing into the next test`, async () => {
      const args = ['run', '.test.jsx', `--environment=${environment}`]
      const output = await run('vitest', args, 'components')
      assert.match(output, /13 passed/)
      assert.doesNotMatch(output, /stderr|conflux:/)
    })
  }

  it('passes for Svelte with the changes that the guide names', async () => {
    const files = '../../node_modules/conflux-wasm'
    const setup = recipe('test-setup.js')
      .replace("from 'conflux-wasm'", `from '${files}/node.js'`)
      .replace("importActual('conflux-wasm/shared')", `importActual('${files}/sharednode.js')`)
      .replace(/^import { cleanup }.*/m, '')
      .replace('cleanup()', "void (await import('@testing-library/svelte')).cleanup()")
    write('svelte/test-setup.js', setup)
    assert.match(await run('vitest', ['run'], 'components/svelte'), /3 passed/)
  })
})
