// Undo of pending performs, and how performs are merged into steps.
import assert from 'node:assert/strict'
import path from 'node:path'
import { it } from 'node:test'
import { pathToFileURL } from 'node:url'
import { imported as conflux, packageDir } from './support.mjs'

const { createUndo } = await import(pathToFileURL(path.join(packageDir, 'undo.js')).href)

/** A list whose ids come from a counter, so a predicted id can be wrong. */
const app = {
  optimistic: true,
  methods: {
    add(text) {
      if (text === 'forbidden' && !this.optimistic) return new Error('not allowed')
      return { type: 'SET', id: this.getProvisionalState().length, text }
    },
    set: (id, text) => ({ type: 'SET', id, text }),
  },
  reduce: (list = [], action) =>
    action ? Object.assign([...list], { [action.id]: action.text }) : list,
}
const invert = ({ id }, before) => ['set', [id, before[id] ?? null]]

const open = async (t, options, nodeOptions) => {
  const [judge, node] = ['judge', 'write'].map((role) =>
    conflux({ ...app, ...nodeOptions, channel: { name: 'memory', room: t.name, role } }),
  )
  t.after(() => Promise.all([judge.close(), node.close()]))
  await Promise.all([judge.perform('add', ['first']), node.ready])
  await node.read()
  const judged = []
  judge.on('commit', ({ action }) => judged.push(action.text))
  const reconnect = async () => {
    node.simulate({ isolated: false })
    await node.settled()
    await judge.read()
    return judge.getState()
  }
  return { judge, node, judged, reconnect, undo: createUndo(node, { invert, ...options }) }
}

it('undoes and redoes offline before the call returns, and every step is judged', async (t) => {
  const { node, undo, judged, reconnect } = await open(t)
  node.simulate({ isolated: true })
  for (const text of ['a', 'b']) undo.perform('set', [0, text])
  const shown = ['undo', 'undo', 'redo'].map((step) => [
    undo[step](),
    node.getProvisionalState()[0],
  ])
  assert.deepEqual(
    shown.map(([, text]) => text),
    ['a', 'first', 'a'],
  )
  assert.deepEqual(undo.status(), { canUndo: true, canRedo: true })
  node.perform('add', ['later'])
  await Promise.all([reconnect(), ...shown.map(([step]) => step)])
  assert.deepEqual(judged, ['a', 'b', 'a', 'first', 'a', 'later'])
})

it('sends the inverse of the real action, and not of the predicted one', async (t) => {
  const { judge, node, undo, reconnect } = await open(t)
  node.simulate({ isolated: true })
  undo.perform('add', ['mine'])
  undo.undo()
  await judge.perform('add', ['theirs'])
  assert.deepEqual(await reconnect(), ['first', 'theirs', null])
  assert.deepEqual(node.getProvisionalState(), ['first', 'theirs', null])
})

it('drops the undo and redo of a rejected perform', async (t) => {
  const { node, undo, judged, reconnect } = await open(t)
  node.simulate({ isolated: true })
  const rejected = assert.rejects(undo.perform('add', ['forbidden']), /not allowed/)
  const steps = [undo.undo(), undo.redo(), undo.undo(), node.perform('set', [0, 'later'])]
  await Promise.all([reconnect(), rejected, ...steps])
  assert.deepEqual(
    [judged, undo.status(), node.status().pending],
    [['later'], { canUndo: false, canRedo: false }, 0],
  )
})

it('without a prediction, waits for the perform and keeps the order', async (t) => {
  const { undo, judged, reconnect } = await open(t, {}, { optimistic: false })
  for (const text of ['a', 'b']) undo.perform('set', [0, text])
  await Promise.all([undo.undo(), undo.undo(), undo.redo()])
  await reconnect()
  assert.deepEqual(judged, ['a', 'b', 'a', 'first', 'a'])
})

