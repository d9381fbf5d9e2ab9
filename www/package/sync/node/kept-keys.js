// Keeps the option `migrate` from deleting data by leaving it out of its result.
import { describe } from '../../common/options.js'
import { getIn, isPlain } from '../data/values.js'

/** @typedef {(slices: any, from: number) => any} Migrate */

/**
 * Whether a path is missing. A key on the way that is `undefined` or `null` is there on purpose.
 * @type {(value: unknown, path: string[]) => boolean}
 */
const isLeftOut = (value, [key, ...rest]) =>
  key !== undefined && isPlain(value) && (!Object.hasOwn(value, key) || isLeftOut(value[key], rest))

/**
 * Wraps `migrate`. It throws if a stored value at one of `paths` is left out of the result, and
 * deletes the keys that are `undefined` there.
 * @type {(migrate: Migrate, paths: string[][]) => Migrate}
 */
export const keepingKeys = (migrate, paths) => (slices, from) => {
  // First, because `migrate` may mutate its argument.
  const stored = paths.filter((path) => getIn(slices, path) !== undefined)
  const migrated = migrate(slices, from) ?? slices
  if (!isPlain(migrated)) {
    const result = migrated instanceof Promise ? 'a Promise' : describe(migrated)
    throw new Error(`it must return a plain object, and returned ${result}`)
  }
  const lost = stored.find((path) => isLeftOut(migrated, path))
  if (lost)
    throw new Error(
      `it left out \`${lost.join('.')}\`, which would be deleted: return it with the other keys, or as \`undefined\` to delete it`,
    )
  return Object.fromEntries(Object.entries(migrated).filter(([, value]) => value !== undefined))
}
