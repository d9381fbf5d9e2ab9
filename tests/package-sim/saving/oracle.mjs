// What users have done, recorded outside the pages, and what must be true of it.
import { Order, namesIn } from './order.mjs'

/** Errors that a node may emit while the network or the login is away. */
const PASSING = ['RELAY', 'UNAUTHORIZED', 'FORBIDDEN']

export class Oracle {
  /** By name. */
  ops = new Map()
  /** A session may have been lost, so a later page cannot always know the outcome. */
  #hasLostSession = false
  /** Performs were reported without their arguments, because their page never had a token. */
  #hasUnknownUser = false

  constructor(world) {
    this.world = world
    this.order = new Order(world, this.ops)
  }

  /** Records an operation that a page is about to perform. */
  add(page, method, options) {
    const { latest, timeout = 60_000 } = options
    // A page's clocks count whole milliseconds.
    const [isLatest, expires] = [latest !== undefined, this.world.now + 1000 * (timeout - 2)]
    const op = {
      name: `op${this.ops.size + 1}.`,
      number: this.ops.size,
      page,
      user: page.user,
      method,
      isLatest,
      hasTimeout: 'timeout' in options,
      expires,
      codes: [],
      life: this.world.relay.life,
    }
    this.ops.set(op.name, op)
    this.order.performed(op)
    const lives = page.node.getState().map((entry) => this.ops.get(entry.op).appliedIn)
    Object.defineProperty(op, 'isOnDeletedState', {
      get: () => lives.some((life) => life < this.world.relay.life),
    })
    return op
  }

  /** The operations that this text names are in the browser's storage. */
  stored(text, isInLog = false) {
    for (const [name] of text.matchAll(/op\d+\./g)) {
      const op = this.ops.get(name)
      if (op) Object.assign(op, { isStored: true, isLogged: op.isLogged || isInLog })
    }
  }

  /** The page was told that it leaves, so it must have stored what is pending. */
  left(page) {
    for (const op of this.ops.values()) if (op.page === page) op.isLeft = true
  }

  /** A page opens. It inherits the operations that its user's closed pages have in localStorage. */
  opened(page) {
    this.order.arrived(page)
    page.life = this.world.relay.life
    const ops = namesIn([...this.world.local.items]).map((name) => this.ops.get(name))
    page.inherited = page.isRemote
      ? []
      : ops.filter((op) => op?.page.isDead && !op.page.hasCrashed && op.user === page.user)
  }

  /** What a page has not stored when its journal is taken moves to a new one, with a new id. */
  stalled(page) {
    for (const op of this.ops.values()) if (op.page === page && !op.isStored) op.id = undefined
  }

  /** The site's data is gone, so what the pages have done so far may be lost. */
  cleared() {
    for (const op of this.ops.values()) op.isCleared = true
    for (const page of this.world.pages) page.inherited = []
  }

  /** The room was deleted. Pages that are open now may stop. */
  recreated() {
    this.#hasLostSession = true
  }

  /** The stored operations of a page that has left its document, which it must still send. */
  dueOf(page) {
    if (page.hasFailedToStore || this.world.conditions.wipes) return []
    const isDue = (op) => op.page === page && op.isStored && op.method === 'add' && !op.isLatest
    return [...this.ops.values()].filter(isDue)
  }

  /** A page that was told of its freeze does not keep the lock of the cached copy. */
  checkFrozen(page) {
    const [{ world }, { awakeSince }] = [this, page]
    world.schedule(10 * world.conditions.lock, () => {
      // A later freeze has a check of its own.
      if (page.awakeSince !== awakeSince) return
      const isCopy = (name) => name.startsWith('conflux:room:')
      if (page.isTold && !page.isDead && world.locks.heldBy(page).some(isCopy))
        world.fail(page, 'is frozen with the lock of the cached copy')
    })
  }

  settled(op, error) {
    this.world.note(
      `page ${op.page.name}: ${op.name} ${error ? `rejects with ${error.code}: ${error.message}` : 'resolves'}`,
    )
    op.isSettled = true
    if (error) this.#reported(op, error)
    else op.isAcknowledged = true
  }

  #reported(op, { code, message, applied }) {
    const { conditions, stats } = this.world
    const expected = [
      'OUTCOME_UNKNOWN',
      'CLOSED',
      'TIMEOUT',
      ...(op.method === 'refuse' ? ['METHOD_FAILED'] : []),
      ...(conditions.offline && !op.hasTimeout ? [] : ['NOT_SENT']),
      ...(this.world.relay.life > 0 ? ['ROOM_DELETED'] : []),
    ]
    if (!expected.includes(code) && !(code === 'NOT_SENT' && op.page.hasFailedToStore))
      this.world.fail(op.page, `${op.name} fails with ${code}`, message)
    if (/session was closed/.test(message)) this.#hasLostSession = true
    if (code in stats) stats[code] += 1
    // What is withheld for its user must still arrive.
    if (/is saved/.test(message)) op.isLeft = op.isWithheld = true
    else if (code === 'CLOSED' && this.#isKept(op)) op.isLeft = true
    else op.codes.push(code)
    if (applied === 'no') op.denial = code
  }