it('a group continues after an undo', async (t) => {
  const { node, undo } = await open(t)
  const set = (...texts) => Promise.all(texts.map((text) => undo.perform('set', [0, text])))
  const end = undo.group()
  for (let i = 0; i < 2; i++) {
    await set('x', 'xy', 'xyz')
    await undo.undo()
    assert.deepEqual(node.getState(), ['first'])
  }
  end()
  await set('x', 'xy')
  await undo.undo()
  assert.deepEqual(node.getState(), ['x'])
})

it('a step ends after a pause or another kind of perform, also when its performs are coalesced', async (t) => {
  const { node, undo, reconnect } = await open(t, { pause: 1000 })
  let now = 0
  t.mock.method(performance, 'now', () => now)
  const shown = []
  node.simulate({ isolated: true })
  for (const [delay, id, text] of [
    [0, 0, 'a'],
    [900, 0, 'ab'],
    [900, 0, 'abc'],
    [1000, 0, 'abc d'],
    [10, 0, 'abc de'],
    [10, 1, 'other'],
  ]) {
    now += delay
    undo.perform('set', [id, text], { latest: id })
  }
  t.mock.restoreAll()
  assert.equal(node.status().pending, 3)
  while (undo.status().canUndo) {
    undo.undo()
    shown.push(node.getProvisionalState())
  }
  assert.deepEqual(shown, [
    ['abc de', null],
    ['abc', null],
    ['first', null],
  ])
  assert.deepEqual(await reconnect(), ['first', null])
  assert.throws(() => createUndo(node, { invert, pause: '1s' }), {
    code: 'INVALID_OPTIONS',
    message: /`pause`/,
  })
})

it('a `sendAs` that rejects or resolves with nonsense fails only its own perform', async (t) => {
  const { node, judged, reconnect } = await open(t)
  const failures = [Promise.reject(new Error('no')), Promise.resolve(['add', [new Map()]])].map(
    (sendAs) => node.perform('add', ['x'], { sendAs }).catch(String),
  )
  await node.perform('add', ['later'])
  await reconnect()
  assert.deepEqual([judged, await failures[0]], [['later'], 'Error: no'])
  assert.match(await failures[1], /Map/)
})

it('a new group ends one that was left open', async (t) => {
  const { node, undo } = await open(t)
  undo.group()
  undo.group()()
  for (const text of ['a', 'b']) await undo.perform('set', [0, text])
  await undo.undo()
  assert.deepEqual(node.getState(), ['a'])
})

it('nested groups make one step, however many there are', async (t) => {
  const { node, undo } = await open(t)
  await undo.perform('set', [0, 'before'])
  const before = node.getState()
  const end = undo.group()
  for (let i = 0; i < 150; i++) {
    undo.perform('set', [0, `outer ${i}`])
    const endInner = undo.group()
    await undo.perform('set', [0, `inner ${i}`])
    endInner()
  }
  end()
  await undo.undo()
  assert.deepEqual([node.getState(), undo.status().canUndo], [before, true])
})

it('waits for a perform whose method has no local effect, and undoes that one', async (t) => {
  const methods = {
    ...app.methods,
    roll() {
      return this.optimistic ? undefined : { id: 0, text: 'six' }
    },
    secret() {
      return this.optimistic ? new Error('only the judge can do this') : { id: 0, text: 'secret' }
    },
  }
  const { node, undo } = await open(t, {}, { methods })
  for (const name of ['roll', 'secret']) {
    await undo.perform('set', [0, 'a'])
    undo.perform(name)
    await undo.undo()
    assert.deepEqual(node.getState(), ['a'])
    undo.perform(name)
    await Promise.all([undo.undo(), undo.undo()])
    assert.deepEqual(node.getState(), ['first'])
  }
})

it('rejects the undo of a perform that then times out', async (t) => {
  const { node, undo } = await open(t)
  node.simulate({ isolated: true })
  undo.perform('set', [0, 'a'], 1)
  await assert.rejects(undo.undo(), { code: 'TIMEOUT' })
})
