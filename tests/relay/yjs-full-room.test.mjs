// A Yjs document that is much larger than an action, in a room at its `maxStateBytes`.
import assert from 'node:assert/strict'
import { randomBytes } from 'node:crypto'
import path from 'node:path'
import { describe, it } from 'node:test'
import WebSocket from 'ws'
import * as Y from 'yjs'
import { createShared } from '../node/documents.mjs'
import { warnings } from '../node/stores.mjs'
import { imported as conflux } from '../node/support.mjs'
import { entry, next, open, sync } from '../node/yjs.mjs'
import { listening } from './app-server.mjs'
import { folderWith } from './support.mjs'

const { ConfluxProvider, fromDoc, prepareUpdate, storeUpdate, toDoc, yjsOptions } = entry

const LIMIT = 400_000
const limits = { maxActionBytes: 40_000, maxStateBytes: LIMIT }
const noise = (length) => randomBytes(length / 2).toString('hex')

const board = {
  initial: { body: '' },
  merge: { 'body.updates': { kind: 'positional' } },
  methods: {
    edit(edit) {
      const { body } = this.getProvisionalState()
      return { body: storeUpdate(body, prepareUpdate(this, body, edit)) }
    },
  },
}

/** Each kind has the options of its server, and opens a provider whose `log()` is the stored one. */
const KINDS = {
  'a reducer': {
    server: yjsOptions(),
    open(t, channel) {
      const provider = open(t, { ...limits, channel })
      return Object.assign(provider, { log: () => provider.node.getState() })
    },
  },
  '`createShared`': {
    server: { methods: undefined, reduce: undefined, shared: board },
    open(t, { room, ...channel }) {
      const [page, doc] = [
        createShared({ ...board, ...limits, conflux, room, channel }),
        new Y.Doc(),
      ]
      const provider = new ConfluxProvider(page, doc, { select: (it) => it.body, method: 'edit' })
      t.after(() => provider.destroy().then(page.close))
      return Object.assign(provider, { text: doc.getText(), log: () => page.getState().body })
    },
  },
}

/** Returns a function that opens a page. */
const start = async (t, kind, judge, options) => {
  warnings(t)
  // Pages close before their server.
  const closers = []
  t.after(() => Promise.all(closers.map((close) => close())))
  const server =
    judge === 'a server' && (await listening(t, { ...kind.server, ...limits, ...options }))
  const room = noise(8)
  return async () => {
    const sub = noise(8)
    const channel = server
      ? { room, url: `${server.site}/conflux`, headers: { cookie: sub }, WebSocket }
      : { room, name: 'memory', claims: { sub } }
    const page = kind.open({ after: (close) => closers.push(close) }, channel)
    page.on('rejected', () => {})
    await next(page, 'synced')
    return page
  }
}

const sizeOf = (page) => JSON.stringify(page.log()).length

/** Appends texts of a length until one is rejected. */
const fill = async (page, length = 6000) => {
  while (!page.error) {
    assert.ok(page.text.length < 2 * LIMIT, 'the room has a limit')
    page.text.insert(page.text.length, noise(length))
    await page.node.settled()
  }
  await sync(page)
  assert.match(`${page.error.code} ${page.error.message}`, /^TOO_LARGE .*full/)
}

const assertSaved = async (...pages) => {
  await sync(...pages)
  const stored = `${toDoc(pages[0].log()).getText()}`
  for (const page of pages) assert.ok(`${page.text}` === stored && !page.error, page.error)
  assert.deepEqual(pages[0].log().uploads, {})
}

