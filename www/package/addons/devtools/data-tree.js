// Shows values of any size. It reads only the parts that are visible.
import { keysOf } from '../../common/difference.js'
import { make } from '../../common/dom.js'

/** How many parts of a value appear at a time. */
const PAGE = 20
/** A top-level value with at most this many parts is unfolded at first. */
const FEW = 8
/** In characters. */
const MAX_PREVIEW = 200

/** @type {(value: unknown) => boolean} */
const hasParts = (value) => typeof value === 'object' && value !== null && !(value instanceof Date)

/** @type {(value: unknown) => boolean} */
const isList = (value) => Array.isArray(value) || value instanceof Set

/** @type {(value: any) => number} */
const sizeOf = (value) =>
  value instanceof Map || value instanceof Set
    ? value.size
    : (Array.isArray(value) ? value : keysOf(value)).length

/** @type {(value: any) => Generator<[unknown, unknown]>} */
const partsOf = function* (value) {
  let index = 0
  if (isList(value)) for (const part of value) yield [index++, part]
  else if (value instanceof Map) yield* value
  else for (const key of keysOf(value)) yield [key, value[key]]
}

/**
 * The start of a value's JSON.
 * @type {(value: unknown, max?: number) => string}
 */
export const preview = (value, max = MAX_PREVIEW) => {
  let text = ''
  /** @param {unknown} value */
  const add = (value) => {
    if (!hasParts(value))
      return void (text += JSON.stringify(typeof value === 'string' ? value.slice(0, max) : value))
    let comma = ''
    text += isList(value) ? '[' : '{'
    for (const [key, part] of partsOf(value)) {
      if (text.length > max) return
      text += isList(value) ? comma : `${comma}${JSON.stringify(`${key}`)}:`
      comma = ','
      add(part)
    }
    text += isList(value) ? ']' : '}'
  }
  add(value)
  return text.length > max ? `${text.slice(0, max)}…` : text
}

/** One key with its value. It stays folded or unfolded when the value changes. */
class Row {
  element = make('li')
  #name
  #isTop
  /** @type {unknown} */
  #value = Symbol()
  #summary = make('summary')
  #details = make('details', { ontoggle: () => this.#drawParts() }, this.#summary)
  /** @type {DataTree | undefined} */
  #tree

  /**
   * @param {unknown} key
   * @param {boolean} isTop
   */
  constructor(key, isTop) {
    this.#name = make('b', { textContent: `${key}`.slice(0, MAX_PREVIEW) })
    this.#isTop = isTop
  }

  /** @param {unknown} value */
  draw(value) {
    if (Object.is(value, this.#value)) return
    this.#value = value
    if (!hasParts(value))
      return this.element.replaceChildren(make('div', {}, this.#name, ` ${preview(value)}`))
    const size = sizeOf(value)
    const count = make('span', { textContent: isList(value) || size > FEW ? ` (${size})` : '' })
    this.#summary.replaceChildren(this.#name, count, make('i', {}, ` ${preview(value, 80)}`))
    if (!this.#details.parentNode) {
      this.#details.open = this.#isTop && size <= FEW
      this.element.replaceChildren(this.#details)
    }
    this.#drawParts()
  }

  #drawParts() {
    if (!this.#details.open || !hasParts(this.#value)) return
    if (!this.#tree) this.#details.append((this.#tree = new DataTree(false)).element)
    this.#tree.draw(this.#value)
  }
}

/** The parts of an object, list, `Map` or `Set`. */
export class DataTree {
  element = make('ul')
  /** @type {Map<unknown, Row>} */
  #rows = new Map()
  #limit = PAGE
  #isTop
  #more = make('button', { type: 'button', textContent: 'Show more' })
  #last = make('li', {}, this.#more)

  constructor(isTop = true) {
    this.#isTop = isTop
  }

  /** @param {unknown} value */
  draw(value) {
    const old = this.#rows
    this.#rows = new Map()
    for (const [key, part] of partsOf(value)) {
      if (this.#rows.size === this.#limit) break
      const row = old.get(key) ?? new Row(key, this.#isTop)
      this.#rows.set(key, row)
      row.draw(part)
    }
    this.#more.onclick = () => {
      this.#limit += PAGE
      this.draw(value)
    }
    const items = [...this.#rows.values()].map(({ element }) => element)
    if (sizeOf(value) > this.#limit) items.push(this.#last)
    // An element that is inserted again loses the focus.
    const { children } = this.element
    if (items.length !== children.length || items.some((item, i) => item !== children[i]))
      this.element.replaceChildren(...items)
  }
}
