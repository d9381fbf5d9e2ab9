// Judges the pages that have the option `firstView`: they never jump back, and they count the work
// that is not saved. Such a page adds these events to those of oracle.mjs:
// - `shown`: the page no longer shows the marks in `lost`, and shows those in `regained` again.
//   Its state has changed from `before` to `state`.
// - `uncounted`: the page has `work` that `pending` does not count.
import { format, placesOf } from './board.mjs'

const marksOf = (state) => placesOf(state).map(([mark]) => mark)

/**
 * Reports those events for a page. `expect(marks)` names marks that come and go with a drag, whose
 * edits the oracle does not see unless it is dropped.
 */
export const watchVisitor = (board, app, report) => {
  const [everShown, everSaved, expected] = [new Set(), new Set(), new Set()]
  let before
  const checkCount = () => {
    const { pending, connected, access } = board.status()
    const [work, saved] = [board.get(), board.getState()].map((it) => format(app.read(it)))
    if (pending > 0 || connected || access === 'denied' || work === saved) return
    // A page reconnects in the task that commits its last stored perform, and shows that commit next.
    if (board.node?.status().reason !== 'reconnecting to send saved performs')
      report({ is: 'uncounted', work })
  }
  board.subscribe(() => {
    const { hasState, access, outdated } = board.status()
    // A user without access must lose the view.
    if (!hasState && (!before || access === 'denied')) return void (before = everShown.clear())
    const [state, saved] = [board.get(), board.getState()].map(app.read)
    const [old, now] = [marksOf(before ?? state), marksOf(state)]
    const only = (marks, others) => marks.filter((it) => !others.includes(it) && !expected.has(it))
    // An outdated page stops showing the work that it has stored for the next one.
    const [kept, isSaved] = [hasState ? now : [], (mark) => everSaved.has(mark)]
    const lost = only(old, kept).filter((mark) => !outdated || isSaved(mark))
    const regained = only(now, old).filter((mark) => !outdated && everShown.has(mark))
    const event = { is: 'shown', lost, regained, before, state }
    // An undo and a form's save are reported after they are shown.
    if (lost.length + regained.length > 0) queueMicrotask(() => report(event))
    // An outdated page rejects an edit at once: the count falls, and the rollback follows in that task.
    if (outdated) setTimeout(checkCount)
    else checkCount()
    for (const mark of now) everShown.add(mark)
    for (const mark of marksOf(saved)) everSaved.add(mark)
    before = state
  })
  return {
    expect: (marks) => marks.forEach((mark) => expected.add(mark)),
    /** Without an engine, each edit counts on its own. */
    count(step, edit) {
      const { pending } = board.status()
      edit()
      if (!board.node && board.status().pending <= pending)
        report({ is: 'uncounted', work: JSON.stringify(step) })
    },
  }
}

/** What a page has shown stays until somebody removes it, or until its user gets it back. */
export function* jumpedBack({ events, removals }) {
  for (const [index, { is, user, lost, regained, before, state }] of events.entries()) {
    if (is !== 'shown') continue
    const earlier = events.slice(0, index)
    // A revocation may empty any page until it has a new token.
    if (earlier.some((it) => it.is === 'revoked' && it.user === user)) continue
    // The page shows a rollback first, and reports it then.
    const reports = events.filter((it) => it.is === 'rejected' && it.user === user)
    const parents = new Map(placesOf(before))
    const isOwn = (mark) => earlier.some((it) => it.user === user && it.added?.includes(mark))
    const isGone = (mark) =>
      earlier.some(({ removed }) => removed?.includes(mark)) ||
      removals.some((it) => it.mark === mark && isRemover(earlier, it)) ||
      // A view cannot show an undo.
      (earlier.some((it) => it.is === 'undo' && it.user === user) && isOwn(mark)) ||
      reports.some(({ marks }) => marks.includes(mark)) ||
      (parents.has(mark) && lost.includes(parents.get(mark)) && isGone(parents.get(mark)))
    const gone = lost.filter((mark) => !isGone(mark))
    const change = `from ${format(before)} to ${format(state)}`
    if (gone.length > 0) yield `${user}'s page has lost ${gone}, ${change}`
    const mayRestore = ({ is, step }) => is === 'undo' || step?.do === 'move'
    if (regained.length > 0 && reports.length === 0 && !earlier.some(mayRestore))
      yield `${user}'s page shows ${regained} again, ${change}`
  }
}

/** An undo, and the deletion of a card or column, also remove what their user does not see. */
const isRemover = (events, { user, chain }) =>
  events.some(
    (it) => it.user === user && (it.is === 'undo' || chain.some((x) => it.removed?.includes(x))),
  )

export function* uncounted({ events }) {
  for (const { is, user, work } of events)
    if (is === 'uncounted') yield `${user}'s \`pending\` does not count ${work}`
}
