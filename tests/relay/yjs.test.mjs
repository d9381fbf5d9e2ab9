// The Yjs provider on a real relay. tests/conformance has what it shares with the other bindings.
import assert from 'node:assert/strict'
import { randomBytes } from 'node:crypto'
import { describe, it } from 'node:test'
import WebSocket from 'ws'
import * as Y from 'yjs'
import { warnings } from '../node/stores.mjs'
import { imported as conflux } from '../node/support.mjs'
import { entry, next, open, sync } from '../node/yjs.mjs'
import { eventually, relay } from './support.mjs'

const { ConfluxProvider, fromDoc, toDoc, yjsOptions } = entry

/** Starts a relay. Its `join` opens a provider, whose `traffic` counts its sockets and bytes. */
const start = async (t, args = ['--memory']) => {
  const providers = []
  // Before the relay stops, or each would wait for it.
  t.after(() => Promise.all(providers.map((provider) => provider.destroy())))
  const server = await relay(t, args)
  const join = (options, doc) => {
    const traffic = { sockets: 0, sent: 0, received: 0 }
    class Counting extends WebSocket {
      constructor(address) {
        super(address)
        traffic.sockets++
        this.on('message', (data) => (traffic.received += data.byteLength))
      }
      send(data) {
        traffic.sent += data.length
        super.send(data)
      }
    }
    const channel = { name: 'websocket', url: server.url, room: 'doc', WebSocket: Counting }
    providers.push(open(t, { channel, ...options }, doc))
    return Object.assign(providers.at(-1), { traffic })
  }
  const guests = (count) => eventually(async () => (await server.metric('guests')) === count)
  return Object.assign(server, { join, guests })
}
const synced = (provider) => next(provider, 'synced').then(() => provider)
const filled = (text) => {
  const doc = new Y.Doc()
  doc.getText().insert(0, text)
  return doc
}

describe("y-websocket's contract", { concurrency: 3 }, () => {
  it('connects and disconnects, with its events, and sends what was typed meanwhile', async (t) => {
    const server = await start(t)
    const [bob, ann, events] = [await synced(server.join()), server.join({ connect: false }), []]
    for (const event of ['status', 'sync', 'synced', 'connection-close'])
      ann.on(event, (value) => events.push(`${event} ${value?.status ?? value}`))
    const flags = () => [ann.shouldConnect, ann.wsconnecting, ann.wsconnected, ann.synced]
    const carets = () => [bob, ann].map(({ awareness }) => awareness.getStates().size).join()
    for (const { awareness } of [ann, bob]) awareness.setLocalStateField('caret', 0)
    bob.text.insert(0, 'a')
    await sync(bob)
    assert.deepEqual([ann.traffic.sockets, flags()], [0, [false, false, false, false]])

    ann.connect()
    assert.deepEqual(flags(), [true, true, false, false])
    await ann.doc.whenSynced
    assert.deepEqual([`${ann.text}`, flags()], ['a', [true, false, true, true]])
    await eventually(() => carets() === '2,2')

    ann.text.insert(1, 'b')
    ann.disconnect()
    await server.guests(1)
    await eventually(() => carets() === '1,1')
    ann.text.insert(2, 'c')
    bob.text.insert(0, '>')
    await sync(bob)
    assert.deepEqual([`${ann.text}`, `${bob.text}`, ann.node.status().pending], ['abc', '>ab', 1])
    assert.deepEqual([flags(), ann.doc.isSynced], [[false, false, false, false], false])

    ann.connect()
    await sync(await synced(ann), bob)
    assert.deepEqual([`${ann.text}`, `${bob.text}`, ann.traffic.sockets], ['>abc', '>abc', 2])
    const connecting = ['status connecting', 'status connected', 'sync true', 'synced true']
    const leaving = ['sync false', 'connection-close null', 'status disconnected']
    assert.deepEqual(events, [...connecting, ...leaving, ...connecting])
  })

  it('sends the last keys before each of two quick disconnects', async (t) => {
    const server = await start(t)
    const [bob, ann] = [await synced(server.join()), await synced(server.join())]
    ann.text.insert(0, 'a')
    ann.disconnect()
    ann.connect()
    // In parts, so that it is still under way when the first key is confirmed.
    ann.text.insert(1, randomBytes(200_000).toString('hex'))
    ann.disconnect()
    await server.guests(1)
    assert.equal(ann.node.status().pending, 0)
    await sync(bob)
    assert.equal(bob.text.length, 400_001)
  })

  it('sends the work of a disconnected provider when it is destroyed', async (t) => {
    const server = await start(t)
    const ann = server.join({ connect: false })
    ann.text.insert(0, 'typed')
    await ann.destroy()
    await server.guests(0)
    assert.equal(`${(await synced(server.join())).text}`, 'typed')
  })

  it("emits the node's errors as `connection-error`", async (t) => {
    const server = await start(t, [])
    const ann = await synced(server.join())
    const error = next(ann, 'connection-error')
    await server.command('room', 'delete', '--permanent', 'doc')
    assert.equal((await error).code, 'ROOM_DELETED')
  })

  it('shows the caret of a new provider on the same node and document', async (t) => {
    const server = await start(t)
    const channel = { name: 'websocket', url: server.url, room: 'doc', WebSocket }
    const [bob, node, doc] = [server.join(), conflux(yjsOptions({ channel })), new Y.Doc()]
    t.after(() => (doc.destroy(), node.close()))
    const sees = (caret) =>
      eventually(() => bob.awareness.getStates().get(doc.clientID)?.caret === caret)
    const first = new ConfluxProvider(node, doc)
    for (let caret = 1; caret <= 50; caret++) first.awareness.setLocalStateField('caret', caret)
    await sees(50)
    first.destroy()
    new ConfluxProvider(node, doc).awareness.setLocalStateField('caret', 1)
    await sees(1)
  })
})

