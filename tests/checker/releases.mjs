// Judges what releases do to a run: work for an older version is converted, or handed back.
import { placesOf } from './board.mjs'

const HANDED_BACK = ['MIGRATION_FAILED', 'OUTDATED']

export function* misshapen({ events }) {
  for (const { is, user, version, state } of events)
    if (is === 'misshapen') yield `${user} had ${JSON.stringify(state)} in version ${version}`
}

/** Only a later page converts work, and Node.js stores nothing for one. The shape may fit by chance. */
export function* unchecked({ commits, events }) {
  for (const { is, user, added, version, isInBrowser } of events) {
    if (is !== 'edit' || isInBrowser) continue
    const commit = commits.find(({ parents }) => added.some((mark) => parents.has(mark)))
    if (commit?.version > version)
      yield `${user} wrote ${added} in version ${version}, and version ${commit.version} saved it`
  }
}

/** An undo, a redo or a move hands back an item that was saved before. */
const mayBeAddedAgain = (events, user, item) =>
  events
    .filter((it) => it.user === user && it.step)
    .some(
      ({ step, removed }) =>
        step.do === 'redo' || (step.do === 'move' && step.card === item) || removed.includes(item),
    )

/** A user who is told that saved work is not saved will write it again. */
export function* savedAndDropped({ commits, events }) {
  for (const { is, user, code, unsaved } of events) {
    if (is !== 'rejected' || !HANDED_BACK.includes(code)) continue
    for (const mark of unsaved) {
      const isItem = mark.length > 1
      if (isItem && mayBeAddedAgain(events, user, mark)) continue
      if (commits.some(({ parents }) => parents.has(mark)))
        yield `${user} got ${code} for ${mark}, which was saved`
    }
  }
}

/** A dismissed entry has a code too, and may come from another tab. */
const rejectionsIn = (events) => events.filter(({ is }) => is === 'rejected')

/** In a browser, the next page sends what was pending. Only later work can get `OUTDATED`. */
export function* storedAndDropped({ events }) {
  for (const { user, tab, code, parts } of rejectionsIn(events)) {
    const work = events.filter((it) => it.user === user && it.tab === tab && it.step)
    if (code === 'OUTDATED' && work.every(({ isStored }) => isStored))
      yield `${user} got OUTDATED for stored work, with ${JSON.stringify(parts)}`
  }
}

/** A user in a browser has got an edit back because it could not be converted. */
export function* unconverted({ events }) {
  for (const { user, code, message, parts } of rejectionsIn(events))
    if (code === 'MIGRATION_FAILED' && events.some((it) => it.user === user && it.isStored))
      yield `${user} got back ${JSON.stringify(parts)}: ${message}`
}

/** For each edit that wrote something and met a release: `converted`, or the code that it got. */
export function* fatesOf({ commits, events }) {
  for (const { is, user, step, added: [mark] = [], version, isStored } of events) {
    if (is !== 'edit' || step.by === 'method' || !mark) continue
    const commit = commits.find(({ state }) => placesOf(state).some(([it]) => it === mark))
    const report = events.findLast((it) => it.user === user && it.marks?.includes(mark))
    const how = isStored ? 'if stored' : 'if not stored'
    if (commit?.version > version) yield `converted ${how}`
    else if (!commit && (report?.code === 'OUTDATED' || report?.version > version))
      yield `${report.code} ${how}`
  }
}
