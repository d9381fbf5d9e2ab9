// Mutants that nothing notices. Each is known by its file, what it is, and a part of its line.
import { readFileSync } from 'node:fs'

/** Those that nothing can notice, or need notice, and why. */
export const UNNOTICED = [
  {
    file: 'locks.js', what: '!== for ===', line: 'if (this.#waiting.get(node) === controller)',
    why: 'A request that was granted stays in the map, and to abort it then does nothing. Another one that goes was aborted before.',
  },
  {
    file: 'locks.js', what: 'without: this.#waiting.delete(node)', line: 'if (this.#waiting.get(node) === controller)',
    why: 'A request that was granted stays in the map, and to abort it then does nothing.',
  },
  {
    file: 'locks.js', what: 'without: this.#waiting.delete(node)', line: 'this.#waiting.delete(node)',
    why: 'The request was aborted one line before, and to abort it again does nothing.',
  },
  {
    file: 'timer.js', what: 'without: timers.delete(id)', line: 'timers.delete(id)',
    why: 'What stays in the map is the number of a timer that was cleared or has fired, and to clear it again does nothing.',
  },
  {
    file: 'startup.js', what: 'without: context.rawCore = core', line: 'context.rawCore = core',
    why: 'In V8 a function that `startCore` has made keeps the core alive as well. The language does not promise that.',
  },
  {
    file: 'channels.js', what: 'without: room.delete(node)', line: 'room.delete(node)',
    why: 'A node that stays in its room receives nothing any more. What is lost is the memory of two fields.',
  },
  {
    file: 'channels.js', what: 'without: rooms.delete(name)', line: 'rooms.delete(name)',
    why: 'An empty set stays in memory, and the next node of that name joins it.',
  },
  {
    file: 'channels.js', what: 'without: node.leave?.()', line: 'node.leave?.()',
    why: 'A node that stays in its room receives nothing any more. What is lost is the memory of two fields.',
  },
  {
    file: 'nodes.js', what: "nothing for: 'taken'", line: "error?.name === 'ConstraintError'",
    why: 'Every outcome but `written` and `missing` means that the node was taken.',
  },
  {
    file: 'react.js', what: 'nothing for: () => {}', line: 'const nothing = ',
    why: 'Without a node there is nothing to unsubscribe from, and React takes a subscription without an end.',
  },
  {
    file: 'redux.js', what: 'nothing for: false', line: "typeof value !== 'object'",
    why: 'Whoever asks whether a value is plain takes nothing for no.',
  },
  {
    file: 'ownership.js', what: 'nothing for: false', line: 'if (!departed ||',
    why: 'The caller uses the result only as a condition.',
  },
]

/** Those for which a test is still missing. */
export const OPEN = readFileSync(new URL('scenarios/survivors.tsv', import.meta.url), 'utf8')
  .trimEnd()
  .split('\n')
  .map((row) => row.split('\t'))
  .map(([file, what, line]) => ({ file, what, line }))
