// Shows each user who is present once.
import { PresenceLayer, createPart, personOf, setText } from './people.js'

/** @import * as api from '../../types/shared.js' */
/** @import { Present } from '../../types/index.js' */
/** @import { Person } from './people.js' */

/** An avatar stays for this many ms after its page has left: enough for a reconnect of three seconds. */
const LINGER = 3500

const STYLE = `
  :host {
    display: inline-flex; flex-wrap: wrap; vertical-align: middle; min-height: 2.5em;
    gap: 0.25em; padding-block: 0.4em; font: 600 13px/1 system-ui, sans-serif;
  }
  [part~=avatar] {
    position: relative; display: grid; place-items: center; width: 2.5em; height: 2.5em;
    border-radius: 50%; overflow: hidden; cursor: default;
    background-color: var(--color); color: white; user-select: none;
  }
  [part~=own] { order: -1; outline: 1px solid Canvas; outline-offset: -3px; }
  img { position: absolute; inset: 0; width: 100%; height: 100%; object-fit: cover; }`

/** @param {string} name */
const initialsOf = (name) =>
  name
    .normalize()
    .split(/\s+/, 2)
    .map(([first]) => first.toUpperCase())
    .join('')

const createAvatar = () => {
  // The initials show until the picture has loaded, and if it fails.
  const picture = Object.assign(createPart('img', 'picture'), {
    hidden: true,
    referrerPolicy: 'no-referrer',
  })
  picture.onload = () => (picture.hidden = false)
  const avatar = createPart('span', 'avatar', createPart('span', 'initials'), picture)
  return Object.assign(avatar, { role: 'img' })
}

/** @type {(avatar: HTMLElement, person: Person, isOwn: boolean) => void} */
const drawAvatar = (avatar, { name, color, picture }, isOwn) => {
  const [initials, image] = avatar.children
  avatar.setAttribute('part', isOwn ? 'avatar own' : 'avatar')
  avatar.title = avatar.ariaLabel = name
  avatar.style.setProperty('--color', color)
  setText(initials, initialsOf(name))
  if ((image.getAttribute('src') ?? undefined) === picture) return
  image.toggleAttribute('hidden', true)
  if (picture) image.setAttribute('src', picture)
  else image.removeAttribute('src')
}

/** Remembers the other pages that have just left, because they may only be reconnecting. */
class RecentPages {
  /**
   * By the page's id, because the key of its person changes when the relay has verified it.
   * @type {Map<string, { present: Present, timer?: ReturnType<typeof setTimeout> }>}
   */
  #pages = new Map()
  /** @type {unknown} */ #node
  #onExpiry

  /** @param {() => void} onExpiry */
  constructor(onExpiry) {
    this.#onExpiry = onExpiry
  }

  /**
   * Returns the pages that have just left this node's room, followed by `everybody`.
   * @type {(node: unknown, everybody: readonly Present[]) => Present[]}
   */
  update(node, everybody) {
    if (node !== this.#node) this.clear()
    this.#node = node
    for (const present of everybody.filter(({ isOwn }) => !isOwn)) {
      clearTimeout(this.#pages.get(present.id)?.timer)
      this.#pages.set(present.id, { present })
    }
    const current = new Set(everybody)
    const left = [...this.#pages.values()].filter(({ present }) => !current.has(present))
    for (const page of left)
      page.timer ??= setTimeout(() => {
        this.#pages.delete(page.present.id)
        this.#onExpiry()
      }, LINGER)
    return [...left.map(({ present }) => present), ...everybody]
  }

  clear() {
    for (const { timer } of this.#pages.values()) clearTimeout(timer)
    this.#pages.clear()
  }
}

/** @type {typeof api.avatars} */
export const avatars = (element, options) => {
  const recent = new RecentPages(() => layer.redraw())
  /** @type {PresenceLayer} */
  const layer = new PresenceLayer('avatars', element, STYLE, (present) => {
    const everybody = recent.update(layer.node, present)
    const people = new Map(everybody.map(personOf).map((person) => [person.key, person]))
    const [own] = everybody.filter(({ isOwn }) => isOwn).map(personOf)
    const items = layer.itemsFor([...people.keys()], createAvatar)
    for (const [i, person] of [...people.values()].entries())
      drawAvatar(items[i], person, person.key === own?.key)
  })
  layer.follow(options)
  return {
    update: (next) => layer.follow(next),
    destroy() {
      recent.clear()
      layer.destroy()
    },
  }
}
