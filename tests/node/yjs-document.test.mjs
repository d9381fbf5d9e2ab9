// The Yjs provider on a document of `createShared`. packaging/rich-text.test.mjs has it in an editor.
import assert from 'node:assert/strict'
import { randomBytes } from 'node:crypto'
import path from 'node:path'
import { it } from 'node:test'
import { pathToFileURL } from 'node:url'
import * as Y from 'yjs'
import { imported as conflux, packageDir } from './support.mjs'
import { entry, next, sync } from './yjs.mjs'

const { createShared } = await import(pathToFileURL(path.join(packageDir, 'shared.js')))
const { ConfluxProvider, prepareUpdate, storeUpdate, toDoc } = entry

const methods = {
  edit(edit) {
    const { body, isLocked } = this.getProvisionalState()
    if (isLocked) return new Error('locked')
    return { body: storeUpdate(body, prepareUpdate(this, body, edit)) }
  },
}

const openBoard = (t, sub, options) => {
  const board = createShared({
    conflux,
    room: t.name,
    channel: { name: 'memory', claims: { sub } },
    initial: { body: '', isLocked: false },
    merge: { 'body.updates': { kind: 'positional' } },
    methods,
    ...options,
  })
  t.after(() => board.close())
  return board
}

const bind = (t, board, options) => {
  const doc = new Y.Doc()
  const field = { select: ({ body }) => body, method: 'edit' }
  const provider = new ConfluxProvider(board, doc, { ...field, ...options })
  t.after(() => doc.destroy())
  return Object.assign(provider, { text: doc.getText() })
}

/** Repetitive text would let an action reuse parts of the old state. */
const noise = (length) => randomBytes(length / 2).toString('hex')

const storedText = (board) => `${toDoc(board.getState().body).getText()}`

it('waits for the engine, and inserts initial content once', async (t) => {
  const initialContent = (doc) => doc.getText().insert(0, 'Notes')
  const [ann, bob] = ['ann', 'bob'].map((sub) => bind(t, openBoard(t, sub), { initialContent }))
  assert.deepEqual([ann.node, ann.synced, ann.wsconnecting], [undefined, false, true])
  const [event] = await Promise.all([next(ann, 'status'), next(ann, 'synced'), next(bob, 'synced')])
  await sync(ann, bob)
  assert.deepEqual([event.status, `${ann.text}`, `${bob.text}`], ['connected', 'Notes', 'Notes'])
})

for (const [how, replace] of Object.entries({
  'a hot reload': (t) => openBoard(t, 'ann', { methods: { ...methods, added() {} } }),
  'closing and opening': (t, board) => board.close().then(() => openBoard(t, 'ann')),
})) {
  it(`follows the new node after ${how}`, async (t) => {
    const bob = bind(t, openBoard(t, 'bob'))
    const board = openBoard(t, 'ann')
    const ann = bind(t, board)
    ann.text.insert(0, 'one')
    await board.settled()
    await sync(ann, bob)
    const { node } = ann
    await Promise.all([next(ann, 'synced'), replace(t, board)])
    assert.notEqual(ann.node, node)
    ann.text.insert(3, ' two')
    bob.text.insert(0, 'zero ')
    await sync(ann, bob)
    assert.deepEqual(
      [`${ann.text}`, `${bob.text}`, ann.error],
      ['zero one two', 'zero one two', null],
    )
  })
}

it('emits a rejection, and retries', async (t) => {
  const errors = []
  const board = openBoard(t, 'ann', { onRejected: (error) => errors.push(error) })
  const ann = bind(t, board)
  await next(ann, 'synced')
  board.set('isLocked', true)
  ann.text.insert(0, 'text')
  assert.equal((await next(ann, 'rejected')).message, 'locked')
  board.set('isLocked', false)
  ann.retry()
  await board.settled()
  assert.deepEqual([storedText(board), errors], ['text', []])
})

it('takes edits beyond the size of an action, and leaves no unfinished compaction', async (t) => {
  const board = openBoard(t, 'ann', { maxActionBytes: 30_000 })
  const ann = bind(t, board)
  await next(ann, 'synced')
  for (let pastes = 0; pastes < 12; pastes++) {
    ann.text.insert(0, noise(8000))
    await sync(ann)
  }
  ann.text.delete(0, 50_000)
  await sync(ann)
  assert.deepEqual([storedText(board).length, board.getState().body.uploads], [46_000, {}])
  assert.ok(JSON.stringify(board.getState()).length < 1.4 * 46_000)
  ann.text.delete(0, 45_000)
  await sync(ann)
  assert.ok(JSON.stringify(board.getState()).length < 3000)
})

it('merges the keystrokes in a document that is larger than an action', async (t) => {
  const board = openBoard(t, 'ann', { maxActionBytes: 30_000 })
  const ann = bind(t, board)
  await next(ann, 'synced')
  for (let pastes = 0; pastes < 8; pastes++) ann.text.insert(0, noise(8000))
  for (let keys = 0; keys < 300; keys++) {
    await ann.node.settled()
    ann.text.insert(keys, 'y')
  }
  await sync(ann)
  assert.ok(board.getState().body.updates.length < 150)
  assert.ok(storedText(board) === `${ann.text}`)
})

it('rejects no keystroke whose compaction nearly fills an action', async (t) => {
  const board = openBoard(t, 'ann', { maxActionBytes: 100_000 })
  const ann = bind(t, board)
  await next(ann, 'synced')
  ann.text.insert(0, noise(71_000))
  for (let keys = 0; keys < 1200; keys++) {
    ann.text.insert(ann.text.length, 'y')
    await ann.node.settled()
  }
  assert.deepEqual([ann.error, storedText(board).length], [null, 72_200])
})

it('accepts a paste in parts that fits into an action only without a compaction', async (t) => {
  const board = openBoard(t, 'ann', { maxActionBytes: 30_000 })
  const ann = bind(t, board)
  await next(ann, 'synced')
  for (const length of [6000, 6000, 12_000]) {
    ann.text.insert(0, noise(length))
    await sync(ann)
  }
  assert.deepEqual([ann.error, storedText(board).length], [null, 24_000])
})

it('leaves nothing in the presence, however many editors have been open', async (t) => {
  const board = openBoard(t, 'ann')
  await board.ready()
  board.presence.update({ name: 'Ann' })
  for (let card = 0; card < 3; card++) await bind(t, board, { args: [card] }).destroy()
  assert.deepEqual(board.presence.all()[0].value, { name: 'Ann' })
})
