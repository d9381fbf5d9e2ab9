// A backend that has neither the DOM library nor `skipLibCheck`.
import conflux from 'conflux-wasm'
import { connectServer } from 'conflux-wasm/backend'
import { runEffects } from 'conflux-wasm/effects'
import { withArgs } from 'conflux-wasm/methods'
import { createServer, signToken } from 'conflux-wasm/server'
import { createShared } from 'conflux-wasm/shared'

const key = 'x'.repeat(32)
const shared = createShared({ conflux, room: 'a', initial: { title: '' } })
signToken({ key, sub: 'ann', role: 'write', room: 'a' }) satisfies string
await createServer({ shared, key, allowBackend: true })
;(await connectServer({ url: '', key, shared }).read('a')).state.title satisfies string
export { runEffects, withArgs }
// @ts-expect-error: otherwise this test shows nothing.
export type Missing = HTMLElement
