// The previous release, which `cargo xtask test` builds from git for the tests in this folder.
import assert from 'node:assert/strict'
import { createRequire } from 'node:module'
import path from 'node:path'

const folder = process.env.CONFLUX_PREVIOUS
assert.ok(folder, 'run `cargo xtask test upgrade/`, which builds the previous release')
const packageDir = path.join(folder, 'conflux-wasm')

export const previous = {
  name: 'previous',
  packageDir,
  conflux: createRequire(path.join(packageDir, 'package.json'))('conflux-wasm'),
  relay: path.join(folder, 'conflux-relay'),
}
