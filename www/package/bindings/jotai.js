// The adapter for Jotai. It imports nothing of Jotai, because an atom is a plain object.
import { badArgument } from '../common/options.js'
import { HAS_NAMED_KEYS } from '../common/source.js'
import { stopLoading, withoutSaving } from './stored-atoms.js'

/** @import * as api from '../types/react.js' */
/** @import { Atom, Store } from './stored-atoms.js' */

/** @type {typeof api.fromAtoms} */
export const fromAtoms = (atoms, source) => {
  /** @type {[string, Atom][]} */
  const entries = Object.entries(Object(atoms))
  const store = /** @type {Store} */ (source)
  if (entries.length === 0 || entries.some(([, atom]) => !atom?.read || !atom.write))
    throw badArgument('fromAtoms', 'an object of writable atoms, as in { items: itemsAtom }', atoms)
  if (typeof store?.sub !== 'function')
    throw badArgument('fromAtoms', 'the result of getDefaultStore() or useStore()', store)
  /** @type {Atom} */
  const all = {
    read: (get) => Object.fromEntries(entries.map(([key, atom]) => [key, get(atom)])),
    write: (_, set, changes) =>
      withoutSaving(() => {
        for (const [key, atom] of entries) if (key in changes) set(atom, changes[key])
      }),
  }
  /**
   * An atom that is still loading has no value. A promise that the app stores is not in this set, so
   * it is rejected. As a missing value, it would delete the data.
   * @type {WeakSet<object>}
   */
  const loading = new WeakSet()
  /** @param {object} keys */
  const noteLoading = (keys) => {
    for (const [key, value] of Object.entries(store.get(all)))
      if (key in keys && value instanceof Promise) loading.add(value)
  }
  return {
    ...{ [HAS_NAMED_KEYS]: true },
    source,
    /** @returns {any} */
    getState: () =>
      Object.fromEntries(
        Object.entries(store.get(all)).map(([key, it]) => [key, loading.has(it) ? undefined : it]),
      ),
    setState(changes) {
      store.set(all, changes)
      noteLoading(changes)
    },
    subscribe(listener) {
      const resume = stopLoading(store, all)
      const unsubscribe = store.sub(all, listener)
      noteLoading(atoms)
      return () => {
        unsubscribe()
        resume()
      }
    },
  }
}
