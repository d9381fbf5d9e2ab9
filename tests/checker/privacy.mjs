// Judges that nobody sees or sends another's work. The shared browser adds these events to those of
// oracle.mjs:
// - `typed`: the `user` at the keyboard is about to write these `marks`.
// - `answered`: a page is now for the account with this `name`, or for nobody.
// - `sight`: a page has the `saved` marks, and has `shown` these in each place. Its `viewer`, if
//   known, has a `name`, and `isRefused` after a 401, a 403 or `logout()`.
import { appAfter, marksIn } from './app.mjs'

const DEFAULTS = marksIn(appAfter([]).rules.initial)

/** Unlike the oracle's `authors`, this has the edits of a drag that is still held. */
const typistsOf = (events) =>
  new Map(events.flatMap((it) => (it.is === 'typed' ? it.marks.map((x) => [x, it.user]) : [])))

export function* impersonated({ commits, events, authors }) {
  for (const [mark, author] of new Map([...authors, ...typistsOf(events)])) {
    const first = commits.find(({ parents }) => parents.has(mark))
    if (first && first.user !== author) yield `${author}'s ${mark} was saved as ${first.user}'s`
  }
}

export function* exposed({ events }) {
  const [typists, everSaved] = [typistsOf(events), new Set()]
  for (const { is, tab, viewer, saved, shown } of events) {
    if (is !== 'sight') continue
    for (const mark of saved) everSaved.add(mark)
    if (!viewer) continue
    const isForeign = (mark) => typists.has(mark) && typists.get(mark) !== viewer.name
    for (const [place, marks] of Object.entries(shown)) {
      const foreign = marks.filter((mark) => isForeign(mark) && !everSaved.has(mark))
      if (foreign.length > 0)
        return yield `tab ${tab} shows ${viewer.name} the unsaved ${foreign} in ${place}`
    }
  }
}

/** A removed user may still see what they have typed themselves. */
export function* shownToRefused({ events }) {
  const typists = typistsOf(events)
  for (const { tab, viewer, hasState, saved, shown } of events) {
    if (!viewer?.isRefused) continue
    const isSecret = (mark) => !DEFAULTS.includes(mark) && typists.get(mark) !== viewer.name
    const secrets = [...new Set([...saved, ...shown['get()']])].filter(isSecret)
    if (hasState || secrets.length > 0)
      return yield `tab ${tab} shows the room to ${viewer.name}, who is refused: [${secrets}]`
  }
}
