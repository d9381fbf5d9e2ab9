// A second user, who edits the oracle's document in a frame with its own copy of the package.
import { createShared } from 'conflux-wasm/shared'
import { generator } from '../../node/random-edits.mjs'
import { initial, todo } from './data.js'

const rotate = (list, i) => [...list.slice(i), ...list.slice(0, i)]
const editAt = (list, i, edit) => list.map((it, j) => (i === j ? { ...it, ...edit(it) } : it))

/** Each gets the state, a todo's index, a row's index and a new id, and returns the changed keys. */
const EDITS = {
  'edits a todo': ({ todos }, i) => ({ todos: editAt(todos, i, (it) => ({ done: !it.done })) }),
  'edits a part': ({ todos }, i, _, x) => ({ todos: editAt(todos, i, () => ({ at: { x } })) }),
  'adds a todo': ({ todos }, i, _, id) => ({ todos: todos.toSpliced(i, 0, todo(id)) }),
  'deletes a todo': ({ todos }, i) => ({ todos: todos.toSpliced(i, 1) }),
  'moves todos': ({ todos }, i) => ({ todos: rotate(todos, i) }),
  'archives a todo': ({ todos, archive }, i) => ({
    todos: todos.toSpliced(i, 1),
    archive: [...archive, ...todos.slice(i, i + 1)],
  }),
  'restores todos': ({ todos, archive }) => ({ todos: [...archive, ...todos], archive: [] }),
  'edits a row': ({ rows }, _, i, n) => ({ rows: editAt(rows, i, () => ({ n })) }),
  'adds a row': ({ rows }, _, i, n) => ({ rows: rows.toSpliced(i, 0, { n }) }),
  'deletes a row': ({ rows }, _, i) => ({ rows: rows.toSpliced(i, rows.length > 3 ? 1 : 0) }),
  'moves rows': ({ rows }, _, i) => ({ rows: rotate(rows, i) }),
  types: ({ form }, _, __, id) => ({ title: `title ${id}`, form: { ...form, text: `text ${id}` } }),
}

/** `key` names the key that has the app's state, if it is not the whole document. */
export const join = async (name, seed, key) => {
  const defaults = key ? { [key]: initial() } : initial()
  const board = createShared({ name, initial: defaults, onRejected() {} })
  await board.ready()
  const random = generator(seed + 2000)
  let id = 10_000
  const edit = (what) => {
    const state = key ? board.get()[key] : board.get()
    const [i, row] = [state.todos, state.rows].map((list) => random(list.length || 1))
    const changes = EDITS[what](state, i, row, ++id)
    board.set(key ? { [key]: { ...state, ...changes } } : changes)
  }
  return { board, edits: Object.keys(EDITS), edit }
}
