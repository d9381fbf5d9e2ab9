// Finds the relay's binary. It is in a package of its own for each platform, of which npm installs
// one. A build from a clone contains the binary of the platform that it was built for.
'use strict'

const FROM_NPM =
  'Either npm was told to leave out optional dependencies: install it again without ' +
  '`--omit=optional`. Or the lockfile is from another platform, and lacks the package for this ' +
  'one: delete the lockfile and node_modules, and install again. Or there is none for this ' +
  'platform: install Rust (https://rustup.rs) and run `cargo install conflux-relay`.'

/** Returns the path of the binary. Throws `MISSING_PEER` if it is not installed. */
exports.program = () => {
  const platform = `${process.platform}-${process.arch}`
  const file = process.platform === 'win32' ? 'conflux-relay.exe' : 'conflux-relay'
  // @ts-expect-error: xtask/pack-relay.mjs writes this file.
  const { builtFor, optionalDependencies } = require('./package.json')
  try {
    const folder = builtFor
      ? `./${platform}`
      : Object.keys(optionalDependencies).find((name) => name.endsWith(platform))
    return require.resolve(`${folder}/${file}`)
  } catch {
    const advice = builtFor
      ? `This copy was built for ${builtFor}. Run \`cargo xtask build --relay\` in a clone of ` +
        `Conflux on ${platform}, and install that build's conflux-relay.`
      : FROM_NPM
    const message = `conflux-relay has no program for ${platform} here. ${advice}`
    throw Object.assign(new Error(message), { code: 'MISSING_PEER' })
  }
}
