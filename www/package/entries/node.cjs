// The entry for `require` in Node.js.
'use strict'
const { Files } = require('../storage/files.cjs')
const { opened } = require('../common/idle.cjs')
const { memoryRoom } = require('./memoryroom.cjs')
const { redis } = require('./redis.cjs')
const { CLUSTER_CHANNELS, createConflux, nodeWebsocket } = require('./shell.cjs')

// Test runners that imitate a page leave some of these out.
const { TextDecoder, TextEncoder, transferableAbortController } = require('node:util')
const { setImmediate } = require('node:timers')
const { BroadcastChannel, MessageChannel } = require('node:worker_threads')
const missing = { BroadcastChannel, MessageChannel, TextDecoder, TextEncoder, setImmediate }
for (const [name, value] of Object.entries(missing)) globalThis[name] ??= value

/**
 * Loads the core when the first node is made, not on import: a server that only renders pages imports the package and
 * makes no node, and its bundler may have moved the WebAssembly file.
 */
const load = () => {
  try {
    return require('./conflux.cjs')
  } catch (error) {
    const hint = 'if a bundler has moved the package, mark conflux-wasm as external (in Next.js: use conflux-wasm/backend, because `serverExternalPackages` breaks the hooks; in SvelteKit: `ssr.external`)'
    const message = `the WebAssembly module cannot be loaded: ${error.message}; ${hint}`
    throw Object.assign(new Error(message, { cause: error }), { code: 'CANNOT_LOAD' })
  }
}

// Under jsdom, the global AbortController makes signals that Node's `fetch` refuses. Bun has
// only that one.
const websocket = nodeWebsocket(
  () => require('./relaysocket.cjs').DefaultSocket,
  transferableAbortController ?? (() => new AbortController()),
)

const conflux = createConflux(() => load().CoreNode, {
  // Turbopack miscompiles the shorthand.
  require: require,
  channels: { ...CLUSTER_CHANNELS, redis, websocket },
  memoryRoom: (options, _platform, _report, _isRoom, core) => memoryRoom(options, load().CoreRoom, core),
  missing: () => 'a browser, but this is Node.js',
  isServer: () => true,
  opened,
  files: (options, report) => new Files(options, report),
})
module.exports = conflux
module.exports.conflux = conflux
module.exports.default = conflux
