// localStorage as browsers have it: each page reads and writes its own view, which follows the
// others' writes after a delay.

export class LocalStorage {
  /** What the browser has. */
  items = new Map()
  /** While set, nothing can be added. */
  isFull = false
  /** Called with each value that reaches the browser. */
  onStore = () => {}
  #views = new Map()

  constructor(world) {
    this.world = world
  }

  /** Makes a page's `localStorage`. Its keys are its enumerable properties. */
  of(page) {
    const write = (key, value) => {
      page.effect()
      if (this.isFull && value?.length > (view.items[key]?.length ?? 0))
        throw new DOMException('localStorage is full', 'QuotaExceededError')
      set(view.items, key, value)
      view.unconfirmed.set(key, (view.unconfirmed.get(key) ?? 0) + 1)
      view.sentUntil = this.#after(
        view.sentUntil,
        () => page.hasLostWrites || this.#store(page, key, value),
      )
    }
    const api = {
      key: () => null,
      getItem: (key) => view.items[key] ?? null,
      setItem: (key, value) => write(key, String(value)),
      removeItem: (key) => key in view.items && write(key, undefined),
    }
    const view = {
      items: Object.assign(Object.create(api), Object.fromEntries(this.items)),
      unconfirmed: new Map(),
      sentUntil: 0,
      receivedUntil: 0,
    }
    this.#views.set(page, view)
    return view.items
  }

  /** The user clears the site's data. */
  clear() {
    for (const key of [...this.items.keys()]) this.#store(undefined, key, undefined)
  }

  /** Schedules a step after the delay, and not before `earlier`. Returns its time. */
  #after(earlier, step) {
    const { now, random, conditions } = this.world
    const at = Math.max(earlier, now + random.between(10, conditions.staleness / 2))
    this.world.schedule(at - now, step)
    return at
  }

  #store(writer, key, value) {
    if (value === undefined) this.items.delete(key)
    else this.items.set(key, value)
    this.onStore(value ?? '')
    for (const [page, view] of this.#views) {
      if (page.isDead) this.#views.delete(page)
      else
        view.receivedUntil = this.#after(view.receivedUntil, () =>
          this.#receive(page, view, page === writer, key, value),
        )
    }
  }

  #receive(page, view, isOwn, key, value) {
    const apply = () => {
      if (isOwn) view.unconfirmed.set(key, view.unconfirmed.get(key) - 1)
      else if (!view.unconfirmed.get(key)) set(view.items, key, value)
      if (!isOwn)
        page.task('storage event', 0, () =>
          page.dispatch('window', 'storage', { key, newValue: value ?? null }),
        )
    }
    // The view belongs to the page's process, which goes on while the page is frozen, but not while
    // its script is busy.
    if (page.isBlocked || view.waiting > 0) {
      view.waiting = (view.waiting ?? 0) + 1
      page.task('storage event', 0, () => {
        view.waiting -= 1
        apply()
      })
    } else apply()
  }
}

const set = (items, key, value) => {
  if (value === undefined) delete items[key]
  else items[key] = value
}
