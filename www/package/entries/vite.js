// The Vite plugin, which runs `createServer` inside `vite dev` and `vite preview`.
import path from 'node:path'
// A named import that an old Vite lacks would fail before the plugin can check the version.
import * as viteApi from 'vite'
import { fail } from '../common/errors.js'
import { describe, invalid } from '../common/options.js'
import { attach } from '../server/attach.js'
import { KEY_FILE } from '../server/child-relay.js'
import { DATA_FOLDER, checkOutside } from '../server/data-folder.js'
import { DevServer } from '../server/dev-server.js'
import { SEAL_KEY_FILE } from '../server/seal-keys.js'
import createNode from './node.cjs'

/** @import { EnvironmentModuleNode, Plugin, PreviewServer, UserConfig, ViteDevServer } from 'vite' */
/** @import { ServerModule } from '../server/dev-server.js' */

/** The relay's files are matched by name, because the app's module chooses their folder later. */
const PRIVATE = [
  `${DATA_FOLDER}/**`,
  `${KEY_FILE}*`,
  `${SEAL_KEY_FILE}*`,
  'rooms.sqlite*',
  'rooms.redb*',
].map((pattern) => `**/${pattern}`)

const NO_HTTP_SERVER =
  'conflux: the plugin cannot serve rooms, because Vite runs in middleware mode, as in Nuxt. ' +
  'Run `npx conflux dev` beside the app instead. See "Run the server" in the guide "Your server"'
/** Nuxt starts two Vite servers, each with its own logger. */
let hasWarned = false

const checkVersion = () => {
  const [major, minor] = viteApi.version.split('.').map(Number)
  // This version added `runnerImport`.
  if (major > 6 || (major === 6 && minor >= 1)) return
  throw fail(
    'MISSING_PEER',
    `conflux-wasm/vite needs Vite 6.1 or newer, and this is ${viteApi.version}: run ` +
      '`npm install -D vite@latest`, or run `npx conflux dev` in place of the plugin',
  )
}

/**
 * The settings that keep Vite from serving or watching the relay's files.
 * @param {UserConfig['server']} given
 */
const hideData = async (given) => {
  // A list in the config replaces Vite's own, while two lists are joined.
  const defaults = await viteApi.resolveConfig({ configFile: false }, 'serve')
  const deny = [...(given?.fs?.deny ? [] : defaults.server.fs.deny), ...PRIVATE]
  return { fs: { deny }, ...(given?.watch !== null && { watch: { ignored: PRIVATE } }) }
}

/**
 * Whether `file` is one of these modules, or imports one of them.
 * @param {string} file
 * @param {EnvironmentModuleNode[]} modules
 */
const dependsOn = (file, modules) => {
  const affected = new Set(modules)
  for (const { importers } of affected) for (const importer of importers) affected.add(importer)
  return [...affected].some((module) => module.file && path.resolve(module.file) === file)
}

/**
 * Resolves `data` in the project, and keeps it out of what Vite serves without checks.
 * @param {ServerModule} module
 * @param {{ root: string, publicDir: string, build: { outDir: string } }} config
 * @returns {ServerModule}
 */
const inProject = (module, { root, publicDir, build }) => {
  const options = module.default
  // `createServer` has the default, and refuses other values.
  if (typeof options?.data !== 'string' || options.data.trim() === '') return module
  const data = path.resolve(root, options.data)
  for (const folder of [publicDir, build.outDir].filter(Boolean))
    checkOutside(data, path.resolve(root, folder))
  return { ...module, default: { ...options, data } }
}

/**
 * Runs the server for as long as Vite's listens.
 * @param {ViteDevServer | PreviewServer} vite
 * @param {() => Promise<any>} load
 * @param {boolean} allowsDevUsers
 */
const serve = (vite, load, allowsDevUsers) => {
  const { config, httpServer, middlewares } = vite
  // Vitest has this config too.
  if (process.env.VITEST) return undefined
  if (!httpServer) {
    if (!hasWarned) config.logger.warn(NO_HTTP_SERVER)
    hasWarned = true
    return undefined
  }
  const server = new DevServer(createNode, {
    load: async () => inProject(await load(), config),
    mode: { allowsDevUsers, project: config.root },
    report: (error) => config.logger.error(`conflux: ${error?.stack ?? error}`, { error }),
  })
  // Not through `attach`, so that Vite's check of the host name comes first.
  middlewares.use((...args) => server.middleware(...args).catch(args[2]))
  attach(httpServer, server)
  // When Vite restarts, its old server holds the data folder until the new one listens.
  const started = new Promise((resolve) =>
    httpServer.once('listening', () => resolve(server.restart())),
  )
  httpServer.once('close', () => server.close())
  return { server, started }
}

/**
 * @param {{ server: string }} options
 * @returns {Plugin}
 */
export const conflux = (options) => {
  if (typeof options?.server !== 'string')
    throw invalid(`\`server\` must be the path of a module, and is ${describe(options?.server)}`)
  checkVersion()
  let file = ''
  /** @type {DevServer | undefined} */
  let running
  return {
    name: 'conflux',
    async config({ server, ssr }, { command }) {
      // Svelte's plugin would bundle the package, which then cannot find its WebAssembly file.
      const external = ssr?.external === true ? {} : { ssr: { external: ['conflux-wasm'] } }
      return command === 'serve' ? { ...external, server: await hideData(server) } : external
    },
    configResolved({ root }) {
      file = path.resolve(root, options.server)
    },
    configureServer(vite) {
      const served = serve(vite, () => vite.ssrLoadModule(file), !vite.config.isProduction)
      running = served?.server
      served?.started.then((options) => {
        const [url] = vite.resolvedUrls?.local ?? []
        // Only an `authorize` with its third parameter knows made-up users.
        if (!url || vite.config.isProduction || !(options?.authorize?.length > 2)) return
        const links = ['ann', 'bob'].map((user) => `${url}?conflux-user=${user}`)
        vite.config.logger.info(`  ➜  Users:   ${links.join('  ')}`)
      })
    },
    configurePreviewServer(vite) {
      const { root, resolve } = vite.config
      const config = { root, resolve: { alias: resolve.alias } }
      serve(vite, async () => (await viteApi.runnerImport(file, config)).module, false)
    },
    hotUpdate({ modules, read }) {
      if (this.environment.name !== 'ssr' || !running) return
      // A module that has never loaded has no known imports.
      if (running.isRunning && !dependsOn(file, modules)) return
      // An editor may have only truncated the file so far, and the watcher drops a write that
      // follows within 50 ms. Vite's `read` waits for that write. It rejects for a deleted file.
      running.restart(Promise.allSettled([read()]))
    },
  }
}
export default conflux
