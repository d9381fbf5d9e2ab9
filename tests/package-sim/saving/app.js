// The application of the runs about saving: a list of operations, each with the user who was its
// performer and its id.
import { conflux } from 'conflux-wasm'
import { closeInBackground, logout } from 'conflux-wasm/background'
import { allowShortPath } from '../short-path.js'

allowShortPath(conflux)

const methods = {
  add(op, padding) {
    return { op, by: this.performer.claims?.sub ?? null, id: this.performId, padding }
  },
  refuse: () => new Error('refused'),
}

const reduce = (state = [], action) =>
  action ? [...state, { op: action.op, by: action.by, id: action.id }] : state

Object.assign(globalThis, { closeInBackground, logout })

/** Makes the page's node. `observe` gets what happens to it. */
globalThis.start = (options, observe) => {
  const node = conflux({ ...options, methods, reduce, optimistic: true })
  for (const event of ['error', 'rejected', 'provisional', 'divergence'])
    node.on(event, (value) => observe(event, value))
  return node
}
