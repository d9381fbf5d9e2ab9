// Downloads each WebAssembly module, once for the main entry and all documents.
// @ts-expect-error The build generates this file.
import init, { CoreNode, createBindings } from './conflux.js'
import { createConflux } from '../api/shell.js'
import { browser } from '../browser/platform.js'
import { takeCore } from '../common/core-response.js'
import { cannotLoad } from '../common/errors.js'

/** @import { Runtime } from '../api/context.js' */

/** The pause before each retry, in ms. Short, because the app's own code waits too. */
const PAUSES = [250, 1000]

/**
 * @param {URL} source
 * @param {Runtime} platform
 */
const loadWithRetries = async (source, platform) => {
  /**
   * Why the last attempt failed.
   * @type {Error | undefined}
   */
  let failure
  let isLoading = false

  const load = async () => {
    isLoading = true
    try {
      // A retry bypasses the cache, which may hold another release's module.
      await init({
        module_or_path: failure ? fetch(source, { cache: 'reload' }) : takeCore(source),
      })
      failure = undefined
    } catch (/** @type {any} */ error) {
      const hint = `; check that ${source} exists and is from the same release as the scripts`
      failure = cannotLoad(error, hint)
    }
    isLoading = false
  }

  await load()
  for (const ms of PAUSES) {
    if (failure && globalThis.WebAssembly)
      await new Promise((resolve) => setTimeout(resolve, ms)).then(load)
  }

  const core = () => {
    if (!failure) return CoreNode
    // Lets a later call succeed without a page reload.
    if (!isLoading) load()
    throw failure
  }
  return createConflux(core, platform)
}

/** @type {ReturnType<typeof loadWithRetries> | undefined} */
let downloaded

/**
 * Resolves with `conflux`, which throws if the download has failed.
 * @param {URL} source The caller names the file. Otherwise bundlers would also copy it for `inline`
 *   and `slim`.
 * @param {Runtime} platform
 */
export const downloadCore = (source, platform) => (downloaded ??= loadWithRetries(source, platform))

/** @param {URL} source */
const loadRoomCore = async (source) => {
  const bindings = createBindings()
  await bindings.init({ module_or_path: takeCore(source) })
  return createConflux(() => bindings.CoreNode, browser)
}

/** @type {Promise<ReturnType<typeof createConflux> | undefined> | undefined} */
let downloadedForRooms

/**
 * Resolves with a `conflux` that runs only rooms, or with nothing if its one attempt has failed.
 * @param {URL} source
 */
export const downloadRoomCore = (source) =>
  (downloadedForRooms ??= loadRoomCore(source).catch(() => undefined))
