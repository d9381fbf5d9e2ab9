// Undo and redo of one's own actions, while others go on.
import assert from 'node:assert/strict'
import path from 'node:path'
import { after, before, beforeEach, describe, it } from 'node:test'
import { pathToFileURL } from 'node:url'
import { brisk, closeAll, cluster, imported as conflux, leaderOf, packageDir } from './support.mjs'

const { createUndo } = await import(pathToFileURL(path.join(packageDir, 'undo.js')).href)

/** Things that lie somewhere. */
const methods = {
  put(id, at) {
    return { type: 'PUT', id, at }
  },
  move(id, at) {
    return id in this.getProvisionalState() ? { type: 'PUT', id, at } : new Error(`${id} is gone`)
  },
  take(id) {
    return id in this.getProvisionalState() ? { type: 'TAKE', id } : null
  },
}
const reduce = (things = {}, action) => {
  if (!action) return things
  const { [action.id]: _, ...others } = things
  return action.type === 'PUT' ? { ...others, [action.id]: action.at } : others
}
const invert = ({ type, id }, things) => {
  if (type === 'TAKE') return ['put', [id, things[id]]]
  return id in things ? ['move', [id, things[id]]] : ['take', [id]]
}

describe('undo', () => {
  let nodes, mine, other, undo
  before(async () => {
    nodes = cluster(conflux, 3, { methods, reduce, optimistic: true, ...brisk })
    const leader = await leaderOf(nodes)
    ;[mine, other] = nodes.filter((node) => node !== leader)
    await Promise.all(nodes.map((node) => node.ready))
  })
  after(() => closeAll(nodes))
  beforeEach(async () => {
    for (const id of Object.keys(mine.getState())) await mine.perform('take', [id])
    undo?.close()
    undo = createUndo(mine, { invert, limit: 5 })
  })
  const now = async () => {
    await mine.read()
    return mine.getState()
  }

  it('takes back what was done here, the last first, and leaves what others do', async () => {
    await undo.perform('put', ['a', 1])
    await undo.perform('move', ['a', 2])
    await other.perform('put', ['b', 7])
    assert.deepEqual(undo.status(), { canUndo: true, canRedo: false })
    await undo.undo()
    assert.deepEqual(await now(), { a: 1, b: 7 })
    await undo.undo()
    assert.deepEqual(await now(), { b: 7 })
    assert.deepEqual(undo.status(), { canUndo: false, canRedo: true })
    await undo.undo()
    await undo.redo()
    await undo.redo()
    assert.deepEqual(await now(), { a: 2, b: 7 })
    await undo.undo()
    await undo.perform('put', ['c', 3])
    assert.deepEqual(
      undo.status(),
      { canUndo: true, canRedo: false },
      'who does something else cannot redo',
    )
  })

  it('goes back to where something was when it was moved, also if others have moved it before', async () => {
    await undo.perform('put', ['a', 1])
    await other.perform('move', ['a', 5])
    await now()
    await undo.perform('move', ['a', 2])
    await undo.undo()
    assert.deepEqual(await now(), { a: 5 })
  })

  it('waits for what is pending, and keeps the order', async () => {
    undo.perform('put', ['a', 1])
    undo.perform('move', ['a', 2])
    undo.perform('move', ['a', 3])
    const all = [undo.undo(), undo.undo(), undo.redo()]
    await Promise.all(all)
    assert.deepEqual(await now(), { a: 2 })
  })

  it('takes what belongs together as one step', async () => {
    await undo.perform('put', ['a', 0])
    const end = undo.group()
    for (let at = 1; at < 5; at++) undo.perform('move', ['a', at])
    end()
    await undo.undo()
    assert.deepEqual(await now(), { a: 0 })
    await undo.redo()
    assert.deepEqual(await now(), { a: 4 })
  })

  it('has no step for what had no effect', async () => {
    await undo.perform('put', ['a', 1])
    await undo.undo()
    await undo.perform('take', ['nothing'])
    await assert.rejects(undo.perform('move', ['nothing', 1]), /gone/)
    undo.group()()
    assert.deepEqual(undo.status(), { canUndo: false, canRedo: true })
    await undo.redo()
    // A drag that has not moved anything yet.
    undo.group()
    await undo.undo()
    assert.deepEqual(await now(), {})
  })

  it('shows at once, also several steps without a connection', async () => {
    await undo.perform('put', ['a', 1])
    await undo.perform('put', ['b', 1])
    mine.simulate({ isolated: true })
    const both = [undo.undo(), undo.undo()]
    await new Promise(setImmediate)
    assert.deepEqual(mine.getProvisionalState(), {})
    mine.simulate({ isolated: false })
    await Promise.all(both)
    assert.deepEqual(await now(), {})
  })

  it('says which option is missing', () => {
    assert.throws(() => createUndo(mine, {}), {
      code: 'INVALID_OPTIONS',
      message: /`invert` must be a function, and is nothing/,
    })
  })

  it('rejects if a method refuses, and goes on with the step before', async () => {
    await undo.perform('put', ['b', 1])
    await undo.perform('put', ['a', 1])
    await undo.perform('move', ['a', 2])
    await other.perform('take', ['a'])
    await now()
    await assert.rejects(undo.undo(), /a is gone/)
    await undo.undo()
    assert.deepEqual(await now(), { b: 1 })
    await undo.undo()
    assert.deepEqual(await now(), {})
  })

  it('keeps so many steps, and tells whether there are any', async () => {
    const told = []
    undo.subscribe(() => told.push(undo.status()))
    for (let at = 0; at < 8; at++) await undo.perform('put', ['a', at])
    for (let i = 0; i < 8; i++) await undo.undo()
    assert.deepEqual(await now(), { a: 2 })
    assert.deepEqual(told, [
      { canUndo: true, canRedo: false },
      { canUndo: true, canRedo: true },
      { canUndo: false, canRedo: true },
    ])
  })
})
