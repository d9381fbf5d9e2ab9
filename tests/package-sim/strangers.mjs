// Another application of the same site, whose pages use the same name for their cluster. They must
// be told so, and take part in nothing. Whose the cluster is must be known by then, so nobody
// destroys it in these runs.

import { Page } from './page.mjs'

/** Between two visits, in µs. */
const PAUSE = 3_000_000
/** How long a stranger may wait for storage until it is told, in µs. */
const PATIENCE = 60_000_000

export class Strangers {
  #pages = new Set()
  #visits = 0

  constructor(world) {
    this.world = world
    // The other seeds stay what they are.
    this.come = world.seed % 10 === 4
    if (!this.come) return
    Object.assign(world.conditions, { destroys: false, clears: false })
    world.schedule(PAUSE, () => this.#visit())
  }

  #visit() {
    const { world } = this
    if (world.isDone || world.healed !== undefined) return
    world.schedule(PAUSE, () => this.#visit())
    // The mark may still be in a transaction that fails.
    if (world.stats.acknowledged === 0) return
    const page = new Page(world, 'stranger', ++this.#visits)
    this.#pages.add(page)
    world.note(`page ${page.name} opens`)
    page.load(world.optionsOf('count'))
    world.schedule(PATIENCE, () => {
      if (!page.isDead) world.fail(page, 'is never told that the cluster is another application’s')
    })
  }

  /** What a stranger's node reports. */
  observe(page, what, [code, message]) {
    const { world } = this
    world.note(`page ${page.name} is told ${what} ${code}: ${message}`)
    if (code === 'STORAGE_BLOCKED') page.isBlocked = true
    // Storage may fail it, too.
    if (what === 'error' && code.startsWith('STORAGE_') && code !== 'STORAGE_LOST') return
    if (what !== 'error' || code !== 'FOREIGN_CLUSTER')
      return world.fail(page, `takes part: ${what}`, message)
    const state = page.node?.getState()
    const locks = world.locks.heldBy(page)
    if (state !== undefined && state !== 0) world.fail(page, `shows ${state}`)
    if (locks.length > 0) world.fail(page, `has asked for ${locks.join(', ')}`)
    world.stats.strangers = (world.stats.strangers ?? 0) + 1
    world.kill(page, 'is closed')
    this.#pages.delete(page)
  }

  has(page) {
    return this.#pages.has(page)
  }

  end() {
    for (const page of this.#pages) page.isDead = true
  }
}