for (const [name, kind] of Object.entries(KINDS))
  for (const judge of ['a server', 'a page'])
    describe(`with ${name}, judged by ${judge}`, () => {
      it('shrinks after a deletion by the page whose paste was rejected', async (t) => {
        const join = await start(t, kind, judge)
        const [bob, ann] = [await join(), await join()]
        await fill(ann)
        ann.text.delete(1000, Math.floor(ann.text.length / 3))
        ann.retry()
        // Before the compaction has freed anything.
        ann.text.insert(0, noise(8000))
        await assertSaved(ann, bob)
        assert.ok(sizeOf(bob) < 0.75 * LIMIT, `${sizeOf(bob)} bytes`)
        bob.text.insert(0, noise(20_000))
        await assertSaved(ann, bob, await join())
      })

      it('takes an undo, and shrinks when a new page replaces a tenth by a word', async (t) => {
        const join = await start(t, kind, judge)
        const ann = await join()
        // The shorter pastes leave no space for a deletion.
        for (const length of [6000, 200, 2]) {
          await fill(ann, length)
          ann.text.delete(ann.text.length - length, length)
          ann.retry()
          await assertSaved(ann)
        }
        const bob = await join()
        bob.doc.transact(() => {
          bob.text.delete(100_000, Math.floor(bob.text.length / 10))
          bob.text.insert(100_000, 'word', { bold: true })
        })
        await assertSaved(bob)
        assert.ok(sizeOf(bob) < 0.92 * LIMIT, `${sizeOf(bob)} bytes`)
        bob.text.insert(0, noise(16_000))
        await assertSaved(bob)
      })

      it('keeps no parts of a rejected paste', async (t) => {
        const join = await start(t, kind, judge)
        const [ann, bob] = [await join(), await join()]
        ann.text.insert(0, noise(LIMIT))
        assert.equal((await next(ann, 'rejected')).code, 'TOO_LARGE')
        await sync(ann)
        bob.text.insert(0, noise(20_000))
        await assertSaved(bob)
      })
    })

describe('a seeded room', () => {
  const seeded = (length, uploads = {}) => {
    const doc = new Y.Doc()
    doc.getText().insert(0, noise(length))
    return { seed: () => ({ updates: [fromDoc(doc)], count: 1, tail: 0, uploads }) }
  }

  it('shrinks although its whole content is one update', async (t) => {
    const ann = await (await start(t, KINDS['a reducer'], 'a server', seeded(299_000)))()
    ann.text.delete(0, 30_000)
    await assertSaved(ann)
    assert.ok(sizeOf(ann) < 0.91 * LIMIT, `${sizeOf(ann)} bytes`)
  })

  it('takes a deletion that inserts its text again, as when two paragraphs are joined', async (t) => {
    const ann = await (await start(t, KINDS['a reducer'], 'a server', seeded(299_000)))()
    const moved = `${ann.text}`.slice(-2000)
    ann.doc.transact(() => {
      ann.text.delete(297_000, 2000)
      ann.text.insert(0, moved, { bold: true })
    })
    assert.equal((await next(ann, 'rejected')).code, 'TOO_LARGE')
    ann.retry()
    await assertSaved(ann)
  })

  it('drops the upload of a page that has left, once the room is full', async (t) => {
    const uploads = { '0a': { time: Date.now() - 3_600_000, parts: [noise(LIMIT - 10_000)] } }
    const ann = await (await start(t, KINDS['a reducer'], 'a server', seeded(2, uploads)))()
    await fill(ann)
    ann.retry()
    await assertSaved(ann)
  })

  it("keeps another page's running upload, although this page's clock is ahead", async (t) => {
    const uploads = { '0a': { time: Date.now(), parts: [noise(LIMIT - 10_000)] } }
    const ann = await (await start(t, KINDS['a reducer'], 'a server', seeded(2, uploads)))()
    const { now } = Date
    t.mock.method(Date, 'now', () => now() + 120_000)
    await fill(ann)
    assert.deepEqual(Object.keys(ann.log().uploads), ['0a'])
  })
})

it('shrinks from far above a limit that has been lowered', async (t) => {
  warnings(t)
  const [kind, data] = [KINDS['a reducer'], path.join(folderWith(), 'data')]
  const visit = async (maxStateBytes, edit) => {
    const server = await listening(t, { ...kind.server, ...limits, maxStateBytes, data })
    const url = `${server.site}/conflux`
    const page = kind.open(t, { room: 'r', url, headers: { cookie: 'ann' }, WebSocket })
    await next(page, 'synced')
    await edit(page)
    await page.destroy()
    await server.close()
  }
  await visit(LIMIT, async (page) => {
    page.text.insert(0, 'kept')
    // The first saved state is small.
    await assertSaved(page)
  })
  await visit(LIMIT, async (page) => {
    page.text.insert(4, noise(250_000))
    await assertSaved(page)
  })
  await visit(50_000, async (page) => {
    page.text.delete(4, 240_000)
    await assertSaved(page)
    assert.ok(sizeOf(page) < 20_000, `${sizeOf(page)} bytes`)
  })
})
