// The methods and the reducer of the list of documents. Its state has their titles by id.
import { withArgs } from 'conflux-wasm/methods'
import { applyChange, transformEdit } from 'conflux-wasm/text'
import * as z from 'zod'

export const titles = {
  methods: {
    add: withArgs([z.uuid()], (id) => ({ type: 'ADD', id })),
    remove: (id) => ({ type: 'REMOVE', id }),
    rename(id, edit) {
      const titles = this.getProvisionalState()
      return Object.hasOwn(titles, id)
        ? { type: 'RENAME', id, change: transformEdit(titles[id], edit) }
        : new Error('This document does not exist.')
    },
  },
  reduce(titles = { welcome: 'Welcome' }, action) {
    if (action?.type === 'ADD') return { ...titles, [action.id]: titles[action.id] ?? '' }
    if (action?.type === 'REMOVE')
      return Object.fromEntries(Object.entries(titles).filter(([id]) => id !== action.id))
    if (action?.type === 'RENAME')
      return { ...titles, [action.id]: applyChange(titles[action.id], action.change) }
    return titles
  },
}
