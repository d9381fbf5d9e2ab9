// On Windows npm and npx are batch files, which `node:child_process` cannot start.
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { text } from 'node:stream/consumers'
import { spawn } from 'cross-spawn'

/** Runs a program or a batch file. Rejects with its output if it fails. */
export const runCommand = async (command, args, options) => {
  const child = spawn(command, args, { stdio: ['ignore', 'pipe', 'pipe'], ...options })
  const [stdout, stderr, [code]] = await Promise.all([
    text(child.stdout),
    text(child.stderr),
    once(child, 'close'),
  ])
  assert.equal(code, 0, `${command} ${args.join(' ')} failed:\n${stdout}${stderr}`)
}
