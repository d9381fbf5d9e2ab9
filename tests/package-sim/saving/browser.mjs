// A browser with storage, locks and a relay. What happens in it is decided by a seed (world.mjs)
// or by a script (../scenarios).
import { Channels } from '../channels.mjs'
import { listKeys } from '../indexeddb.mjs'
import { Locks } from '../locks.mjs'
import { Dead, Page } from '../page.mjs'
import { Ports } from '../ports.mjs'
import { Storage } from '../storage.mjs'
import { Timeline, turn } from '../timeline.mjs'
import { LocalStorage } from './localstorage.mjs'
import { Relay } from './relay.mjs'

const SECOND = 1_000_000
/** The longest time until the browser releases a dead page's locks, in µs. */
const LOCK_RELEASE = 80_000

export class Browser extends Timeline {
  pages = []
  /** Who is logged in: a cookie, which all tabs share. */
  user
  /** The browser has no network. */
  isOffline = false
  ledger = { droppedDeletion() {}, end() {} }

  /** See `conditionsOf` in world.mjs for the conditions. */
  constructor(script, random, conditions, isTraced) {
    super()
    Object.assign(this, { script, random, conditions, isTraced })
    this.user = conditions.users === 'none' ? undefined : 'ann'
    this.storage = new Storage(this)
    this.locks = new Locks(this)
    this.channels = new Channels(this)
    this.ports = new Ports(this)
    this.local = new LocalStorage(this)
    this.relay = new Relay(this)
  }

  /** The browser's open pages. */
  tabs() {
    return this.pages.filter((page) => !page.isDead && !page.isRemote)
  }

  /** Makes an empty page; with `isRemote`, on another device. */
  newPage(isRemote) {
    const page = new Page(this, isRemote ? 'remote' : 'tab', this.pages.length + 1)
    page.isRemote = isRemote
    this.pages.push(page)
    Object.assign(page.global, {
      atob,
      structuredClone,
      AbortSignal: { timeout() {} },
      WebSocket: this.relay.of(page),
      localStorage: isRemote ? undefined : this.local.of(page),
      download: () => this.fetch(page, 'download'),
      ...intervalsOf(page.global),
    })
    page.global.Date.now = () => 1_800_000_000_000 + Math.floor(this.now / 1000)
    return page
  }

  /** Resolves when a page's request is answered. Requests of one `source` keep their order. */
  fetch(page, source) {
    return new page.global.Promise((resolve) =>
      page.task(source, this.random.between(100, this.conditions.network), resolve),
    )
  }

  /** A page dies at once. The browser notices a little later. */
  kill(page, why) {
    if (page.isDead) return
    this.note(`page ${page.name} ${why}`)
    page.isDead = true
    page.hasCrashed = why === 'crashes'
    page.hasLostWrites = page.hasCrashed && this.random.chance(1, 2)
    if (this.conditions.isWebKit && why === 'is closed') this.storage.dropRecords(page)
    this.channels.disconnect(page)
    this.relay.disconnect(page)
    this.schedule(this.random.between(1_000, LOCK_RELEASE), () => {
      page.isGone = true
      this.storage.disconnect(page)
      this.locks.disconnect(page)
    })
  }

  evict(page) {
    this.kill(page, 'is thrown out of the back/forward cache')
  }

  /**
   * Lets time pass until the browser has released what closed pages held, and their writes are
   * visible.
   */
  calm() {
    return this.pass((LOCK_RELEASE + 2 * this.conditions.staleness) / 1000 + 10)
  }

  /** Lets time pass until `isDone`, which must not take minutes. */
  async until(isDone, page, what) {
    for (
      let pause = 5, end = this.now + 150 * SECOND;
      !isDone() && !this.failure;
      pause = Math.min(2 * pause, 2_000)
    ) {
      if (this.now > end)
        return this.fail(
          page,
          `${what}: ${JSON.stringify(page.node?.status(), ['phase', 'role', 'connected', 'pending', 'reason'])}`,
        )
      await this.pass(pause)
    }
  }

  /** Runs `work`, and then ends all pages. */
  async use(work) {
    const rejected = (error) =>
      error instanceof Dead ||
      this.fail(undefined, 'a promise was rejected, and nobody handles it', error)
    process.on('unhandledRejection', rejected)
    try {
      await work()
    } finally {
      await turn()
      process.off('unhandledRejection', rejected)
      for (const page of this.pages) page.isDead = true
      this.relay.free()
      listKeys.clear()
    }
  }
}

/** `setInterval` and `clearInterval`, made of a realm's `setTimeout`. */
const intervalsOf = ({ setTimeout, clearTimeout }) => ({
  setInterval(callback, ms) {
    const interval = {}
    const arm = () => (interval.timer = setTimeout(() => (arm(), callback()), ms))
    arm()
    return interval
  },
  clearInterval: (interval) => clearTimeout(interval?.timer),
})
