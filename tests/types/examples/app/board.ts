// What the example for Nuxt imports.
import { createShared } from 'conflux-wasm/shared'

export const board = createShared({ room: 'board', initial: { likes: 0 } })
