// The source of a Redux store with undo, presence and shared text, for tests in Node.js and in a page.
export const ADD_ONS = `
  import { configureStore } from '@reduxjs/toolkit'
  import conflux from 'conflux-wasm'
  import { confluxEnhancer, invertSync } from 'conflux-wasm/redux'
  import { applyChange, transformEdit } from 'conflux-wasm/text'
  import { createUndo } from 'conflux-wasm/undo'

  const notes = (state = { items: [] }, { type, payload }) => (type === 'notes/set' ? { items: payload } : state)
  const title = (text = '', { type, change }) => (type === 'title/written' ? applyChange(text, change) : text)

  export const store = configureStore({
    reducer: { notes, title },
    enhancers: (defaults) =>
      defaults().concat(confluxEnhancer(conflux, {
        sync: ['notes.items'],
        undo: (node) => createUndo(node, { invert: invertSync }),
        shared: { title },
        methods: {
          write(edit) {
            return { type: 'title/written', change: transformEdit(this.getProvisionalState().title, edit) }
          },
        },
        cluster: 'notes',
        channel: { name: 'broadcast' },
      })),
  })

  export const undo = () => store.undo.undo()
  export const select = (id) => store.node.presence.update({ selected: id })
  export const titleField = { node: store.node, select: (state) => state.title, method: 'write' }
`
