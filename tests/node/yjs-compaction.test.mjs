// What a Yjs document costs in the state: large documents, deletions and `gc: false`.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import * as Y from 'yjs'
import { Random } from '../package-sim/random.mjs'
import { warnings } from './stores.mjs'
import { entry, next, open, sync } from './yjs.mjs'

const SMALL = { maxActionBytes: 20_000 }
const image = (random, length) =>
  Array.from({ length }, () => random.below(36).toString(36)).join('')
const storedSize = ({ node }) => JSON.stringify(node.getState()).length
/** A copy drops what the page's undo history keeps. */
const sizeOf = ({ node }) => Y.encodeStateAsUpdate(entry.toDoc(node.getState())).length

for (let seed = 1; seed <= Number(process.env.CONFLUX_SEEDS ?? 3); seed++) {
  it(`seed ${seed}: stays within three times the document, whoever pastes, types and deletes`, async (t) => {
    warnings(t)
    const [random, updates] = [new Random(seed), []]
    const join = () => {
      const provider = open(t, SMALL)
      provider.doc.on('update', (update, origin) => origin !== provider && updates.push(update))
      provider.on('rejected', assert.ifError)
      return provider
    }
    const [pages, observer] = [[join(), join(), join()], open(t, SMALL)]
    let parts = 0
    observer.node.on('commit', ({ action }) => action?.part?.id.startsWith('compact') && parts++)
    pages[0].doc.getMap('images').set('kept', image(random, 30_000))
    for (let step = 0; step < 120; step++) {
      const at = random.below(3)
      const { doc, text, node } = pages[at]
      const [images, key] = [doc.getMap('images'), random.pick([...'abcd'])]
      if (random.chance(1, 3)) images.set(key, image(random, random.between(1000, 60_000)))
      else if (random.chance(1, 2)) images.delete(key)
      else for (const letter of 'typing') text.insert(random.between(0, text.length), letter)
      // A page may leave in the middle of a compaction, and it may be the judge.
      if (random.chance(1, 8)) {
        await node.settled()
        await pages[at].destroy()
        pages[at] = join()
      } else if (random.chance(1, 2)) {
        await sync(...pages)
        text.insert(0, '.')
        await sync(...pages, observer)
        assert.ok(storedSize(observer) < 3 * sizeOf(observer), `step ${step}`)
      }
    }
    await sync(...pages, observer)
    const merged = new Y.Doc()
    Y.applyUpdate(merged, Y.mergeUpdates(updates))
    const content = (doc) => [doc.getText().toString(), doc.getMap('images').toJSON()]
    for (const doc of [...pages.map(({ doc }) => doc), entry.toDoc(observer.node.getState())])
      assert.deepEqual(content(doc), content(merged))
    assert.ok(parts > 10, `${parts} parts`)
  })
}

it('loads the whole document, in whatever order a compaction has left its updates', () => {
  for (let seed = 1; seed <= 300; seed++) {
    const [random, doc, groups] = [new Random(seed), new Y.Doc(), [[], [], [], []]]
    doc.on('update', (update) => random.pick(groups).push(update))
    for (const letter of 'abcdefghijklmnop') {
      doc.clientID = random.between(1, 5)
      doc.getText().insert(random.between(0, doc.getText().length), letter)
    }
    const updates = groups.map((group) => Y.mergeUpdates(group).toBase64())
    const loaded = entry.toDoc({ updates, count: updates.length, tail: 0, uploads: {} })
    assert.equal(loaded.getText().toString(), doc.getText().toString(), `seed ${seed}`)
  }
})

it('drops a large deletion without a further edit, also if its author leaves at once', async (t) => {
  const [bob, ann] = [open(t), open(t)]
  ann.text.insert(0, `kept${'secret'.repeat(50_000)}`)
  await sync(ann)
  ann.text.delete(4, 300_000)
  await ann.destroy()
  await sync(bob)
  assert.ok(storedSize(bob) < 300, `${storedSize(bob)} bytes`)
})

it('compacts again what was deleted during a compaction', async (t) => {
  warnings(t)
  const ann = open(t, SMALL)
  const images = ann.doc.getMap('images')
  for (const key of 'abcd') images.set(key, 'x'.repeat(50_000))
  await sync(ann)
  for (const key of 'abc') images.delete(key)
  await sync(ann)
  assert.ok(storedSize(ann) < 1.5 * sizeOf(ann), `${storedSize(ann)} bytes`)
})

