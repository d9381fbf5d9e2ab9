// A bound field stores each key, or refuses it at once. tests/browser/fields.test.mjs has real keys.
import assert from 'node:assert/strict'
import { describe, it } from 'node:test'
import { concurrently, openDocuments, pausesOf } from './documents.mjs'
import { settle } from './stores.mjs'
import { fieldAt } from './text-field.mjs'

const TEXT = { kind: 'text' }

const open = async (t, data, merge) => {
  const pages = await openDocuments(t, { merge: { title: TEXT, '*.*.text': TEXT, ...merge } })
  pages.judge.set(data)
  await settle(pages.judge, pages.ann, pages.bob)
  return pages
}
const emit = (field, type, details) =>
  field.dispatchEvent(Object.assign(new Event(type, { cancelable: true }), details))

describe('a Windows line break', () => {
  it('is one character in the field', async (t) => {
    const { ann } = await open(t, { title: 'one\r\ntwo\r\nthree' })
    const field = fieldAt(ann, 'title')
    field.setSelectionRange(field.value.lastIndexOf('\n')).type('!')
    assert.deepEqual([`${field}`, ann.get().title], ['one\ntwo!|\nthree', 'one\r\ntwo!\r\nthree'])
    field.setSelectionRange(4).backspace()
    assert.deepEqual([`${field}`, ann.get().title], ['one|two!\nthree', 'onetwo!\r\nthree'])
  })

  it('does not shift the caret after a remote edit or an undo', async (t) => {
    pausesOf(t)
    const { ann, bob } = await open(t, { title: 'a\r\nb\r\nc' })
    const field = fieldAt(ann, 'title').setSelectionRange(3)
    emit(field, 'selectionchange')
    await concurrently(bob, ann, () => [field.type('!'), bob.set('title', '\r\n\r\na\r\nb\r\nc')])
    assert.equal(`${field}`, '\n\na\nb!|\nc')
    await ann.undo()
    assert.equal(`${field}`, '\n\na\nb|\nc')
  })

  it('can result from typing after a lone `\\r`', async (t) => {
    const { ann } = await open(t, { title: 'a\rb' })
    const field = fieldAt(ann, 'title')
    field.setSelectionRange(2).type('\nx')
    assert.deepEqual([`${field}`, ann.get().title], ['a\nx|b', 'a\r\nxb'])
  })
})