describe('content from elsewhere', { concurrency: 3 }, () => {
  it('is not uploaded if the room has it, whenever it is loaded', async (t) => {
    const server = await start(t)
    const cache = Y.encodeStateAsUpdate(filled(randomBytes(100_000).toString('hex')))
    const load = (doc) => (Y.applyUpdate(doc, cache, 'cache'), doc)
    // The judge also uploads snapshots.
    await synced(server.join())
    await server.join({}, load(new Y.Doc())).destroy()
    const [before, during, after] = [
      server.join({}, load(new Y.Doc())),
      server.join(),
      server.join(),
    ]
    load(during.doc)
    const brief = server.join({}, load(new Y.Doc()))
    await Promise.all([brief.destroy(), ...[before, during, after].map(synced)])
    load(after.doc)
    await sync(before, during, after)
    for (const { traffic } of [before, during, after, brief]) assert.ok(traffic.sent < 5_000)
    assert.deepEqual([after.node.getState().count, after.text.length], [1, 200_000])
  })

  it('is pending with the first edit, or soon without a connection', async (t) => {
    const server = await start(t)
    const [ann, bob] = ['ann', 'bob'].map((text) => server.join({ connect: false }, filled(text)))
    const pending = ({ node }) => toDoc(node.getProvisionalState()).getText().toString()
    ann.text.insert(3, ' types')
    assert.equal(pending(ann), 'ann types')
    await eventually(() => pending(bob) === 'bob')
  })
})

describe('initial content', { concurrency: 3 }, () => {
  const initialContent = (doc) => doc.getText().insert(0, 'template')

  it("reaches the judge's document only once it is stored", async (t) => {
    const ann = (await start(t)).join({ initialContent })
    const stored = []
    ann.doc.on('update', () => stored.push(`${toDoc(ann.node.getState()).getText()}`))
    await synced(ann)
    assert.deepEqual(stored, ['template'])
  })

  it('is there at `synced`, also if the editor remounts while it is sent', async (t) => {
    const server = await start(t)
    await synced(server.join())
    const ann = server.join({
      initialContent(doc) {
        initialContent(doc)
        queueMicrotask(() => (ann.disconnect(), ann.connect()))
      },
    })
    const shown = await new Promise((resolve) => ann.once('synced', () => resolve(`${ann.text}`)))
    assert.deepEqual([shown, ann.node.getState().count], ['template', 1])
  })

  it('is inserted beside what was typed before the connection', async (t) => {
    const ann = (await start(t)).join({ initialContent, connect: false })
    ann.doc.getText('notes').insert(0, 'early')
    ann.connect()
    await synced(ann)
    assert.deepEqual([`${ann.text}`, `${ann.doc.getText('notes')}`], ['template', 'early'])
  })

  it('is inserted once, also if it is large and differs', async (t) => {
    const server = await start(t)
    const initialContent = (doc) => doc.getText().insert(0, randomBytes(100_000).toString('hex'))
    const pages = Array.from({ length: 5 }, () => server.join({ initialContent }))
    const lengths = await Promise.all(pages.map((it) => synced(it).then(() => it.text.length)))
    await sync(...pages)
    assert.deepEqual([lengths, pages[0].node.getState().uploads], [Array(5).fill(200_000), {}])
    assert.equal(new Set(pages.map(({ text }) => `${text}`)).size, 1)
  })
})

