// A document is a store with the single synced path `doc`.
import { partsOf, rulesOf } from './parts.js'
import { META, isPlain } from './values.js'

/** @import { DocumentRules } from '../../types/shared.js' */

/**
 * Prefixes the paths of `local` or `merge` with `doc.`. An invalid option is returned unchanged,
 * and is reported later.
 * @type {(option: any) => any}
 */
const inDocument = (option) => {
  if (Array.isArray(option)) return option.map((path) => `doc.${path}`)
  if (!isPlain(option)) return option
  return Object.fromEntries(Object.entries(option).map(([path, value]) => [`doc.${path}`, value]))
}

/**
 * The parts and the merge rules of that store. Throws for invalid options.
 * @param {DocumentRules<any>} rules
 */
export const documentParts = ({ merge, local }) => {
  // The rule for `doc` names `META` as the document's id. No data has that key, so a top-level `id`
  // is an ordinary value, and changing it does not replace the whole document.
  const all = { ...inDocument(rulesOf(merge)), doc: META }
  return { parts: partsOf([], ['doc'], inDocument(local), all), merge: all }
}
