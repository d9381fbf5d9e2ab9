// What the binding needs of Solid, built from the exports that both Solid 1 and 2 have. Importing any
// other would fail the build with one of them.
import {
  createEffect,
  createMemo,
  createRoot,
  createSignal,
  getOwner,
  onCleanup,
  runWithOwner,
  sharedConfig,
  untrack,
} from 'solid-js'

/** Solid 2 throws if a component's body writes a signal without `ownedWrite`. */
const ALWAYS = /** @type {const} */ ({ equals: false, ownedWrite: true })

/** A signal without a value: one function tracks it, and the other notifies. */
export const createTrigger = () => createSignal(undefined, ALWAYS)

export const isServerOrHydrating = () =>
  Boolean(sharedConfig.context || Object(sharedConfig).hydrating)

/**
 * An effect as in Solid 2: only `compute` is tracked, and `apply` may return a cleanup. Solid 1 takes
 * the second argument for the effect's previous value.
 * @type {<T>(compute: () => T, apply: (value: T) => (() => void) | void) => void}
 */
export const effect = (compute, apply) =>
  createEffect((/** @type {unknown} */ previous) => {
    const value = compute()
    if (previous !== apply) return value
    const cleanUp = untrack(() => apply(value))
    if (cleanUp) onCleanup(cleanUp)
    return apply
  }, apply)

/**
 * Runs a function before any of its writes has an effect. Solid 1 does that for a memo that is being
 * updated. Solid 2 delays all updates, also that memo's.
 * @param {() => void} run
 */
export const batch = (run) => {
  const owner = getOwner()
  let hasRun = false
  createRoot((dispose) => {
    const [isDue, setDue] = createSignal(false, ALWAYS)
    createMemo(() => isDue() && (hasRun = true) && runWithOwner(owner, run))
    setDue(true)
    dispose()
  })
  if (!hasRun) run()
}
