// Runs many seeds of the user test. docs/internals/verification.md describes the options.
import assert from 'node:assert/strict'
import { parseArgs } from 'node:util'
import { ACTIONS } from './actions.mjs'
import { runSeed, setupOf } from './seed.mjs'

const names = ['seed', 'seeds', 'minutes', 'rounds', 'without']
const { values } = parseArgs({
  options: Object.fromEntries(names.map((name) => [name, { type: 'string' }])),
})
const integer = (name, fallback) => {
  if (values[name] === undefined) return fallback
  assert.match(values[name], /^[1-9]\d*$/, `--${name} must be a positive integer`)
  return Number(values[name])
}
const first = integer('seed', 1)
const count = integer('seeds', values.minutes ? Infinity : 1)
const deadline = performance.now() + integer('minutes', Infinity) * 60_000
const options = { rounds: integer('rounds', 1), without: values.without?.split(',') ?? [] }
assert.ok(
  options.without.every((name) => name in ACTIONS),
  `--without takes ${Object.keys(ACTIONS)}`,
)

for (let seed = first; seed < first + count && performance.now() < deadline; seed++) {
  const { kind, framework } = setupOf(seed)
  const title = `seed ${seed}, ${kind}, ${framework}`
  try {
    console.log(`ok   ${title}: ${await runSeed(seed, options)}`)
  } catch (error) {
    console.log(`FAIL ${title}\n${error.message.replace(/^/gm, '    ')}`)
    process.exitCode = 1
  }
}
