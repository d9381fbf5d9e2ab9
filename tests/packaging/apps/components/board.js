// A page's documents, with nothing in them for tests.
import { createShared } from 'conflux-wasm/shared'

const rules = {
  initial: { likes: 0, fan: null },
  methods: {
    like() {
      return { likes: this.getProvisionalState().likes + 1, fan: this.performer.user }
    },
  },
}

export const board = createShared({ room: 'board', offline: 'ann', ...rules })
export const openNotes = () => createShared({ name: 'notes', ...rules })
