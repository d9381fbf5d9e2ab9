// A write to IndexedDB in which one request fails changes nothing, and names that failure.
import assert from 'node:assert/strict'
import path from 'node:path'
import { after, it } from 'node:test'
import { serve } from './static.mjs'
import { launch, openContext, openPage } from './support.mjs'

// These classes are not exported, so the pages load the sources.
const origin = await serve({ after }, path.join(import.meta.dirname, '../../www/package'))
const browser = await launch()
after(() => browser.close())

const inPage = async (t, run, argument) =>
  (await openPage(await openContext(t, browser), origin)).evaluate(run, argument)

it('a failed request undoes those before and after it', async (t) => {
  const outcome = await inPage(t, async () => {
    const { Database } = await import('/storage/database.js')
    const database = new Database('d')
    await database.write({ key: 1, value: ['old'] })
    const error = await database
      .run('readwrite', ([store]) => {
        store.put(['before'], 0)
        store.add(['taken'], 1)
        store.put(['after'], 2)
      })
      .catch((error) => error.name)
    return [String(error), ...(await database.read(['values']))]
  })
  assert.deepEqual(outcome, ['ConstraintError', [['old']]])
})

it('a stalled page cannot replace a journal that another has continued', async (t) => {
  const outcome = await inPage(t, async () => {
    const { CONFLICT } = await import('/storage/database.js')
    const { Queues } = await import('/storage/journals/queue.js')
    const queues = new Queues('q')
    const stalled = queues.open('secret', () => ({}))
    await stalled.write(true, Uint8Array.of(1))
    await queues.open('secret', () => ({}), 1).append(Uint8Array.of(2))
    const error = await stalled.write(true, Uint8Array.of(3)).catch((error) => error)
    return [error === CONFLICT, [...(await queues.read('secret')).bytes]]
  })
  assert.deepEqual(outcome, [true, [1, 2]])
})

for (const part of ['snapshot', 'entries'])
  it(`a stalled tab cannot write its ${part} to a node that another has taken`, async (t) => {
    const write = async (part) => {
      const { NodeStore } = await import('/storage/nodes.js')
      const [stalled, owner] = [new NodeStore('n', 'relaxed'), new NodeStore('n', 'relaxed')]
      await stalled.create(['incarnation'])
      await stalled.write(1, { entries: Uint8Array.of(1) })
      const { epoch } = await owner.load()
      await owner.write(epoch, { entries: Uint8Array.of(2) })
      const result = await stalled.write(1, { [part]: Uint8Array.of(9) })
      const { snapshot, log } = await owner.read()
      const entries = log.filter((it) => it instanceof Uint8Array).flatMap((it) => [...it])
      return { result, hasSnapshot: Boolean(snapshot), entries }
    }
    const outcome = await inPage(t, write, part)
    assert.deepEqual(outcome, { result: 'taken', hasSnapshot: false, entries: [1, 2] })
  })
