// The edits that 76d9548 added, for edit-formats.mjs and a case in a browser.

const times = (make) => Array.from({ length: 40 }, (_, i) => make(i))
const byId = (make) => Object.fromEntries(times((i) => [`s${i}`, make(i)]))

export const empty = { title: '', likes: 0, columns: {}, todos: [], shapes: {} }

/** The app's first build saves this, without rules. */
export const beforeEdits = {
  title: 'Plan',
  likes: 1,
  columns: { todo: 'To do', doing: 'Doing', done: 'Done' },
  todos: times((id) => ({ id, isDone: false })),
  shapes: byId((x) => ({ x })),
}

/** Its second build adds these rules, with the same `version`. */
export const laterRules = { title: { kind: 'text' }, likes: { kind: 'counter' } }

export const afterEdits = {
  title: 'Our Plan',
  likes: 3,
  columns: { done: 'Done', later: 'Later', todo: 'To do', doing: 'Doing' },
  todos: times((id) => ({ id, isDone: true })),
  shapes: byId((i) => ({ x: 100 + 2 * i })),
}

/** Added rules; an order of keys; bulk changes with one value for all items, and one for each. */
export const newerEdits = [
  { title: afterEdits.title, likes: afterEdits.likes },
  { columns: afterEdits.columns },
  { todos: afterEdits.todos },
  { shapes: afterEdits.shapes },
]
