import type { ServerMethodsFor } from 'conflux-wasm'
import { withArgs } from 'conflux-wasm/methods'
import { z } from 'zod'

export type Todo = { id: string; text: string; done: boolean; author: string }

const Text = z.string().trim().min(1, 'Write something.').max(200, 'That is too long.')

// Methods run on the server, one at a time, so users cannot bypass their rules.
// Each returns an action, or an Error to reject the request.
export const methods = {
  add: withArgs([Text], function (text) {
    if (this.getProvisionalState().some((todo) => todo.text === text))
      return new Error(`"${text}" is already on the list.`)
    return { type: 'ADD', id: this.performId, text, author: this.performer.claims.sub }
  }),
  setDone: withArgs([z.string(), z.boolean()], (id, done) => ({ type: 'SET_DONE', id, done })),
  remove: withArgs([z.string()], function (id) {
    const todo = this.getProvisionalState().find((todo) => todo.id === id)
    if (todo && todo.author !== this.performer.claims.sub)
      return new Error(`Only ${todo.author} can remove this.`)
    return { type: 'REMOVE', id }
  }),
} satisfies ServerMethodsFor<Todo[]>
