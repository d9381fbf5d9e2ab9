#!/usr/bin/env node
// Runs the relay. The program itself is in a package of its own for each platform, of which npm
// installs one.
import { spawn } from 'node:child_process'
import { createRequire } from 'node:module'

const platform = `${process.platform}-${process.arch}`

const find = () => {
  const file = process.platform === 'win32' ? 'conflux-relay.exe' : 'conflux-relay'
  try {
    const require = createRequire(import.meta.url)
    const name = Object.keys(require('./package.json').optionalDependencies).find((name) =>
      name.endsWith(platform),
    )
    return require.resolve(`${name}/${file}`)
  } catch {
    console.error(
      `conflux-relay has no program for ${platform} here. Either npm was told to leave out optional dependencies: ` +
        'install it again without `--omit=optional`. Or there is none for this platform: install Rust (https://rustup.rs) ' +
        'and run `cargo install conflux-relay`.',
    )
    process.exit(1)
  }
}

const relay = spawn(find(), process.argv.slice(2), { stdio: 'inherit' })
relay.on('error', ({ message }) => {
  console.error(`conflux-relay cannot be started: ${message}`)
  process.exit(1)
})
// Whoever ends this script means the relay, which then has connections to close. On Windows Ctrl-C
// reaches both, and `kill` would leave the relay no time.
for (const signal of /** @type {const} */ (['SIGINT', 'SIGTERM', 'SIGHUP'])) {
  process.on(signal, () => process.platform === 'win32' || relay.kill(signal))
}
relay.on('exit', (code) => process.exit(code ?? 1))
