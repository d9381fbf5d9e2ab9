// The binding with Solid 2. late-setters.test.mjs has its setters.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { openDocuments } from './documents.mjs'
import { SOLID_2, load, window } from './hooks.mjs'
import { settle, warnings } from './stores.mjs'

Object.assign(globalThis, {
  requestAnimationFrame: setImmediate,
  cancelAnimationFrame: clearImmediate,
})
const { mount } = await load(
  `import { avatars, useDocument, useNode, useShared, useStatus } from 'conflux-wasm/solid'
  import { createEffect, createRoot } from 'solid-js'
  export const mount = (create, make, log, element) => createRoot((unmount) => {
    const board = useDocument(create)
    const [[a], [b], status] = [useShared(board, 'a'), useShared(board, 'b'), useStatus(board)]
    const node = useNode(make)
    createEffect(() => [a(), b()].join(), (both) => void log.push(both))
    // The compiler calls a ref inside an effect.
    const ref = avatars(() => ({ of: board() }))
    createEffect(() => {}, () => ref(element))
    return { unmount, board, status, node }
  })`,
  SOLID_2,
)

it('opens a document and a node, shows one change at once, and closes both', async (t) => {
  const warned = warnings(t)
  const { bob, create, open } = await openDocuments(t, { initial: { a: 0, b: 0 } })
  const [log, { node }] = [[], await open()]
  const element = window.document.createElement('div')
  const app = mount(create, () => node, log, element)
  await app.board().ready()
  bob.set({ a: 1, b: 1 })
  await settle(bob, app.board())
  assert.deepEqual([[...new Set(log)], app.status().hasState], [['0,0', '1,1'], true])
  assert.equal(app.node(), node)
  assert.ok(element.childNodes.length > 0 || element.shadowRoot)
  const nodes = [node, app.board().node]
  const closed = nodes.map(
    (it) =>
      new Promise((resolve) => it.on('status', ({ phase }) => phase === 'closed' && resolve())),
  )
  app.unmount()
  await Promise.all(closed)
  assert.deepEqual(warned, [])
})
