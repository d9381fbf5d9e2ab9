// The syntax of paths in `merge`, `local`, text fields and `saveChanges`.

/** @typedef {string | number | typeof ANY | typeof DEEP} Step A key, an id or a wildcard. */

/** `*` is any one key or item. */
export const ANY = null
/** `**` is any number of them, or none. */
export const DEEP = true
/**
 * How stored rules spell `**`. Release 0.5.0 read `**` as a key, so it must stay one in the rules
 * that it has stored.
 */
export const STORED_DEEP = ''

/**
 * The steps of a string with dots, or of a list. In a list, `{ key }` is never a wildcard.
 * @type {(path: string | readonly any[], deep?: string) => Step[]}
 */
export const parsePath = (path, deep = '**') =>
  (typeof path === 'string' ? path.split('.') : path).map((step) => {
    if (step === '*') return ANY
    return step === deep ? DEEP : (step?.key ?? step)
  })

/** @type {(steps: Step[], deep?: string) => (string | number)[]} */
export const spellPath = (steps, deep = '**') =>
  steps.map((step) => (step === DEEP ? deep : (step ?? '*')))

/**
 * A second `**` would make a search quadratic, and a last one would match every value.
 * @param {Step[]} steps
 */
export const hasMisplacedDeep = (steps) =>
  steps.at(-1) === DEEP || steps.indexOf(DEEP) !== steps.lastIndexOf(DEEP)
