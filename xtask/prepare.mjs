// npm runs this when the package is installed from git: there it has to be built, into `dist`.
import { spawnSync } from 'node:child_process'
import { cpSync, rmSync } from 'node:fs'
import path from 'node:path'

const cargo = (/** @type {string[]} */ ...words) =>
  spawnSync('cargo', words, { stdio: ['ignore', 'inherit', 'inherit'] })
if (cargo('--version').error) {
  console.error(
    'conflux-wasm is written in Rust, and installing it from git compiles it, which needs Cargo: install rustup ' +
      '(https://rustup.rs), open a new terminal and try again.',
  )
  process.exit(1)
}
if (cargo('xtask', 'build').status !== 0) process.exit(1)
const built = path.join(process.env.CARGO_TARGET_DIR ?? 'target', 'npm/conflux-wasm')
rmSync('dist', { recursive: true, force: true })
cpSync(built, 'dist', { recursive: true })