it('drops a tenth of a large document while two users type, and then stops asking', async (t) => {
  warnings(t)
  const [ann, bob] = [open(t, SMALL), open(t, SMALL)]
  const random = new Random(1)
  for (let i = 0; i < 30; i++) ann.text.insert(0, image(random, 6000))
  await sync(ann, bob)
  const [before, fields] = [storedSize(ann), new Set()]
  let requests = 0
  ann.node.on('commit', ({ action }) => {
    for (const field of Object.keys(action ?? {})) fields.add(field)
    if (action?.part) requests++
  })
  const type = async (keys) => {
    for (let key = 0; key < keys; key++) {
      for (const { text } of [ann, bob]) text.insert(0, 'x')
      await ann.node.read()
    }
  }
  ann.text.delete(50_000, 18_000)
  await type(20)
  await sync(ann, bob)
  assert.ok(storedSize(bob) < 0.92 * before, `${storedSize(bob)} of ${before} bytes`)
  requests = 0
  await type(5)
  await sync(ann, bob)
  assert.deepEqual([requests, bob.text.length], [0, 162_050])
  assert.ok(`${entry.toDoc(bob.node.getState()).getText()}` === `${ann.text}`)
  // The reducers of earlier releases know no others.
  assert.deepEqual([...fields].sort(), ['clocks', 'compact', 'part', 'update'])
})

it('drops the entry of a map that a concurrent write has replaced', async (t) => {
  warnings(t)
  const [ann, bob] = [open(t, SMALL), open(t, SMALL)]
  await sync(ann, bob)
  for (const { doc } of [ann, bob]) doc.getMap('images').set('cover', 'x'.repeat(100_000))
  await sync(ann, bob)
  ann.text.insert(0, '.')
  await sync(ann, bob)
  assert.ok(storedSize(ann) < 1.5 * sizeOf(ann), `${storedSize(ann)} bytes`)
  assert.equal(entry.toDoc(ann.node.getState()).getMap('images').get('cover').length, 100_000)
})

it('does not send a large document again that has nothing to drop', async (t) => {
  warnings(t)
  const ann = open(t, SMALL)
  let bytes = 0
  ann.node.on('commit', ({ action }) => (bytes += JSON.stringify(action ?? '').length))
  for (let i = 0; i < 10; i++) {
    ann.doc.getMap('images').set(`${i}`, 'x'.repeat(50_000))
    ann.text.insert(0, 'typing')
    await sync(ann)
  }
  assert.ok(bytes < 1.1 * storedSize(ann), `${bytes} bytes`)
})

it('keeps the old versions of a document with `gc: false`, also if the judge has `gc: true`', async (t) => {
  const judge = open(t)
  await sync(judge)
  const ann = open(t, {}, new Y.Doc({ gc: false }))
  const draft = `The first ${'long '.repeat(10_000)}draft.`
  ann.text.insert(0, draft)
  const version = Y.snapshot(ann.doc)
  ann.text.delete(0, draft.length - 6)
  await sync(ann, judge)
  for (let key = 0; key < 1500; key++) {
    judge.text.insert(0, 'x')
    await judge.node.settled()
  }
  const reader = open(t, {}, new Y.Doc({ gc: false }))
  await sync(reader)
  assert.ok(reader.node.getState().updates.length < 1000, 'it was compacted')
  for (const doc of [reader.doc, entry.toDoc(reader.node.getState())])
    assert.equal(Y.createDocFromSnapshot(doc, version).getText().toString(), draft)
})

it('removes the parts of a rejected update from the state', async (t) => {
  warnings(t)
  const { edit } = entry.yjsOptions().methods
  let isLocked = true
  const methods = {
    edit(part) {
      return isLocked && part.index === 2 ? new Error('not now') : edit.call(this, part)
    },
  }
  const ann = open(t, { ...SMALL, methods })
  ann.text.insert(0, 'x'.repeat(50_000))
  await next(ann, 'rejected')
  await sync(ann)
  assert.deepEqual(ann.node.getState().uploads, {})
  isLocked = false
  ann.retry()
  await sync(ann)
  const stored = ann.node.getState()
  assert.deepEqual([stored.uploads, entry.toDoc(stored).getText().length], [{}, 50_000])
})
