// A document's server, and a user who fills one of its rooms.
import assert from 'node:assert/strict'
import WebSocket from 'ws'
import { createShared } from '../node/documents.mjs'
import { imported as conflux } from '../node/support.mjs'
import { listening } from './app-server.mjs'
import { shared } from './heavy-changes.mjs'

export const serve = (t, options) =>
  listening(t, { methods: undefined, reduce: undefined, shared, ...options })

/** `add` resolves with the error if the item is handed back. */
export const visit = async (t, { site }, room = 'r') => {
  const rejected = []
  const channel = { url: `${site}/conflux`, headers: { cookie: 'ann' }, WebSocket }
  const onRejected = (error) => rejected.push(error)
  const page = createShared({ ...shared, room, conflux, channel, onRejected })
  t.after(page.close)
  await page.ready()
  const change = async (update) => {
    page.set('other', update)
    await page.settled()
    return rejected.pop()
  }
  const add = (content) => change((all) => [...all, { id: Math.random(), content }])
  /** Resolves with the error for the first item that does not fit. */
  const fill = async (make) => {
    for (let i = 0; i < 1000; i++) {
      const error = await add(make(i))
      if (error) return error
    }
    assert.fail('the room has no limit')
  }
  const bytes = () => JSON.stringify(page.node.getState()).length
  return { page, change, add, fill, bytes }
}

export const text = (length) => (i) => `${i}`.padEnd(length, 'x')
