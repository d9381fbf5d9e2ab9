// What can happen to an app, written once for every way to hold state. Each scenario gets a `Room`,
// and ends in the oracle: a page shows the room plus its pending work, or its app has been told.
//
// `skip(driver, adapter)` gives the reason for an empty cell in the table.
import assert from 'node:assert/strict'
import { idOf } from '../relay/files.mjs'
import { serve } from '../relay/service.mjs'
import { eventually } from '../relay/support.mjs'
import { startRelay } from './room.mjs'

const inBrowser = ({ hasStorage }) => !hasStorage && 'only a browser stores pending work'

/** Ann and Bob are in a room with the words `a` and `b`. */
const begin = async (room) => {
  const ann = await room.open('ann')
  await ann.save('+a', '+b')
  return [ann, await room.open('bob')]
}

const expectNoErrors = async (...pages) => {
  for (const page of pages) assert.deepEqual((await page.view()).told, [])
}

/** Runs `goBack` while one page is open and one is closed. Nothing may bring the later edits back. */
const rollBack = async (room, prepare) => {
  const [ann, bob] = await begin(room)
  const goBack = await prepare()
  await bob.save('-a', '+spam')
  await room.has(['b', 'spam'], ann, bob)
  await bob.close()
  await goBack()
  await ann.isTold()
  await room.has(['a', 'b'], ann, await bob.open())
  await ann.save('+c')
  await bob.save('+d')
  await room.has(['a', 'b', 'c', 'd'], ann, bob)
}

