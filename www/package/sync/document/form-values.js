// Merges a form's values into a document's. Both have the app's form, with dates and `local`
// properties, and the three-way merge needs shared JSON.
import { isFrozen } from '../../common/freeze.js'
import { invalidArgument } from '../../common/options.js'
import { reconcile } from '../replica/reconcile.js'
import { Converter } from '../data/converter.js'
import { enter, idName, idOf, isId, isLocal, kindOf, toShared } from '../data/scope.js'
import { isContainer, isPlain, isSameKind, own } from '../data/values.js'
import { mergeValues } from '../merge/three-way.js'
import { isSame } from '../data/same.js'

/** @import { Found } from '../data/app-path.js' */
/** @import { Dropped } from '../data/change.js' */
/** @import { Scope } from '../data/scope.js' */
/** @import { MergedTexts } from '../merge/three-way.js' */
/** @import { DocumentConnection } from './document-connection.js' */

/**
 * Adds the properties for which a form has no field, unless it has chosen another record.
 * @type {(to: any, from: any, scope: Scope) => any}
 */
export const completed = (to, from, scope) => {
  if (!isPlain(to) || !isPlain(from)) return to
  const name = idName(scope)
  const id = from[name]
  if (!isId(id)) return { ...from, ...to }
  // A hidden field turns a number into a string.
  return `${to[name] ?? id}` === `${id}` ? { ...from, ...to, [name]: id } : to
}

/**
 * Throws if a path names an item by its index, because another item may have that index by now.
 * @type {(state: any, found: Found, scope: Scope) => void}
 */
export const checkIds = (state, { keys, ids }, scope) => {
  let value = state
  for (const [i, key] of keys.entries()) {
    const isByIndex = Array.isArray(value) && idOf(value[Number(key)], scope) === undefined
    if (isByIndex && kindOf(scope) !== 'positional')
      throw invalidArgument(
        `saveChanges() cannot find an item of \`${ids.slice(0, i).join('.')}\` by its index: give the items ids, or save the whole list`,
      )
    value = value instanceof Map ? value.get(key) : value?.[key]
    scope = enter(scope, ids[i])
  }
}

/**
 * Gives a merged value the `local` properties that the form has changed.
 * @type {(merged: any, from: any, to: any, scope: Scope) => any}
 */
const withLocalChanges = (merged, from, to, scope) => {
  if (scope.local.length === 0 || !isSameKind(merged, to) || isSame(from, to)) return merged
  if (Array.isArray(merged)) {
    const [old, next] = [from, to].map(
      (list) => new Map(Array.from(list ?? [], (item, i) => [idOf(item, scope) ?? i, item])),
    )
    return merged.map((item, i) => {
      const id = idOf(item, scope) ?? i
      return withLocalChanges(item, old.get(id), next.get(id), enter(scope, id))
    })
  }
  const changed = Object.keys({ ...from, ...to }).filter(
    (key) => !isSame(own(from, key), own(to, key)) && (key in merged || isLocal(scope, key)),
  )
  const entries = changed.map((key) => [
    key,
    isLocal(scope, key)
      ? own(to, key)
      : withLocalChanges(merged[key], own(from, key), own(to, key), enter(scope, key)),
  ])
  return { ...merged, ...Object.fromEntries(entries) }
}

/**
 * The document's next value, which keeps the objects that do not change. Throws `NOT_JSON`.
 * @param {{ from: unknown, to: unknown, texts?: MergedTexts }} form
 * @param {{ value: unknown } | undefined} found Absent if the value's item has been deleted.
 * @param {Scope} scope
 * @returns {{ value: unknown, dropped: Dropped[], isDeleted: boolean }}
 */
export const mergeForm = (form, found, scope) => {
  const converter = new Converter([{ name: 'value', path: [], scope, isSynced: true }])
  const json = [form.from, form.to, found?.value].map((value) => converter.toJson({ value }).value)
  const copies = new Map()
  const [from, to, current] = json.map((it) =>
    it === undefined ? it : toShared(it, scope, copies),
  )
  // An empty `from`, such as `''`, stands for a value that has never existed.
  const isDeleted = !found || (current === undefined && Boolean(from))
  const merged = mergeValues({ from, to, current, isDeleted, texts: form.texts }, scope)
  const freezes = isContainer(json[2]) && isFrozen(json[2])
  const pass = { cache: new WeakMap(), rechecks: 0, freezes }
  const kept = reconcile(json[2], merged.value, scope, pass)
  const { value } = converter.fromJson({ value: kept }, { value: found?.value })
  return {
    value: withLocalChanges(value, form.from, form.to, scope),
    dropped: merged.dropped,
    isDeleted,
  }
}

/**
 * Repeats an edit of an older value in the current one, and reports what no longer fits.
 * @param {DocumentConnection} connection
 * @param {string[]} path
 * @param {{ from: unknown, to: unknown }} edit
 * @param {unknown} current
 */
export const mergedEdit = (connection, path, edit, current) => {
  try {
    const scope = path.reduce(enter, connection.scope)
    const { value, dropped } = mergeForm(edit, { value: current }, scope)
    connection.reportDropped(path, dropped)
    return value
  } catch {
    // It is no JSON, which the change reports.
    return edit.to
  }
}
