// The source that `useShared` reads.
import { badArgument } from '../common/options.js'
import { internalsOf, isHistory, isShared, subscribeTo } from '../common/source.js'
import { forApp, originalOf } from '../common/tables.js'
import { withSetter } from './setter.js'

/** @import { Source } from './bindings.js' */

/**
 * One key of a document, or of its history. `convert` gets the document's own value.
 * @type {(key: string, caller?: string, convert?: typeof forApp) => Source}
 */
export const keyOf = (key, caller = 'useShared', convert = forApp) => {
  if (typeof key !== 'string') throw badArgument(caller, 'a key of `initial`', key)
  /** @param {any} shared */
  const valueOf = (shared) => originalOf(shared.get())[key]
  /** @param {any} shared */
  const read = (shared) => {
    if (isShared(shared) || isHistory(shared)) return convert(valueOf(shared))
    throw badArgument(caller, 'the result of createShared() or openHistory()', shared)
  }
  return {
    watch(shared, callback) {
      let last = valueOf(shared)
      return subscribeTo(shared, () => Object.is(last, (last = valueOf(shared))) || callback())
    },
    read,
    first: (shared) =>
      isShared(shared) ? Object(internalsOf(shared)?.first.state)[key] : read(shared),
  }
}

/**
 * The same with its tables, which the app must not get.
 * @param {string} key
 */
export const originalKeyOf = (key) => keyOf(key, undefined, (value) => value)

/** @param {string} key */
export const keyWithSetter = (key) =>
  withSetter(keyOf(key), [key], (shared, update) => shared.set(key, update))
