// The options of a node whose state is the shared parts of a store.
//
// The state has its bookkeeping under `META`:
// - `keys`: the slices that this version of the app shares by actions.
// - `merge`: the paths of `sync`, and their bookkeeping (merge/draft.js). A state whose changes
//   were patches has a list `sync` instead, and needs a migration.
// - `unused`: the slices and paths that nobody has written yet. Only these can be loaded or
//   imported. Such a path has no value.
// - `missed`: old actions that a migration could not reduce, because their slice is no longer
//   shared. They are reduced if a later version shares the slice again.
import { withTraits } from '../../common/builtin.js'
import { freeze } from '../../common/freeze.js'
import { checkFunction } from '../../common/options.js'
import { forApp, originalOf } from '../../common/tables.js'
import { CHANGE, hasEdits } from '../data/change.js'
import { Converter } from '../data/converter.js'
import { readParts, writeParts } from '../data/parts.js'
import { toStorable } from '../data/scope.js'
import { IMPORT, META, clone, decode, getIn, isEmpty, pick, setIn } from '../data/values.js'
import { appNameOf, changedRule, withRules } from '../merge/added-rules.js'
import { adopt, applyEdits, withBases, withOrigins } from '../merge/merge-state.js'
import { applyChange } from '../patches/patch-change.js'
import { createJudge } from './judge.js'
import { keepingKeys } from './kept-keys.js'
import { EFFECT, UNDECLARED, namesOf, toMarks } from './marks.js'

/** @import { Options } from '../../types/index.js' */
/** @import { NodeOptions, SharingOptions } from '../../types/stores.js' */
/** @import { Rules } from '../data/scope.js' */
/** @import { Action, Slices } from '../data/values.js' */
/** @import { MergeWriter } from '../merge/merge-writer.js' */
/**
 * @typedef {object} Model
 * @property {string[]} keys The slices that are shared by actions.
 * @property {import('../data/parts.js').Part[]} parts Those slices, and the paths that are shared
 *   by changes.
 * @property {Rules} [merge] The rules of the option `merge`: see `rulesOf`.
 * @property {Slices} initial The first value of each slice.
 * @property {(slices: Slices, action: Action) => Slices} reduce Returns the slices that may have
 *   changed.
 * @property {{
 *   inspect(action: Action): void,
 *   remember(result: { action: Action, before: Slices, after: Slices }): (() => void) | undefined,
 * }} [reducer] Lets `reduce` reuse the results of the store.
 * @property {{ offer(key: string, shown: unknown, slice: unknown): boolean }} [frozen] Says whether
 *   the store can take a slice of the node without comparing it.
 * @property {(action: Action) => unknown} accepts Whether an action is shared.
 * @property {(state: Slices, action: Action, encoded: Action) => Action[]} [missed] The value of
 *   `missed` after an action.
 * @property {(action: Action) => Action} encode Prepares an action for JSON.
 * @property {(action: Action, before: Slices, after: Slices) => Action} [conceal] Removes from a store's
 *   action what must not leave its page.
 * @property {typeof import('./old-patches.js').convertChange} [convertChange] Only a store has it,
 *   because documents have never written patches.
 * @property {import('../data/defaults.js').Defaults} [defaults] A document's defaults, which the
 *   page shows in place of missing values. A page with defaults sends no first values
 *   (first-values.js).
 * @property {{ name: string, read(json: unknown): Slices }} [root] Set for a
 *   document. The app sees only the contents of the path `name`, which starts as an empty object.
 *   `read` returns them in the app's form, with the defaults.
 * @property {(runOn: (state: Slices) => unknown) => void} [onPredict] Called when a page predicts a
 *   document's method. `runOn` runs that call on another state, in the app's form.
 * @property {{
 *   keys(): readonly string[],
 *   admit(change: Action): Action,
 *   check(state: Slices, after: () => Slices): void,
 * }} [guard] Enforces `methodsOnly`. For the guarded keys, `admit` replaces the defaults in a
 *   page's change with the judge's own. `check` throws to reject a change.
 */

/** @typedef {NodeOptions<any> & SharingOptions<any>} StoreOptions */

/**
 * Decodes an action from the log. A change is plain JSON, and needs no decoding.
 * @type {(encoded: any) => any}
 */
export const decodeAction = (encoded) => (encoded?.type === CHANGE ? encoded : decode(encoded))

/** @param {any} action */
export const isChange = (action) => action?.type === CHANGE

/**
 * Applies a change. The merge rules are stored in the state, so this needs none of the app's
 * options.
 * @type {(state: Slices, change: any) => Slices}
 */
