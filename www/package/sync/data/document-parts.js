// A document is stored under the key `doc` of its node's state.
import { localPatterns, rulesOf } from './parts.js'
import { STORED_DEEP } from './paths.js'
import { patternsOf, scopeAt } from './scope.js'
import { META } from './values.js'

/** @import { DocumentRules } from '../../types/shared.js' */

/**
 * A document's only part, and its merge rules as they are stored. Throws for invalid options.
 * @param {DocumentRules<any>} options
 */
export const documentParts = ({ merge, local = [] }) => {
  const rules = rulesOf(merge) ?? {}
  // The rule for `doc` names `META` as the document's id. No data has that key, so a top-level `id`
  // is an ordinary value, and changing it does not replace the whole document.
  const patterns = {
    local: localPatterns(local),
    rules: patternsOf(rules, STORED_DEEP),
    rule: META,
  }
  const stored = Object.entries(rules).map(([path, rule]) => [`doc.${path}`, rule])
  return {
    parts: [
      { name: 'doc', path: ['doc'], scope: { ...scopeAt(['doc']), ...patterns }, isSynced: true },
    ],
    merge: { ...Object.fromEntries(stored), doc: META },
  }
}
