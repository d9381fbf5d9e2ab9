// Judges a run by this rule: each character typed into a text and each added item is saved, or handed
// back to its author. Afterwards, only a deliberate removal takes it away.
//
// A run has `commits`, the room's saved states in order, and `events`, each of one `user` and `tab`:
// - `edit`: a step, with the marks that it `added` and `removed`, and the page `before` and `after`.
//   It has the page's `version` and `isInBrowser`. `isStored` says that the page stores its work, and
//   was not outdated. `stage` says how far a page with a first view had loaded.
// - `undo`: the same for an undo or redo, as the page showed it.
// - `rejected`: a call of `onRejected`, with the `marks` that it handed back or `estimated`. It has
//   called the `unsaved` ones certainly not saved.
// - `misshapen`: a `state` that a page or the room had, and that does not fit its `version`.
// - `revoked`: the user's role is about to change.
// - `uncaught`: an exception in a browser's page, with its `stack`.
import { isDeepStrictEqual } from 'node:util'
import { format, placesOf } from './board.mjs'
import { forgotten } from './handed-back.mjs'
import { misplaced } from './order.mjs'
import { exposed, impersonated, shownToRefused } from './privacy.mjs'
import {
  misshapen,
  savedAndDropped,
  storedAndDropped,
  unchecked,
  unconverted,
} from './releases.mjs'
import { TABS } from './steps.mjs'
import { jumpedBack, uncounted } from './visitors.mjs'

/** Each disappearance of a mark. `chain` is the mark, and the items around it that went with it. */
const findRemovals = (commits) =>
  commits.slice(1).flatMap(({ user, parents }, index) => {
    const old = commits[index].parents
    const isGone = (mark) => old.has(mark) && !parents.has(mark)
    const chainOf = (mark) => (isGone(mark) ? [mark, ...chainOf(old.get(mark))] : [])
    return [...old.keys()]
      .filter(isGone)
      .map((mark) => ({ mark, user, index, chain: chainOf(mark) }))
  })

const touches = ({ added = [], removed = [] }, mark) => [...added, ...removed].includes(mark)

/** A user's last event that added or removed a mark, in one tab or in any, and their events since. */
const lastTouch = (events, user, mark, tab) => {
  const own = events.filter((event) => event.user === user)
  const index = own.findLastIndex((it) => touches(it, mark) && it.tab === (tab ?? it.tab))
  return { last: own[index], since: own.slice(index + 1) }
}

const handsBack = (event, mark) => event.is === 'rejected' && event.marks.includes(mark)

/** An undo acts on the server's state, so it can remove what its page does not show. */
const mayRemoveUnseen = ({ is, before, after }, mark) =>
  is === 'undo' && (isDeepStrictEqual(before, after) || !new Map(placesOf(after)).has(mark))

function* diverged({ views, commits }) {
  for (const [user, { shown, saved }] of Object.entries(views))
    for (const [getter, state] of Object.entries({ get: shown, getState: saved }))
      if (!isDeepStrictEqual(state, commits.at(-1).state))
        yield `${user}'s ${getter}() has ${format(state)}`
}

function* duplicated({ commits }) {
  for (const { state } of commits) {
    const marks = placesOf(state).map(([mark]) => mark)
    const twice = marks.find((mark, index) => marks.indexOf(mark) < index)
    if (twice) return yield `${twice} is saved twice`
  }
}

/** A first view cannot show an undo, and a later rejection hands back the text as that undo left it. */
const isUndoneOnView = (since) => {
  const undo = since.findIndex(({ step, stage }) => step?.do === 'undo' && stage === 'connecting')
  return undo >= 0 && since.slice(undo).some(({ is }) => is === 'rejected')
}

/** Written, not taken back by its author, and neither saved nor handed back. */
function* unreported({ commits, events, authors }) {
  for (const [mark, user] of authors) {
    if (commits.some(({ parents }) => parents.has(mark))) continue
    const { last, since } = lastTouch(events, user, mark)
    if (last.removed.includes(mark) || isUndoneOnView(since)) continue
    // What a page has stored is for the next page to send.
    const { isStored } = events.find(({ is, added }) => is === 'edit' && added.includes(mark))
    const reports = events.filter((event) => event.user === user && handsBack(event, mark))
    if (reports.some(({ code }) => !isStored || code !== 'OUTDATED')) continue
    yield `${user}'s ${mark} was neither saved nor handed back`
  }
}

/** How many commits of a user can have removed an item, up to the user's last deletion of it. */
const removalsUntilDeletion = (events, user, item) => {
  const own = events.filter((event) => event.user === user)
  const end = own.findLastIndex(({ is, removed }) => is === 'edit' && removed.includes(item))
  const mayRemove = (event) => event.removed?.includes(item) || mayRemoveUnseen(event, item)
  return own.slice(0, end + 1).filter(mayRemove).length
}

/** An undo or redo may take only its user's own marks, and those that the user had deleted before. */
function* erasedByUndo({ removals, events, authors }) {
  for (const { mark, user, index, chain } of removals) {
    const earlier = (item) =>
      removals.filter((it) => it.mark === item && it.user === user && it.index < index).length
    if (authors.get(mark) === user || earlier(mark) > 0) continue
    if (chain.some((item) => earlier(item) < removalsUntilDeletion(events, user, item))) continue
    yield `${user} has erased ${authors.get(mark) ?? 'the board'}'s ${mark} without deleting it`
  }
}

