// A document of `createShared` as a store with one synced path. The app sees only what is inside.
import { describe, invalid } from '../../../common/options.js'
import { internalsOf } from '../../handle.js'
import { defaultsOf, withDefaults } from '../data/defaults.js'
import { partsOf, rulesOf } from '../data/parts.js'
import { META, isPlain } from '../data/values.js'
import { optionWarnings } from './document-warnings.js'
import { nodeOptions } from './node-options.js'

/** @import { DocumentRules } from '../../../types/shared.js' */
/** @import { Defaults } from '../data/defaults.js' */
/** @import { Slices } from '../data/values.js' */
/** @import { Model, StoreOptions } from './node-options.js' */

/**
 * Moves the paths of `local` or `merge` into the document. Anything invalid stays, and is reported.
 * @type {(option: any) => any}
 */
const inDocument = (option) => {
  if (Array.isArray(option)) return option.map((path) => `doc.${path}`)
  if (!isPlain(option)) return option
  return Object.fromEntries(Object.entries(option).map(([path, value]) => [`doc.${path}`, value]))
}

/**
 * @param {() => DocumentRules<any>} rules Read for each call, so that hot reloading replaces them.
 * @param {() => Defaults} defaults
 * @returns {[Model, Pick<StoreOptions, 'validate' | 'migrate'>]}
 */
export const documentModel = (rules, defaults) => {
  const { merge, local, validate, migrate } = rules()
  // No data has the key `META`, so an `id` at the top is a value like any other.
  const all = { ...inDocument(rulesOf(merge)), doc: META }
  /** @type {Model} */
  const model = {
    keys: [],
    parts: partsOf([], ['doc'], inDocument(local), all),
    merge: all,
    initial: {},
    reduce: () => ({}),
    accepts: () => false,
    encode: (action) => action,
    defaults: [],
    root: { name: 'doc', read: (doc) => withDefaults(isPlain(doc) ? doc : {}, defaults()) },
  }
  return [
    model,
    {
      validate:
        validate &&
        (({ paths, ...change }, state, performer, next) =>
          rules().validate?.(
            { ...change, paths: paths?.map((path) => path.slice(1)) ?? [] },
            state,
            performer,
            next,
          )),
      migrate:
        migrate &&
        (({ doc }, from) => {
          const stored = isPlain(doc) ? doc : {}
          const migrated = rules().migrate?.(stored, from) ?? stored
          if (isPlain(migrated)) return { doc: migrated }
          throw new Error(`it must return a plain object, and returned ${describe(migrated)}`)
        }),
    },
  ]
}

/**
 * Replaces a server's option `shared` with the methods and the reducer that it stands for.
 * @type {<Options>(options: Options, warn?: (message: string) => void) => Options}
 */
export const expandShared = (options, warn) => {
  const { shared: given, ...rest } = /** @type {Slices} */ (options ?? {})
  if (given === undefined) return options
  const shared = internalsOf(given)?.options ?? given
  if (!isPlain(shared))
    throw invalid(
      `\`shared\` must be the result or the options of createShared(), and is ${describe(shared)}`,
    )
  if (rest.methods || rest.reduce)
    throw invalid('`shared` replaces `methods` and `reduce`: remove those')
  const twice = ['validate', 'migrate'].find(
    (name) => rest[name] && shared[name] && rest[name] !== shared[name],
  )
  if (twice) throw invalid(`\`${twice}\` is both in \`shared\` and beside it: keep one`)
  const { validate = shared.validate, migrate = shared.migrate } = rest
  if (warn) for (const text of optionWarnings({ ...shared, validate, migrate })) warn(text)
  const { initial = {}, version, maxActionBytes } = shared
  const [model, rules] = documentModel(
    () => ({ ...shared, validate, migrate }),
    () => defaultsOf(initial),
  )
  const all = /** @type {StoreOptions} */ ({ version, maxActionBytes, ...rest, ...rules })
  return /** @type {any} */ (nodeOptions(model, all, {}))
}
