// Nodes in real workers, which cannot join a cluster of tabs.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { openContext, openPage, openSite } from './support.mjs'

const { site, browser } = await openSite()

const APP = `
  const { default: conflux } = await import('${site.origin}/conflux-wasm/browser.js')
  const { createShared } = await import('${site.origin}/conflux-wasm/shared.js')
  // A document also reports its error as an uncaught one.
  if (!self.document) self.onerror = () => true
  const app = { methods: { add: (n) => n }, reduce: (sum = 0, n) => sum + (n ?? 0) }`

const open = async (t) => openPage(await openContext(t, browser), `${site.origin}/blank.html`)

/** Runs the body of an async function in a worker. Returns its result, or its error as text. */
const inWorker = (page, kind, body) =>
  page.evaluate(
    ([kind, code]) => {
      const url = URL.createObjectURL(new Blob([code], { type: 'text/javascript' }))
      const worker = new globalThis[kind](url, { type: 'module' })
      return new Promise((resolve, reject) => {
        ;(worker.port ?? worker).onmessage = ({ data }) => resolve(data)
        worker.onerror = ({ message }) => reject(new Error(message))
      })
    },
    [
      kind,
      `const result = (async () => { ${APP}\n${body} })().catch((it) => it.code + ': ' + it.message)
      if (self.postMessage) result.then((it) => postMessage(it))
      else onconnect = ({ ports }) => result.then((it) => ports[0].postMessage(it))`,
    ],
  )

const REFUSAL =
  'UNSUPPORTED: a worker cannot join a cluster of tabs: create the node in a page and use postMessage(), or use a room'

for (const kind of ['Worker', 'SharedWorker'])
  it(`a ${kind} is told that it cannot join a cluster of tabs`, async (t) => {
    const page = await open(t)
    const ofNode = "conflux({ ...app, cluster: 'sum', channel: { name: 'broadcast' } })"
    const ofDocument = "await createShared({ conflux, name: 'sum', initial: {} }).ready()"
    for (const body of [ofNode, ofDocument]) assert.equal(await inWorker(page, kind, body), REFUSAL)
  })

it('a worker shares a room with a page, as that error advises', async (t) => {
  const page = await open(t)
  const channel = { name: 'websocket', url: `${site.origin.replace('http', 'ws')}/ws`, room: 'sum' }
  const join = `self.node = conflux({ ...app, channel: ${JSON.stringify(channel)} })`
  await page.evaluate(`(async () => { ${APP}\n${join}; await node.perform('add', [1]) })()`)
  const body = `${join}; await node.perform('add', [2]); return node.getState()`
  assert.equal(await inWorker(page, 'Worker', body), 3)
  assert.equal(await page.evaluate('node.read().then(() => node.getState())'), 3)
})
