import type { DocumentRules } from 'conflux-wasm/shared'
import { en } from 'zod/locales'
import * as z from 'zod/mini'

z.config(en()) // without a locale, every default message is "Invalid input"

const Todo = z.object({
  id: z.string().check(z.minLength(1), z.maxLength(40)),
  text: z.string().check(z.maxLength(200, 'That is too long.')),
  done: z.boolean(),
  author: z.string(),
})
const hasUniqueIds = (todos: Todo[]) => new Set(todos.map(({ id }) => id)).size === todos.length

// To share more state, add a key here and in `initial`. Stored to-dos lack a key that you add to
// `Todo`, so make it optional, or delete them with "Start over" in the devtools (Alt+Shift+D).
const Board = z.object({
  todos: z
    .array(Todo)
    .check(z.maxLength(1000, 'The list is full.'), z.refine(hasUniqueIds, 'That id is in use.')),
  notes: z.string().check(z.maxLength(10_000, 'That is too long.')),
})

export type Todo = z.infer<typeof Todo>
export type Board = z.infer<typeof Board>

const initial: Board = { todos: [], notes: '' }

export const rules = {
  initial,
  // Several people can type in the notes at once.
  merge: { notes: { kind: 'text' } },
  // A user can send any edit and any arguments, and a wrong value could crash everybody's page.
  // Only `true` accepts a change.
  validate(change, state, performer, next) {
    const issue = Board.safeParse(next).error?.issues[0]
    return issue ? `${issue.path.join('.')}: ${issue.message}` : true
  },
  // Pages edit the document directly, and their changes merge. Use a method when you need a rule.
  // Methods run one at a time, and return the keys that change or an Error. Undo skips them.
  // To forbid direct edits of a key, list it in the option `methodsOnly`.
  methods: {
    add(id: string, text: string) {
      const { todos } = this.getState()
      if (todos.some((todo) => todo.text === text))
        return new Error(`"${text}" is already on the list.`)
      return { todos: [...todos, { id, text, done: false, author: this.performer.user }] }
    },
  },
} satisfies DocumentRules<Board>

// Unlike `crypto.randomUUID()`, this also works on a phone that opens the app without HTTPS.
export const newId = () => Math.random().toString(36).slice(2)
