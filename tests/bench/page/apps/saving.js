// A tab of the `saving` benchmark, which counts the bytes that it gives to IndexedDB.
let [node, written] = [undefined, 0]

const sizeOf = (value) =>
  value?.byteLength ??
  (typeof value === 'object' && value
    ? Object.values(value).reduce((sum, part) => sum + sizeOf(part), 0)
    : String(value).length)

for (const name of ['add', 'put']) {
  const write = IDBObjectStore.prototype[name]
  IDBObjectStore.prototype[name] = function (value, key) {
    written += sizeOf(value)
    return write.call(this, value, key)
  }
}

/** An item is 100 bytes of JSON. */
const item = (id) => ({ id: 1e6 + id, x: 0, text: `${Math.sin(id)} `.padEnd(69, 'a note ') })

export const open = async (path, where, bytes) => {
  const { default: conflux } = await import(`${path}/browser.js`)
  const initial = () => Array.from({ length: bytes / 100 }, (_, id) => item(id))
  node = conflux({
    ...where,
    methods: { move: (at) => ({ at }) },
    reduce: (state = initial(), action) =>
      action ? state.with(action.at, { ...state[action.at], x: 1 }) : state,
  })
  await node.ready
}

export const edit = (at) => node.perform('move', [at])
export const close = () => node.close()
export const bytesWritten = () => written
