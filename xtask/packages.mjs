import { PLATFORMS, packageOf } from './pack-relay.mjs'

/** The npm packages of a release. Each group depends only on earlier ones. */
export const PACKAGES_IN_ORDER = [
  PLATFORMS.map(packageOf),
  ['conflux-relay', 'conflux-wasm'],
  ['create-conflux'],
]
