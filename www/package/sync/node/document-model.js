// Models a document of `createShared` as a store with the single synced path `doc`. The app sees
// only the contents of `doc`.
import { freeze } from '../../common/freeze.js'
import { describe, invalid } from '../../common/options.js'
import { internalsOf } from '../../common/source.js'
import { tableFunctions } from '../../common/tables.js'
import { asTypeError } from '../data/change.js'
import { Converter } from '../data/converter.js'
import { defaultsOf } from '../data/defaults.js'
import { documentParts } from '../data/document-parts.js'
import { TABLE_FUNCTIONS } from '../data/plain-values.js'
import { toShared } from '../data/scope.js'
import { getIn, isPlain, map, setIn } from '../data/values.js'
import { AppStates } from './app-states.js'
import { checkDocument, methodsOnlyOf } from './document-checks.js'
import { guardKeys, nodeMethods, undeclared, withUser } from './document-methods.js'
import { keepingKeys } from './kept-keys.js'
import { nodeOptions } from './node-options.js'
import { withoutStaleReads } from './stale-reads.js'

/** @import { DocumentRules } from '../../types/shared.js' */
/** @import { Defaults } from '../data/defaults.js' */
/** @import { Slices } from '../data/values.js' */
/** @import { Model, StoreOptions } from './node-options.js' */

/**
 * A document's defaults as they are stored. They are frozen, because all rooms share them. Throws `NOT_JSON`.
 * @type {(model: Model, defaults: Defaults, converter?: Converter) => Defaults}
 */
export const storedDefaults = ({ parts }, defaults, converter = new Converter(parts)) =>
  defaults.flatMap(({ path, value }) => {
    const { doc } = converter.toJson({ doc: setIn({}, path, value) })
    const json = getIn(toShared(doc, parts[0].scope), path)
    return json === undefined ? [] : { path: ['doc', ...path], value: freeze(json) }
  })

/**
 * The top-level keys that a document is known to have. `defaults` adds the attached stores. Its other
 * entries may be left from before a hot reload.
 * @type {(rules: DocumentRules<any>, defaults: Defaults) => string[]}
 */
const keysOf = ({ initial = {}, merge = {} }, defaults) => [
  ...Object.keys(initial),
  ...Object.keys(merge).map((path) => path.split('.')[0]),
  ...defaults.filter(({ path }) => path.length > 1).map(({ path }) => path[0]),
]

/**
 * @param {() => DocumentRules<any>} rules Called on each use, so that hot reloading can replace the
 *   rules.
 * @param {() => Defaults} defaults
 * @returns {[Model, Pick<StoreOptions, 'methods' | 'validate' | 'migrate'>]}
 */
export const documentModel = (rules, defaults) => {
  const { validate, migrate } = rules()
  Object.assign(tableFunctions, TABLE_FUNCTIONS)
  /** @type {Model} */
  const model = {
    keys: [],
    ...documentParts(rules()),
    initial: {},
    reduce: () => ({}),
    accepts: () => false,
    encode: (action) => action,
    defaults: [],
    root: {
      name: 'doc',
      read: (doc) => states.read(isPlain(doc) ? doc : {}, defaults()),
    },
  }
  const states = new AppStates(model)
  model.guard = guardKeys(model, () => methodsOnlyOf(rules()))
  return [
    model,
    {
      methods: nodeMethods(model, states, () => rules().methods),
      validate:
        validate &&
        (({ paths, ...rest }, state, performer, next, method) => {
          const inDocument = paths?.map((path) => path.slice(1)) ?? []
          const change = { ...rest, paths: inDocument, ...(method !== undefined && { method }) }
          const latest = rules().validate ?? validate
          const verdict = withoutStaleReads(() => latest(change, state, withUser(performer), next))
          return verdict === false ? 'the change was rejected' : verdict
        }),
      migrate:
        migrate &&
        (({ doc }, from) => {
          const paths = keysOf(rules(), defaults()).map((key) => [key])
          const run = keepingKeys(rules().migrate ?? migrate, paths)
          return { doc: run(isPlain(doc) ? doc : {}, from) }
        }),
    },
  ]
}

/**
 * Replaces a server's option `shared` with the methods and the reducer that it stands for. The
 * server's own methods are added, and replace those of the same name. Pages can call only the
 * methods that the document declares.
 * @type {<Options>(options: Options) => Options}
 */
export const expandShared = (options) => {
  const { shared: given, ...rest } = /** @type {Slices} */ (options ?? {})
  if (given === undefined) return options
  const shared = internalsOf(given)?.options ?? given
  if (!isPlain(shared))
    throw invalid(
      `\`shared\` must be the result or the options of createShared(), and is ${describe(shared)}`,
    )
  if ('subscribe' in shared)
    throw invalid('`shared` is a copy of a document, and lacks its rules: pass the document itself')
  if (rest.reduce)
    throw invalid('a document needs no reduce function: remove `reduce` beside `shared`')
  const twice = ['validate', 'migrate'].find(
    (name) => rest[name] && shared[name] && rest[name] !== shared[name],
  )
  if (twice) throw invalid(`\`${twice}\` is both in \`shared\` and beside it: keep one`)
  const { validate = shared.validate, migrate = shared.migrate } = rest
  checkDocument({ ...shared, validate, migrate })
  const { initial = {}, version, maxActionBytes, maxStateBytes } = shared
  const methods = map({ ...shared.methods, ...rest.methods }, (method, name) =>
    Object.hasOwn(shared.methods ?? {}, name) ? method : undeclared(`${name}`, method),
  )
  const [model, rules] = documentModel(
    () => ({ ...shared, methods, validate, migrate }),
    () => defaultsOf(initial),
  )
  if (Object.keys(methods).length > 0 || shared.methodsOnly)
    model.defaults = asTypeError(() => storedDefaults(model, defaultsOf(initial)))
  const all = /** @type {StoreOptions} */ ({
    version,
    maxActionBytes,
    maxStateBytes,
    ...rest,
    ...rules,
  })
  return /** @type {any} */ (nodeOptions(model, all, {}))
}
