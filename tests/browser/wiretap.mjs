// Collects everything that a browser profile receives or stores, as text that a test can search.
import { inflateRawSync } from 'node:zlib'

const DATA_SEGMENT = 1

/** Reads the segments of src/flow/segment.rs. Returns a function that gets each binary message. */
export const readFlow = (onBlock) => {
  const lanes = [[], [], []]
  return (message) => {
    let at = 0
    const number = () => {
      let value = 0
      for (let factor = 1, byte = 128; byte >= 128; factor *= 128)
        value += ((byte = message[at++]) & 127) * factor
      return value
    }
    if (number() !== DATA_SEGMENT) return
    if (number()) number()
    const parts = lanes[number()]
    const end = number() && { isCompressed: number(), endsFrame: number() }
    const length = number()
    // The first segment is empty, and a byte follows it.
    if (length > 0 && at + length !== message.length) throw new Error('this is not a segment')
    parts.push(message.subarray(at, at + length))
    if (!end) return
    const block = Buffer.concat(parts.splice(0))
    onBlock(end.isCompressed ? inflateRawSync(block) : block, Boolean(end.isCompressed))
  }
}

/** Runs in a page. */
const readStorage = async () => {
  const done = (request) =>
    new Promise((resolve) => (request.onsuccess = () => resolve(request.result)))
  const toText = async (value) => {
    if (value instanceof Blob) return value.text()
    if (value instanceof ArrayBuffer || ArrayBuffer.isView(value))
      return new TextDecoder().decode(value)
    if (typeof value !== 'object' || value === null) return String(value)
    return (await Promise.all(Object.entries(value).flat().map(toText))).join('\n')
  }
  const found = [{ ...localStorage }, { ...sessionStorage }, document.cookie]
  for (const { name } of await indexedDB.databases()) {
    const database = await done(indexedDB.open(name))
    for (const store of database.objectStoreNames)
      for (const read of ['getAll', 'getAllKeys'])
        found.push(await done(database.transaction(store).objectStore(store)[read]()))
    database.close()
  }
  for (const name of await caches.keys())
    for (const response of await (await caches.open(name)).matchAll())
      found.push(await response.text())
  return toText(found)
}

/**
 * Taps a page before it navigates. Responses pass through the test, because a browser may discard a
 * body before it can be read.
 */
export const tap = async (page) => {
  const heard = { messages: [], inflated: [], responses: [], stored: [] }
  page.on('websocket', (socket) => {
    const read = readFlow((block, wasCompressed) =>
      heard[wasCompressed ? 'inflated' : 'messages'].push(block.toString('latin1')),
    )
    let hasFlow = false
    socket.on('framereceived', ({ payload }) => {
      heard.messages.push(payload.toString('latin1'))
      if (typeof payload === 'string') hasFlow ||= payload.includes('"flow":true')
      else if (hasFlow) read(payload)
    })
  })
  await page.route(
    // All but the static files.
    (url) => /^\/(conflux\/|login)/.test(url.pathname),
    async (route) => {
      try {
        const response = await route.fetch()
        heard.responses.push(JSON.stringify(response.headers()), await response.text())
        await route.fulfill({ response })
      } catch {
        // The server is down, or the page has left.
        await route.abort().catch(() => {})
      }
    },
  )
  return {
    heard,
    async readStorage() {
      heard.stored.push(await page.evaluate(readStorage))
    },
  }
}
