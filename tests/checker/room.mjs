// Reads each saved state of a room from its history, as the version that committed it had it.
import assert from 'node:assert/strict'
import WebSocket from 'ws'
import { createShared, entry } from '../node/documents.mjs'
import { imported as conflux } from '../node/support.mjs'
import { appAfter } from './app.mjs'

const { openHistory } = await entry('history')

/** `report` gets the states that do not fit their version. */
export const createReader = (server, room, report) => {
  /** One for each version, because a later version shows earlier moments through `migrate`. */
  const visits = []

  /** The state in the first version's shape. */
  const read = (app, state) => {
    const { version } = app.rules
    if (!app.hasShape(state)) report({ is: 'misshapen', user: 'the room', version, state })
    return app.read(state)
  }

  /** Opens the running version's history, and resolves with what a newcomer sees. */
  const visit = async () => {
    const app = appAfter(server.releases())
    const channel = { url: `${server.site}/conflux`, headers: { 'x-user': 'newcomer' }, WebSocket }
    const board = createShared({ ...app.rules, conflux, room, channel })
    try {
      await board.ready()
      visits.push({ app, history: await openHistory(board) })
      return { shown: read(app, board.get()), saved: read(app, board.getState()) }
    } finally {
      await board.close()
    }
  }

  const commitAt = async ({ index, performer }) => {
    for (const { app, history } of visits) {
      const error = await history.goTo(index).catch((error) => error)
      if (error?.code === 'OUTDATED') continue
      assert.ifError(error)
      assert.equal(history.moment.index, index)
      return { user: performer?.name, version: app.rules.version, state: read(app, history.get()) }
    }
  }

  /** Each saved state, with its version and the user who caused it. */
  const commits = async () => {
    const all = [{ version: 1, state: appAfter([]).rules.initial }]
    for (const entry of await visits.at(-1).history.entries({ limit: 1000 }))
      all.push(await commitAt(entry))
    return all
  }

  return { visit, commits }
}
