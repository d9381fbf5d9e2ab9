// Keeps the storage of Jotai's `atomWithStorage` apart from a document. What the atom loads is an
// old copy, and as an edit it would revert all that has happened since.
//
// Such an atom wraps a private one, the "cell", which has the value. The app writes to the cell
// through the wrapper, which also saves the value. The storage writes to it directly: on mount, and
// when another tab saves. A store's subscribers cannot tell these apart, so this file replaces the
// `write` of both atoms. In a store that does not share them, they behave as before.

/** @typedef {(atom: Atom) => any} Getter */
/** @typedef {(atom: Atom, ...args: any[]) => any} Setter */
/**
 * @typedef {object} Atom
 * @property {(get: Getter, options?: object) => any} read
 * @property {(get: Getter, set: Setter, ...args: any[]) => any} write
 * @property {Function} [onMount]
 * @property {unknown} [init]
 */
/**
 * @typedef {object} Store
 * @property {Getter} get
 * @property {Setter} set
 * @property {(atom: Atom, listener: () => void) => () => void} sub
 */

/** Marks a value for a cell that does not come from its storage. */
class Written {
  /** @param {unknown} value */
  constructor(value) {
    this.value = value
  }
}

/**
 * In each store, this atom has a set with the cells of each attachment.
 * @type {Atom}
 */
const sharedCells = { read: () => new Set(), write() {} }
/** @type {WeakSet<Atom>} */
const guarded = /* @__PURE__ */ new WeakSet()
let isSaving = true

/**
 * Runs writes that leave the storage as it is. It may have data that the app has not imported yet.
 * @param {() => void} write
 */
export const withoutSaving = (write) => {
  const wasSaving = isSaving
  isSaving = false
  try {
    write()
  } finally {
    isSaving = wasSaving
  }
}

/** @type {(wrapper: Atom, cell: Atom) => void} */
const guard = (wrapper, cell) => {
  const [write, writeCell] = [wrapper.write.bind(wrapper), cell.write.bind(cell)]
  guarded.add(cell)
  wrapper.write = (get, set, ...args) => {
    /** @type {Setter} */
    const marking = (atom, ...rest) =>
      atom === cell ? set(cell, new Written(rest[0])) : set(atom, ...rest)
    return isSaving ? write(get, marking, ...args) : marking(cell, ...args)
  }
  cell.write = (get, set, value) => {
    // With `getOnInit` and an asynchronous storage, `init` is a promise, which counts as no value.
    const noValue = cell.init instanceof Promise ? cell.init : undefined
    if (value instanceof Written)
      writeCell(get, set, value.value === undefined ? noValue : value.value)
    else if (![...get(sharedCells)].some((cells) => cells.has(cell))) writeCell(get, set, value)
  }
}

/**
 * Jotai does not mark these atoms. The names of a storage's methods survive minifying.
 * @type {(wrapper: Atom, cell: Atom) => boolean}
 */
const isStored = (wrapper, cell) =>
  `${wrapper.write}`.includes('.setItem(') && `${cell.onMount}`.includes('.getItem(')

/**
 * Guards the stored atoms that an atom is derived from, and returns their cells.
 * @type {(store: Store, root: Atom) => Set<Atom>}
 */
const guardCells = (store, root) => {
  const atoms = new Set([root])
  const options = { signal: new AbortController().signal, setSelf() {} }
  for (const atom of atoms) {
    /** @type {Getter} */
    const get = (other) => {
      atoms.add(other)
      if (!guarded.has(other) && isStored(atom, other)) guard(atom, other)
      return store.get(other)
    }
    // Only the calls of `get` matter here. The store reports the atom's own errors.
    new Promise((resolve) => resolve(atom.read(get, options))).catch(() => {})
  }
  return new Set([...atoms].filter((atom) => guarded.has(atom)))
}

/**
 * Makes the stored atoms behind `root` forget what they have loaded, and ignore their storage until
 * the returned function is called.
 * @type {(store: Store, root: Atom) => () => void}
 */
export const stopLoading = (store, root) => {
  const cells = guardCells(store, root)
  /** @type {Set<Set<Atom>>} */
  const all = store.get(sharedCells)
  for (const cell of cells) {
    // Another attachment would send the reset as an edit.
    if ([...all].some((others) => others.has(cell))) continue
    store.set(cell, new Written(cell.init))
  }
  all.add(cells)
  return () => void all.delete(cells)
}
