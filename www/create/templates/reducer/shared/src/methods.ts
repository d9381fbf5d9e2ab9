import type { MethodsFor } from 'conflux-wasm'

export type Todo = { id: string; text: string; done: boolean }

// Methods run on one node, one at a time, so they can enforce rules.
// Each returns an action, or an Error to reject the request.
export const methods = {
  add(text: string) {
    if (this.getProvisionalState().some((todo) => todo.text === text))
      return new Error(`"${text}" is already on the list.`)
    return { type: 'ADD', id: this.performId, text }
  },
  setDone: (id: string, done: boolean) => ({ type: 'SET_DONE', id, done }),
  remove: (id: string) => ({ type: 'REMOVE', id }),
} satisfies MethodsFor<Todo[]>
