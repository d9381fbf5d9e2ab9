// A browser whose pages leave with pending performs, in a room or an elastic cluster, with and
// without a log, while two users take turns. When the faults have stopped, each user comes back
// once, and the oracle checks the result.
import { Random } from '../random.mjs'
import { Browser } from './browser.mjs'
import { Faults } from './faults.mjs'
import { Oracle } from './oracle.mjs'
import { tokenOf } from './relay.mjs'

/** What a seed decides for a whole run. Times are in µs. */
const conditionsOf = (random) => {
  const isRoom = random.chance(7, 8)
  // `switch`: the app does not call logout().
  const users = isRoom ? random.pick(['none', 'logout', 'logout', 'switch']) : 'none'
  const offline = isRoom && random.pick([false, 'named', true])
  const latest = random.chance(1, 3)
  return {
    isRoom,
    users,
    offline,
    latest,
    isPrivate: users !== 'none' && random.chance(1, 4),
    tabs: random.between(1, 3),
    network: random.pick([500, 10_000, 80_000]),
    storage: random.pick([300, 3_000, 30_000]),
    lock: random.between(100, 3_000),
    // docs/internals/journals.md explains why a replaced offline perform needs its tail to be
    // visible by the time the lock is free.
    staleness: offline && latest ? 1_000 : random.pick([200, 20_000, 400_000]),
    quota: isRoom && random.chance(1, 10),
    absences: random.chance(1, 12),
    padding: random.chance(1, 25) ? 70_000 : 0,
    holdsFrozenRequests: random.chance(1, 2),
    // Pages are suspended without an event, as in Safari.
    stalls: random.chance(1, 4),
    // At most one of them, because each takes away what the checks of the other rely on.
    wipes: isRoom && users === 'none' && random.pick([false, offline && 'site', 'room']),
    latency: 2_000,
    loss: 0,
    repeats: 0,
    worker: 'works',
    ports: 'refused',
    throttle: 1,
  }
}

export class SavingWorld extends Browser {
  stats = {
    ops: 0,
    ordered: 0,
    shown: 0,
    stalls: 0,
    resent: 0,
    recovered: 0,
    opened: 0,
    logins: 0,
    NOT_SENT: 0,
    OUTCOME_UNKNOWN: 0,
  }

  constructor(script, { seed, steps, conditions, trace = false }) {
    const random = new Random(seed)
    steps ??= random.between(5, 40)
    const drawn = { ...conditionsOf(random), isWebKit: seed % 3 === 0 }
    super(script, random, { ...drawn, ...conditions }, trace)
    Object.assign(this, { seed, steps, oracle: new Oracle(this) })
    this.local.onStore = (text) => {
      this.oracle.stored(text)
      this.oracle.order.changed()
    }
    this.storage.onCommit = ({ name, stores }, { isWrite }) => {
      if (!isWrite || !name.startsWith('conflux:queue:')) return
      this.oracle.order.changed()
      // What is appended to a log that was cleared has no header, and cannot be read.
      const records = [...stores.get('records')]
      const begun = records.filter(([[, number]]) => number === 0).map(([[secret]]) => secret)
      for (const [[secret], bytes] of records)
        if (begun.includes(secret)) this.oracle.stored(Buffer.from(bytes).toString('latin1'), true)
    }
  }

  expectsWarning(text) {
    return (
      /the worker .* cannot start/.test(text) ||
      (this.conditions.quota && /cannot store the logout/.test(text))
    )
  }

  observe(page, event, [value]) {
    this.oracle.observe(page, event, value)
  }

  /** A page that froze or died while it opened or changed a database keeps that busy. */
  isStorageBlocked() {
    return [...this.storage.databases.values()].some(({ transactions, queue }) =>
      [...transactions, ...queue].some(({ page }) => page.frozen !== 'no' || page.isDead),
    )
  }

  /** Opens a page for the present user; with `isRemote`, on another device. */
  async open(isRemote = false) {
    const page = this.newPage(isRemote)
    page.viewer = page.user = isRemote ? 'carol' : this.user
    this.stats.opened += 1
    this.oracle.opened(page)
    this.note(`page ${page.name} opens for ${page.user}`)
    page.enter(() =>
      page
        .load(this.#optionsOf(page))
        .catch((error) => page.isDead || this.fail(page, 'cannot start', error)),
    )
    await this.pass(0)
    if (!isRemote && page.node) this.oracle.order.awaitFirstView(page)
    return page
  }

  #optionsOf(page) {
    const { isRoom, users, offline } = this.conditions
    if (!isRoom)
      return {
        cluster: 'list',
        channel: { name: 'broadcast' },
        electionTimeout: { min: 150, max: 300 },
      }
    const token = () => {
      const user = page.isRemote ? page.user : this.user
      const fails = !page.isRemote && (!user || (this.isOffline && this.random.chance(1, 2)))
      return this.fetch(page, 'token').then(() => {
        if (fails) throw Object.assign(new Error('no token'), !user && { status: 401 })
        page.viewer = user
        // A closed node does not tell the other pages whose token it is.
        page.hasToken ||= page.node?.status().phase !== 'closed'
        return tokenOf(user)
      })
    }
    const channel = {
      name: 'websocket',
      url: 'ws://relay.example/ws',
      room: 'list',
      token: users === 'none' ? undefined : token,
    }
    return page.isRemote
      ? { channel, storage: 'memory' }
      : { channel, offline: offline === 'named' ? (page.user ?? 'ann') : offline }
  }

