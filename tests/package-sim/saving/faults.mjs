// What users do and what goes wrong, one random step at a time.

export class Faults {
  #remote

  constructor(world) {
    const { isRoom, users, quota, absences, offline, stalls, wipes } = world.conditions
    this.world = world
    // How often each is drawn. It gets a page that is running.
    this.kinds = [
      [14, (page) => this.#click(page)],
      [3, () => this.#open()],
      [4, (page) => this.#clickAndClose(page)],
      [2, (page) => this.#crash(page)],
      [3, (page) => this.#suspend(page)],
      [1, (page) => this.#block(page)],
      [3, () => this.#wake()],
      [1, (page) => this.#closeNode(page)],
      [isRoom && 3, () => this.#toggleNetwork()],
      [isRoom && 2, () => this.#toggleRemote()],
      [users !== 'none' && 2, () => this.logIn(world.user === 'ann' ? 'bob' : 'ann')],
      [quota && 2, (page) => this.#fill(page)],
      [stalls && 2, (page) => this.#stall(page)],
      [offline && 1, (page) => this.#leaveDocument(page)],
      [wipes === 'site' && 1, () => this.#clearSiteData()],
      [wipes === 'room' && 1, () => this.#recreateRoom()],
      [absences && 1, () => this.#leaveForLong()],
    ].flatMap(([times, fault]) => Array(times || 0).fill(fault))
  }

  #running() {
    return this.world.tabs().filter((page) => page.frozen === 'no' && page.node)
  }

  async step() {
    const {
      world,
      world: { random },
    } = this
    const page = random.pick(this.#running())
    if (page) await random.pick(this.kinds)(page)
    else if (random.chance(1, 2) || !(await this.#open())) this.#wake()
    await world.pass(random.below(random.pick([1, 5, 5, 50, 50, 400])))
    for (const page of this.#running())
      page.enter(() => world.oracle.checkView(page) ?? world.oracle.checkLoggedOut(page))
  }

  /** With `extra`, there may be so many more tabs than usual. */
  async #open(extra = 0) {
    const { world } = this
    if (world.tabs().length >= world.conditions.tabs + extra) return undefined
    if (world.conditions.tabs === 1) await world.calm()
    const page = await world.open()
    if (page.node && world.random.chance(1, 2)) this.#click(page)
    return page
  }

  #click(page) {
    const {
      world,
      world: { random, conditions },
    } = this
    // Nobody can tell whose click it is in another user's page, or in one that has presumed another
    // user.
    if (
      page.isStale ||
      page.isClosing ||
      page.hasStopped ||
      (conditions.users === 'switch' && !page.hasToken) ||
      (conditions.isPrivate && page.user === 'bob')
    )
      return
    for (let count = random.between(1, 3); count > 0 && !page.isDead; count--) {
      if (random.chance(1, 8)) world.perform(page, 'refuse')
      else if (conditions.latest && random.chance(1, 2)) world.perform(page, 'add', { latest: 1 })
      else
        world.perform(
          page,
          'add',
          random.chance(1, 10) ? { timeout: random.between(1, 2_000) } : {},
        )
    }
  }

  async #clickAndClose(page) {
    if (this.world.random.chance(2, 3)) this.#click(page)
    await this.close(page, this.world.random.chance(1, 4))
  }

  /** The user closes a page. With `savesLate`, the app performs in its own `pagehide` listener. */
  async close(page, savesLate = false) {
    const { world } = this
    await world.pass(0)
    page.isLeaving = true
    page.leave(false)
    if (savesLate) this.#click(page)
    await world.pass(0)
    if (!page.isDead) world.oracle.left(page)
    world.kill(page, 'is closed')
  }

  #closeNode(page) {
    if (page.isInBackground) return
    this.world.note(`page ${page.name} closes its node`)
    page.isClosing = true
    page.enter(() =>
      page.node
        .close()
        .then(() => this.world.schedule(1_000, () => this.world.kill(page, 'is closed'))),
    )
  }

  #crash(page) {
    if (this.world.random.chance(1, 2)) this.world.kill(page, 'crashes')
    else page.crashAfter = this.world.random.below(12)
  }

  /** The page is frozen, or goes into the back/forward cache. */
  async #suspend(page) {
    const { world } = this
    // WebKit tells a page only of the cache.
    const isCached = world.random.chance(1, 2) || world.conditions.isWebKit
    world.note(`page ${page.name} is ${isCached ? 'cached' : 'frozen'}`)
    if (isCached) page.leave(true)
    page.dispatch('document', 'freeze')
    await world.pass(0)
    if (page.isDead) return
    world.oracle.left(page)
    world.oracle.checkFrozen(page)
    Object.assign(page, { isTold: true, isCached, mayHaveHandedOver: true }).freeze('all')
    if (world.random.chance(1, 2)) world.relay.cut((other) => other === page)
  }

  /** The page's script is busy for seconds. */
  #block(page) {
    const { world } = this
    world.note(`page ${page.name} is blocked`)
    page.isBlocked = true
    page.freeze('all')
    world.schedule(world.random.between(300_000, 4_000_000), () => this.#thaw(page))
  }

  /**
   * The browser suspends a page in the background without telling it, so it keeps its locks. The
   * user goes on in a new tab, which must save its work meanwhile.
   */
  async #stall(page) {
    const { world } = this
    const show = (isShown) => {
      page.hidden = !isShown
      for (const target of ['document', 'window']) page.dispatch(target, 'visibilitychange')
    }
    this.#click(page)
    // A page can also stop while it is visible: in a debugger, or in `alert()`.
    const isHidden = world.random.chance(3, 4)
    if (isHidden) show(false)
    await world.pass(world.random.pick([0, 5, 200]))
    if (page.isDead) return
    world.note(`page ${page.name} stalls${isHidden ? ' in the background' : ''}`)
    world.stats.stalls += 1
    world.oracle.stalled(page)
    Object.assign(page, { mayHaveHandedOver: true }).freeze('all')
    if (world.random.chance(1, 2)) world.relay.cut((other) => other === page)
    const next = await this.#open(1)
    if (world.isOffline && world.random.chance(2, 3)) this.#toggleNetwork()
    const { isRoom, isPrivate } = world.conditions
    const mustWork = next?.node && isRoom && !world.isOffline && !(isPrivate && next.user === 'bob')
    if (mustWork && !world.isStorageBlocked()) {
      await world.until(() => next.hasToken || !next.user, next, 'gets no token')
      await world.expectWork(next, 'beside a stalled page')
    } else await world.pass(world.random.pick([100, 2_000]))
    // The system ends it without any event.
    if (world.random.chance(1, 4)) return world.kill(page, 'crashes')
    this.#thaw(page)
    if (isHidden) {
      if (world.conditions.offline) world.oracle.order.arrived(page)
      show(true)
    }
    if (world.random.chance(1, 2)) this.#click(page)
  }

  /** The user goes to another document, and the app stays open. */
  #leaveDocument(page) {
    const { world } = this
    if (page.isClosing || page.hasStopped) return
    if (world.random.chance(2, 3)) this.#click(page)
    world.note(`page ${page.name} leaves its document`)
    Object.assign(page, { isInBackground: true, hasStopped: true })
    const timeout = world.random.pick([0, 50, 2_000])
    page.enter(() => page.global.closeInBackground(page.node, { timeout }))
  }

  async #clearSiteData() {
    const { world } = this
    world.note("the site's data is cleared")
    world.oracle.cleared()
    world.storage.clear()
    world.local.clear()
    await world.calm()
    world.oracle.cleared()
  }

  #recreateRoom() {
    const { world } = this
    if (!world.relay.recreate()) return
    world.note('the room is deleted and created again')
    world.oracle.recreated()
  }

  #wake() {
    const { world } = this
    const page = world.random.pick(world.tabs().filter(({ isTold }) => isTold))
    if (page && world.random.chance(1, 4)) world.kill(page, 'is discarded')
    else if (page) this.#thaw(page)
  }

  #thaw(page) {
    const { isTold, isCached } = page
    if (page.isDead || page.frozen === 'no') return
    this.world.note(`page ${page.name} runs again`)
    page.isBlocked = false
    page.thaw()
    if (isTold) this.world.oracle.order.arrived(page)
    if (isTold) page.dispatch('document', 'resume')
    if (isCached) page.dispatch('window', 'pageshow', { persisted: true })
    if (isTold) this.world.oracle.order.awaitFirstView(page)
  }

  #toggleNetwork() {
    const { world } = this
    world.isOffline = !world.isOffline
    world.offlineSince = world.now
    world.note(`the network is ${world.isOffline ? 'down' : 'up'}`)
    if (world.isOffline)
      world.relay.cut((page) => !page.isRemote, world.random.pick([0, 0, 500_000]))
    else for (const page of this.#running()) page.dispatch('window', 'online')
  }

  /** A guest on another device, which may become the judge, comes or goes. */
  async #toggleRemote() {
    if (this.#remote) this.#remote = void this.world.kill(this.#remote, 'leaves')
    else this.#remote = await this.world.open(true)
  }

  #fill(page) {
    const { local, random } = this.world
    if (random.chance(1, 2)) page.faults.quota += 1
    else local.isFull = !local.isFull
  }

  /**
   * All pages close for longer than the performs without `offline` last, and perhaps than their
   * sessions do.
   */
  async #leaveForLong() {
    const { world } = this
    for (const page of this.#running()) await this.close(page)
    await world.pass(world.random.pick([61_000, 700_000]))
  }

  /** The user changes, while the previous user's pages stay open. */
  async logIn(user, isForced = false) {
    const { world } = this
    const current = () => world.tabs().filter(({ isStale }) => !isStale)
    const canLogOut = (page) =>
      page.hasToken && page.frozen === 'no' && page.crashAfter === Infinity && !page.isClosing
    const isIdentified = ({ hasToken, node }) => hasToken || node?.status().phase === 'closed'
    if (isForced) {
      const page = await world.open()
      await world.until(() => current().every(isIdentified), page, 'gets no token')
    }
    const page = current().find(canLogOut)
    if (
      !page ||
      world.local.isFull ||
      (world.conditions.users === 'switch' && !current().every(isIdentified))
    )
      return
    for (const page of current()) Object.assign(page, { isStale: true, mayHaveHandedOver: true })
    if (world.conditions.users === 'logout') {
      let isDone = false
      page.faults.quota = 0
      world.note(`page ${page.name} logs out`)
      page.enter(() => page.global.logout().then(() => (isDone = true)))
      await world.until(() => isDone || this.#wakeAll(), page, 'cannot log out')
      world.user = undefined
    }
    await world.calm()
    world.user = user
    world.stats.logins += 1
    world.note(`${user} logs in`)
  }

  /** A frozen page with an unfinished transaction keeps its database busy. */
  #wakeAll() {
    const { world } = this
    if (world.conditions.holdsFrozenRequests)
      for (const page of world.tabs())
        if (page.connections.size > 0 && world.random.chance(1, 4)) this.#thaw(page)
    return false
  }

  async heal() {
    const { world } = this
    world.note('the faults stop')
    world.local.isFull = false
    if (world.isOffline) this.#toggleNetwork()
    for (const page of world.tabs()) {
      Object.assign(page, { crashAfter: Infinity, faults: { quota: 0 } })
      this.#thaw(page)
    }
    await world.until(
      () => world.tabs().every(({ isClosing }) => !isClosing),
      world.tabs()[0],
      'never closes',
    )
  }
}
