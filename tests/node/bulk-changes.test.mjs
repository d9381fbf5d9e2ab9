// A change of many items names their path once, and merges like its single edits.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { concurrently, openDocuments } from './documents.mjs'
import { settle } from './stores.mjs'

const COUNT = 400
const KEY = 'aLongNameForTheItems'
const records = Array.from({ length: COUNT }, (_, i) => ({ id: `r${i}`, x: 0, y: 0, at: { z: 0 } }))
const byId = Object.fromEntries(records.map((it) => [it.id, it]))
const methods = {
  shift() {
    return { [KEY]: this.getState()[KEY].map((it) => ({ ...it, x: 7 })) }
  },
}

const open = async (t, data) => {
  const pages = await openDocuments(t, { methods })
  const { judge, ann, bob } = pages
  judge.set(data)
  await settle(judge, ann, bob)
  const committed = []
  bob.node.on('commit', ({ action }) => action && committed.push(JSON.stringify(action)))
  return { ...pages, committed }
}

const each = (write) => (page) =>
  page.update((draft) => Object.values(draft[KEY]).forEach((it, i) => write(it, i)))

for (const [name, data, edit, bytesPerItem] of [
  ['a field in a list', records, each((it) => (it.done = true)), 10],
  ['two fields', records, each((it, i) => Object.assign(it, { x: i + 1, y: -i - 1 })), 36],
  ['a nested field', records, each((it, i) => (it.at.z = i + 1)), 14],
  ['a field in an object by id', byId, each((it) => (it.x = 1)), 8],
  ['deleted fields', byId, each((it) => delete it.at), 8],
  ['new keys', { a: 1 }, (page) => page.set(KEY, { a: 1, ...byId }), 52],
  ['a method', records, (page) => page.perform('shift'), 10],
])
  it(`${name}: the change and its undo are short`, async (t) => {
    const { judge, ann, bob, committed, open: openLate } = await open(t, { [KEY]: data })
    for (const page of [ann, judge]) {
      await edit(page)
      const expected = page.get()
      await settle(page, ann, bob)
      assert.deepEqual([bob.get(), (await openLate()).get()], [expected, expected])
      assert.ok(committed.at(-1).length < COUNT * bytesPerItem, committed.at(-1).slice(0, 300))

      if (name === 'a method') return
      await page.undo()
      await settle(page, judge, ann, bob)
      assert.deepEqual([bob.get(), page.rejected], [{ [KEY]: data }, []])
      assert.equal(committed.at(-1).split(KEY).length, 2, 'the undo names the path once')
    }
  })

it('each edit of a run merges, and is reported or undone, on its own', async (t) => {
  const { ann, bob } = await open(t, { [KEY]: records })
  await concurrently(bob, ann, () => {
    each((it) => (it.tags = ['new']))(ann)
    bob.set(KEY, (list) => [{ id: 'first' }, ...list.filter(({ id }) => id !== 'r5')])
  })
  assert.deepEqual(ann.rejected, [
    ['SYNC_CONFLICT', [{ path: [KEY, 'r5', 'tags'], value: ['new'] }]],
  ])
  assert.equal(bob.get()[KEY].filter(({ tags }) => tags).length, COUNT - 1)

  each((it) => (it.x = 1))(ann)
  await settle(ann, bob)
  bob.update((draft) => void (draft[KEY][7].x = 2))
  await settle(bob, ann)
  await ann.undo()
  await settle(ann, bob)
  const changed = bob.get()[KEY].filter(({ x }) => x)
  assert.deepEqual(changed, [{ ...records[7], x: 2, tags: ['new'] }])
})

it('the judge checks each edit of a run, and refuses one that stands for too much', async (t) => {
  const { ann, bob } = await openDocuments(t, { local: ['list.*.isOpen'] })
  ann.set('list', [{ id: 'a' }, { id: 'b' }])
  await settle(ann, bob)
  const run = { op: 'sets', count: 2, path: ['doc', 'list'], value: [1] }
  const items = [['a'], ['b']]
  for (const [changes, problem] of [
    [{ steps: [items, ['x', 'isOpen']] }, /is local/],
    [{ steps: [items, ['x', '__proto__']] }, /malformed/],
    [{ steps: [items, [7]] }, /malformed/],
    [{ steps: [items, ['x']], value: [1, 2, 3] }, /malformed/],
    [{ steps: [items, ['x']], value: 1 }, /malformed/],
    [{ steps: [null] }, /malformed/],
    [{ steps: [['x']], count: 0.5 }, /malformed/],
    [{ steps: [['x']], path: [] }, /not in `sync`/],
    [{ steps: [[['a']], ['x']], count: 1e9 }, /too many items/],
    [{ steps: [[['a']], ['x']], count: 1e4, value: ['x'.repeat(1e4)] }, /too many items/],
  ]) {
    const change = { type: '@@conflux/change', label: 'set', edits: [{ ...run, ...changes }] }
    await assert.rejects(ann.node.perform('dispatch', [change]), problem)
  }
  await settle(ann, bob)
  assert.deepEqual(bob.get(), { list: [{ id: 'a' }, { id: 'b' }] })
})
