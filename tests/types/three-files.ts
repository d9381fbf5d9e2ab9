// What TypeScript must infer from the three files of docs/methods.md, and for undo and shared
// text.
import conflux, { type Action, type MethodsFor } from 'conflux-wasm'
import {
  applyChange,
  textRef,
  transformEdit,
  type SharedText,
  type TextEdit,
} from 'conflux-wasm/text'
import { createUndo } from 'conflux-wasm/undo'
import type { Todo, methods } from './examples/methods.js'
import { node } from './examples/store.js'

type Equal<A, B> =
  (<T>() => T extends A ? 1 : 2) extends <T>() => T extends B ? 1 : 2 ? true : false
const same = <A, B>(_: Equal<A, B>) => {}

same<Action<typeof methods>['type'], 'ADD' | 'REMOVE'>(true)
same<ReturnType<typeof node.getState>, Todo[]>(true)
const added = node.perform('add', ['milk'])
added.then((action) => action?.todo.id satisfies string | undefined)

const undo = createUndo(node, {
  invert: (action) => (action.type === 'ADD' ? ['remove', [action.todo.id]] : null),
})
const undoable = undo.perform('add', ['milk'])
same<typeof undoable, typeof added>(true)
// @ts-expect-error: the text is a string
undo.perform('add', [1])

type Notes = Record<string, SharedText>
const notes = {
  write(id: string, edit: TextEdit) {
    // @ts-expect-error: `this` has the state's type
    this.getState() satisfies number
    return {
      type: 'write',
      id,
      by: this.performer.id,
      change: transformEdit(this.getProvisionalState()[id] ?? '', edit),
    }
  },
  nothing() {},
} satisfies MethodsFor<Notes>
same<Action<typeof notes>['type'], 'write'>(true)

const reduce = (state: Notes = {}, action: Action<typeof notes> | null): Notes =>
  action ? { ...state, [action.id]: applyChange(state[action.id] ?? '', action.change) } : state
const other = conflux({
  cluster: 'notes',
  channel: { name: 'broadcast' },
  methods: notes,
  reduce,
  migratePerform: (name, args) => [name, args],
})
textRef({ node: other, select: (state) => state.a, method: 'write', args: ['a'] })
// @ts-expect-error: the id is a string
textRef({ node: other, select: (state) => state.a, method: 'write', args: [1] })
