// `ready()`, in the form that React's `use` needs. A suspended render keeps no state and runs no effect.
// So all calls get one promise, and the waiting itself opens a component's document.

/** @import { Handle, SharedDocument } from './shared-document.js' */

/** How long React has to mount the component after the promise has settled, in ms. */
const UNTIL_MOUNTED = 10_000

/** @type {(document: SharedDocument, handle: Handle, mustOpen: boolean) => Promise<void>} */
const wait = async (document, handle, mustOpen) => {
  // Opening notifies the listeners, which must not happen during a render.
  if (mustOpen) await undefined
  const release = mustOpen && document.retainUntilUsed(handle)
  try {
    await (
      await document.loaded()
    ).ready
  } finally {
    if (release) setTimeout(release, UNTIL_MOUNTED)
  }
}

/**
 * @param {SharedDocument} document
 * @param {Handle} handle
 * @param {boolean} isOwned A component opens the document when it mounts.
 */
export const readiness = (document, handle, isOwned) =>
  handle.isClosed
    ? wait(document, handle, false)
    : (document.ready ??= wait(document, handle, isOwned))