  /** Whether an operation outlives its node. */
  #isKept({ page }) {
    const { offline, quota, wipes } = this.world.conditions
    return offline && !page.hasFailedToStore && !quota && !wipes
  }

  /** Work that is stored is not reported as rejected. */
  #checkRejected(page, { args, error }) {
    const op = this.ops.get(args[0])
    if (/is saved/.test(error.message) || (error.code === 'CLOSED' && this.#isKept(op)))
      this.world.fail(page, `emits \`rejected\` for ${op.name}, which is stored`, error.message)
  }

  observe(page, event, value) {
    const { world } = this
    if (event === 'provisional') return this.checkView(page)
    if (event === 'rejected') {
      const op = this.ops.get(value.args[0])
      world.note(
        `page ${page.name} reports ${op?.name}: ${value.error.code}: ${value.error.message}`,
      )
      if (value.args.length === 0) return void (this.#hasUnknownUser = true)
      if (!op || !this.#maySee(page, op))
        return world.fail(page, `reports ${op?.name} to another user`, value.error.message)
      this.#checkRejected(page, value)
      if (value.error.code === 'ROOM_DELETED') op.rejectedBy = page
      return this.#reported(op, value.error)
    }
    world.note(`page ${page.name} emits ${value.code}: ${value.message}`)
    const { quota, wipes } = world.conditions
    const mayFail = quota || wipes === 'site' || world.isStorageBlocked()
    if (value.code === 'STORAGE_FAILED' && mayFail) page.hasFailedToStore = true
    else if (value.code === 'STORAGE_BLOCKED' && world.isStorageBlocked()) page.hasToldBlock = true
    // A cached copy never makes a page refuse a room that was created again.
    else if (value.code === 'ROOM_DELETED' && page.life < world.relay.life) page.hasStopped = true
    else if (!PASSING.includes(value.code)) world.fail(page, `emits ${value.code}`, value.message)
  }

  /**
   * A page may show the work of the person at the browser, and that of the user for whom it has its
   * last token.
   */
  #maySee(page, { user }) {
    return user === page.viewer || user === this.world.user || this.world.user === undefined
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
    for (const { op } of committed) this.ops.get(op).appliedIn ??= this.world.relay.life
    if (new Set(shown.map(({ op }) => op)).size < shown.length)
      this.world.fail(page, 'shows an operation twice')
    if (page.node.status().hasState && !page.isLeaving) {
      page.firstView ??= {
        time: this.world.now,
        names: shown.map(({ op }) => op),
        stored: namesIn(Object.entries(page.global.localStorage)),
        // It has rejected these with a deleted room's copy. A page with a stale view may send them.
        reported: page.inherited.filter((op) => op.rejectedBy === page),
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

  #mustSurvive(op) {
    const { page, isAcknowledged, isStored, isLeft, isWithheld, isCleared, life } = op
    if (life < this.world.relay.life) return false
    if (isAcknowledged) return true
    // A page that has learned of its room's deletion stores nothing more.
    const isForDeletedRoom = op.isOnDeletedState || page.hasLostRoom
    if (isCleared || (isForDeletedRoom && !isStored && page.isDead)) return false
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
        // A page that comes back takes its work out of storage for a while.
        !op.page.hasReturned &&
        page.firstView?.time < op.expires &&
        page.firstView.stored.includes(op.name) &&
        !page.firstView.reported.includes(op)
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
      if (op.denial) world.fail(op.page, `${name} is applied, and was reported as ${op.denial}`)
      if (op.isOnDeletedState) world.fail(op.page, `${name} was made for a deleted room`)
      if (op.id && id !== op.id && !this.#hasLostSession && !world.conditions.absences)
        world.fail(op.page, `${name} has changed its performId`)
      // With one tab, each page finds all earlier ones closed.
      const { tabs, quota, stalls, wipes } = world.conditions
      const author = tabs === 1 && !quota && !stalls && wipes !== 'site' ? op.user : op.page
      const later = newest.get(author)
      // Cleared data is not there to wait for, although a frozen page may store it again.
      if (later?.number > op.number && !later.page.isStale && !op.isCleared)
        world.fail(op.page, `${name} is applied after ${later.name}`)
      newest.set(author, op)
      applied.set(op)
    }
    for (const page of world.pages) this.#checkInherited(page, [...applied.keys()])
    this.order.checkEnd([...applied.keys()])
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
