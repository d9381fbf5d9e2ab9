// The application of the scenarios: a list of words, each with the user who has added it.
import { conflux } from 'conflux-wasm'
import * as background from 'conflux-wasm/background'
import { allowShortPath } from '../short-path.js'

allowShortPath(conflux)

const methods = {
  add(word) {
    return { word, by: this.performer.claims?.sub ?? null }
  },
  refuse: () => new Error('refused'),
}
const reduce = (state = [], action) => (action ? [...state, action] : state)

Object.assign(globalThis, {
  conflux,
  background,
  create: (options) => conflux({ methods, reduce, optimistic: true, ...options }),
})
