// An app with one sealed note for each user, and a log of what a view shows.
import { eventually } from './relay/support.mjs'

export const methods = {
  hide(value) {
    const user = this.performer.claims.sub
    return { notes: { [user]: this.seal(value, `note/${user}`) } }
  },
  reveal(user) {
    return { shown: this.unseal(this.getProvisionalState().notes[user], `note/${user}`) }
  },
  seal(value, place) {
    return { shown: this.seal(value, place) }
  },
  unseal(sealed, place) {
    return { shown: this.unseal(sealed, place) }
  },
  set: (fields) => fields,
}

export const reduce = (state = { notes: {}, shown: null }, action) =>
  action ? { ...state, ...action, notes: { ...state.notes, ...action.notes } } : state

export const ownNote = ({ notes }, { sub }) => notes[sub]

export const view = (state, user, { unseal }) => {
  const note = ownNote(state, user)
  return note ? unseal(note, `note/${user.sub}`) : null
}

/** `values` has each value that the callback got, and `shows` waits until the last one is this. */
export const recordView = (watchView, node, select = ownNote) => {
  const values = []
  const stop = watchView(node, select, (value) => values.push(value))
  const shows = (expected) =>
    eventually(
      () => values.length > 0 && JSON.stringify(values.at(-1)) === JSON.stringify(expected),
      () => `${JSON.stringify(expected)} after ${JSON.stringify(values)}`,
    )
  return { values, stop, shows }
}
