// What users have done, recorded outside the pages, and what must be true of it.

/** Errors that a node may emit while the network or the login is away. */
const PASSING = ['RELAY', 'UNAUTHORIZED', 'FORBIDDEN']

/**
 * The names of the operations in the journals among localStorage's entries, without the versions
 * that a page has replaced.
 */
const namesIn = (entries) => {
  const tails = entries
    .filter(([key]) => key.startsWith('conflux:journal:'))
    .map(([key, value]) => ({ ...JSON.parse(value), key }))
  return tails
    .filter(({ key }) => !tails.some(({ replaces }) => replaces === key))
    .flatMap(({ text }) => text.match(/op\d+\./g) ?? [])
}

export class Oracle {
  /** By name. */
  ops = new Map()
  /** A session may have been lost, so a later page cannot always know the outcome. */
  #hasLostSession = false
  /** Performs were reported without their arguments, because their page never had a token. */
  #hasUnknownUser = false

  constructor(world) {
    this.world = world
  }

  /** Records an operation that a page is about to perform. */
  add(page, method, { latest, timeout = 60_000 }) {
    // A page's clocks count whole milliseconds.
    const [isLatest, expires] = [latest !== undefined, this.world.now + 1000 * (timeout - 2)]
    const op = {
      name: `op${this.ops.size + 1}.`,
      number: this.ops.size,
      page,
      user: page.user,
      method,
      isLatest,
      expires,
      codes: [],
    }
    this.ops.set(op.name, op)
    return op
  }

  /** The operations that this text names are in the browser's storage. */
  stored(text) {
    for (const [name] of text.matchAll(/op\d+\./g))
      if (this.ops.has(name)) this.ops.get(name).isStored = true
  }

  /** The page was told that it leaves, so it must have stored what is pending. */
  left(page) {
    for (const op of this.ops.values()) if (op.page === page) op.isLeft = true
  }

  /** A page opens. It inherits the operations that its user's closed pages have in localStorage. */
  opened(page) {
    const ops = namesIn([...this.world.local.items]).map((name) => this.ops.get(name))
    page.inherited = page.isRemote
      ? []
      : ops.filter((op) => op?.page.isDead && !op.page.hasCrashed && op.user === page.user)
  }

  settled(op, error) {
    this.world.note(
      `page ${op.page.name}: ${op.name} ${error ? `rejects with ${error.code}: ${error.message}` : 'resolves'}`,
    )
    op.isSettled = true
    if (error) this.#reported(op, error)
    else op.isAcknowledged = true
  }

