#!/usr/bin/env node
// The command `conflux`, which runs a room server from the app's module.
import { existsSync } from 'node:fs'
import { createRequire } from 'node:module'
import path from 'node:path'
import { parseArgs } from 'node:util'
import { fail } from '../common/errors.js'
import { describe, invalid } from '../common/options.js'
import { importModule } from '../server/import-module.js'
import { Watcher, isSupervised, supervise } from '../server/reload.js'
import { logFailure, serveModule } from '../server/serve-module.js'
import conflux from './node.cjs'

const USAGE = `Usage: conflux dev|start [FILE] [--port 4000] [--host 127.0.0.1]

Runs a room server. FILE is server.ts or server.js, unless you name another. Its default export has
the options of createServer().

  dev    For development. Restarts when you edit the code, and passes \`devUser\` to \`authorize\`.
  start  For production.

CONFLUX_PORT and CONFLUX_HOST can replace the flags, also in your .env files. Without them, \`start\`
follows a PORT in the environment, and the HOST beside it.`

/** @param {string} message */
const badUsage = (message) => fail('INVALID_OPTIONS', `${message}\n\n${USAGE}`)

const readArguments = () => {
  try {
    const options = /** @type {const} */ ({
      port: { type: 'string' },
      host: { type: 'string' },
      help: { type: 'boolean', short: 'h' },
    })
    return parseArgs({ options, allowPositionals: true })
  } catch (/** @type {any} */ error) {
    throw badUsage(error.message)
  }
}

/** @param {string} [given] */
const findModule = (given) => {
  const names = given === undefined ? ['server.ts', 'server.js'] : [given]
  const found = names.find((name) => existsSync(name))
  if (found) return path.resolve(found)
  throw badUsage(`there is no ${names.join(' or ')} in ${process.cwd()}`)
}

/** @param {string} mode */
const envFilesOf = (mode) => [`.env.${mode}.local`, '.env.local', `.env.${mode}`, '.env']

/** @param {string} mode */
const loadEnv = (mode) => {
  process.env.NODE_ENV = mode
  const given = { ...process.env }
  /** @type {(message: string, cause: Error) => never} */
  const error = (message, cause) => {
    throw invalid(`${message}: ${cause.message}`)
  }
  const require = createRequire(import.meta.url)
  /** @type {typeof import('@next/env')} */
  const { loadEnvConfig } = require('@next/env')
  loadEnvConfig(process.cwd(), mode === 'development', { info() {}, error }, true)
  // The library reads files only once, and the app may want to use it for another folder.
  delete require.cache[require.resolve('@next/env')]
  delete process.env.__NEXT_PROCESSED_ENV
  // If a file has the name of a variable, the library expands each `$` in that variable too.
  Object.assign(process.env, given)
}

/**
 * @param {{ port?: string, host?: string }} flags
 * @param {{ PORT?: string, HOST?: string }} assigned What a hosting service has set.
 */
const addressOf = (flags, assigned) => {
  const ownPort = flags.port ?? (process.env.CONFLUX_PORT || undefined)
  // Beside another port, HOST is that of the app.
  const { PORT = '4000', HOST } = ownPort === undefined && assigned.PORT ? assigned : {}
  const port = ownPort ?? PORT
  if (!/^\d+$/.test(port.trim()) || Number(port) > 65_535)
    throw badUsage(`the port must be a number up to 65535, and is ${describe(port)}`)
  // Node.js would take an empty host for every interface.
  return { port: Number(port), host: flags.host || process.env.CONFLUX_HOST || HOST || '127.0.0.1' }
}

/**
 * These errors explain themselves. Others may be the app's, and need their stack.
 * @param {any} error
 */
const print = (error) => {
  const isOwn = ['INVALID_OPTIONS', 'MISSING_PEER', 'RELAY'].includes(error?.code)
  console.error(isOwn ? `${error.code}: ${error.message}` : error)
}

const main = async () => {
  const { values, positionals } = readArguments()
  if (values.help) return console.log(USAGE)
  const [command, given, ...rest] = positionals
  if (!['dev', 'start'].includes(command) || rest.length > 0)
    throw badUsage(
      `expected dev or start, and one file, but got ${describe(positionals.join(' '))}`,
    )
  const isDev = command === 'dev'
  if (isDev && process.env.NODE_ENV === 'production')
    throw badUsage('`dev` admits made-up users, but NODE_ENV is production: use `start`')
  const file = findModule(given)
  if (isDev && !isSupervised) {
    // No edit could correct a flag.
    addressOf(values, {})
    return supervise()
  }

  // In development and in .env files, these are the app's own.
  const { PORT, HOST } = isDev ? {} : process.env
  const mode = isDev ? 'development' : 'production'
  // If the log's reader has gone, logging that error would cause the next one.
  for (const stream of [process.stdout, process.stderr]) stream.on('error', () => {})
  /** @type {Promise<{ close(): Promise<void> } | void>} */
  let running = Promise.resolve()
  // Closing saves each room's state, so that the next release need not replay its actions.
  const exit = async (/** @type {number} */ code) => {
    try {
      await (await running)?.close()
    } catch (error) {
      print(error)
      process.exit(code || 1)
    }
    process.exit(code)
  }
  const watcher = isDev ? new Watcher(exit) : undefined
  /** @param {unknown} error */
  const waitForFix = async (error) => {
    print(error)
    await (await running)?.close()
    watcher?.addFolders()
    console.error(`The room server has stopped. Save ${path.basename(file)} to start it again.`)
  }
  if (watcher) process.on('uncaughtException', waitForFix)
  for (const name of [file, 'package.json', ...envFilesOf(mode)]) watcher?.add(path.resolve(name))

  try {
    loadEnv(mode)
    const address = addressOf(values, { PORT, HOST })
    const module = await importModule(file, (read) => watcher?.add(read))
    // Until here, a signal also ends a module that loops.
    for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => exit(0))
    const starting = serveModule(conflux, module, { ...address, isDev })
    running = starting.catch(() => {})
    const { url } = await starting
    // A route can also fail in a callback, or in a promise that it does not await.
    process.off('uncaughtException', waitForFix).on('uncaughtException', logFailure)
    console.log(`The room server is listening at ${url}`)
  } catch (error) {
    if (!watcher) throw error
    await waitForFix(error)
  }
}

await main().catch((error) => {
  print(error)
  process.exit(1)
})
