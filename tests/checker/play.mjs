// Plays steps in a new room, and records what the oracle needs.
import WebSocket from 'ws'
import { startConnection } from '../browser/connection.mjs'
import { createShared, entry } from '../node/documents.mjs'
import { imported as conflux } from '../node/support.mjs'
import { rules } from './board.mjs'
import { USERS } from './steps.mjs'

const { openHistory } = await entry('history')
/** A step that takes this long hangs, in ms. */
const LONGEST_STEP = 60_000
let rooms = 0

const inTime = (promise) => {
  let timer
  const late = new Promise((_, reject) => {
    timer = setTimeout(reject, LONGEST_STEP, new Error('a step has not ended within a minute'))
  })
  return Promise.race([promise, late]).finally(() => clearTimeout(timer))
}

/** What a newcomer sees, and each saved state of the room with the user who caused it. */
const readRoom = async (site, room) => {
  const channel = { url: `${site}/conflux`, headers: { 'x-user': 'newcomer' }, WebSocket }
  const board = createShared({ ...rules, conflux, room, channel })
  try {
    await board.ready()
    const history = await openHistory(board)
    const commits = [{ state: rules.initial }]
    for (const { index, performer } of await history.entries({ limit: 1000 })) {
      await history.goTo(index)
      commits.push({ user: performer?.name, state: history.get() })
    }
    await history.close()
    return { commits, views: { newcomer: { shown: board.get(), saved: board.getState() } } }
  } finally {
    await board.close()
  }
}

/**
 * `openUser({ name, room, url, report })` resolves with the functions of user.mjs, and in a browser
 * also with `reload` and `crash`. `source(viewOf)` yields the steps.
 *
 * After each step, all users who can reach the server save and catch up, unless the step has `hurry`.
 * So the links decide what is concurrent, and a replay mostly does the same again.
 */
export const play = async ({ server, openUser }, source) => {
  const room = `board-${++rooms}`
  const run = { steps: [], events: [] }
  const users = new Map()
  const cleanups = []

  const join = async (name) => {
    const connection = await startConnection({ after: (it) => cleanups.push(it) }, server.site)
    const report = (event) => void run.events.push({ user: name, ...event })
    const page = await openUser({ name, room, url: `${connection.origin}/conflux`, report })
    cleanups.push(page.close)
    users.set(name, { name, page, connection, link: 'up' })
    await page.ready()
  }

  const settle = async () => {
    const isOnline = ({ name, link }) => link === 'up' && server.roleOf(room, name) !== 'none'
    const pages = [...users.values()].filter(isOnline).map(({ page }) => page)
    await Promise.all(pages.map((page) => page.save()))
    await Promise.all(pages.map((page) => page.catchUp()))
  }

  const take = async (step) => {
    const user = users.get(step.user)
    if (step.do === 'link') user.connection.set((user.link = step.to))
    else if (step.do === 'role') await server.setRole(room, step.user, step.to)
    else if (step.do === 'kill') await server.restart()
    else if (step.do === 'reload' || step.do === 'crash') await user.page[step.do]()
    else await user.page.take(step)
    if (!step.hurry) await settle()
  }

  /** Everybody comes back, one after the other. */
  const finish = async () => {
    for (const user of USERS) {
      await take({ user, do: 'drop', hurry: true })
      if (server.roleOf(room, user) === 'none') await take({ user, do: 'role', to: 'write' })
      await take({ user, do: 'link', to: 'up' })
    }
    Object.assign(run, await readRoom(server.site, room))
    for (const [name, { page }] of users) run.views[name] = await page.view()
  }

  try {
    await inTime(Promise.all(USERS.map(join)))
    for await (const step of source((name) => users.get(name).page.view())) {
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
