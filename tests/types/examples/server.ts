// The server's options, as in docs/documents.md.
import type { Authorize } from 'conflux-wasm/server'
import { board } from './board.js'

const authorize: Authorize = (_request, _room, devUser) => ({ sub: devUser, role: 'write' })

export default { shared: board, authorize }