  perform(page, method = 'add', options = {}) {
    const op = this.oracle.add(page, method, options)
    const padding = '-'.repeat(this.random.chance(1, 3) ? this.conditions.padding : 0)
    this.note(`page ${page.name} performs ${op.name} ${method} ${JSON.stringify(options)}`)
    page.enter(() => {
      const call = [method, page.global.Array.of(op.name, padding), options]
      const settle = (error) => page.isDead || this.oracle.settled(op, error)
      // Only a perform with a promise emits `rejected`.
      if (op.number % 2) page.node.perform(...call, settle)
      else page.node.perform(...call).then(() => settle(), settle)
      // Until a page knows that its journal was taken, it numbers new performs in that one.
      if (!page.mayHaveHandedOver)
        op.id = page.node.getProvisionalState().find((entry) => entry.op === op.name)?.id
    })
    return op
  }

  async run() {
    this.note(JSON.stringify(this.conditions))
    await this.use(async () => {
      const faults = new Faults(this)
      for (let step = 0; step < this.steps && !this.failure; step++) await faults.step()
      await faults.heal()
      await this.#awaitLeftWork()
      await this.#finish(faults)
    })
    return {
      seed: this.seed,
      failure: this.failure,
      hash: this.hash,
      events: this.events,
      trace: this.trace,
      stats: this.stats,
    }
  }

  /** What the user has left in the background is sent without any page opening the room. */
  async #awaitLeftWork() {
    const left = this.tabs().filter((page) => page.isInBackground && !page.isStale)
    const ops = left.flatMap((page) => this.oracle.dueOf(page))
    if (ops.length === 0) return
    const other = await this.open(true)
    const isDone = ({ name, codes }) =>
      codes.length > 0 || other.node.getState().some(({ op }) => op === name)
    await this.until(() => ops.every(isDone), left[0], 'never sends the document that it has left')
    this.stats.resent += ops.length
    this.kill(other, 'leaves')
  }

  /** Each user comes back, and Ann last. Every page of that user must still work. */
  async #finish(faults) {
    const { users, isPrivate } = this.conditions
    let last
    for (const user of users === 'none'
      ? [undefined]
      : isPrivate
        ? ['ann']
        : this.user === 'ann'
          ? ['ann', 'bob']
          : ['bob', 'ann']) {
      if (user !== this.user) await faults.logIn(user, true)
      for (const page of this.tabs().filter(
        (page) => page.user === user && page.viewer === user && !page.isStale && !page.hasStopped,
      )) {
        await this.until(() => users !== 'switch' || page.hasToken, page, 'gets no token')
        await this.expectWork(page, 'after the faults')
      }
      for (const page of this.tabs()) await faults.close(page)
      await this.calm()
      const page = (last = await this.open())
      let isSettled = false
      page.enter(() =>
        page.node.ready
          .then(() => page.node.settled())
          .then(() => page.node.read())
          .then(() => (isSettled = true)),
      )
      await this.until(() => isSettled, page, 'never sends what is stored')
      // A second version of a journal is found once the first is finished.
      // That includes one whose page had no token yet, which may be this user's.
      if (this.#hasTail(null)) await this.pass(5_000)
      await this.until(
        () => page.node.status().pending === 0 && !this.#hasTail(user),
        page,
        'leaves a journal in localStorage',
      )
    }
    if (!this.failure) this.oracle.checkEnd(last.node.getState())
  }

  /** A new perform of the page is acknowledged. */
  async expectWork(page, when) {
    const [op, { hasFailedToStore }] = [this.perform(page), page]
    await this.until(() => op.isSettled || page.isDead, page, `does not work ${when}`)
    if (op.isAcknowledged || page.isDead || page.hasStopped) return
    // It was added to a journal before the page learned that storage had lost that journal.
    if (page.hasFailedToStore && !hasFailedToStore) return this.expectWork(page, when)
    // It was made on the deleted room's copy, and the next one is not.
    if (op.codes.includes('ROOM_DELETED') && !page.hasDroppedCopy) {
      page.hasDroppedCopy = true
      await this.expectWork(page, when)
    } else this.fail(page, `rejects ${op.name} ${when}`)
  }

  #hasTail(user = this.conditions.offline === 'named' ? 'ann' : '') {
    return [...this.local.items].some(
      ([key, value]) => key.startsWith('conflux:journal:') && JSON.parse(value).user === user,
    )
  }
}
