// What cursors and avatars have in common: who somebody is, and an element that shows presence.
import { badArgument } from '../../common/options.js'
import { isShared, nodeOf, watchPresence } from '../../common/source.js'

/** @import { Present } from '../../types/index.js' */
/** @import { AvatarsOptions } from '../../types/shared.js' */
/** @import { AnyNode } from '../../common/source.js' */
/** @typedef {{ key: string, name: string, color: string, picture?: string }} Person */

/** The field of a presence value, and the key in sessionStorage, that identifies a guest. */
const GUEST = 'conflux:guest'
const TRAITS = 'Brave Calm Clever Eager Gentle Happy Jolly Kind Lively Merry Quick Sunny Witty'
const ANIMALS =
  'Badger Crane Dolphin Falcon Gecko Heron Ibis Koala Lynx Moose Newt Otter Panda Robin Seal Tiger Wombat'

/** @param {string} text */
const hash = (text) => {
  let sum = 0x811c9dc5
  for (let i = 0; i < text.length; i++) sum = Math.imul(sum ^ text.charCodeAt(i), 0x01000193)
  // Otherwise the ids 1 and 2 could get nearly the same hue.
  return Math.imul(sum ^ (sum >>> 15), 0x85ebca6b) >>> 0
}

/** @type {(words: string, seed: number) => string} */
const wordOf = (words, seed) => words.split(' ')[seed % words.split(' ').length]

/** @param {unknown} value */
const textOf = (value) => (typeof value === 'string' && value.trim()) || undefined

/** The functions that a color may have. */
const COLOR_FUNCTION =
  /^(rgba?|hsla?|hwb|(ok)?(lab|lch)|color(-mix)?|light-dark|calc|min|max|clamp|var|)\($/i

/**
 * `CSS.supports` alone accepts anything inside `var()`, such as the URL of an image.
 * @type {(text: string) => boolean}
 */
const isColor = (text) =>
  CSS.supports('color', text) &&
  (text.match(/[^\s(),/*]*\(/g) ?? []).every((name) => COLOR_FUNCTION.test(name)) &&
  !text.includes('\\')

/**
 * What the server has verified counts first. The value comes from another page, and may be anything.
 * @type {(present: Present) => Person}
 */
export const personOf = ({ id, name, profile, value }) => {
  const guest = `guest ${textOf(value?.[GUEST]) ?? id}`
  const key = profile ? `user ${profile.id}` : name ? `name ${name}` : guest
  const [seed, color] = [hash(key), textOf(value?.color)]
  return {
    key,
    name: textOf(name) ?? textOf(value?.name) ?? `${wordOf(TRAITS, seed)} ${wordOf(ANIMALS, seed)}`,
    // At this lightness, white text is readable on every hue.
    color: color && isColor(color) ? color : `oklch(0.53 0.15 ${seed % 360})`,
    picture: textOf(profile?.picture),
  }
}

/** The id is in storage only between two pages, because a duplicated tab gets a copy of the storage. */
const takeGuestId = () => {
  let id = Math.random().toString(36).slice(2, 10)
  try {
    id = sessionStorage[GUEST] ?? id
    delete sessionStorage[GUEST]
    addEventListener('pagehide', () => (sessionStorage[GUEST] = id))
  } catch {
    // The guest gets another name after a reload.
  }
  return id
}

/**
 * Others see a node only once it has a value.
 * @type {(node: AnyNode, fields?: object) => void}
 */
export const publish = ({ presence }, fields) => {
  // Global, because each entry bundles its own copy of this file.
  const id = (Object(globalThis)[Symbol.for(GUEST)] ??= takeGuestId())
  presence.update({ [GUEST]: id, ...fields })
}

/** @type {(tag: string, part: string, ...children: Node[]) => HTMLElement} */
export const createPart = (tag, part, ...children) => {
  const element = document.createElement(tag)
  element.setAttribute('part', part)
  element.append(...children)
  return element
}

/** @type {(element: Element, text: string) => void} */
export const setText = (element, text) => {
  if (element.textContent !== text) element.textContent = text
}

/** @type {(name: string, element: Element) => void} */
export const checkElement = (name, element) => {
  if (element?.nodeType !== 1) throw badArgument(name, 'an element', element)
}

/** @type {(name: string, options: AvatarsOptions) => AvatarsOptions['of']} */
export const sourceOf = (name, options) => {
  const source = options?.of
  if (!('of' in Object(options)) || (source && !isShared(source) && !source.presence))
    throw badArgument(name, '`of` to be the result of createShared() or conflux()', source)
  return source
}

/** An element with its own styles, which is drawn at most once a frame when presence changes. */
export class PresenceLayer {
  #parent
  #css
  #draw
  #frame = 0
  /** @type {AvatarsOptions['of']} */ #source
  /** @type {(() => void) | undefined} */ #unwatch
  /** @type {AnyNode | undefined} */ node
  /** @type {Map<string, HTMLElement>} */ #items = new Map()

  /**
   * @param {'cursors' | 'avatars'} name
   * @param {Element} parent
   * @param {string} css
   * @param {(everybody: readonly Present[]) => void} draw
   */
  constructor(name, parent, css, draw) {
    checkElement(name, parent)
    this.name = name
    this.#parent = parent
    this.#css = css
    this.#draw = draw
    this.element = parent.appendChild(document.createElement(`conflux-${name}`))
    this.root = this.element.attachShadow({ mode: 'open' })
  }

  /** Not in the constructor, where Solid's elements still belong to the document of a template. */
  #mount() {
    // A framework may have emptied its element.
    if (!this.element.parentNode) this.#parent.append(this.element)
    const window = this.element.ownerDocument.defaultView
    if (!window || this.root.adoptedStyleSheets?.length !== 0) return
    // A Content-Security-Policy blocks a <style> element, but not a constructed style sheet.
    const sheet = new window.CSSStyleSheet()
    sheet.replaceSync(this.#css)
    this.root.adoptedStyleSheets = [sheet]
  }

  /** @param {AvatarsOptions} options */
  follow(options) {
    const source = sourceOf(this.name, options)
    if (source !== this.#source) {
      this.#unwatch?.()
      this.#source = source
      this.#unwatch = source ? watchPresence(source, this.redraw) : undefined
    }
    this.redraw()
  }

  redraw = () => {
    const [old, node] = [this.node, nodeOf(this.#source)]
    this.node = node
    if (node && node !== old) publish(node)
    this.#frame ||= requestAnimationFrame(() => {
      this.#frame = 0
      this.#mount()
      this.#draw(this.node?.presence.all() ?? [])
    })
  }

  /**
   * Returns an element for each key, and removes all others.
   * @type {(keys: string[], create: () => HTMLElement) => HTMLElement[]}
   */
  itemsFor(keys, create) {
    const old = this.#items
    this.#items = new Map(keys.map((key) => [key, old.get(key) ?? this.root.appendChild(create())]))
    for (const [key, item] of old) if (!this.#items.has(key)) item.remove()
    return [...this.#items.values()]
  }

  destroy() {
    this.#unwatch?.()
    cancelAnimationFrame(this.#frame)
    this.element.remove()
  }
}
