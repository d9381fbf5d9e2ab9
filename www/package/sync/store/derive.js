// The option `derive`, which recomputes local state from shared state.
import { report } from '../../common/errors.js'
import { readParts, writeParts } from '../data/parts.js'
import { isEqual } from '../data/scope.js'

/** @import { Slices } from '../data/values.js' */
/** @import { StoreConnection } from './store-connection.js' */

/**
 * Returns the state with what `derive` returns for it, apart from changes to shared data.
 * @param {((state: any, previous: any) => object | undefined | void) | undefined} derive
 * @param {{ connection: StoreConnection, warn(message: string): void }} binding
 * @param {Slices} state
 * @param {Slices} previous
 * @returns {Slices}
 */
export const withDerived = (derive, { connection, warn }, state, previous) => {
  let changes
  try {
    changes = derive?.(state, previous)
  } catch (error) {
    // The store must still take over the shared data.
    report(error)
  }
  if (!changes || changes === state) return state
  const next = { ...state, ...changes }
  const parts = connection.model.parts.filter(({ path }) => path[0] in state)
  const [given, derived] = [readParts(parts, state), readParts(parts, next)]
  const changed = parts.filter(({ name, scope }) => !isEqual(given[name], derived[name], scope))
  for (const { name } of changed) warn(`\`derive\` cannot change \`${name}\`, which is shared`)
  return writeParts(changed, next, given)
}
