// Converts a document for its methods. A method may mutate the dates, maps and sets that it gets,
// so each call gets its own, and a `Converter`, which reuses them, would not do.
//
// In large data they are created only when the method reads them. The objects there are views:
// frozen copies with a getter for each converted property. A view has nothing that a call could
// change, so all calls share it.
import { isConversion, unwrap, wrap } from '../data/converter.js'
import { patchList } from '../data/copies.js'
import { LARGE, keysOf, scanLists } from '../../common/difference.js'
import { enter, kindOf } from '../data/scope.js'
import { isContainer, isPlain, isSameKind, isSameList, map } from '../data/values.js'

/** @import { Id, Scope } from '../data/scope.js' */
/** @import { Slices } from '../data/values.js' */
/**
 * @typedef {object} Call The latest call of a method.
 * @property {number} id
 * @property {Map<PathConverter, Map<object, unknown>>} values The lists, objects, maps and sets
 *   that it has received at each path, by their JSON.
 */
/**
 * @typedef {object} Source What a view stands for.
 * @property {PathConverter} converter
 * @property {Slices} json
 * @property {boolean} [isInLarge]
 * @property {number} call The last call that has read one of its getters.
 * @property {Map<string, Slot>} [slots] The getters that have been read.
 */
/**
 * @typedef {{ key: string, call: number, value: any, time?: number }} Slot A getter's value in one
 *   call. `time` is set for a date, which is then neither parsed nor formatted again.
 */
/** @typedef {{ json: any[], views: any[] }} List The latest version of a large list of objects. */

/** A view's `Source`. A property is several times quicker to read than a `WeakMap`. */
const SOURCE = /* @__PURE__ */ Symbol()

/** @param {string} key */
const createGetter = (key) =>
  /** @this {{ [SOURCE]: Source }} */
  function () {
    return this[SOURCE].converter.read(this[SOURCE], key)
  }

/**
 * The getters of the keys that rules name. V8 makes objects slow whose getters differ.
 * @type {Map<string, () => unknown>}
 */
const getters = new Map()

/** @param {any} json */
const isLarge = (json) =>
  isContainer(json) && (Array.isArray(json) ? json : keysOf(json)).length >= LARGE

/** @type {(a: any, b: any) => boolean} */
const hasSameParts = (a, b) => {
  if (!isSameKind(a, b)) return false
  if (Array.isArray(a)) return isSameList(b, a)
  const keys = keysOf(b)
  return keys.every((key) => a[key] === b[key]) && keys.length === Object.keys(a).length
}

/** Converts the values at one path. */
class PathConverter {
  #call
  #kind
  /**
   * The converters of the keys that rules name, and that of all other keys under `*`.
   * @type {Map<string, PathConverter | undefined>}
   */
  #children = new Map()
  /** @type {WeakMap<object, object>} */
  #viewOf = new WeakMap()
  /**
   * Lists by their first and last item, as JSON and as a view. All rooms of a server share this
   * converter, and a new version of a list is recognized by one of its ends.
   * @type {WeakMap<object, List>}
   */
  #lists = new WeakMap()

  /**
   * @param {Scope} scope
   * @param {Call} call
   */
  constructor(scope, call) {
    this.#call = call
    this.#kind = isConversion(scope.rule) ? kindOf(scope) : undefined
    if (!scope.rules.some(({ value }) => isConversion(value))) return
    for (const name of new Set(['*', ...scope.rules.map(({ path }) => path[0])])) {
      const child = new PathConverter(enter(scope, name), call)
      this.#children.set(name, child.#kind || child.#children.size > 0 ? child : undefined)
      if (!getters.has(name)) getters.set(name, createGetter(name))
    }
  }

