// What nodes say about themselves, as the application sees it.
import { fail } from '../common/errors.js'
import { toJson } from '../common/json.js'
import { badArgument, describe } from '../common/options.js'

/** @import * as api from '../types/index.js' */

/** @typedef {{ name?: string, profile?: api.Profile }} Verified */
/** @typedef {{ id: string, value: any, isOwn: boolean } & Verified} Person */

/** How much a node may say about itself, in characters of JSON. */
const MAX_PRESENCE = 16384

export class Presence {
  /**
   * The nodes that say something about themselves, by id, and the same as a list.
   * @type {Map<string, Person>}
   */
  #people = new Map()
  /** @type {Person[]} */
  #everybody = []
  /**
   * What a relay has verified, by id.
   * @type {Map<string, Verified>}
   */
  #verified = new Map()
  /**
   * What the next event tells.
   * @type {{ joined: Person[], changed: Person[], left: Person[] }}
   */
  #news = { joined: [], changed: [], left: [] }

  /**
   * What the application gets. `say` sends a value to the other nodes, as JSON.
   * @param {(json: string) => void} say
   * @returns {api.Presence}
   */
  handle(say) {
    /** @param {unknown} value */
    const set = (value) => {
      const json = value === undefined || value === null ? '' : toJson(value, 'the presence')
      if (json.length > MAX_PRESENCE) {
        throw fail('TOO_LARGE', 'the presence is too large: store large values in the state')
      }
      say(json)
    }
    return {
      set,
      update: (changes) => {
        if (describe(changes) !== 'an object') throw badArgument('update', 'an object', changes)
        const own = /** @type {any} */ (this.#people.get('')?.value)
        set({ ...(describe(own) === 'an object' && own), ...changes })
      },
      all: () => this.#everybody,
    }
  }

  /**
   * The payload of a `broadcast` event. Throws unless the value is JSON.
   * @type {(id: string, isOwn: boolean, json: string) => api.Broadcast}
   */
  broadcastOf(id, isOwn, json) {
    return { id, value: JSON.parse(json), isOwn, ...this.#verified.get(id) }
  }

  /**
   * A guest's token has this name or profile. Returns what is new.
   * @param {string} id
   * @param {Verified} changes
   */
  verify(id, changes) {
    const known = this.#verified.get(id) ?? {}
    const { name, profile } = { ...known, ...changes }
    const verified = { ...(name && { name }), ...(profile && { profile }) }
    const isNew = JSON.stringify(known) !== JSON.stringify(verified)
    const person = this.#people.get(id) ?? this.#people.get('')
    this.#verified.set(id, verified)
    return isNew && person?.id === id
      ? this.hear(id, person.isOwn, JSON.stringify(person.value), false)
      : undefined
  }

  /**
   * A node says this about itself, as JSON; nothing any more if that is empty. Returns what is new,
   * unless there is `more`.
   * @param {string} id
   * @param {boolean} isOwn
   * @param {string} json
   * @param {boolean} more
   */
  hear(id, isOwn, json, more) {
    const key = isOwn ? '' : id
    const before = this.#people.get(key)
    let person = before
    if (json) {
      person = { id, value: null, isOwn, ...this.#verified.get(id) }
      try {
        person.value = JSON.parse(json)
      } catch {
        // In an open room anybody may send anything.
      }
      this.#people.set(key, person)
    } else this.#people.delete(key)
    if (person) this.#news[!json ? 'left' : before ? 'changed' : 'joined'].push(person)
    if (more) return undefined
    const news = this.#news
    this.#news = { joined: [], changed: [], left: [] }
    this.#everybody = [...this.#people.values()]
    return news
  }
}
