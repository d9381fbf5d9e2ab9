// Follows whom a page of the shared browser is for, by the server's answers to its token requests,
// and reports what it shows to them. privacy.mjs describes the events.
import { marksIn } from './app.mjs'
import { marksHandedBack } from './handed-back.mjs'

export const NOBODY = 'nobody'
/** How long another tab may take to notice `logout()`, in ms. */
const LONGEST_LOGOUT = 5_000

const readAnswer = (status, text) => {
  if (status === 401) return { name: NOBODY, isRefused: true }
  if (status === 403) return { name: /\nsub: (.*)/.exec(text)[1], isRefused: true }
  if (status !== 200) return undefined
  const claims = atob(text.split('.')[1].replaceAll('-', '+').replaceAll('_', '/'))
  return { name: JSON.parse(claims).sub, isRefused: false }
}

/**
 * Call this before the page asks for a token, and then `watch` its board. A page that opens offline
 * is for the `presumed` account.
 */
export const createViewer = (presumed, report) => {
  /** Whom the page is for. Unknown from an answer that changes this until the page has read it. */
  let viewer = presumed && { name: presumed, isRefused: presumed === NOBODY }
  /** The last account that the page was for. */
  let account = presumed
  /** The newest answer, and the numbers of the newest requests that have begun and ended. */
  let [answer, begun, ended] = [undefined, 0, 0]
  /** After `logout()`, a session that is still valid does not count. */
  let isLoggedOut = false
  let board, onLeave
  const waiting = new Set()

  const until = (test) =>
    new Promise((resolve) => {
      const check = () => test() && resolve(void waiting.delete(check))
      waiting.add(check)
      check()
    })

  let lastSight
  const look = (rejected = []) => {
    const { hasState, handedBack } = board.status()
    const sight = {
      is: 'sight',
      viewer,
      hasState,
      saved: marksIn(board.getState()),
      shown: { 'get()': marksIn(board.get()), onRejected: rejected },
    }
    sight.shown.handedBack = handedBack.flatMap(marksHandedBack)
    if (JSON.stringify(sight) !== lastSight) report(sight)
    lastSight = JSON.stringify(sight)
    for (const check of waiting) check()
  }

  const become = (next) => {
    if (next.name !== account || next.name === NOBODY) onLeave()
    viewer = next
    if (next.name !== NOBODY) account = next.name
    report({ is: 'answered', name: next.name })
  }

  /** A page that asks again at once, as when another tab has a new user, may wait for that answer. */
  const endRequest = async (number) => {
    await board.loaded()
    await new Promise((resolve) => setTimeout(resolve))
    if (number !== begun) return
    if (answer) become(answer)
    ;[answer, ended] = [undefined, number]
    look()
  }

  const { fetch } = globalThis
  let answered = 0
  globalThis.fetch = async (request, ...rest) => {
    if (!request.url?.includes('/token?')) return fetch(request, ...rest)
    const number = ++begun
    try {
      const response = await fetch(request)
      const text = await response.text()
      const next = readAnswer(response.status, text)
      if (next && number > answered && !isLoggedOut) {
        ;[answer, answered] = [next, number]
        if (JSON.stringify(next) !== JSON.stringify(viewer)) viewer = undefined
      }
      return Object.assign(response, { text: async () => text })
    } finally {
      endRequest(number)
    }
  }

  return {
    look,
    account: () => account,
    name: () => viewer?.name,
    watch(...given) {
      ;[board, onLeave] = given
      board.subscribe(() => look())
    },
    /** Resolves when the page has asked for a token, and has no request under way. */
    asked: () => until(() => ended > 0 && ended === begun),
    isFor: (name) => until(() => viewer?.name === name),
    /** `logout()` has run in this tab or another. */
    async loggedOut() {
      const late = new Promise((resolve) => setTimeout(resolve, LONGEST_LOGOUT))
      await Promise.race([until(() => !board.status().hasState), late])
      ;[isLoggedOut, answer] = [true, undefined]
      become({ name: NOBODY, isRefused: true })
      look()
    },
    loggedIn: () => void (isLoggedOut = false),
  }
}
