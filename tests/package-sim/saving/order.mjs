// The rule of order: a page that opens or resumes comes after all of its user's stored work that it
// can read at that moment, whoever holds it. It shows that work, and its performs go behind it.

const isNewer = (tail, other) =>
  tail.replaces === other.key || (tail.secret === other.secret && tail.revision > other.revision)

/**
 * The names of the operations in the journals among localStorage's entries, without the versions
 * that a page has replaced.
 */
export const namesIn = (entries) => {
  const tails = entries
    .filter(([key]) => key.startsWith('conflux:journal:'))
    .map(([key, value]) => ({ ...JSON.parse(value), key }))
  return tails
    .filter((tail) => !tails.some((other) => isNewer(other, tail)))
    .flatMap(({ text }) => text.match(/op\d+\./g) ?? [])
}

export class Order {
  /** `ops` has all operations, by name. */
  constructor(world, ops) {
    Object.assign(this, { world, ops })
  }

  #queues() {
    const { databases } = this.world.storage
    return [...databases.values()].filter(({ name }) => name.startsWith('conflux:queue:'))
  }

  /** The names of the operations in the logs of IndexedDB. */
  #logged() {
    const records = this.#queues().flatMap(({ stores }) => [
      ...(stores?.get('records')?.values() ?? []),
    ])
    return records.flatMap(
      (bytes) =>
        Buffer.from(bytes)
          .toString('latin1')
          .match(/op\d+\./g) ?? [],
    )
  }

  /** A page opens or resumes. */
  arrived(page) {
    const { local } = this.world
    page.hasReturned = page.readable !== undefined
    // Until its first token, a page cannot read the work of a user who has just logged in.
    if (page.hasReturned && !page.hasToken && this.world.stats.logins > 0) return
    const view = page.global.localStorage
      ? Object.entries(page.global.localStorage)
      : [...local.items]
    const inBrowser = namesIn([...local.items])
    // A transaction that is under way may be aborted.
    const logged = this.#logged().filter((name) => this.ops.get(name).isLogged)
    const names = [...logged, ...namesIn(view).filter((name) => inBrowser.includes(name))]
    const stored = [...new Set(names)].map((name) => this.ops.get(name))
    page.readable = stored.filter((op) => op.user === page.user)
  }

  performed(op) {
    op.after = op.page.readable
    // A page that has not noticed the outage marks the operation as sent. The next page hides it if
    // its cached copy lacks the session, because the copy may contain it.
    const isOffline = this.world.isOffline && !op.page.node.status().connected
    op.offlineSince = isOffline ? this.world.offlineSince : undefined
  }

  /**
   * Called after each change of storage. A tail that has outlived its log may have been sent by the
   * page that deleted the log, so its operations count as sent.
   */
  changed() {
    const logs = this.#queues().flatMap(({ stores }) => [...(stores.get('records')?.keys() ?? [])])
    for (const [key, value] of this.world.local.items) {
      const { hasLog, secret } = key.startsWith('conflux:journal:') && JSON.parse(value)
      if (!hasLog || logs.some(([other]) => other === secret)) continue
      for (const name of namesIn([[key, value]])) this.ops.get(name).offlineSince = undefined
    }
  }

  /** Whether storage has kept an operation for the pages that could read it. */
  #wasKept(op) {
    const { offline, quota } = this.world.conditions
    // Without `offline`, a page that comes back takes its work out of storage.
    return !op.isCleared && !quota && (offline || !op.page.hasReturned)
  }

  /** Checks what a page shows once it has read its storage. */
  awaitFirstView(page) {
    const [{ readable }, since] = [page, this.world.now]
    const { journals } = page.node[Symbol.for('conflux.context')]
    const check = () => {
      const { world } = this
      const isCurrent =
        page.readable === readable && !page.isLeaving && !page.isTold && page.awakeSince <= since
      if (!isCurrent || page.isStale || page.isClosing || page.hasStopped) return
      if (world.conditions.users === 'switch' || world.conditions.isPrivate) return
      // After a logout, only a token tells a page whose work to read.
      if (world.stats.logins > 0 && (!page.hasToken || journals.reading)) return
      if (world.isStorageBlocked()) return
      const shown = page.node.getProvisionalState().map(({ op }) => op)
      // Nobody can have sent these, so they are pending, unless they were replaced or have expired.
      const pending = readable.filter(
        (op) =>
          world.isOffline &&
          op.offlineSince === world.offlineSince &&
          op.method === 'add' &&
          !op.isLatest &&
          op.codes.length === 0 &&
          world.now < op.expires &&
          this.#wasKept(op),
      )
      const missing = pending.find(({ name }) => !shown.includes(name))
      if (missing) world.fail(page, `does not show ${missing.name} of page ${missing.page.name}`)
      world.stats.shown += pending.length
    }
    // The cached copy is read after the journals.
    journals.opened.then(() =>
      page.task('check', 30 * this.world.conditions.storage + 20_000, check),
    )
  }

  /** `applied` has the operations in the order of the room. */
  checkEnd(applied) {
    for (const [at, op] of applied.entries()) {
      // A page can only queue behind others by leaving its journal to storage, which has lost it.
      if (op.page.hasReturned && op.page.hasFailedToStore) continue
      const earlier = op.after.filter((other) => applied.includes(other) && this.#wasKept(other))
      const overtaken = earlier.find((other) => applied.indexOf(other) > at)
      if (overtaken)
        this.world.fail(op.page, `${op.name} overtakes ${overtaken.name}, which it could read`)
      this.world.stats.ordered += earlier.length
    }
  }
}
