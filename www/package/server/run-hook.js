// Calls a service's asynchronous hook with a time limit.
import { fail } from '../common/errors.js'

/** The pauses before a failed hook, room or relay is tried again. */
export const RETRIES = { first: 250, longest: 30_000 }

/**
 * Rejects with `HOOK_FAILED` if the hook fails or times out.
 * @template {'seed' | 'mirror' | 'onOpen' | 'onDelete' | 'view'} Name
 * @param {{ hookTimeout: number } & Record<NoInfer<Name>, Function | undefined>} settings
 * @param {Name} name
 * @param {object} context
 */
export const runHook = async (settings, name, context) => {
  const controller = new AbortController()
  const { signal } = controller
  const aborted = new Promise((_, reject) =>
    signal.addEventListener('abort', () => reject(signal.reason)),
  )
  const timer = setTimeout(
    () =>
      controller.abort(
        fail('TIMEOUT', `it took over ${settings.hookTimeout} ms: see \`hookTimeout\``),
      ),
    settings.hookTimeout,
  )
  try {
    return await Promise.race([
      /** @type {Function | undefined} */ (settings[name])?.call(undefined, { ...context, signal }),
      aborted,
    ])
  } catch (/** @type {any} */ cause) {
    throw Object.assign(fail('HOOK_FAILED', `\`${name}\` failed: ${cause?.message ?? cause}`), {
      cause,
    })
  } finally {
    clearTimeout(timer)
  }
}
