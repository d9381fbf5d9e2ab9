// The server's options, as in docs/shared-state.md.
import { board } from './board.js'

export default { shared: board, authorize: () => ({ sub: 'guest', role: 'write' as const }) }
