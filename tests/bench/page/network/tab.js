// A user of the `network` benchmark in a tab.
import { HocuspocusProvider } from '@hocuspocus/provider'
import { confluxClient, hocuspocusClient } from './clients.js'
import { createUser } from './user.js'

/** `path` is where the site serves a build of Conflux. Without one, the user runs Hocuspocus. */
export const start = async (path) => {
  const connect = path
    ? confluxClient((await import(new URL(`${path}/browser.js`, location).href)).default)
    : hocuspocusClient(HocuspocusProvider)
  window.user = createUser(
    connect,
    WebSocket,
    () => import(new URL(`${path}/files.js`, location).href),
  )
}
