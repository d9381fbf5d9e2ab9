import { generateKeyPairSync } from 'node:crypto'
import { serveRooms, signToken } from 'conflux-wasm/server'

const key = generateKeyPairSync('ed25519').privateKey
signToken({ key, sub: 1, role: 'judge', roomPrefix: '' }) satisfies string
signToken({ key: key.export({ format: 'jwk' }), sub: 'ann', role: 'read', room: 'r' })
// @ts-expect-error: a token has one scope
signToken({ key, sub: 'ann', role: 'read', room: 'r', roomPrefix: 'r' })
// @ts-expect-error: the scope is required
signToken({ key, sub: 'ann', role: 'read' })

const reduce = (state: string[] = [], action: { text: string } | null) =>
  action ? [...state, action.text] : state
const options = {
  url: 'ws://relay/ws',
  key,
  rooms: 'doc-*',
  methods: { add: (text: string) => ({ text }) },
  reduce,
}
serveRooms({
  ...options,
  seed: async () => ['a'],
  mirror: ({ state, index }) => [state satisfies string[], index satisfies number],
})
// @ts-expect-error: a seed is a state
serveRooms({ ...options, seed: () => 1 })
