// The types of the bindings, imported with `require`.
import conflux = require('conflux-wasm')
import react = require('conflux-wasm/react')
import redux = require('conflux-wasm/redux')
import server = require('conflux-wasm/socket.io')

declare const node: conflux.Node<string[]>
const length: number = react.useConflux(node, (state) => state.length)
const options: Partial<redux.SharedOptions<{ list: string[] }>> = { sync: ['list'] }
const enhance: Function = server.enhanceServerForSocketIOChannel
void [length, options, enhance, redux.confluxEnhancer]
