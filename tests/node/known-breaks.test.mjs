// The code under "Known breaks" in docs/upgrading.md restores what programs of 4dcc88e rely on.
import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { it } from 'node:test'
import { z } from 'zod'
import { entry } from './documents.mjs'
import { openStore, settle } from './stores.mjs'
import { imported as conflux } from './support.mjs'

const blocks = [...readFileSync('docs/upgrading.md', 'utf8').matchAll(/^ +```js\n([^]*?)```/gm)]
const [onUnshared, owner, ...others] = blocks.map(([, code]) =>
  new Function('z', code.replace(/export const \w+ =/, 'return'))(z),
)

it('has only steps that are run', () => assert.deepEqual(others, []))

for (const library of ['redux', 'zustand']) {
  it(`${library}: a new device adds its saved rows, and not its default row with a random id`, async (t) => {
    const channel = { name: 'memory', room: randomUUID() }
    const openDevice = async (text = 'Welcome') => {
      let resolve
      const promise = new Promise((done) => (resolve = done))
      const initial = { notes: [{ id: randomUUID(), text }] }
      const options = { channel, merge: true, onUnshared: (it) => resolve(onUnshared(it)) }
      const store = openStore(t, library, initial, options)
      await settle(store)
      return Object.assign(store, { decided: promise })
    }
    const laptop = await openDevice()
    laptop.set(() => ({ notes: [{ id: 'a', text: 'Buy milk' }] }))
    await settle(laptop)
    for (const text of ['Welcome', 'Welcome', 'Saved']) await (await openDevice(text)).decided
    await settle(laptop)
    assert.deepEqual(
      laptop.get().notes.map(({ text }) => text),
      ['Buy milk', 'Saved'],
    )
  })
}

it('an `undefined` argument clears a field', async (t) => {
  const { withArgs } = await entry('methods')
  const node = conflux({
    channel: { name: 'memory', room: randomUUID() },
    methods: { assign: withArgs([owner], (owner) => ({ changes: { owner } })) },
    reduce: (task = {}, action) => ({ ...task, ...action?.changes }),
  })
  t.after(() => node.close())
  for (const args of [[undefined], [null], []]) {
    await node.perform('assign', ['ann'])
    await node.perform('assign', args)
    assert.deepEqual(node.getState(), { owner: null })
  }
})