export const SCENARIOS = {
  'initial content': {
    async run(room, { storesContent = true }) {
      const content = ['first']
      const pages = await Promise.all(['ann', 'bob', 'cy'].map((it) => room.open(it, { content })))
      if (storesContent) await room.has(content, ...pages)
      else for (const page of pages) await page.agrees(content)
      await pages[0].save('-first')
      await room.has([], ...pages)
      const count = await room.countActions()
      await room.has([], await pages[1].reload(), await room.open('dan', { content }))
      assert.equal(await room.countActions(), count)
    },
  },

  'an edit before connecting': {
    async run(room) {
      const [[ann], cy] = [await begin(room), await room.device('cy')]
      cy.link.set('down')
      await cy.open()
      await cy.edit('+early')
      await cy.until(({ words, pending }) => words.includes('early') && pending > 0)
      await cy.goOnline()
      await room.has(['a', 'b', 'early'], ann, cy)
      await expectNoErrors(cy)
    },
  },

  'a reload': {
    async run(room) {
      const [ann, bob] = await begin(room)
      const count = await room.countActions()
      await room.has(['a', 'b'], await ann.reload(), await bob.reload())
      await room.has(['a', 'b'], await ann.reload())
      assert.equal(await room.countActions(), count)
      await expectNoErrors(ann, bob)
    },
  },

  offline: {
    async run(room) {
      const [ann, bob] = await begin(room)
      await ann.goOffline()
      await ann.edit('+c', '-a')
      await bob.save('+d')
      assert.ok((await ann.shows(['b', 'c'])).pending > 0)
      await ann.goOnline()
      await room.has(['b', 'c', 'd'], ann, bob)
      await expectNoErrors(ann, bob)
    },
  },

  'a reload while offline': {
    skip: inBrowser,
    async run(room) {
      const [ann, bob] = await begin(room)
      await ann.goOffline()
      await ann.edit('+c', '-a')
      await bob.save('+d')
      await ann.reload()
      assert.ok((await ann.shows(['b', 'c'])).pending > 0)
      await ann.edit('+e')
      await ann.goOnline()
      await room.has(['b', 'c', 'd', 'e'], ann, bob)
      await expectNoErrors(ann, bob)
    },
  },

  'a rejection': {
    async run(room) {
      const [ann, bob] = await begin(room)
      await bob.edit('+bad')
      assert.equal((await bob.isTold()).told[0], 'METHOD_FAILED')
      await room.has(['a', 'b'], ann, bob)
      await bob.save('+c')
      await room.has(['a', 'b', 'c'], ann, bob)
    },
  },

  'a read-only user': {
    async run(room) {
      const [ann] = await begin(room)
      const reader = await room.open('reader', { role: 'read', content: ['first'] })
      await ann.save('+c')
      await room.has(['a', 'b', 'c'], reader)
      await room.has(['a', 'b', 'c'], await reader.reload())
      await expectNoErrors(reader)
      await reader.edit('+d')
      assert.equal((await reader.isTold()).told[0], 'FORBIDDEN')
      await room.has(['a', 'b', 'c'], ann, reader)
    },
  },

  'a logout': {
    logsOut: true,
    async run(room) {
      const [ann, bob] = await begin(room)
      const count = await room.countActions()
      await ann.call('logout')
      await room.has(['a', 'b'], await ann.reload({ user: 'cy' }), bob)
      assert.equal(await room.countActions(), count)
    },
  },

  'a logout with unsent work': {
    logsOut: true,
    skip: inBrowser,
    async run(room) {
      const [ann, bob] = await begin(room)
      await ann.goOffline()
      await ann.edit('+private')
      await ann.call('logout')
      await ann.until(({ words, mustReload }) => words.length === 0 || mustReload)
      await ann.reload({ user: 'cy' })
      await ann.goOnline()
      await ann.loaded()
      await ann.save('+c')
      await room.has(['a', 'b', 'c'], ann, bob)
      await room.has(['a', 'b', 'c', 'private'], await ann.reload({ user: 'ann' }), bob)
    },
  },

  'a remount': {
    async run(room) {
      const [ann, bob] = await begin(room)
      const count = await room.countActions()
      await ann.call('remount')
      await ann.call('remount')
      await room.has(['a', 'b'], ann)
      assert.equal(await room.countActions(), count)
      await ann.goOffline()
      await ann.edit('+c')
      await ann.call('remount')
      await ann.goOnline()
      await room.has(['a', 'b', 'c'], ann, bob)
      await expectNoErrors(ann)
    },
  },

  'a file': {
    async run(room) {
      const [[ann, bob], id] = [await begin(room), idOf('photo')]
      const restore = await room.checkpoint()
      await ann.call('remount')
      await ann.loaded()
      await ann.goOffline()
      await ann.call('attach', 'photo')
      await ann.until(({ pending }) => pending > 0)
      assert.equal(await ann.call('read', id), 'photo')
      await ann.goOnline()
      await room.has(['a', 'b', id], ann, bob)
      assert.equal(await bob.call('read', id), 'photo')
      await expectNoErrors(ann, bob)
      await restore()
      await room.has(['a', 'b'], ann, bob)
      assert.equal(await (await room.open('cy')).call('read', id), 'photo')
    },
  },

  'a logout with an unsent file': {
    logsOut: true,
    skip: inBrowser,
    async run(room) {
      const [[ann, bob], id] = [await begin(room), idOf('private')]
      await ann.goOffline()
      await ann.call('attach', 'private')
      await ann.shows(['a', 'b', id])
      await ann.call('logout')
      await ann.reload({ user: 'cy' })
      await ann.goOnline()
      await room.has(['a', 'b'], ann)
      assert.equal(await ann.call('read', id, 500), 'TimeoutError')
      await room.has(['a', 'b', id], await ann.reload({ user: 'ann' }), bob)
      assert.equal(await bob.call('read', id), 'private')
    },
  },

  'a new app version': {
    async run(room) {
      const [ann, bob] = await begin(room)
      room.version++
      await (await bob.reload()).loaded()
      await bob.save('+c')
      assert.ok((await ann.isTold()).told.includes('OUTDATED'))
      await room.has(['a', 'b', 'c'], ann, bob)
    },
  },

  'seed and mirror': {
    skip: (_, { server }) => typeof server === 'string' && server,
    async run(room, { server, seed, read }) {
      room.server = await startRelay(room.t, room.driver, ['--judges', 'role'])
      let mirrored
      const service = await serve(room.t, room.server, {
        ...server,
        version: room.version,
        seed: () => seed(['stored']),
        mirror: ({ state }) => void (mirrored = read(state).toSorted()),
      })
      const ann = await room.open('ann', { content: ['first'] })
      await room.has(['stored'], ann)
      assert.equal(await room.countActions(), 0)
      await ann.save('+a')
      await eventually(() => String(mirrored) === 'a,stored')
      assert.deepEqual(
        [await ann.call('past'), service.errors],
        [[['stored'], ['a', 'stored']], []],
      )
      await service.close()
    },
  },

  'the history': {
    async run(room) {
      const ann = await room.open('ann', { role: 'judge' })
      for (const edit of ['+a', '+b', '-a', '+c']) await ann.save(edit)
      const moments = async (keep) => [...new Set((await ann.call('past', keep)).map(String))]
      assert.deepEqual(await moments(), ['', 'a', 'a,b', 'b', 'b,c'])
      assert.deepEqual(await moments(2), ['b', 'b,c'])
    },
  },

  'a restore': { run: (room) => rollBack(room, () => room.checkpoint()) },

  'an old backup': {
    async run(room) {
      room.server = await startRelay(room.t, room.driver)
      const { cwd, port } = room.server
      await rollBack(room, async () => {
        await room.server.command('backup', 'copy')
        return async () => {
          await room.server.stop('SIGTERM')
          room.server = await startRelay(room.t, room.driver, ['--data', 'copy'], { cwd, port })
        }
      })
    },
  },

  'a reset': {
    async run(room) {
      // Bob has never seen the room empty.
      const [ann, bob] = await begin(room)
      await room.server.command('room', 'delete', room.name)
      // The relay notices a reset when the room is next used.
      const cy = await room.open('cy')
      await Promise.all([ann.isTold(), bob.isTold()])
      await room.has([], ann, bob, cy)
      await bob.save('+c')
      await room.has(['c'], ann, bob, cy)
    },
  },

  'deleting and creating again': {
    async run(room) {
      const [[ann, bob], cy] = [await begin(room), await room.open('cy')]
      await cy.close()
      await bob.goOffline()
      await bob.edit('+unsent')
      await room.recreate()
      const dan = await room.open('dan')
      await dan.save('+new')
      await bob.goOnline()
      for (const page of [ann, bob]) assert.ok((await page.isTold()).told.includes('ROOM_DELETED'))
      await room.has(['new'], ann, bob, await cy.open(), dan)
    },
  },
}
