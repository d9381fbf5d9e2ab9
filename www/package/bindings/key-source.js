// The source that `useShared` reads.
import { badArgument } from '../common/options.js'
import { internalsOf, isHistory, isShared, subscribeTo } from '../common/source.js'
import { withSetter } from './setter.js'

/** @import { Source } from './bindings.js' */

/**
 * One key of a document, or of its history.
 * @type {(key: string, caller?: string) => Source}
 */
export const keyOf = (key, caller = 'useShared') => {
  if (typeof key !== 'string') throw badArgument(caller, 'a key of `initial`', key)
  /** @param {any} shared */
  const read = (shared) => {
    if (isShared(shared) || isHistory(shared)) return shared.get()[key]
    throw badArgument(caller, 'the result of createShared() or openHistory()', shared)
  }
  return {
    watch(shared, callback) {
      let last = shared.get()[key]
      return subscribeTo(shared, () => Object.is(last, (last = shared.get()[key])) || callback())
    },
    read,
    first: (shared) =>
      isShared(shared) ? Object(internalsOf(shared)?.first.state)[key] : read(shared),
  }
}

/** @param {string} key */
export const keyWithSetter = (key) =>
  withSetter(keyOf(key), [key], (shared, update) => shared.set(key, update))
