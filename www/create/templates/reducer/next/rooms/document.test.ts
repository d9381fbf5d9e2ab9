import assert from 'node:assert/strict'
import { test } from 'node:test'
import conflux from 'conflux-wasm'
import { methods, reduce } from './document.ts'

test('a user can rename a document, but cannot publish it directly', async (t) => {
  const ann = conflux({
    channel: { name: 'memory', room: 'test', claims: { sub: 'ann' } },
    methods,
    reduce,
  })
  t.after(() => ann.close())

  await ann.perform('rename', ['Plans'])
  assert.equal(ann.getState().title, 'Plans')
  await assert.rejects(ann.perform('publish'), { code: 'FORBIDDEN' })
})