  /** @type {(json: any, isInLarge?: boolean) => any} */
  fromJson(json, isInLarge) {
    if (!isContainer(json)) return wrap(json, this.#kind)
    if (this.#needsView(json, isInLarge))
      return this.#viewOf.get(json) ?? this.#createView(json, isInLarge)
    const values = this.#call.values.get(this) ?? new Map()
    this.#call.values.set(this, values)
    if (!values.has(json)) {
      const isInner = isInLarge || isLarge(json)
      const parts =
        this.#listFromJson(json) ??
        this.#mapParts(json, (child, part) => child.fromJson(part, isInner))
      values.set(json, wrap(Object.isFrozen(json) ? Object.freeze(parts) : parts, this.#kind))
    }
    return values.get(json)
  }

  /**
   * @param {any} value
   * @param {any} [old] JSON that is the result if it is equal.
   * @returns {any}
   */
  toJson(value, old) {
    const source = value?.[SOURCE]
    // Each read of the state returns a new root, and the method may have mutated through another.
    if (source?.isInLarge && this.#viewOf.get(source.json) === value)
      return this.#viewToJson(source)
    const parts = unwrap(value, this.#kind)
    const json =
      this.#listToJson(parts) ??
      this.#mapParts(parts, (child, part, key) => child.toJson(part, old?.[key]))
    return hasSameParts(json, old) ? old : json
  }

  /** @param {Id} key */
  #child(key) {
    return this.#children.get(this.#children.has(`${key}`) ? `${key}` : '*')
  }

  /** @type {(value: any, convert: (child: PathConverter, part: any, key: Id) => any) => any} */
  #mapParts(value, convert) {
    if (this.#children.size === 0 || !isContainer(value)) return value
    /** @type {(part: unknown, key: Id) => unknown} */
    const convertPart = (part, key) => {
      const child = this.#child(key)
      return child ? convert(child, part, key) : part
    }
    if (Array.isArray(value)) return Array.from(value, convertPart)
    // For a large object, this loop is several times quicker than `Object.fromEntries`.
    const keys = Object.keys(value)
    if (keys.length < LARGE) return map(value, convertPart)
    const result = Object.create(null)
    for (const key of keys) result[key] = convertPart(value[key], key)
    return Object.setPrototypeOf(result, Object.prototype)
  }

  /** @type {(json: any, isInLarge?: boolean) => boolean} */
  #needsView(json, isInLarge) {
    if (this.#kind || !isPlain(json)) return false
    if (isInLarge) return true
    return !isLarge(json) && keysOf(json).some((key) => this.#child(key) && isLarge(json[key]))
  }

  /** @type {(json: Slices, isInLarge?: boolean) => object} */
  #createView(json, isInLarge) {
    const view = {}
    for (const [key, value] of Object.entries(json)) {
      const get = this.#child(key) && (getters.get(key) ?? createGetter(key))
      Object.defineProperty(view, key, { ...(get ? { get } : { value }), enumerable: true })
    }
    Object.defineProperty(view, SOURCE, {
      value: { converter: this, json, isInLarge, call: 0, slots: undefined },
    })
    this.#viewOf.set(json, Object.freeze(view))
    return view
  }

  /**
   * The value of a view's getter in the current call.
   * @type {(source: Source, key: string) => unknown}
   */
  read(source, key) {
    const { id } = this.#call
    let slot = (source.slots ??= new Map()).get(key)
    if (slot?.call === id) return slot.value
    const value =
      slot?.time === undefined ? this.#child(key)?.fromJson(source.json[key]) : new Date(slot.time)
    if (!slot) {
      slot = { key, call: id, value, time: value instanceof Date ? value.getTime() : undefined }
      source.slots.set(key, slot)
    }
    slot.call = source.call = id
    return (slot.value = value)
  }

  /**
   * A view's JSON, with the mutations of the values that this call has read.
   * @param {Source} source
   */
  #viewToJson({ json, slots }) {
    let result = json
    for (const { key, call, value, time } of slots?.values() ?? []) {
      if (call !== this.#call.id || (time !== undefined && value.getTime() === time)) continue
      const part = this.#child(key)?.toJson(value, json[key])
      if (part === json[key]) continue
      if (result === json) result = { ...json }
      result[key] = part
    }
    return result
  }

  /**
   * The known list that has the same first or last item.
   * @type {(items: any[], side: keyof List) => List | undefined}
   */
  #findList(items, side) {
    for (const end of [0, -1]) {
      const list = this.#lists.get(items.at(end))
      if (list && list[side].at(end) === items.at(end)) return list
    }
    return undefined
  }

  /**
   * Converts only the new items of a large list of objects. Returns nothing for other values.
   * @param {any} json
   */
  #listFromJson(json) {
    const child = this.#children.size === 1 && this.#children.get('*')
    if (!child || child.#kind || !Array.isArray(json) || !isLarge(json)) return undefined
    const list = this.#findList(json, 'json') ?? { json: [], views: [] }
    const { removed, added } = scanLists(list.json, json)
    if ([...added.values()].some(Array.isArray)) return undefined
    for (const [i, item] of added) added.set(i, child.fromJson(item, true))
    // Both change in one step, because a server may stop a method at any point.
    Object.assign(list, { json, views: patchList(list.views, { removed, added }) })
    for (const item of [json[0], json.at(-1), list.views[0], list.views.at(-1)])
      if (isPlain(item)) this.#lists.set(item, list)
    return [...list.views]
  }

  /**
   * Converts only the items that are new or were read, if the value is a version of a known list.
   * @param {any} value
   */
  #listToJson(value) {
    const list = Array.isArray(value) && this.#findList(value, 'views')
    if (!list) return undefined
    const child = /** @type {PathConverter} */ (this.#children.get('*'))
    const { removed, added } = scanLists(list.views, value)
    const json = patchList(list.json, { removed, added })
    for (const [i, item] of added) json[i] = child.toJson(item)
    for (let i = 0; i < value.length; i++) {
      const source = value[i]?.[SOURCE]
      if (source?.call === this.#call.id && !added.has(i)) json[i] = child.#viewToJson(source)
    }
    return json
  }
}

export class MethodConverter {
  /** @type {Call} */
  #call = { id: 0, values: new Map() }
  #root

  /** @param {Scope} scope The scope of the document. */
  constructor(scope) {
    this.#root = new PathConverter(scope, this.#call)
  }

  /** Forgets the values that earlier calls have received, and may have mutated. */
  startCall() {
    this.#call.id++
    this.#call.values.clear()
  }

  /** @type {(json: Slices) => Slices} */
  fromJson(json) {
    return this.#root.fromJson(json)
  }

  /**
   * @param {Slices} values
   * @param {Slices} [old] The document that the method has read.
   * @returns {Slices}
   */
  toJson(values, old) {
    return this.#root.toJson(values, old)
  }
}
