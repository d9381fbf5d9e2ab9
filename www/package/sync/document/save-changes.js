// `saveChanges` checks and copies its arguments. The engine does the rest: see form-saves.js.
import { isDeeplyFrozen } from '../../common/freeze.js'
import { badArgument, invalidArgument } from '../../common/options.js'
import { internalsOf } from '../../common/source.js'
import { checkedPath } from '../data/app-path.js'
import { spellPath } from '../data/paths.js'
import { MAX_DEPTH, isContainer, isPlain, map } from '../data/values.js'
import { DATA, toData } from '../data/without-proxies.js'

/** @import * as api from '../../types/shared.js' */
/** @import { SharedDocument } from './shared-document.js' */

/**
 * Whether a value follows the document. The shallow copy of such a value still has live parts.
 * @type {(value: any, above?: unknown[]) => boolean}
 */
const isLive = (value, above = []) =>
  Boolean(value?.[DATA]) ||
  (isContainer(value) &&
    !isDeeplyFrozen(value) &&
    !above.includes(value) &&
    Object.values(value).some((part) => isLive(part, [...above, value])))

/**
 * A copy that the form cannot change. The document's own parts keep their identity, so that no
 * comparison looks inside them.
 * @type {(value: any, above?: unknown[]) => any}
 */
const snapshot = (value, above = []) => {
  if (isDeeplyFrozen(value)) return value
  if (!isContainer(value) || value[DATA] || above.includes(value) || above.length > MAX_DEPTH)
    return toData(value, above)
  const path = [...above, value]
  return map(value, (part) => snapshot(part, path))
}

/** @type {typeof api.saveChanges} */
export const saveChanges = (shared, path, values) => {
  const document = /** @type {SharedDocument | undefined} */ (internalsOf(shared)?.document)
  if (!document) throw badArgument('saveChanges', 'a document', shared)
  const steps = checkedPath('saveChanges', path, 0)
  if (!isPlain(values) || !('from' in values && 'to' in values))
    throw badArgument('saveChanges', 'an object with `from` and `to`', values)
  if (isLive(values.from))
    throw invalidArgument(
      'saveChanges() got a live item of `useShared` in `from`, which has the changes of other users too: pass the value that `get()` had when the form opened',
    )
  // Like any edit, this reopens a released document, and throws during server rendering.
  shared.set({})
  const [from, to] = [snapshot(values.from), snapshot(values.to)]
  const dropped = { path: spellPath(steps).map(String), value: to }
  document.save({ path: steps, from, to, dropped })
}