describe('a room that goes back', { concurrency: 3 }, () => {
  const backUp = async (t) => {
    const server = await start(t, [])
    const ann = await synced(server.join())
    ann.node.on('error', () => {})
    ann.text.insert(0, 'good')
    await sync(ann)
    await server.command('room', 'export', 'doc', 'doc.room')
    return { server, ann }
  }

  /** Ann has replaced the text, and then the room is restored. */
  const vandalize = async (t, meanwhile = sync) => {
    const { server, ann } = await backUp(t)
    ann.text.delete(0, 4)
    await meanwhile(ann)
    await server.command('room', 'import', '--replace', 'doc.room')
    return { server, ann, stored: async () => `${(await synced(server.join())).text}` }
  }

  it('stops the provider, which resends only with `force`', async (t) => {
    const { ann, stored } = await vandalize(t)
    assert.equal((await next(ann, 'rejected')).code, 'ROOM_ROLLED_BACK')
    ann.text.insert(0, 'mine')
    assert.throws(() => ann.retry(), { code: 'ROOM_ROLLED_BACK' })
    await sync(ann)
    assert.deepEqual([await stored(), ann.error.code], ['good', 'ROOM_ROLLED_BACK'])
    ann.retry({ force: true })
    await sync(ann)
    assert.deepEqual([await stored(), ann.error], ['mine', null])
  })

  it('is not undone by a later provider of the same document', async (t) => {
    const { server, ann, stored } = await vandalize(t, (ann) => ann.destroy())
    const again = server.join({}, ann.doc)
    again.text.insert(0, '!')
    assert.equal((await next(again, 'rejected')).code, 'ROOM_ROLLED_BACK')
    await sync(again)
    assert.match(await stored(), /good/)
  })

  it('is noticed by a provider that was disconnected, whose `retry()` then throws too', async (t) => {
    const { ann } = await vandalize(t, (ann) => (ann.disconnect(), ann.node.settled()))
    ann.connect()
    assert.equal((await next(ann, 'rejected')).code, 'ROOM_ROLLED_BACK')
    ann.disconnect()
    assert.throws(() => ann.retry(), { code: 'ROOM_ROLLED_BACK' })
  })

  it('changes nothing if the document has lost nothing', async (t) => {
    const { server, ann } = await backUp(t)
    const again = next(ann, 'synced')
    await server.command('room', 'import', '--replace', 'doc.room')
    await again
    ann.text.insert(4, '!')
    await sync(ann)
    assert.deepEqual([`${(await synced(server.join())).text}`, ann.error], ['good!', null])
  })

  it("is noticed when the app's own method resets the field", async (t) => {
    const { methods, reduce } = yjsOptions()
    const node = conflux({
      channel: { name: 'memory', room: t.name },
      methods: { ...methods, reset: (stored) => ({ stored }) },
      reduce: (stored, action) => action?.stored ?? reduce(stored, action),
    })
    const ann = new ConfluxProvider(node, new Y.Doc())
    t.after(() => (ann.destroy(), node.close()))
    ann.doc.getText().insert(0, 'draft')
    await sync(ann)
    const error = next(ann, 'rejected')
    await node.perform('reset', [fromDoc(filled('template'))])
    assert.equal((await error).code, 'ROOM_ROLLED_BACK')
  })
})

it('a new reader downloads at most three times the document, once a snapshot has followed', async (t) => {
  warnings(t)
  const server = await start(t, [])
  const ann = await synced(server.join({ maxActionBytes: 100_000 }))
  const [images, image] = [ann.doc.getMap('images'), (size) => randomBytes(size).toString('base64')]
  const isCheap = async () => {
    const reader = await synced(server.join())
    await reader.destroy()
    return reader.traffic.received <= 3 * Y.encodeStateAsUpdate(reader.doc).length + 64_000
  }
  images.set('kept', image(200_000))
  for (let i = 0; i < 5; i++) images.set(`${i}`, image(200_000))
  await sync(ann)
  for (const deleted of [[...'01234'], ['kept']]) {
    for (const key of deleted) images.delete(key)
    await sync(ann)
    await eventually(isCheap)
  }
})
