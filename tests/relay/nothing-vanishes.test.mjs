// The checker in tests/checker, with users in Node.js.
import '../checker/clock.mjs'
import { it } from 'node:test'
import WebSocket from 'ws'
import { checkSeeds } from '../checker/check.mjs'
import { startServer } from '../checker/server.mjs'
import { createUser } from '../checker/user.mjs'
import { createShared } from '../node/documents.mjs'
import { imported as conflux } from '../node/support.mjs'
import { fieldAt } from '../node/text-field.mjs'

const openUser = ({ name, room, url, report }) => {
  const options = { conflux, room, channel: { url, headers: { 'x-user': name }, WebSocket } }
  return createUser({ createShared, createField: fieldAt, options, report })
}

it('what users write is saved or handed back, and only a deliberate removal takes it away', async (t) => {
  const world = { server: await startServer(t), openUser }
  await checkSeeds(t, world, { turns: 35, without: ['reload', 'crash'] })
})