export const reduceChange = (state, change) => {
  if (change.edits) return applyEdits(withRules(state, change.rules), change.edits)
  /** @type {{ unused?: string[], merge?: object }} */
  const { unused = [], merge } = state[META] ?? {}
  const loaded = unused.filter((name) => Object.hasOwn(change.changes, name))
  const next = applyChange(state, change, unused)
  const stillUnused = unused.filter((name) => !loaded.includes(name))
  return setIn(merge ? withBases(next, loaded) : next, [META, 'unused'], stillUnused)
}

/**
 * @param {Model} model
 * @param {StoreOptions} options
 * @param {{
 *   defaults?: () => Slices,
 *   constants?: Slices,
 *   predict?: MergeWriter['predict'],
 *   ownChange?: MergeWriter['ownChange'],
 *   reduced?: MergeWriter['reduced'],
 *   flush?: () => void,
 *   texts?: unknown,
 *   ready?: () => Promise<void>,
 *   changeMigrator?: (model: Model, migrate: any, reduce: any) => unknown,
 * }} page What the store provides. `defaults` returns the app's whole state before any action. Only
 *   a server also passes that state as `constants`, because in a page it may have come from the
 *   user's storage.
 * @returns {Options<any, any>}
 */
export const nodeOptions = (model, { validate, allowImport, migrate, ...options }, page) => {
  for (const [name, value] of Object.entries({ validate, migrate }))
    if (value !== undefined) checkFunction(name, value)
  // The store shows `model.initial`, where the app could mutate it.
  const initial = clone(model.initial)
  const { root } = model
  const keys = [...model.keys].sort()
  const synced = model.parts.filter(({ isSynced }) => isSynced)
  const converter = new Converter(synced)
  const ofServer = converter.toJson(readParts(synced, page.constants))
  const constants = Object.fromEntries(
    synced.flatMap(({ name, scope }) =>
      isEmpty(ofServer[name]) ? [] : [[name, toStorable(ofServer[name], scope)]],
    ),
  )
  /** @type {(state: Slices, unused: string[], missed: Action[], merge?: object) => Slices} */
  const withMeta = (state, unused, missed, merge = state[META]?.merge) => ({
    ...state,
    [META]: { keys, ...(merge && { merge }), unused, missed },
  })

  /** @type {(state: Slices, encoded: any) => Slices} */
  const apply = (state, encoded) => {
    /** @type {{ unused?: string[], missed?: Action[] }} */
    const { unused = [], missed = [] } = state[META] ?? {}
    if (isChange(encoded)) {
      const next = reduceChange(state, encoded)
      page.reduced?.(state, encoded, next)
      return encoded.edits ? next : withMeta(next, next[META].unused, missed)
    }
    const action = decode(encoded)
    const changes = action.type === IMPORT ? action.payload : model.reduce(state, action)
    /** @param {string} key */
    const isUnused = (key) => !(key in changes) || changes[key] === state[key]
    return withMeta(
      { ...state, ...changes },
      unused.filter(isUnused),
      model.missed?.(state, action, encoded) ?? [],
    )
  }

  /**
   * Adds the missing slices and this version's bookkeeping to a first or migrated state. `old` is
   * the state before the migration.
   * @type {(given: Slices, old?: Slices) => Slices}
   */
  const complete = (given, old) => {
    const unused = [
      ...keys.filter((key) => !(key in given)),
      ...synced.flatMap(({ name, path }) => (getIn(given, path) === undefined ? name : [])).sort(),
    ]
    const [slices, adopted] = model.merge
      ? adopt(converter.stateToJson(given), synced, model.merge, old)
      : [given]
    const merge = adopted && withOrigins(adopted, old?.[META]?.merge, constants)
    /** @type {Action[]} */
    const missed = old?.[META]?.missed ?? []
    return missed.reduce(apply, withMeta({ ...initial, ...slices }, unused, [], merge))
  }

  /**
   * The state as the app knows it: without bookkeeping, and with the defaults of unwritten paths.
   * @param {Slices} state
   */
  const plain = (state) => {
    const { [META]: meta, ...json } = originalOf(state)
    if (root) return root.read(json[root.name])
    const slices = converter.stateFromJson(json)
    const unwritten = synced.filter(({ name }) => meta?.unused.includes(name))
    const defaults = unwritten.length > 0 && page.defaults?.()
    return defaults ? writeParts(unwritten, slices, clone(readParts(unwritten, defaults))) : slices
  }

  for (const name of /** @type {const} */ (['serialize', 'deserialize'])) {
    const convert = /** @type {(slices: Slices) => Slices} */ (options[name])
    /** @param {any} state */
    options[name] &&= ({ [META]: meta, ...slices }) => ({
      ...convert(slices),
      [META]: meta,
    })
  }
  const enforced = () => ({ validates: Boolean(validate), methodsOnly: model.guard?.keys() ?? [] })
  const methods = createJudge(model, {
    validate,
    allowImport,
    methods: options.methods,
    enforced,
    hasMigrate: Boolean(migrate),
    plain,
    predict: page.predict,
    ownChange: page.ownChange,
  })
  if (model.merge && !validate) withTraits(methods.dispatch, { isOwn: hasEdits })
  /**
   * `migrate`, which must account for the synced paths, and for these slices.
   * @param {string[]} slices
   */
  const migrateKeeping = (slices) =>
    migrate &&
    keepingKeys(migrate, [...slices.map((key) => [key]), ...synced.map(({ path }) => path)])
  /** @type {(state: Slices, action: any) => Slices} */
  const reduce = (state, action) =>
    action ? apply(state, action) : complete(root ? { [root.name]: {} } : {})
  return {
    ...options,
    methods,
    reduce: withTraits(reduce, {
      isOwn: hasEdits,
      isImmutable: Boolean(model.merge) && keys.length === 0,
    }),
    /**
     * @param {Slices} state
     * @param {number} from
     */
    migrate(state, from) {
      const slices = setIn(state, [META], undefined)
      // `migrate` may mutate its argument, and `adopt` needs the old state intact to match list
      // items with their keys.
      const given = migrate && state[META]?.merge ? clone(slices) : slices
      const written = keys.filter((key) => !state[META]?.unused?.includes(key))
      const migrated = migrateKeeping(written)?.(given, from) ?? given
      return complete(setIn(migrated, [META], undefined), state)
    },
    [Symbol.for('conflux.hooks')]: {
      flush: page.flush,
      ready: page.ready,
      texts: page.texts,
      migrateChanges: migrate && page.changeMigrator?.(model, migrateKeeping([]), apply),
      /** @type {(method: string, isEffect?: boolean) => string} */
      marks: (method, isEffect) =>
        toMarks([
          ...namesOf(enforced()),
          isEffect && EFFECT,
          options.channel?.name === 'memory' && !Object.hasOwn(methods, method) && UNDECLARED,
        ]),
      plain,
      isDocument: Boolean(root),
      /** @param {Slices} state */
      mirror: (state) =>
        root
          ? forApp(freeze(converter.toJson({ [root.name]: originalOf(plain(state)) })[root.name]))
          : setIn(state, [META, 'merge'], undefined),
      /** @param {Slices} seed The app's data, or a state that was mirrored. */
      seed({ [META]: meta, ...slices }) {
        if (root) return complete({ [root.name]: slices })
        const written = Object.keys(slices).filter(
          (key) => !(keys.includes(key) && meta?.unused?.includes(key)),
        )
        return complete(pick(slices, written), { [META]: { missed: meta?.missed } })
      },
      isChange,
      /** @param {Slices} state */
      withoutMerge: (state) =>
        state?.[META]?.merge ? setIn(state, [META, 'merge'], undefined) : state,
      /** @type {((state: Slices) => Slices) | undefined} */
      unmigratedData: migrate ? undefined : (state) => setIn(state, [META], undefined),
      // Throws if an older version's change would be applied to a state that is already migrated.
      // The core tries that order only if an action between the changes needs it.
      /**
       * @param {Action} action
       * @param {boolean} isMigrated
       */
      replay(action, isMigrated) {
        const changesState = migrate || model.merge || action.edits
        if (changesState && isMigrated && action.type === CHANGE)
          throw new Error('a change of an older version needs the state of that version')
      },
      // Refuses a state that was stored with other shared parts or merge rules. This node would
      // replay the log to a different state, which could then spread to the whole cluster.
      /** @param {Slices} state */
      load(state) {
        const { keys: storedKeys, sync: patched, merge } = state[META] ?? {}
        if (patched)
          throw new Error(
            'the data of `sync` has the format of an earlier Conflux release: increase `version` to convert it',
          )
        for (const [what, stored = [], mine] of [
          ['shared keys', storedKeys, keys],
          ['synced paths', merge?.paths, synced.map(({ name }) => name).sort()],
        ]) {
          if (`${stored}` !== `${mine}`)
            throw new Error(`the ${what} changed from [${stored}] to [${mine}]: raise \`version\``)
        }
        const changed = changedRule(merge?.rules, model.merge)
        if (changed !== undefined || !merge !== !model.merge) {
          const where = changed ? ` at \`${appNameOf(changed, Boolean(root))}\`` : ''
          throw new Error(`the option \`merge\` has changed${where}: raise \`version\``)
        }
      },
    },
  }
}
