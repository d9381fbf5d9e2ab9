import conflux from './node_modules/conflux-wasm/browser.js'

const node = conflux({
  // All tabs with the same cluster name share one list.
  cluster: 'shopping',
  channel: { name: 'broadcast' },

  // Methods run on the leader, one at a time.
  methods: {
    add(thing) {
      if (this.getProvisionalState().includes(thing)) return new Error(`${thing} is on the list`)
      return { type: 'ADD', thing }
    },
    remove(thing) {
      return { type: 'REMOVE', thing }
    },
  },

  // The reducer must be pure, so that every node computes the same state.
  reduce(state = [], action) {
    switch (action?.type) {
      case 'ADD':
        return [...state, action.thing]
      case 'REMOVE':
        return state.filter((thing) => thing !== action.thing)
      default:
        return state
    }
  },
})

const [form, list, status] = ['form', 'ul', 'p'].map((name) => document.querySelector(name))

const show = () => {
  list.replaceChildren(
    ...node.getState().map((thing) => {
      const item = document.createElement('li')
      item.textContent = thing
      item.onclick = () => node.perform('remove', [thing])
      return item
    }),
  )
}
node.subscribe(show)
show()

form.onsubmit = async (event) => {
  event.preventDefault()
  const thing = form.thing.value
  form.reset()
  try {
    // Resolves when a majority has stored the action and this tab has applied it.
    await node.perform('add', [thing])
    status.textContent = ''
  } catch (error) {
    status.textContent = error.message
  }
}
