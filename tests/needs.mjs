// Skips tests whose program is not installed. `cargo xtask test` looks for the programs
// (xtask/src/programs.rs), lists the missing ones in $CONFLUX_MISSING, and counts these skips.
const missing = (process.env.CONFLUX_MISSING ?? '').split(',')

/** The `skip` option of a test that runs these programs: `{ skip: needs('postgres', 'redis') }`. */
export const needs = (...programs) => {
  const absent = programs.filter((program) => missing.includes(program))
  return absent.length > 0 && `needs ${absent.join(', ')}`
}

/** The `skip` option of a test that uses Unix signals, shell commands or file semantics. */
export const needsUnix = process.platform === 'win32' && 'needs Unix'

/** The `skip` option of a test that only works on Linux. */
export const needsLinux = process.platform !== 'linux' && 'needs Linux'
