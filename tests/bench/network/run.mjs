// Runs groups of the `network` benchmark without building anything. From the repository's root:
//
//   node tests/bench/network/run.mjs --package FOLDER --relay BINARY [--quick] [GROUP...]
//
// `--previous-package` and `--previous-relay` add a second build. `--only REGEX` selects by
// "case, subject": 'Conflux$' runs only the first build. groups.mjs has the groups.
import path from 'node:path'
import { parseArgs } from 'node:util'
import { print, Results } from '../table.mjs'

const text = (fallback) => ({ type: 'string', default: fallback })
const { values: options, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    package: text('target/npm/conflux-wasm'),
    relay: text('target/release/conflux-relay'),
    'previous-package': text(''),
    'previous-relay': text(''),
    competitors: text('target/bench/node_modules'),
    only: text(''),
    quick: { type: 'boolean', default: false },
  },
})
const { 'previous-package': previous, 'previous-relay': previousRelay } = options
if (!previous !== !previousRelay)
  throw new Error('pass --previous-package and --previous-relay together')

Object.assign(process.env, {
  CONFLUX_PACKAGE: path.resolve(options.package),
  CONFLUX_RELAY: path.resolve(options.relay),
  CONFLUX_BUILDS: previous && `previous=${path.resolve(previous)}`,
  CONFLUX_RELAYS: previousRelay && path.resolve(previousRelay),
  CONFLUX_BENCH: path.resolve('target/bench'),
  CONFLUX_COMPETITORS: path.resolve(options.competitors),
  CONFLUX_ONLY: options.only,
})
// These modules read the variables when they load.
const { runGroup } = await import('../network.mjs')
const groups = (await import('./groups.mjs')).groups(options.quick)

const names = Object.keys(groups)
const unknown = positionals.find((name) => !names.includes(name))
if (unknown) throw new Error(`there is no group "${unknown}"; there are: ${names.join(', ')}`)

for (const name of positionals.length ? positionals : names) {
  const [results, begin] = [new Results(), performance.now()]
  await runGroup(results, groups[name])
  const compares = `Took ${Math.round((performance.now() - begin) / 1000)} s.`
  console.log(`${print([{ name, compares, rows: results.rows() }])}\n`)
}
