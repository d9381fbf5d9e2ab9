import assert from 'node:assert/strict'
import { test } from 'node:test'
import conflux from 'conflux-wasm'
import { createShared } from 'conflux-wasm/shared'
import { rules } from './document.ts'

test('a user can rename a document, but cannot publish it directly', async (t) => {
  const ann = createShared({
    conflux,
    room: 'test',
    channel: { name: 'memory', claims: { sub: 'ann' } },
    ...rules,
  })
  t.after(() => ann.close())

  ann.set('title', 'Plans')
  await ann.settled()
  assert.equal(ann.getState().title, 'Plans')
  await assert.rejects(ann.perform('publish'), { code: 'FORBIDDEN' })
})
