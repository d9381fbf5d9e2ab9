// Finds the relay's binary. It is in a package of its own for each platform, of which npm installs
// one.
'use strict'

/** Returns the path of the binary. Throws `MISSING_PEER` if it is not installed. */
exports.program = () => {
  const platform = `${process.platform}-${process.arch}`
  const file = process.platform === 'win32' ? 'conflux-relay.exe' : 'conflux-relay'
  try {
    // @ts-expect-error: xtask/pack-relay.mjs writes this file.
    const packages = Object.keys(require('./package.json').optionalDependencies)
    return require.resolve(`${packages.find((name) => name.endsWith(platform))}/${file}`)
  } catch {
    const message =
      `conflux-relay has no program for ${platform} here. Either npm was told to leave out optional dependencies: ` +
      'install it again without `--omit=optional`. Or there is none for this platform: install Rust (https://rustup.rs) ' +
      'and run `cargo install conflux-relay`.'
    throw Object.assign(new Error(message), { code: 'MISSING_PEER' })
  }
}
