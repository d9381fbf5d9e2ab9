// Plays the steps of a browser that several accounts share. Such a step names the browser as its
// `user`, and is taken by whoever has logged in last, so any list of steps can be played.
import { marksIn } from './app.mjs'
import { ACCOUNTS, STRANGER } from './turn-steps.mjs'
import { NOBODY } from './viewer.mjs'

/**
 * `user` is the browser's record in play.mjs. Its device also has `setSession` and `setOffline`, and
 * its pages have the functions of viewer.mjs.
 */
export const shareBrowser = async (user, { server, room, events }) => {
  const { device, connection, tabs } = user
  /** Who is at the keyboard. They stay there when their session expires. */
  let person = ACCOUNTS[0]
  let session
  /** Where the events of this session begin. */
  let sessionStart

  const pages = () => [...tabs.values()].filter(Boolean)
  const inAllTabs = (act) => Promise.all(pages().map(act))
  const answers = (from) => events.slice(from).filter(({ is }) => is === 'answered')
  const setSession = async (name) => {
    await device.setSession((session = name))
    sessionStart = events.length
  }

  const commands = {
    async login({ as }) {
      await inAllTabs((page) => page.loggedIn())
      await setSession((person = as))
    },
    async logout({ tab = 1, first }) {
      if (!tabs.get(tab)) return
      // To a window that has not seen this session yet, its token after `logout()` is the next login.
      const isSeen = (await inAllTabs((page) => page.account())).every((it) => it === session)
      if (first === 'session' || !isSeen) await setSession(NOBODY)
      await tabs.get(tab).logout()
      await inAllTabs((page) => page.loggedOut())
      await inAllTabs((page) => page.asked())
      await setSession((person = NOBODY))
    },
    async expire({ ends, hurry }) {
      await setSession(NOBODY)
      if (ends === 'revocation') await server.setRole(room, person, server.roleOf(room, person))
      if (ends === 'nothing' || user.link !== 'up') return
      if (ends === 'cut') for (const state of ['down', 'up']) connection.set(state)
      if (!hurry) await inAllTabs((page) => page.ask(NOBODY))
    },
    reconnect: ({ tab = 1 }) => tabs.get(tab)?.reconnect(),
    /** Unlike the other outages, `offline` also fails the token requests. */
    async link({ to }) {
      user.link = to
      await device.setOffline(to === 'offline')
      await inAllTabs((page) => page.asked())
      connection.set(to === 'offline' ? 'down' : to)
    },
    async role({ to }) {
      for (const account of ACCOUNTS) await server.setRole(room, account, to)
    },
  }

  await server.setRole(room, STRANGER, 'none')
  await setSession(person)
  return {
    presumed: () => (user.link === 'offline' ? answers().at(-1).name : undefined),
    async take(step) {
      if (commands[step.do]) return commands[step.do](step)
      events.push({ is: 'typed', user: person, marks: marksIn(step) })
      await tabs.get(step.tab ?? 1)?.take({ ...step, as: person })
    },
    /** The pages that can save. Once one tab has the session's token, the others must follow. */
    async activePages() {
      const isKnown = answers(sessionStart).some(({ name }) => name === session)
      if (session === NOBODY || user.link === 'offline' || !isKnown) return []
      await inAllTabs((page) => page.isFor(session))
      return server.roleOf(room, session) === 'none' ? [] : pages()
    },
    /** The steps with which each account comes back. */
    lastSteps: () => [
      ...(server.roleOf(room, ACCOUNTS[0]) === 'none' ? [{ do: 'role', to: 'write' }] : []),
      { do: 'link', to: 'up' },
      ...ACCOUNTS.flatMap((as) => [{ do: 'login', as }, { do: 'reload' }]),
    ],
  }
}
