// Starts one seed. It gets a mount namespace of its own, for a small disk that it can fill.
import { execFile, spawnSync } from 'node:child_process'
import os from 'node:os'
import { fileURLToPath } from 'node:url'

export const canMount =
  spawnSync('unshare', ['--mount', 'mount', '-t', 'tmpfs', 'none', os.tmpdir()]).status === 0
export const NO_FULL_DISK = 'the full disk is left out: mounting one needs root'

/** Resolves with whether the seed passed, what it printed, and the last line of that. */
export const runSeed = ({
  relay = process.env.CONFLUX_RELAY ?? 'target/debug/conflux-relay',
  without = [],
  lifecycle,
  ...more
}) => {
  const options = { ...more, relay, canMount, without: canMount ? without : [...without, 'disk'] }
  const command = [
    process.execPath,
    fileURLToPath(new URL(lifecycle ? 'lifecycle.mjs' : 'seed.mjs', import.meta.url)),
    JSON.stringify(options),
  ]
  const [program, ...args] = canMount ? ['unshare', '--mount', ...command] : command
  return new Promise((resolve) => {
    execFile(program, args, (error, stdout, stderr) =>
      resolve({
        passed: !error,
        output: stdout + stderr,
        summary: stdout.trim().split('\n').at(-1),
      }),
    )
  })
}
