// The setter of a hook. After an `await`, its argument may be made of a version that others have
// changed since. So the setter remembers the versions that its hook has shown, and the engine finds
// the right one: see sync/document/late-values.js.
import { internalsOf } from '../common/source.js'

/** @import { HookHistory, Version } from '../sync/document/late-values.js' */
/** @import { SharedDocument } from '../sync/document/shared-document.js' */
/** @import { Source } from './bindings.js' */

/** Older versions are forgotten, or kept only while the app holds them, as a closure does. */
const [MAX_VERSIONS, MAX_HELD] = [1000, 16]

/** @param {unknown} shared A history has none. */
const documentOf = (shared) =>
  /** @type {SharedDocument | undefined} */ (internalsOf(shared)?.document)

/** In an event's handler, the page has just rendered. A `load` ends work that began earlier. */
const isInHandler = () => {
  const { event } = /** @type {any} */ (globalThis)
  return Boolean(event?.target?.nodeType) && !/^(load|error)/.test(event.type)
}

/**
 * Returns the source that the hook must read, and the setter.
 * @param {Source} source
 * @param {string[]} path Where the source's value is in its document.
 * @param {(shared: any, update: unknown) => void} set
 * @returns {[Source, (shared: any, update: unknown) => void]}
 */
export const withSetter = (source, path, set) => {
  /** @type {WeakMap<object, HookHistory>} A hook of Solid can switch to another document. */
  const histories = new WeakMap()
  /** @param {any} shared */
  const historyOf = (shared) => {
    if (!histories.has(shared)) histories.set(shared, { versions: [], merged: [] })
    return /** @type {HookHistory} */ (histories.get(shared))
  }

  /** @type {(shared: any, value: any, cause?: Version['cause']) => any} */
  const note = (shared, value, cause) => {
    if (typeof value !== 'object' || !value) return value
    const { versions } = historyOf(shared)
    if (versions.at(-1)?.held === value) return value
    versions.push({ ref: new WeakRef(value), held: value, cause })
    delete versions.at(-1 - MAX_HELD)?.held
    if (versions.length > MAX_VERSIONS) versions.shift()
    return value
  }

  /** @param {any} shared */
  const read = (shared) => {
    const { connection, listeners } = documentOf(shared) ?? {}
    return note(shared, source.read(shared), listeners?.isEditing ? 'own' : connection?.showing)
  }
  return [
    {
      read,
      first: (shared) => note(shared, source.first(shared)),
      watch: (shared, callback) =>
        source.watch(shared, (isRepeat) => {
          read(shared)
          callback(isRepeat)
        }),
    },
    (shared, update) => {
      const connection = documentOf(shared)?.connection
      const isLate = connection && typeof update === 'object' && !isInHandler()
      const current = isLate && read(shared)
      const history = historyOf(shared)
      set(shared, current ? connection.lateValue(update, current, history, path) : update)
      history.wasLate = Boolean(isLate)
    },
  ]
}