/** An item that comes back has all that went with it, also what its remover had not seen. */
function* partlyRestored({ removals, commits }) {
  for (const { mark, index, chain } of removals.filter(({ chain }) => chain.length > 1)) {
    const back = commits.slice(index + 1).find(({ parents }) => parents.has(chain[1]))
    if (back && !back.parents.has(mark)) yield `${back.user} restored ${chain[1]} without ${mark}`
  }
}

/**
 * Whether an undo or redo showed an item again only by chance: it reverses an edit, and the item went
 * with an undo or redo before that edit. While that one is pending, a page can show the item as the
 * server has it just then.
 */
const isIncidental = (events, reversal, item) => {
  const earlier = events.slice(0, events.indexOf(reversal))
  const { last, since } = lastTouch(earlier, reversal.user, item, reversal.tab)
  const isReversed = ({ is, added, removed }) =>
    is === 'edit' && [...added, ...removed].some((mark) => touches(reversal, mark))
  return last?.is === 'undo' && last.removed.includes(item) && since.some(isReversed)
}

/** Saved and gone, although the user who removed it never meant to, or has undone that. */
function* vanished({ removals, events, commits }) {
  for (const { mark, user, chain } of new Map(removals.map((it) => [it.mark, it])).values()) {
    const isMeantIn = (tab, item) => {
      const { last, since } = lastTouch(events, user, item, tab)
      if (last?.removed.includes(item)) return true
      if (last?.is === 'undo' && isIncidental(events, last, item)) return true
      return last && since.some((event) => handsBack(event, item) || mayRemoveUnseen(event, item))
    }
    // An undo in one tab does not revert a deletion in another.
    const isMeant = (item) => TABS.some((tab) => isMeantIn(tab, item))
    if (!commits.at(-1).parents.has(mark) && !chain.some(isMeant))
      yield `${mark} was saved, and is gone through a removal that ${user} did not make, or undid`
  }
}

/** Still there, although a user has deleted it, was told nothing, and nobody has restored it. */
function* survived({ removals, events, commits }) {
  for (const mark of commits.at(-1).parents.keys()) {
    if (removals.some((it) => it.mark === mark)) continue
    for (const { user, after, before } of events.filter((it) => it.removed?.includes(mark))) {
      const { last, since } = lastTouch(events, user, mark)
      // What went only with its card or column may have been moved out of it.
      const parent = new Map(placesOf(before)).get(mark)
      if (parent !== 'board' && !new Map(placesOf(after)).has(parent)) continue
      // An undo leaves an item that somebody else has edited.
      if (last.after !== after || (last.is === 'undo' && mark.length > 1)) continue
      if (since.some((event) => event.is === 'rejected' || mayRemoveUnseen(event, mark))) continue
      yield `${user} has removed ${mark}, but it is still there`
    }
  }
}

/**
 * No run is long enough for a text to forget its edits, unless its card is deleted and restored, or a
 * release gives it another path.
 */
function* needlessEstimate({ events, removals, steps }) {
  const releases = steps.filter((step) => step.do === 'release')
  const movesTexts = ({ changes }) =>
    changes.some((it) => !['renameMethod', 'addVotes'].includes(it))
  for (const { user, estimated: [mark] = [] } of events) {
    if (!mark || events.some((it) => it.user === user && it.estimated?.length === 0)) continue
    const { step, version } = events.find((it) => it.is === 'edit' && it.added.includes(mark)) ?? {}
    if (version && releases.slice(version - 1).some(movesTexts)) continue
    if (!removals.some((it) => it.mark === step?.card)) yield `${user} got an estimate for ${mark}`
  }
}

function* unusablePath({ events }) {
  for (const { user, parts = [] } of events)
    for (const { path } of parts) if (path.includes('*')) yield `${user} got ${path.join('.')}`
}

function* uncaught({ events }) {
  for (const { is, stack } of events) if (is === 'uncaught') yield stack
}

const CHECKS = {
  uncaught,
  impersonated,
  exposed,
  shownToRefused,
  diverged,
  duplicated,
  unreported,
  forgotten,
  erasedByUndo,
  partlyRestored,
  vanished,
  survived,
  misplaced,
  needlessEstimate,
  unusablePath,
  unchecked,
  savedAndDropped,
  storedAndDropped,
  jumpedBack,
  uncounted,
  unconverted,
}

/** The run's faults, as `{ kind, message }`. */
export const faultsOf = (run) => {
  // The other checks cannot read such a state.
  for (const message of misshapen(run)) return [{ kind: 'misshapen', message }]
  if (run.error) return [{ kind: 'error', message: run.error.stack }]
  const commits = run.commits.map((it) => ({ ...it, parents: new Map(placesOf(it.state)) }))
  const edits = run.events.filter(({ is }) => is === 'edit')
  const authors = new Map(edits.flatMap(({ user, added }) => added.map((mark) => [mark, user])))
  const facts = { ...run, commits, authors, removals: findRemovals(commits) }
  return Object.entries(CHECKS).flatMap(([kind, check]) =>
    [...check(facts)].map((message) => ({ kind, message })),
  )
}
