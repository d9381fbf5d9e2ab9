// The methods of a document. A method sees the app's state and returns the keys that change. The
// judge turns the result into an ordinary change, so the reducer, the log and older pages do not
// need the method's code.
import { rangesBetween, stepsOf } from '../../addons/text/ranges.js'
import { fail } from '../../common/errors.js'
import { hostOf } from '../../common/host-of.js'
import { claimsOf } from '../../common/login.js'
import { checkFunction, describe, invalid } from '../../common/options.js'
import { isServer } from '../../common/roles.js'
import { originalOf } from '../../common/tables.js'
import { CHANGE, asTypeError } from '../data/change.js'
import { withDefaults } from '../data/defaults.js'
import { enter, toShared } from '../data/scope.js'
import { META, isPlain, map, own } from '../data/values.js'
import { rulesBeyond, withRules } from '../merge/added-rules.js'
import { Draft } from '../merge/draft.js'
import { fingerprint } from '../merge/identity.js'
import { shorten } from '../merge/long-values.js'
import { editsTo } from '../merge/merge-state.js'
import { neededDefaults, pathsOf } from '../merge/merge-writer.js'
import { Editor } from '../merge/operations.js'
import { joinRuns, splitRuns } from '../merge/runs.js'
import { joinSets } from '../merge/set-runs.js'
import { editOfCurrent, hasTooManySteps, setsText } from '../merge/text-edits.js'
import { repairRoot } from './judge.js'
import { UNDECLARED, hasMark } from './marks.js'
import { withReads, withoutStaleReads } from './stale-reads.js'

/** @import { Callback, Judge } from '../../api/context.js' */
/** @import { NodeHost } from '../../api/host.js' */
/** @import { Admission } from '../../common/channel.js' */
/** @import { Performer } from '../../types/index.js' */
/** @import { Slices } from '../data/values.js' */
/** @import { Cell } from '../merge/cell.js' */
/** @import { Edit } from '../merge/operations.js' */
/** @import { AppStates } from './app-states.js' */
/** @import { Model } from './node-options.js' */

/** The user of all tabs of a cluster, and of a room without tokens. */
const ANONYMOUS = 'anonymous'

/**
 * Caches the decoded token claims of each admission, because a document's status reads them after
 * every edit.
 * @type {WeakMap<Admission, Record<string, unknown>>}
 */
const decoded = new WeakMap()

/** @param {Admission} admission */
const admittedClaims = (admission) => {
  if (!decoded.has(admission)) decoded.set(admission, claimsOf(admission.token ?? ''))
  return admission.claims ?? decoded.get(admission)
}

/**
 * The id of a page's user. Until the room has admitted the page, this is the browser's last user,
 * if any.
 * @type {(host?: NodeHost) => string | null}
 */
export const userOf = (host) => {
  const { admission, journals, options } = host ?? {}
  const claims = admission && admittedClaims(admission)
  const presumed = journals && (journals.user.hasTokens ? journals.user.subject : '')
  const sub = claims ? (claims.sub ?? '') : presumed
  if (options?.kind !== 'room' || sub === '') return ANONYMOUS
  return sub === undefined || sub === null ? null : `${sub}`
}

/** @type {(performer: Performer, presumed?: string | null) => Performer & { user: string }} */
export const withUser = (performer, presumed) => ({
  ...performer,
  user: `${performer.claims?.sub ?? presumed ?? ANONYMOUS}`,
})

/**
 * A method's `this`: its node, with the app's state and the user.
 * @type {(node: Judge, converter: AppStates, provisional: Slices) => Judge}
 */
const thisFor = (node, converter, provisional) => {
  const read = () => converter.read(provisional.doc)
  const members = {
    // A page that has not connected yet knows no claims.
    performer: withUser(node.performer, node.optimistic ? userOf(hostOf(node)) : null),
    // The committed state lacks the calls just before this one, so a result that is based on it
    // would erase them.
    getState: read,
    getProvisionalState: read,
  }
  return new Proxy(node, {
    get(_, name) {
      const member = Reflect.get(name in members ? members : node, name)
      if (typeof member !== 'function') return member
      // `broadcast` and `perform` run the page's listeners.
      return (/** @type {unknown[]} */ ...args) => withReads(() => member.apply(node, args))
    },
  })
}

/**
 * Shortens an edit of a text or a long value to a difference. A text edit derives its id from
 * `seed`, so that the page's prediction has the same id: the user may go on typing on top of that
 * prediction.
 * @type {(edit: Edit, cell: Cell, seed: string) => Edit}
 */
const asDifference = (edit, cell, seed) => {
  if (!setsText(edit, cell)) return shorten(edit, cell)
  const [from, to] = [cell.value ?? '', edit.value]
  const steps = stepsOf(from, to, rangesBetween(from, to))
  if (hasTooManySteps(cell, steps)) return edit
  return editOfCurrent(cell, { path: edit.path, id: fingerprint(seed), steps })
}

/**
 * Returns the edits that give `state` the keys of `json`. They contain only differences, so a
 * growing text, such as a streamed answer, is not stored whole each time.
 * @type {(model: Model, state: Slices, json: Slices, seed: string) => Edit[]}
 */
