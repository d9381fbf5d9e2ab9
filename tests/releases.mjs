// Earlier releases, for tests that run them beside the current build. The stages `previous-release`
// and `older-releases` of the full tests build them. Elsewhere these tests are skipped.
import { createRequire } from 'node:module'
import path from 'node:path'

const folders = (process.env.CONFLUX_RELEASES ?? '').split(path.delimiter)

/** A release by its commit. Pass `skip` to the test that needs it. */
export const release = (name) => {
  const folder = folders.find((folder) => path.basename(folder) === name)
  if (!folder) return { name, skip: 'needs an earlier release' }
  const packageDir = path.join(folder, 'conflux-wasm')
  const conflux = createRequire(path.join(packageDir, 'package.json'))('conflux-wasm')
  return {
    name,
    skip: false,
    packageDir,
    conflux,
    relay: path.join(folder, 'conflux-relay'),
  }
}
