#!/usr/bin/env node
// The command `conflux`, which runs a room server from the app's module.
import { existsSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { parseArgs, parseEnv } from 'node:util'
import { fail } from '../common/errors.js'
import { describe } from '../common/options.js'
import { CONFIGS, importModule } from '../server/import-module.js'
import { Watcher, isSupervised, supervise } from '../server/reload.js'
import { serveModule } from '../server/serve-module.js'
import conflux from './node.cjs'

const USAGE = `Usage: conflux dev|start [FILE] [--port 4000] [--host 127.0.0.1]

Runs a room server. FILE is server.ts or server.js, unless you name another. Its default export has
the options of createServer().

  dev    For development. Restarts when you edit the code, and passes \`devUser\` to \`authorize\`.
  start  For production.

CONFLUX_PORT and CONFLUX_HOST can replace the flags. Variables also come from your .env files.`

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

/**
 * Reads the .env files of a mode, in the order of Next.js. A variable keeps its first value.
 * Returns their names, including those of the missing ones.
 * @param {string} mode
 */
const loadEnv = (mode) => {
  // The app's code also gets these as `import.meta.env`.
  const flag = mode === 'production' ? 'PROD' : 'DEV'
  Object.assign(process.env, { NODE_ENV: mode, MODE: mode, [flag]: 'true' })
  const files = [`.env.${mode}.local`, '.env.local', `.env.${mode}`, '.env']
  for (const file of files.filter(existsSync)) {
    // Unlike `process.loadEnvFile`, this removes a byte order mark.
    const variables = parseEnv(new TextDecoder().decode(readFileSync(file)))
    for (const [name, value] of Object.entries(variables)) process.env[name] ??= value
  }
  return files
}

/** @param {{ port?: string, host?: string }} flags */
const addressOf = (flags) => {
  const port = flags.port ?? (process.env.CONFLUX_PORT || '4000')
  if (!/^\d+$/.test(port.trim()) || Number(port) > 65_535)
    throw badUsage(`the port must be a number up to 65535, and is ${describe(port)}`)
  // Node.js would take an empty host for every interface.
  return { port: Number(port), host: flags.host || process.env.CONFLUX_HOST || '127.0.0.1' }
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
  if (isDev && !isSupervised) return supervise()

  const envFiles = loadEnv(isDev ? 'development' : 'production')
  const address = addressOf(values)
  /** @type {Promise<{ close(): Promise<void> } | void>} */
  let running = Promise.resolve()
  // Closing saves each room's state, so that the next release need not replay its actions.
  const exit = async (/** @type {number} */ code) => {
    await (await running)?.close()
    process.exit(code)
  }
  const watcher = isDev ? new Watcher(exit) : undefined
  /** @param {unknown} error */
  const waitForFix = async (error) => {
    watcher?.addFolders()
    print(error)
    await (await running)?.close()
    console.error(`The room server has stopped. Save ${path.basename(file)} to start it again.`)
  }
  if (watcher) process.on('uncaughtException', waitForFix)
  for (const name of [file, ...envFiles, ...CONFIGS]) watcher?.add(path.resolve(name))

  try {
    const module = await importModule(file, watcher?.add.bind(watcher))
    // Until here, a signal also ends a module that loops.
    for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => exit(0))
    const starting = serveModule(conflux, module, { ...address, isDev })
    running = starting.catch(() => {})
    console.log(`The room server is listening at ${(await starting).url}`)
  } catch (error) {
    if (!watcher) throw error
    await waitForFix(error)
  }
}

await main().catch((error) => {
  print(error)
  process.exit(1)
})
