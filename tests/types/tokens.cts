import { generateKeyPairSync } from 'node:crypto'
import { signToken } from 'conflux-wasm/server'

const key = generateKeyPairSync('ed25519').privateKey
signToken({ key, sub: 1, role: 'judge', roomPrefix: '' }) satisfies string
signToken({ key: key.export({ format: 'jwk' }), sub: 'ann', role: 'read', room: 'r' })
// @ts-expect-error: a token has one scope
signToken({ key, sub: 'ann', role: 'read', room: 'r', roomPrefix: 'r' })
// @ts-expect-error: the scope is required
signToken({ key, sub: 'ann', role: 'read' })
