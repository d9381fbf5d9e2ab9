// The person at this tab: a name and a colour that survive a reload, and that nobody else has.
import { $, tint } from './dom.js'

/** @import { Source } from './board.js' */
/** @typedef {{ name: string, hue: number, since: number, isChosen?: boolean }} Me */

const KEY = 'conflux-demo-me'
const ANIMALS = `Badger Beaver Bison Crane Dormouse Falcon Gecko Heron Ibex Jackdaw Kiwi Lemur Lynx
  Marten Newt Otter Owl Puffin Quail Raven Seal Stoat Tapir Toad Vole Wombat Yak`.split(/\s+/)

/** Hues that are closer look alike. */
const ALIKE = 25

/** @type {(a: { hue: number }, b: { hue: number }) => number} */
const distance = (a, b) => 180 - Math.abs(180 - Math.abs(a.hue - b.hue))

/**
 * The animals, each with its colour, that none of these people is.
 * @param {Me[]} others
 */
const unlike = (others) => {
  const all = ANIMALS.map((name, i) => ({ name, hue: Math.round((360 * i) / ANIMALS.length) }))
  const free = all.filter((animal) => others.every(({ name }) => name !== animal.name))
  const distinct = free.filter((animal) => others.every((other) => distance(animal, other) > ALIKE))
  return distinct.length > 0 ? distinct : free
}

/** @type {<T>(list: T[]) => T} */
const pick = (list) => list[Math.floor(list.length * Math.random())]

/** @type {Me} */
export const me = {
  ...pick(unlike([])),
  since: performance.timeOrigin,
  ...JSON.parse(sessionStorage.getItem(KEY) ?? '{}'),
}

// It is stored only while the page is away, because a duplicated tab gets a copy of that storage.
export const remember = () => sessionStorage.setItem(KEY, JSON.stringify(me))
addEventListener('pagehide', remember)
addEventListener('pageshow', () => sessionStorage.removeItem(KEY))

/**
 * Tells the others who this is. Of two people who look alike, the later takes another animal.
 * @param {Source} node
 */
export const introduce = (node) => {
  const field = /** @type {HTMLInputElement} */ ($('name'))
  /** @param {Partial<Me>} change */
  const become = (change) => {
    Object.assign(me, change)
    if (document.activeElement !== field) field.value = me.name
    tint(document.documentElement, me.hue)
    node.presence.update({ ...me, color: `oklch(0.55 0.16 ${me.hue})` })
  }
  field.oninput = () => become({ name: field.value.trim() || 'Somebody', isChosen: true })
  field.onkeydown = ({ key }) => void (key === 'Enter' && field.blur())
  field.onblur = () => become({})
  node.on('presence', () => {
    const people = node.presence.all().map(({ value }) => value)
    const choices = unlike(people.filter((person) => person?.since < me.since))
    const isUnique = choices.some(({ name }) => name === me.name)
    if (!isUnique && !me.isChosen && choices.length > 0) become(pick(choices))
  })
  become({})
}
