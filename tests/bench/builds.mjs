// The builds of Conflux that a run compares: this one, and those that `cargo xtask bench --against`
// names.
import { packageDir } from '../node/support.mjs'

/** `CONFLUX_BUILDS` has a line `REVISION=FOLDER` for each other build. */
const others = (process.env.CONFLUX_BUILDS ?? '')
  .split('\n')
  .filter(Boolean)
  .map((line) => line.split(/=(.*)/))

/** `CONFLUX_RELAYS` has a line with the relay of each. */
const relays = (process.env.CONFLUX_RELAYS ?? '').split('\n')

/** `name` is for the tables, and `path` is where the site serves the package. */
export const BUILDS = [
  { name: 'Conflux', path: '/conflux-wasm', folder: packageDir, relay: process.env.CONFLUX_RELAY },
  ...others.map(([revision, folder], i) => ({
    name: `Conflux at ${revision}`,
    path: `/build-${i}`,
    folder,
    relay: relays[i],
  })),
]
