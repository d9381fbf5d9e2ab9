// What the pages and the server share: the form, the methods and the reducer.
import { withArgs } from 'conflux-wasm/methods'
import * as z from 'zod'

export const fields = [
  { name: 'place', label: 'Where do we go?' },
  { name: 'day', label: 'On which day?', type: 'date' },
  { name: 'people', label: 'How many are we?', type: 'number' },
  { name: 'food', label: 'What do we eat?' },
  { name: 'notes', label: 'Anything else?', isOptional: true },
]

const empty = { values: {}, sentBy: null }

// A page can send anything as an argument, or as its presence.
const Field = z.enum(fields.map(({ name }) => name))
const Name = z.string().min(1, 'Enter your name.').max(20)
export const Person = z.object({ name: Name, field: Field })

export const methods = {
  fill: withArgs([Field, z.string().max(1000, 'That is too long.')], function (field, text) {
    const { sentBy } = this.getProvisionalState()
    return sentBy ? new Error(`${sentBy} has sent the form.`) : { type: 'FILLED', field, text }
  }),
  send: withArgs([Name], function (name) {
    const { values, sentBy } = this.getProvisionalState()
    if (sentBy) return new Error(`${sentBy} has sent the form.`)
    const missing = fields.find((field) => !field.isOptional && !values[field.name])
    return missing ? new Error(`Not yet: ${missing.label}`) : { type: 'SENT', name }
  }),
  startAnew: () => ({ type: 'STARTED_ANEW' }),
}

export function reduce(state = empty, action) {
  switch (action?.type) {
    case 'FILLED':
      return { ...state, values: { ...state.values, [action.field]: action.text } }
    case 'SENT':
      return { ...state, sentBy: action.name }
    case 'STARTED_ANEW':
      return empty
    default:
      return state
  }
}
