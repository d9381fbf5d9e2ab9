// Plays steps in a new room, and records what the oracle needs.
import { startConnection } from '../browser/connection.mjs'
import { createReader } from './room.mjs'
import { USERS } from './steps.mjs'
import { SHARED } from './turn-steps.mjs'
import { shareBrowser } from './turns.mjs'

/** A step that takes this long hangs, in ms. */
const LONGEST_STEP = 60_000
let rooms = 0

/**
 * `openDevice({ name, room, url })` resolves with a user's device, which has `close` and
 * `open(releases, report)`. That resolves with a page: the functions of user.mjs, `mayClose`, and in
 * a browser `crash`. `source(viewOf)` yields the steps. A visitor's device also gets the step `visit`,
 * and holds the engine back until its `letLoad` is called.
 *
 * After each step, all users who can reach the server save and catch up, unless the step has `hurry`.
 * So the links decide what is concurrent, and a replay mostly does the same again.
 */
export const play = async ({ server, openDevice, users: names = USERS }, source) => {
  const room = `board-${++rooms}`
  const run = { steps: [], events: [] }
  const users = new Map()
  const cleanups = []
  const reader = createReader(server, room, (event) => run.events.push(event))

  /** The step that has begun last, also one of those that end a run. */
  let current
  const inTime = (promise) => {
    let timer
    const late = new Promise((resolve) => (timer = setTimeout(resolve, LONGEST_STEP))).then(() => {
      throw new Error(`a step has not ended within a minute: ${JSON.stringify(current)}`)
    })
    return Promise.race([promise, late]).finally(() => clearTimeout(timer))
  }

  /** Opens the latest version of the app. */
  const open = async ({ name, device, tabs, shared }, tab) => {
    const releases = server.releases()
    const report = (event) => void run.events.push({ user: name, device: name, tab, ...event })
    report({ is: 'opened' })
    tabs.set(tab, { ...(await device.open(releases, report, shared?.presumed())), releases })
  }

  const join = async (name, visit) => {
    const connection = await startConnection({ after: (it) => cleanups.push(it) }, server.site)
    const device = await openDevice({ name, room, url: `${connection.origin}/conflux` }, visit)
    cleanups.push(device.close)
    /** `tabs` has each tab that was ever open, with its page if it still is. */
    const user = {
      name,
      device,
      connection,
      link: 'up',
      tabs: new Map(),
      isLoading: Boolean(visit),
    }
    users.set(name, user)
    if (name === SHARED)
      user.shared = await shareBrowser(user, { server, room, events: run.events })
    if (visit) connection.set((user.link = visit.link))
    await open(user, 1)
    if (!visit) await user.tabs.get(1).ready()
  }

  const load = async (user) => {
    if (!user.isLoading) return
    user.isLoading = false
    user.device.letLoad()
    await user.tabs.get(1).loaded()
  }

  const isCurrent = (page) => page?.releases === server.releases()

  const settle = async () => {
    const isOnline = ({ name, link }) => link === 'up' && server.roleOf(room, name) !== 'none'
    const pages = []
    for (const user of users.values()) {
      const open = (await user.shared?.activePages()) ?? [...user.tabs.values()].filter(Boolean)
      if (isOnline(user) && !user.isLoading) pages.push(...open)
    }
    await Promise.all(pages.map((page) => (isCurrent(page) ? page.save() : page.expire())))
    await Promise.all(pages.filter(isCurrent).map((page) => page.catchUp()))
  }

  const leave = async (user, tab, how) => {
    const page = user.tabs.get(tab)
    // Without an engine, a page has nowhere to keep its edits.
    if (user.isLoading || (page && !(await page.mayClose()))) return
    await page?.[how === 'crash' ? 'crash' : 'close']()
    user.tabs.set(tab, undefined)
    if (how === 'close') return
    await open(user, tab)
    await user.tabs.get(tab).reportKept()
  }

  const release = async ({ changes, by }) => {
    await reader.visit()
    await server.release(changes, by)
  }

  const setRole = ({ user, to }) => {
    run.events.push({ is: 'revoked', user })
    return server.setRole(room, user, to)
  }

  const take = async (step) => {
    current = step
    const [user, tab] = [users.get(step.user), step.tab ?? 1]
    if (step.do === 'visit') await join(step.user, step)
    // Shrinking may have left out this user's visit.
    else if (step.user && !user) return
    else if (['reload', 'crash', 'close'].includes(step.do)) await leave(user, tab, step.do)
    else if (user?.shared && step.do !== 'kill') await user.shared.take(step)
    else if (step.do === 'load') await load(user)
    else if (step.do === 'link') user.connection.set((user.link = step.to))
    else if (step.do === 'role') await setRole(step)
    else if (step.do === 'kill') await server.restart()
    else if (step.do === 'release') await release(step)
    else await user.tabs.get(tab)?.take(step)
    if (!step.hurry) await settle()
  }

  /** In a browser, each account that got something back reloads, dismisses some, and reloads again. */
  const reviewHandedBack = async (user) => {
    const { tabs, shared } = users.get(user)
    if (!tabs.get(1).crash) return
    const rejections = run.events.filter(({ is, device }) => is === 'rejected' && device === user)
    for (const as of new Set(rejections.map((event) => event.user))) {
      if (shared) await take({ user, do: 'login', as })
      for (const name of ['reload', 'dismiss', 'reload']) await take({ user, do: name })
    }
  }

  /** Everybody comes back, one after the other, and opens the latest version in each tab. */
  const finish = async () => {
    for (const user of new Set([...names, ...users.keys()])) {
      const { tabs, shared } = users.get(user)
      await load(users.get(user))
      for (const tab of tabs.keys()) await take({ user, tab, do: 'drop', hurry: true })
      for (const step of shared?.lastSteps() ?? []) await take({ user, ...step })
      if (server.roleOf(room, user) === 'none') await take({ user, do: 'role', to: 'write' })
      await take({ user, do: 'link', to: 'up' })
      for (const [tab, page] of tabs) if (!isCurrent(page)) await take({ user, tab, do: 'reload' })
      await reviewHandedBack(user)
    }
    run.views = { newcomer: await reader.visit() }
    run.commits = await reader.commits()
    for (const [name, { tabs }] of users)
      for (const [tab, page] of tabs) run.views[`${name} in tab ${tab}`] = await page.view()
  }

  try {
    await inTime(server.reset())
    await inTime(Promise.all(names.map((name) => join(name))))
    for await (const step of source(({ user, tab = 1 }) => users.get(user).tabs.get(tab)?.view())) {
      run.steps.push(step)
      await inTime(take(step))
    }
    await inTime(finish())
  } catch (error) {
    run.error = error
  }
  for (const cleanup of cleanups.reverse()) await cleanup()
  return run
}
