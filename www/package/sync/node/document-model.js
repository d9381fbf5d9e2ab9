// Models a document of `createShared` as a store with the single synced path `doc`. The app sees
// only the contents of `doc`.
import { describe, invalid } from '../../common/options.js'
import { internalsOf } from '../../common/source.js'
import { inAppTerms } from '../data/change.js'
import { Converter } from '../data/converter.js'
import { defaultsOf, withDefaults } from '../data/defaults.js'
import { documentParts } from '../data/document-parts.js'
import { toShared } from '../data/scope.js'
import { getIn, isPlain, own, setIn } from '../data/values.js'
import { guardKeys, nodeMethods, withUser } from './document-methods.js'
import { optionWarnings } from './document-warnings.js'
import { nodeOptions } from './node-options.js'

/** @import { DocumentRules } from '../../types/shared.js' */
/** @import { Defaults } from '../data/defaults.js' */
/** @import { Slices } from '../data/values.js' */
/** @import { Model, StoreOptions } from './node-options.js' */

/**
 * Returns the option `methodsOnly`. Throws for a nested path such as `cards.votes`, which would
 * protect nothing: the guard checks only top-level keys.
 * @type {(rules: DocumentRules<any>) => readonly string[]}
 */
const methodsOnlyOf = ({ methodsOnly = [], initial }) => {
  /** @param {unknown} key */
  const isKey = (key) =>
    typeof key === 'string' && (!/[.*[]/.test(key) || own(initial, key) !== undefined)
  if (Array.isArray(methodsOnly) && methodsOnly.every(isKey)) return methodsOnly
  throw invalid(
    `\`methodsOnly\` must be a list of top-level keys, such as ['votes'], and is ${JSON.stringify(methodsOnly)}`,
  )
}

/**
 * A document's defaults as they are stored. Throws `NOT_JSON`.
 * @type {(model: Model, defaults: Defaults, converter?: Converter) => Defaults}
 */
export const storedDefaults = ({ parts }, defaults, converter = new Converter(parts)) =>
  defaults.flatMap(({ path, value }) => {
    const { doc } = converter.toJson({ doc: setIn({}, path, value) })
    const json = getIn(toShared(doc, parts[0].scope), path)
    return json === undefined ? [] : { path: ['doc', ...path], value: json }
  })

/**
 * @param {() => DocumentRules<any>} rules Called on each use, so that hot reloading can replace the
 *   rules.
 * @param {() => Defaults} defaults
 * @returns {[Model, Pick<StoreOptions, 'methods' | 'validate' | 'migrate'>]}
 */
export const documentModel = (rules, defaults) => {
  const { validate, migrate } = rules()
  /** @type {Model} */
  const model = {
    keys: [],
    ...documentParts(rules()),
    initial: {},
    reduce: () => ({}),
    accepts: () => false,
    encode: (action) => action,
    defaults: [],
    root: { name: 'doc', read: (doc) => withDefaults(isPlain(doc) ? doc : {}, defaults()) },
  }
  methodsOnlyOf(rules())
  model.guard = guardKeys(model, () => methodsOnlyOf(rules()))
  return [
    model,
    {
      methods: nodeMethods(model, () => rules().methods),
      validate:
        validate &&
        (({ paths, ...rest }, state, performer, next) => {
          const change = { ...rest, paths: paths?.map((path) => path.slice(1)) ?? [] }
          const verdict = rules().validate?.(change, state, withUser(performer), next)
          return verdict === false ? 'the change was rejected' : verdict
        }),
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
 * Replaces a server's option `shared` with the methods and the reducer that it stands for. The
 * server's own methods are added, and replace those of the same name.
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
  if ('subscribe' in shared)
    throw invalid('`shared` is a copy of a document, and lacks its rules: pass the document itself')
  if (rest.reduce) throw invalid('a document has its own reducer: remove `reduce` beside `shared`')
  const twice = ['validate', 'migrate'].find(
    (name) => rest[name] && shared[name] && rest[name] !== shared[name],
  )
  if (twice) throw invalid(`\`${twice}\` is both in \`shared\` and beside it: keep one`)
  const { validate = shared.validate, migrate = shared.migrate } = rest
  if (warn) for (const text of optionWarnings({ ...shared, validate, migrate })) warn(text)
  const { initial = {}, version, maxActionBytes } = shared
  const methods = { ...shared.methods, ...rest.methods }
  const [model, rules] = documentModel(
    () => ({ ...shared, methods, validate, migrate }),
    () => defaultsOf(initial),
  )
  if (Object.keys(methods).length > 0 || shared.methodsOnly)
    model.defaults = inAppTerms(() => storedDefaults(model, defaultsOf(initial)))
  const all = /** @type {StoreOptions} */ ({ version, maxActionBytes, ...rest, ...rules })
  return /** @type {any} */ (nodeOptions(model, all, {}))
}
