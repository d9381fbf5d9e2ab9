// Judges `status().handedBack`: what `onRejected` has handed back is there after a reload, until its
// user dismisses it. Pages in a browser add these events to those of oracle.mjs:
// - `opened`: a new page is about to load.
// - `kept`: that page's `entries`, each with its `id`, `code` and `marks`.
// - `dismissed`: the user has dismissed such an entry.
import { marksIn } from './app.mjs'

/** The marks in `onRejected`'s second argument, or in an entry of `handedBack`. */
export const marksHandedBack = ({ dropped = [], unconfirmed = [], args }) =>
  marksIn([[...dropped, ...unconfirmed].map(({ value }) => value), args])

export const describeEntry = (entry) => ({
  id: entry.id,
  code: entry.code,
  marks: marksHandedBack(entry),
})

export function* forgotten({ events }) {
  for (const [index, { is, user, tab, device, entries }] of events.entries()) {
    if (is !== 'kept') continue
    const earlier = events.slice(0, index)
    const opened = earlier.findLastIndex(
      (it) => it.is === 'opened' && it.device === device && it.tab === tab,
    )
    const own = (list, kind) => list.filter((it) => it.is === kind && it.user === user)
    const dismissed = own(earlier, 'dismissed')
    for (const { id, marks } of entries)
      if (dismissed.some((it) => it.id === id)) yield `${user} has dismissed ${marks} in vain`
    const known = [...entries, ...dismissed].map(({ code, marks }) => `${code} ${marks}`)
    for (const { code, marks } of own(earlier.slice(0, opened), 'rejected')) {
      const place = known.indexOf(`${code} ${marks}`)
      if (place >= 0) known.splice(place, 1)
      else if (marks.length > 0) yield `${user} got ${code} with ${marks}, which a reload has lost`
    }
  }
}
