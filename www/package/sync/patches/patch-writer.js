// Makes a page's changes without the option `merge`.
import { isDevelopment } from '../../common/development.js'
import { isId, isLocal, pathOf } from '../data/scope.js'
import { isContainer, isPlain } from '../data/values.js'
import { byId, diff, replacement } from './patch.js'

/** @import { Freshness, Writer } from '../data/change.js' */
/** @import { Scope } from '../data/scope.js' */
/** @import { RecordChange } from './patch-fit.js' */
/** @import { Observer } from './patch.js' */

/**
 * Whether a replacement needs `expects`. A value that was computed from outdated data must not
 * overwrite a list or object that the page has not seen.
 * @type {(freshness: Freshness, before: unknown, after: unknown, scope: Scope) => boolean}
 */
const isGuarded = (freshness, before, after, scope) => {
  if (freshness === 'early') return isContainer(before) || isContainer(after)
  if (freshness === 'live' || after === undefined) return false
  // A new object or list with ids is merged with one that somebody else has created.
  return isContainer(before) || (Array.isArray(after) && !byId(after, scope))
}

/** @implements {Writer} */
export class PatchWriter {
  #warn

  /** @param {(message: string, topic: string) => void} warn */
  constructor(warn) {
    this.#warn = isDevelopment() ? warn : undefined
  }

  /** @type {Writer['write']} */
  write(parts, { before, after }, { freshness }) {
    /** @type {RecordChange[]} */
    const records = []
    /** @type {Observer} */
    const observer = {
      guards: (old, value, scope) => {
        if (Array.isArray(old) && Array.isArray(value) && [...old, ...value].some(isPlain))
          this.#warn?.(
            `\`${pathOf(scope).join('.')}\` is replaced whole, which erases concurrent changes, because its items have no unique \`id\`: set \`merge: true\` and raise \`version\``,
            'merge',
          )
        return isGuarded(freshness, old, value, scope)
      },
      changes: (old, value, scope) => {
        if (!isId(old.id) || isLocal(scope, 'id')) return
        /** @type {RecordChange} */
        const record = { path: pathOf(scope), id: old.id }
        if (value.id !== old.id) {
          record.replacement = replacement(value, scope)
          if (freshness !== 'live') record.replacement.expects = [replacement(old, scope).value]
        }
        records.push(record)
      },
    }
    const patches = parts.flatMap(({ name, scope }) => {
      const patch = diff(before[name], after[name], scope, observer)
      return patch ? [/** @type {const} */ ([name, patch])] : []
    })
    return {
      names: patches.map(([name]) => name),
      fields: {
        changes: Object.fromEntries(patches),
        ...(freshness === 'early' && { isEarly: true }),
        ...(records.length > 0 && { records }),
      },
    }
  }
}