  #reported(op, { code, message }) {
    const { conditions, stats } = this.world
    const expected = [
      'OUTCOME_UNKNOWN',
      'CLOSED',
      'TIMEOUT',
      ...(op.method === 'refuse' ? ['METHOD_FAILED'] : []),
      ...(conditions.offline ? [] : ['NOT_SENT']),
    ]
    if (!expected.includes(code) && !(code === 'NOT_SENT' && op.page.hasFailedToStore))
      this.world.fail(op.page, `${op.name} fails with ${code}`, message)
    if (/session was closed/.test(message)) this.#hasLostSession = true
    if (code in stats) stats[code] += 1
    // What is withheld for its user must still arrive.
    if (/is saved/.test(message)) op.isLeft = op.isWithheld = true
    else op.codes.push(code)
  }

  observe(page, event, value) {
    const { world } = this
    if (event === 'provisional') return this.checkView(page)
    if (event === 'refused') {
      const op = this.ops.get(value.args[0])
      world.note(
        `page ${page.name} reports ${op?.name}: ${value.error.code}: ${value.error.message}`,
      )
      if (value.args.length === 0) return void (this.#hasUnknownUser = true)
      if (!op || !this.#maySee(page, op))
        return world.fail(page, `reports ${op?.name} to another user`, value.error.message)
      return this.#reported(op, value.error)
    }
    world.note(`page ${page.name} emits ${value.code}: ${value.message}`)
    if (value.code === 'STORAGE_FAILED' && world.conditions.quota) page.hasFailedToStore = true
    else if (!PASSING.includes(value.code)) world.fail(page, `emits ${value.code}`, value.message)
  }

  /**
   * A page may show the work of the person at the browser, and that of the user for whom it has its
   * last token.
   */
  #maySee(page, { user }) {
    return (
      user === page.viewer ||
      (user === this.world.user && this.world.conditions.offline !== 'named') ||
      this.world.user === undefined
    )
  }

  /** After a logout, a page that cannot finish its user's work shows nothing of it any more. */
  checkLoggedOut(page) {
    const { conditions, user } = this.world
    if (conditions.users !== 'logout' || !page.isStale || page.isClosing || !page.isCut) return
    const pending = page.node.getProvisionalState().slice(page.node.getState().length)
    if (pending.some(({ op }) => this.ops.get(op).user !== user))
      this.world.fail(page, "shows the last user's work after the logout")
  }

  /**
   * A page shows only its user's pending work, each operation once, and nothing of a room that is
   * closed to its user.
   */
  checkView(page) {
    const { conditions } = this.world
    // Without a logout, a page belongs to the last user until it has a token.
    if (
      !page.node ||
      page.isRemote ||
      page.isDead ||
      (conditions.users === 'switch' && !page.hasToken)
    )
      return
    const [shown, committed] = [page.node.getProvisionalState(), page.node.getState()]
    if (new Set(shown.map(({ op }) => op)).size < shown.length)
      this.world.fail(page, 'shows an operation twice')
    if (page.node.status().hasState && !page.isLeaving) {
      page.firstView ??= {
        time: this.world.now,
        names: shown.map(({ op }) => op),
        stored: namesIn(Object.entries(page.global.localStorage)),
      }
    }
    // A judge also shows what other guests have sent.
    const own = page.node.status().role === 'judge' ? [] : shown.slice(committed.length)
    const foreign = (conditions.isPrivate ? shown : own).find(
      ({ op }) => !this.#maySee(page, this.ops.get(op)),
    )
    if (foreign)
      this.world.fail(
        page,
        `shows ${foreign.op} of ${this.ops.get(foreign.op).user} to another user`,
      )
  }

  #mustSurvive({ page, isAcknowledged, isStored, isLeft, isWithheld }) {
    if (isAcknowledged) return true
    if (page.hasFailedToStore || (this.#hasUnknownUser && !page.hasToken)) return false
    // Without `offline`, a page that comes back deletes its journal, and a crash may lose what is
    // pending.
    return (
      ((isStored || (isLeft && !page.hasLostWrites)) &&
        (this.world.conditions.offline ||
          (isWithheld && !page.hasLostWrites) ||
          !page.hasCrashed)) ||
      !page.isDead
    )
  }

  /**
   * Whichever tab sends them, inherited operations are in a page's first state, and are applied
   * before its own.
   */
  #checkInherited(page, applied) {
    const { world } = this
    if (page.mayHaveHandedOver || page.isClosing || world.conditions.quota) return
    const own = applied.findIndex((op) => op.page === page)
    for (const op of page.inherited.filter((op) => applied.includes(op))) {
      if (own >= 0 && applied.indexOf(op) > own)
        world.fail(page, `${applied[own].name} overtakes ${op.name} of a closed page`)
      // The first state may be an old copy. It then lacks what another tab has seen committed, and
      // has removed from the journal.
      const mustShow =
        !world.conditions.offline &&
        page.firstView?.time < op.expires &&
        page.firstView.stored.includes(op.name)
      if (mustShow && !page.firstView.names.includes(op.name))
        world.fail(page, `has a first state without ${op.name} of a closed page`)
    }
  }

  /** Compares the operations with the final state. */
  checkEnd(state) {
    const { world } = this
    const applied = new Map()
    const newest = new Map()
    for (const { op: name, by, id } of state) {
      const op = this.ops.get(name)
      if (applied.has(op)) world.fail(op.page, `${name} is applied twice`)
      if (by !== (op.user ?? null)) world.fail(op.page, `${name} of ${op.user} is applied as ${by}`)
      if (op.codes.includes('NOT_SENT'))
        world.fail(op.page, `${name} is applied, and was reported as NOT_SENT`)
      if (op.id && id !== op.id && !this.#hasLostSession && !world.conditions.absences)
        world.fail(op.page, `${name} has changed its performId`)
      // With one tab, each page finds all earlier ones closed.
      const author = world.conditions.tabs === 1 && !world.conditions.quota ? op.user : op.page
      const later = newest.get(author)
      if (later?.number > op.number && !later.page.mayHaveHandedOver)
        world.fail(op.page, `${name} is applied after ${later.name}`)
      newest.set(author, op)
      applied.set(op)
    }
    for (const page of world.pages) this.#checkInherited(page, [...applied.keys()])
    const ops = [...this.ops.values()]
    for (const op of ops.filter((op) => !applied.has(op))) {
      const isReplaced =
        op.isLatest &&
        ops.some((later) => later.isLatest && later.page === op.page && later.number > op.number)
      if (!isReplaced && op.codes.length === 0 && this.#mustSurvive(op))
        world.fail(op.page, `${op.name} (${op.method}) is neither applied nor reported`)
    }
    world.stats.ops = ops.length
    world.stats.recovered = [...applied.keys()].filter((op) => !op.isSettled).length
  }
}
