// A user who has changed the page's code, and sends what no page of the app would send.
import WebSocket from 'ws'
import { createShared } from '../node/documents.mjs'
import { imported as conflux } from '../node/support.mjs'

const NAMES = ['', '*', '@@conflux', '__proto__', 'constructor', 'a"]']
const nested = (depth) => (depth === 0 ? 0 : [nested(depth - 1)])

export const BAD_VALUES = [
  ...[undefined, null, true, -1, 'x'.repeat(20_000), ...NAMES],
  ...[[], [null], {}, { toString: 0, valueOf: 0 }, { '@@conflux': 1 }, nested(60)],
]

/** Each copy of a value that has one bad value, one more key, or one item twice. */
export function* variantsOf(value) {
  yield* BAD_VALUES
  if (Array.isArray(value)) {
    yield [...value, ...value]
    for (const [i, item] of value.entries())
      for (const it of variantsOf(item)) yield value.with(i, it)
  } else if (typeof value === 'object') {
    for (const name of NAMES) yield { ...value, [name]: [] }
    for (const [key, part] of Object.entries(value))
      for (const it of variantsOf(part)) yield { ...value, [key]: it }
  }
}

export const asJson = (value) => JSON.parse(JSON.stringify(value ?? null))
export const describeValue = (value) => `${JSON.stringify(value)}`.replace(/x{100,}/, 'x…')

/** Joins a room without the app's code. Nothing is checked before it is sent. */
export const intrude = async (t, address, room, { cookie, merge, isDocument = true } = {}) => {
  const channel = {
    url: new URL('/conflux', address).href,
    WebSocket,
    headers: cookie && { cookie },
  }
  const source = isDocument
    ? createShared({ conflux, room, channel, merge, initial: {}, onRejected() {} })
    : conflux({ channel: { ...channel, room }, methods: {}, reduce: () => null })
  t.after(() => source.close())
  const node = isDocument ? await source.loaded() : source
  // It lacks the app's reducer, so its own state diverges.
  node.on('error', () => {})
  await node.ready
  /** Resolves with whether the server has accepted the call. */
  const call = (name, args) =>
    node.perform(name, args, { optimistic: false }).then(
      () => true,
      () => false,
    )
  const set = (key, value) => {
    const edits = asJson([{ op: 'set', path: ['doc', key], value }])
    return call('dispatch', [{ type: '@@conflux/change', label: 'set', edits }])
  }
  return { node, call, set }
}
