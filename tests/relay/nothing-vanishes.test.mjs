// The checker in tests/checker, with users in Node.js.
import '../checker/clock.mjs'
import { it } from 'node:test'
import WebSocket from 'ws'
import { checkSeeds } from '../checker/check.mjs'
import { startServer } from '../checker/server.mjs'
import { createUser } from '../checker/user.mjs'
import { entry } from '../node/documents.mjs'
import { imported as conflux } from '../node/support.mjs'
import { fieldAt } from '../node/text-field.mjs'

const library = await entry('shared')

const openDevice = ({ name, room, url }) => {
  const pages = []
  const open = (releases, report) => {
    const options = { conflux, room, channel: { url, headers: { 'x-user': name }, WebSocket } }
    const page = createUser({ library, createField: fieldAt, releases, options, report })
    pages.push(page)
    // Node.js stores nothing, so a user stays until the page has no unsaved work.
    return page.loaded().then(() => ({ ...page, mayClose: () => page.view().status.pending === 0 }))
  }
  return { open, close: () => Promise.all(pages.map((page) => page.close())) }
}

it('what users write is saved or handed back, and only a deliberate removal takes it away', async (t) => {
  const world = { server: await startServer(t), openDevice }
  await checkSeeds(t, world, { turns: 25, without: ['reload', 'crash', 'tabs'] })
})
