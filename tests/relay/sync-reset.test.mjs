// What a store with `sync` does with its own data after a reset of its room.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { Room, startRelay } from '../conformance/room.mjs'
import { inNode } from '../conformance/suite.mjs'

for (const adapter of ['Redux, sync', 'Zustand, sync']) {
  it(`${adapter}: goes back to what the app has loaded, and writes it with the next edit`, async (t) => {
    const server = await startRelay(t, inNode)
    const room = new Room(t, { driver: inNode, visitors: inNode, adapter, server })
    const ann = await room.open('ann', { content: ['loaded'] })
    await ann.save('-loaded', '+spam')
    await room.has(['spam'], ann)

    await server.command('room', 'delete', room.name)
    // The relay notices a reset when the room is next used.
    await room.open('bob', { role: 'read' })
    await ann.shows(['loaded'])
    assert.deepEqual(await room.words(), [])
    await ann.save('+new')
    await room.has(['loaded', 'new'], ann)
  })
}
