import conflux from 'conflux-wasm'
import { openFiles } from 'conflux-wasm/files'
import { Image, methods } from './methods'
import { reduce } from './reducer'
import { currentUser, showLogin } from './session'

export const user = await currentUser()

export const node = conflux({
  channel: { room: 'retro' },
  optimistic: true,
  offline: user,
  hot: import.meta.hot,
  methods,
  reduce,
})

export const files = openFiles(node)

node.presence.update({ isOnline: true })

node.on('error', ({ code }) => {
  if (code === 'UNAUTHORIZED') showLogin()
})

// Otherwise the others would wait forever for an image that the server refused.
node.on('rejected', (event) => {
  if (event.name === 'files.add') node.perform('dropImage', [Image.parse(event.args[0]).id])
})
