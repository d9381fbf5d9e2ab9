// The packed package in other people's test runners, with the settings that docs/testing.md names.
// The tests there forget to close their nodes, and the runner must end all the same.
import assert from 'node:assert/strict'
import { execFile } from 'node:child_process'
import path from 'node:path'
import { describe, it } from 'node:test'
import { promisify } from 'node:util'

const folder = process.env.CONFLUX_PACKAGING
const cwd = path.join(folder, 'runners')

/** Runs a test runner, and returns what it says. */
const run = async (name, args) => {
  const { NODE_TEST_CONTEXT: _, ...env } = process.env
  const options = {
    cwd,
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
