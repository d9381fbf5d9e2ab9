import type { DocumentRules } from 'conflux-wasm/shared'

export type Todo = { id: string; text: string; done: boolean; author: string }
export type Board = { todos: Todo[] }

// To share more state, add a key here.
const initial: Board = { todos: [] }

export const rules = {
  initial,
  // Pages edit the document directly, and their changes merge. Use a method when you need a rule.
  // Methods run one at a time, and return the keys that change or an Error.
  // To forbid direct edits of a key, list it in the option `methodsOnly`.
  methods: {
    add(id: string, text: string) {
      const { todos } = this.getProvisionalState()
      if (todos.some((todo) => todo.text === text))
        return new Error(`"${text}" is already on the list.`)
      return { todos: [...todos, { id, text, done: false, author: this.performer.user }] }
    },
  },
} satisfies DocumentRules<Board>

// Unlike `crypto.randomUUID()`, this also works on a phone that opens the app without HTTPS.
export const newId = () => Math.random().toString(36).slice(2)
