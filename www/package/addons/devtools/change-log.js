// The list of committed actions, each with its author and what it has changed.
import { make } from '../../common/dom.js'
import { hostOf } from '../../common/host-of.js'
import { claimsOf } from '../../common/login.js'
import { preview } from './data-tree.js'

/** @import { AnyNode } from '../../api/context.js' */
/** @import { Commit } from '../../types/index.js' */
/** @typedef {{ commit: Commit<any>, before: any, after: any }} Entry */

/** How many entries the panel keeps. */
const ENTRIES = 200
/** How many changes of the state it shows for one entry. */
const CHANGES = 50
/** How many characters it shows of a changed value. */
const MAX_VALUE = 2000

/**
 * The users' names, by node: from the token, or else from presence, where a value may be anything.
 * @param {AnyNode} node
 * @returns {Map<string, string | undefined>}
 */
export const namesIn = (node) => {
  const { token = '', claims = claimsOf(token) } = hostOf(node)?.admission ?? {}
  const own = { id: node.status().id, name: claims.name, value: undefined }
  return new Map(
    [own, ...node.presence.all()].map(({ id, name, value }) => [
      id,
      [name, value?.name].find((it) => typeof it === 'string'),
    ]),
  )
}

/**
 * What a document's change is called: its method, or how it came about, and the paths that it edits.
 * @type {(change: any) => [title: string, details: string]}
 */
export const describeChange = ({ method, label, edits = [] }) => {
  // An item without an id has a generated key, which starts with `~`. A UUID would fill the row.
  /** @param {any} step */
  const nameOf = (step) =>
    Array.isArray(step) ? `${step[0]}`.replace(/^~.*/, '*').slice(0, 8) : step
  const all = /** @type {{ path: unknown[], isDefault?: true }[]} */ (edits)
  const shown = all.some(({ isDefault }) => !isDefault)
    ? all.filter(({ isDefault }) => !isDefault)
    : all
  const paths = shown.slice(0, CHANGES).map(({ path }) =>
    path
      .slice(1)
      .map(nameOf)
      .filter((it) => typeof it === 'string')
      .join('.'),
  )
  const title = method ?? /^(?:@@conflux\/)?(undo|add|load)$/.exec(label)?.[1] ?? 'set'
  return [title, [...new Set(paths)].join(', ')]
}

/** @type {(value: unknown) => boolean} */
const isObject = (value) => typeof value === 'object' && value !== null
/** @param {unknown} value */
const write = (value) => (value === undefined ? 'nothing' : JSON.stringify(value))

/**
 * What differs between two states, as paths with the values before and after.
 * @param {any} before
 * @param {any} after
 * @param {string} [path]
 * @returns {Generator<[path: string, before: unknown, after: unknown]>}
 */
export const changes = function* (before, after, path = '') {
  if (Object.is(before, after)) return
  if (!isObject(before) || !isObject(after) || Array.isArray(before) !== Array.isArray(after)) {
    if (write(before) !== write(after)) yield [path || 'state', before, after]
    return
  }
  for (const key of new Set([...Object.keys(before), ...Object.keys(after)])) {
    const name = Array.isArray(after) ? `[${key}]` : path ? `.${key}` : key
    yield* changes(before[key], after[key], path + name)
  }
}

/**
 * @param {Entry} entry
 * @param {Map<string, string | undefined>} names
 * @param {AnyNode} node
 */
const rowOf = ({ commit, before, after }, names, node) => {
  const { index, term, action, performer, isOwn } = commit
  const { type, ...rest } = isObject(action) ? action : { type: undefined }
  const { isDocument, mirror } = hostOf(node)?.machine.hooks ?? {}
  const [title, more] = isDocument && type ? describeChange(action) : [type, preview(rest)]
  // What an action is called comes first, as in Redux.
  const text =
    typeof title === 'string'
      ? [make('b', { textContent: title }), ` ${more}`]
      : [action === undefined ? 'a snapshot' : preview(action)]
  const by = isOwn
    ? 'you'
    : String(performer?.name ?? names.get(performer?.id ?? '') ?? performer?.id ?? '')
  const summary = make(
    'summary',
    { title: isDocument ? '' : `entry ${index}, term ${term}` },
    make('span', { textContent: `${index}` }),
    make('code', {}, ...text),
    make('span', { textContent: by }),
  )
  const details = make('details', {}, summary)
  // Large states take a moment to compare, so only what somebody looks at is compared.
  details.ontoggle = () => {
    if (details.childElementCount > 1) return
    const all = []
    const [old, now] = [before, after].map((state) => (isDocument ? mirror?.(state) : state))
    for (const change of changes(old, now)) {
      if (all.length === CHANGES) break
      // A shared text's history means nothing to a reader.
      if (
        !/(^|\.)history$/.test(change[0]) ||
        typeof change[2] !== 'string' ||
        change[2][0] !== '['
      )
        all.push(change)
    }
    const lines = all.flatMap(([path, old, now]) => [
      `${path}: `,
      ...(old === undefined ? [] : [make('del', { textContent: preview(old, MAX_VALUE) }), ' → ']),
      make('ins', { textContent: now === undefined ? 'deleted' : preview(now, MAX_VALUE) }),
      '\n',
    ])
    details.append(make('pre', {}, ...(lines.length > 0 ? lines : ['No change.'])))
  }
  return make('li', {}, details)
}

export class ChangeLog {
  element = make('ul', { className: 'log' })
  /** @type {Entry[]} Those that are not drawn yet. */
  #news = []
  #placeholder

  /** @param {string} placeholder What an empty list says. */
  constructor(placeholder) {
    this.#placeholder = make('li', { textContent: placeholder })
    this.clear()
  }

  clear() {
    this.#news = []
    this.element.replaceChildren(this.#placeholder)
  }

  /** @param {Entry} entry */
  add(entry) {
    if (this.#news.push(entry) > ENTRIES) this.#news.shift()
  }

  /** @param {AnyNode} node */
  draw(node) {
    if (this.#news.length === 0) return
    const names = namesIn(node)
    this.#placeholder.remove()
    for (const entry of this.#news.splice(0)) this.element.prepend(rowOf(entry, names, node))
    while (this.element.childElementCount > ENTRIES) this.element.lastChild?.remove()
  }
}
