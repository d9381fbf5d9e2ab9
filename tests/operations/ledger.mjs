// The application, and the record of what the relay has acknowledged. A room's state is a list of
// unique values.
import assert from 'node:assert/strict'
import WebSocket from 'ws'
import { imported as conflux } from '../node/support.mjs'

/**
 * Enters a room. `padding` makes the log grow, so that snapshots are taken; the state does not keep
 * it.
 */
export const enter = (port, room) => {
  const node = conflux({
    channel: { name: 'websocket', url: `ws://127.0.0.1:${port}/ws`, room, WebSocket },
    methods: { add: (value, padding) => ({ value, padding }) },
    reduce: (state = [], action) => (action ? [...state, action.value] : state),
  })
  // Any other error, such as ROOM_ROLLED_BACK, fails the run as an unhandled rejection.
  node.on('error', async ({ code, message }) =>
    assert.ok(code === 'RELAY', `room ${room}: ${code}: ${message}`),
  )
  return node
}

/** The state that a new guest gets. */
export const readRoom = async (port, room) => {
  const node = enter(port, room)
  await node.ready
  await node.close()
  return node.getState()
}

/** Checks that a state has every acknowledged value, and nothing twice. */
export const assertComplete = (what, state, acknowledged) => {
  const found = new Set(state)
  const missing = acknowledged.filter((value) => !found.has(value))
  assert.ok(
    missing.length === 0,
    `${what} lacks ${missing.length} of ${acknowledged.length} acknowledged values: ${missing.slice(0, 5)}`,
  )
  const doubled = state.filter((value, index) => state.indexOf(value) !== index)
  assert.ok(
    doubled.length === 0,
    `${what} has ${doubled.length} values twice: ${doubled.slice(0, 5)}`,
  )
}

export class Ledger {
  #entries = []

  get size() {
    return this.#entries.length
  }

  get rooms() {
    return new Set(this.#entries.map(({ room }) => room))
  }

  add(room, value) {
    this.#entries.push({ room, value })
  }

  valuesOf(room) {
    return this.#entries.filter((entry) => entry.room === room).map(({ value }) => value)
  }
}
