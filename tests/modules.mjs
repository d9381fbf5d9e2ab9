import { existsSync } from 'node:fs'
import path from 'node:path'
import { fileURLToPath } from 'node:url'

const built = path.resolve(
  process.env.CONFLUX_PACKAGE ??
    fileURLToPath(new URL('../target/npm/conflux-wasm', import.meta.url)),
)

/**
 * The package before bundling, for tests of single modules. A mutant's package is itself unbundled.
 */
export const modulesDir = existsSync(`${built}-modules`) ? `${built}-modules` : built
