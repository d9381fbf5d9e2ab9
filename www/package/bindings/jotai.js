// The adapter for Jotai. It imports nothing of Jotai, because an atom is a plain object.
import { badArgument } from '../common/options.js'
import { stopLoading, withoutSaving } from './stored-atoms.js'

/** @import * as api from '../types/react.js' */
/** @import { Atom, Store } from './stored-atoms.js' */

/**
 * An atom that is still loading has no value.
 * @param {unknown} value
 */
const unlessPromise = (value) => (value instanceof Promise ? undefined : value)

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
    read: (get) =>
      Object.fromEntries(entries.map(([key, atom]) => [key, unlessPromise(get(atom))])),
    write: (_, set, changes) =>
      withoutSaving(() => {
        for (const [key, atom] of entries) if (key in changes) set(atom, changes[key])
      }),
  }
  return {
    source,
    getState: () => store.get(all),
    setState: (changes) => store.set(all, changes),
    subscribe(listener) {
      const resume = stopLoading(store, all)
      const unsubscribe = store.sub(all, listener)
      return () => {
        unsubscribe()
        resume()
      }
    },
  }
}
