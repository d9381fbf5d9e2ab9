// Conflux and Hocuspocus behind one interface. `edit` resolves when the server has confirmed it.

export const confluxClient = (conflux) => (url, room, WebSocket) => {
  const node = conflux({
    channel: { name: 'websocket', url, room, WebSocket },
    maxActionBytes: 8 << 20,
    methods: { put: (group, items) => [group, items] },
    reduce(state = {}, action) {
      if (!action) return state
      const [group, items] = action
      return { ...state, [group]: { ...state[group], ...items } }
    },
  })
  // An overloaded connection may be dropped. The node reconnects, which shows in the times.
  node.on('error', () => {})
  return {
    node,
    ready: node.ready,
    edit: (edit) => node.perform('put', edit),
    state: () => node.getState(),
    snapshotIndex: () => node.status().snapshotIndex,
    logLength: () => node.status().lastIndex - node.status().snapshotIndex,
    setCursor: (value) => node.presence.set(value),
    onCursors: (count) =>
      node.on('presence', ({ changed }) => count(changed.filter(({ isOwn }) => !isOwn).length)),
  }
}

const [SYNC, SYNC_STATUS] = [0, 8]
const [SYNC_STEP_2, UPDATE] = [1, 2]

/** The type and subtype of a Hocuspocus message, which follow the document's short name. */
const typeOf = (bytes) => bytes.subarray(1 + bytes[0], 3 + bytes[0])

export const hocuspocusClient = (HocuspocusProvider) => (url, name, WebSocket) => {
  // The server confirms updates in order. `unsyncedChanges` cannot tell which one, because a
  // reconnect resets it.
  const [unsent, unconfirmed] = [[], []]
  class WebSocketPolyfill extends WebSocket {
    send(bytes) {
      const [type, subtype] = typeOf(bytes)
      if (type === SYNC && subtype === UPDATE) unconfirmed.push(unsent.shift())
      if (type === SYNC && subtype === SYNC_STEP_2) unconfirmed.push(() => {})
      super.send(bytes)
    }
  }
  const provider = new HocuspocusProvider({ url, name, WebSocketPolyfill })
  const { document, awareness } = provider
  provider.on('message', ({ event }) => {
    if (typeOf(new Uint8Array(event.data))[0] === SYNC_STATUS) unconfirmed.shift()()
  })
  return {
    ready: new Promise((resolve) => provider.on('synced', resolve)),
    edit([group, items]) {
      const confirmed = new Promise((resolve) => unsent.push(resolve))
      document.transact(() => {
        for (const [id, item] of Object.entries(items)) document.getMap(group).set(id, item)
      })
      return confirmed
    },
    state: () =>
      Object.fromEntries(
        [...document.share.keys()].map((group) => [group, document.getMap(group).toJSON()]),
      ),
    setCursor: (value) => provider.setAwarenessField('user', value),
    onCursors: (count) =>
      awareness.on('change', ({ updated }, origin) => origin !== 'local' && count(updated.length)),
  }
}
