import { createShared } from 'conflux-wasm/shared'

export const board = createShared({
  name: 'board',
  initial: { likes: 0, cards: [{ id: 'a', title: 'First' }] },
})
