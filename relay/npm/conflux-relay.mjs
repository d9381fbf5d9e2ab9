#!/usr/bin/env node
// Runs the relay.
import { spawn } from 'node:child_process'
import { program } from './program.cjs'

const find = () => {
  try {
    return program()
  } catch (/** @type {any} */ error) {
    console.error(error.message)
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