const editsFor = (model, state, json, seed) => {
  const after = withDefaults({ doc: { ...state.doc, ...json } }, model.defaults)
  const draft = new Draft(state, model.parts)
  const editor = new Editor(draft)
  const edits = splitRuns(editsTo(state, model.parts, after, seed)).map((edit) => {
    const cell = draft.find(edit.path)
    const short = cell ? asDifference(edit, cell, seed) : edit
    editor.apply(edit)
    return short
  })
  // A page can give existing items the keys that these edits use for new ones, and then the edits
  // have a wrong result. So any top-level key that still differs is set whole.
  const { scope } = draft.root('doc')
  const left = pathsOf(editsTo(draft.state, model.parts, after, seed))
  for (const key of new Set(left.map(([, key]) => `${key}`))) {
    const [wanted, inner] = [own(after.doc, key), enter(scope, key)]
    edits.push({
      op: 'set',
      path: ['doc', key],
      ...(wanted !== undefined && { value: toShared(wanted, inner) }),
    })
  }
  return edits
}

/**
 * @type {(
 *   node: Judge,
 *   model: Model,
 *   converter: AppStates,
 *   name: string,
 *   run: (self: Judge) => any,
 * ) => unknown}
 */
const judgeMethod = (node, model, converter, name, run) => {
  if (node.optimistic)
    model.onPredict?.((doc) => {
      const json = toShared(converter.toJson(doc), model.parts[0].scope)
      return run(thisFor(node, converter, { doc: json }))
    })
  const current = originalOf(node.getProvisionalState())
  const rules = rulesBeyond(model.merge, current[META].merge.rules)
  const [stored, repair] = repairRoot(model, withRules(current, rules))
  const state = withDefaults(stored, model.defaults)
  const result = run(thisFor(node, converter, state))
  // The node reports an Error and a Promise itself.
  if (result === undefined || result === null || result instanceof Error) return result
  if (result instanceof Promise) return result
  if (!isPlain(result))
    throw new TypeError(
      `\`${name}\` must return the keys that change, and returned ${describe(result)}`,
    )
  const edits = asTypeError(() => editsFor(model, state, converter.toJson(result), node.performId))
  if (edits.length === 0) return undefined
  const defaults = neededDefaults(model.defaults ?? [], edits, stored)
  const first = defaults.map((it) => ({ op: 'set', ...it, isDefault: true }))
  // The judge never copies `method` from a page's change, so that field can be trusted.
  return {
    type: CHANGE,
    label: name,
    method: name,
    edits: [...repair, ...first, ...joinSets(joinRuns(edits))],
    ...(rules && { rules }),
  }
}

/** @param {string} name */
const forbidden = (name) =>
  fail(
    'FORBIDDEN',
    `only the server can call \`${name}\`, because the document does not declare it`,
  )

/**
 * Wraps a method that only the server's options have.
 * @type {(name: string, method: Callback) => Callback}
 */
export const undeclared = (name, method) => {
  checkFunction(`methods.${name}`, method)
  /** @this {Judge} */
  return function (...args) {
    return isServer(this) ? method.apply(this, args) : forbidden(name)
  }
}

/**
 * Wraps a document's methods as methods of its node.
 * @param {Model} model
 * @param {AppStates} converter
 * @param {() => Record<string, Callback> | undefined} current Returns the latest methods, which hot
 *   reloading may replace.
 * @returns {Record<string, Callback>}
 */
export const nodeMethods = (model, converter, current) => {
  const methods = current() ?? {}
  if (!isPlain(methods)) throw invalid(`\`methods\` must be an object, and is ${describe(methods)}`)
  return map(methods, (method, name) => {
    if (name === 'dispatch')
      throw invalid('a document uses the name `dispatch`: rename that method')
    checkFunction(`methods.${name}`, method)
    /**
     * @this {Judge}
     * @param {unknown[]} args
     */
    return function (...args) {
      const latest = current()?.[name] ?? method
      // In a memory room, the judge's document has the server's methods too.
      if (hasMark(this, UNDECLARED) && this.status().access === 'judge') return forbidden(`${name}`)
      return judgeMethod(this, model, converter, name, (self) =>
        withoutStaleReads(() => latest.apply(self, args)),
      )
    }
  })
}

/**
 * Returns the guard for `methodsOnly`, which lets only methods change the listed keys.
 * @type {(model: Model, keys: () => readonly string[]) => NonNullable<Model['guard']>}
 */
export const guardKeys = (model, keys) => ({
  keys,
  admit(change) {
    if (!Array.isArray(change.defaults)) return change
    /** @param {any} entry */
    const keyOf = (entry) => entry?.path?.[1]
    const guarded = change.defaults.map(keyOf).filter((key) => keys().includes(key))
    const ofPage = change.defaults.filter((entry) => !guarded.includes(keyOf(entry)))
    const ofJudge = (model.defaults ?? []).filter((entry) => guarded.includes(keyOf(entry)))
    return { ...change, defaults: [...ofPage, ...ofJudge] }
  },
  check(state, after) {
    if (keys().length === 0) return
    const [old, next] = [state, after()].map((it) => withDefaults(it, model.defaults).doc)
    // Compared as JSON, because a method may rely on the order of an object's keys.
    /** @type {(a: unknown, b: unknown) => boolean} */
    const differ = (a, b) => a !== b && JSON.stringify(a) !== JSON.stringify(b)
    const key = keys().find((key) => differ(own(old, key), own(next, key)))
    if (key !== undefined) throw fail('REJECTED', `only a method can change \`${key}\``)
  },
})
