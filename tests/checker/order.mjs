// Checks the order of the characters in each text, and of the items in each list.
import { placesOf } from './board.mjs'

/** The marks that have the same parent as this one, in order and with itself. */
const rowOf = (parents, mark) =>
  [...parents.keys()].filter((other) => parents.get(other) === parents.get(mark))

/** One of `others` that is on one side of `mark` in a row, and on the other side in a later row. */
const findSwapped = (mark, others, row, laterRow) => {
  const side = (list, other) => Math.sign(list.indexOf(other) - list.indexOf(mark))
  const inBoth = others.filter((other) => row.includes(other) && laterRow.includes(other))
  return inBoth.find((other) => side(row, other) !== side(laterRow, other))
}

/** A new item names its two neighbours, and goes last if both are gone: see docs/merging.md. */
const hasLostNeighbours = (mark, row, laterRow) =>
  laterRow.at(-1) === mark &&
  [-1, 1].map((side) => row[row.indexOf(mark) + side]).every((it) => it && !laterRow.includes(it))

/** The cards that somebody has moved. Moving a card past others is the same as moving those. */
const findMoved = (events) =>
  events
    .filter(({ step }) => step?.do === 'move')
    .flatMap(({ step: { card }, before, after }) => {
      const [old, now] = [before, after].map((state) => rowOf(new Map(placesOf(state)), card))
      return [card, ...now.filter((other) => findSwapped(card, [other], old, now))]
    })

/**
 * A mark that nobody moves has one place. It is saved where its author put it, it stays there, and an
 * undo restores it there. Each time, that is measured against the neighbours that have stayed.
 */
export function* misplaced({ commits, events }) {
  // The author of typing whose place was estimated is asked to check it.
  const estimated = events.flatMap((event) => event.estimated ?? [])
  const moved = new Set([...findMoved(events), ...estimated])
  for (const [index, { parents }] of commits.entries()) {
    for (const mark of parents.keys()) {
      if (index === 0 || moved.has(mark)) continue
      const last = commits.slice(0, index).findLastIndex((commit) => commit.parents.has(mark))
      const edit = events.find(({ is, added }) => is === 'edit' && added.includes(mark))
      // A method's offset counts in the server's state.
      if (last < 0 && (!edit || edit.step.by === 'method')) continue
      const old = last < 0 ? new Map(placesOf(edit.after)) : commits[last].parents
      const between = commits.slice(Math.max(last, 0), index)
      const hasStayed = (other) => {
        const first = between.findIndex((commit) => commit.parents.has(other))
        return !moved.has(other) && between.slice(first).every((it) => it.parents.has(other))
      }
      const row = rowOf(parents, mark)
      if (last < 0 && edit.step.id === mark && hasLostNeighbours(mark, rowOf(old, mark), row))
        continue
      const other = findSwapped(mark, row.filter(hasStayed), rowOf(old, mark), row)
      const how = last < 0 ? 'saved' : last < index - 1 ? 'restored' : 'moved'
      if (old.get(mark) !== parents.get(mark)) yield `${mark} was ${how} in ${parents.get(mark)}`
      else if (other) yield `${mark} was ${how} on the wrong side of ${other}`
    }
  }
}
