// A bound field stores each key, or refuses it at once. tests/packaging/card-text.test.mjs has real
// keys and input methods, in each framework.
import assert from 'node:assert/strict'
import { describe, it } from 'node:test'
import { block } from '../relay/app-server.mjs'
import { concurrently, openDocuments, pausesOf } from './documents.mjs'
import { inDevelopment, openRoom, redux, settle, undoEntry, warnings } from './stores.mjs'
import { imported as conflux } from './support.mjs'
import { Field, app, fieldAt, text } from './text-field.mjs'

const TEXT = { kind: 'text' }

const READER = { channel: { name: 'memory', role: 'read' } }

const open = async (t, data, merge, options) => {
  const rules = { title: TEXT, '*.*.text': TEXT, ...merge }
  const pages = await openDocuments(t, { merge: rules, ...options })
  pages.judge.set(data)
  await settle(pages.judge, pages.ann, pages.bob)
  return pages
}
const emit = (field, type, details) =>
  field.dispatchEvent(Object.assign(new Event(type, { cancelable: true }), details))

/** Replaces the composed characters with each of `stages`. */
const compose = (field, stages, between = () => {}) => {
  const start = field.selectionStart
  return stages.reduce(
    (previous, stage) =>
      previous.then(() => between(field.setSelectionRange(start, field.selectionEnd).paste(stage))),
    Promise.resolve(emit(field, 'compositionstart')),
  )
}
const createCell = (page, id) => (text) =>
  page.set('cells', (cells) => ({ ...cells, [id]: { text } }))

describe('a missing item', () => {
  it("is created by the guide's storing function, and then merges typing", async (t) => {
    const warned = warnings(t)
    const { ann, bob } = await open(t, { cells: {} })
    const code = (await block('collaborative-text', 'bindCell')).replace(/^.*?=/, 'return')
    const [mine, other] = [ann, bob].map((page) =>
      new Function('bindText', 'sheet', code)((_, ...args) => fieldAt(...args), page)(null, 'A3'),
    )
    mine.type('hi')
    await settle(ann, bob)
    await concurrently(ann, bob, () => [mine.type('!'), other.setSelectionRange(0).type('oh ')])
    assert.deepEqual([`${mine}`, `${other}`], ['oh hi!|', 'oh |hi!'])
    assert.deepEqual([bob.get().cells, bob.rejected, warned], [{ A3: { text: 'oh hi!' } }, [], []])
  })

  it('that two users create gets the input of both', async (t) => {
    const { ann, bob } = await open(t, { cells: {} })
    const fields = [ann, bob].map((it) => fieldAt(it, ['cells', 'a', 'text'], createCell(it, 'a')))
    await concurrently(ann, bob, () => [fields[0].paste('ann'), fields[1].paste('bob')])
    assert.deepEqual([fields[1].value, bob.rejected], ['bobann', []])
  })

  it('is created in a Redux store, also again after an empty text has removed it', async (t) => {
    const { ann, bob } = await openRoom(t, { cells: {} }, { merge: { 'cells.*.text': TEXT } })
    const store = (text) => ann.set(() => ({ cells: text ? { a: { text } } : {} }))
    const field = fieldAt(ann, ['cells', 'a', 'text'], store)
    field.type('x')
    field.backspace()
    field.type('hi')
    await settle(ann, bob)
    assert.deepEqual([`${field}`, bob.get().cells], ['hi|', { a: { text: 'hi' } }])
  })

  it('is created again by a composition during which it was deleted', async (t) => {
    const { ann, bob } = await open(t, { cells: { a: { text: 'old ' } } })
    const field = fieldAt(ann, ['cells', 'a', 'text'], createCell(ann, 'a'))
    await compose(field, ['ni'], () => settle(ann, bob))
    bob.set('cells', {})
    await settle(bob, ann)
    field.type('hao')
    field.setSelectionRange(4, 9).paste('你好')
    emit(field, 'compositionend')
    await settle(ann, bob)
    assert.deepEqual([`${field}`, bob.get().cells], ['你好|', { a: { text: '你好' } }])
  })

  const cards = [{ id: 'a', text: 'Milk' }]
  for (const [name, path, store] of [
    ['an index for an id', ['cards', 0, 'text']],
    ['a typo', ['card', 'a', 'text']],
    ['a function that does not create it', ['cards', 'b', 'text'], () => {}],
    ['a function that throws', ['cards', 'b', 'text'], () => assert.fail('no such card')],
  ])
    it(`refuses input, and development names the path once: ${name}`, async (t) => {
      inDevelopment(t)
      const warned = warnings(t)
      const { ann } = await open(t, { cards })
      const field = fieldAt(ann, path, store)
      field.type('a')
      text.bindText(field, ann, path, store)
      await compose(field, ['k'])
      assert.deepEqual([field.value, ann.get(), ann.status().pending], ['', { cards }, 0])
      assert.equal(warned.length, 1)
      assert.ok(warned[0].includes(`\`${path.join('.')}\``), warned[0])
    })

  it('throws for a path to the whole item', async (t) => {
    const { ann } = await open(t, { cards })
    assert.throws(() => fieldAt(ann, ['cards', 'a']), /bound to `cards.a`, which needs the rule/)
  })

  it('causes no warning while it loads, after its deletion, or in production', async (t) => {
    inDevelopment(t)
    const warned = warnings(t)
    const page = (await open(t, { cards })).create()
    const field = fieldAt(page, ['cards', 'a', 'text'])
    field.type('x')
    await page.ready()
    assert.equal(field.value, 'Milk')
    await page.set('cards', [])
    field.type('x')
    process.env.NODE_ENV = 'production'
    fieldAt(page, ['cards', 0, 'text']).type('x')
    assert.deepEqual([field.value, warned], ['', []])
  })
})

describe('with read access', () => {
  it('a field refuses keys, input methods and autofill, and keeps its caret', async (t) => {
    const { ann, open: openPage } = await open(t, { title: 'plan', cells: {} })
    const reader = await openPage(READER)
    const field = fieldAt(reader, 'title').setSelectionRange(2)
    assert.equal(emit(field, 'beforeinput', { inputType: 'insertText' }), false)
    field.type('x')
    await compose(field, ['k'])
    ann.set('title', 'a plan')
    const cell = fieldAt(reader, ['cells', 'a', 'text'], createCell(reader, 'a'))
    cell.type('x')
    await settle(ann, reader)
    assert.deepEqual([`${field}`, cell.value, reader.rejected], ['a pl|an', '', []])
    assert.equal('readOnly' in field, false)
  })

  it('a field for a local value takes input', async (t) => {
    warnings(t)
    const options = { local: ['cards.*.draft'] }
    const reader = await (await open(t, { cards: [{ id: 'a' }] }, {}, options)).open(READER)
    fieldAt(reader, ['cards', 'a', 'draft']).type('hi')
    await reader.settled()
    assert.deepEqual([reader.get().cards, reader.rejected], [[{ id: 'a', draft: 'hi' }], []])
  })

  it("a node's field takes input, and reports its rejection", async (t) => {
    const [judge, reader] = [undefined, 'read'].map((role) =>
      conflux({ ...app, channel: { name: 'memory', room: 'read-only-field', role } }),
    )
    t.after(() => Promise.all([judge.close(), reader.close()]))
    await judge.perform('replace', ['plan'])
    await reader.read()
    const field = new Field(reader)
    field.type('x')
    await settle({ node: reader })
    assert.deepEqual([field.value, field.errors], ['plan', ['FORBIDDEN']])
  })
})

it('development names an element that is not a field', async (t) => {
  inDevelopment(t)
  const warned = warnings(t)
  const { ann } = await open(t, { title: 'plan' })
  for (const localName of ['div', 'my-input']) {
    const element = Object.assign(new EventTarget(), { localName })
    for (let render = 0; render < 2; render++) text.bindText(element, ann, 'title')()
  }
  assert.equal(warned.length, 1)
  assert.match(warned[0], /a <div> is bound/)
  for (const field of [null, { $el: {} }])
    assert.throws(() => text.bindText(field, ann, 'title'), /expects an <input> or a <textarea>/)
})

describe('every id and key can be bound', () => {
  const IDS = ['first', '*', '', 'a.b', 'constructor', 'length', '#5', '5', 5, 0, -1.5, '😀']
  const item = (id) => ({ id, text: '-', more: { text: '-' } })
  const entries = IDS.map((id) => [id, item(id)])
  for (const [name, items, rule, find] of [
    ['a list', IDS.map(item), {}, (all, id) => all.find((it) => it.id === id)],
    ['an object', Object.fromEntries(entries), {}, (all, id) => all[id]],
    ['a Map', new Map(entries), { items: { kind: 'map' } }, (all, id) => all.get(id)],
  ])
    it(`in ${name}`, async (t) => {
      const { ann, bob } = await open(t, { items }, { ...rule, 'items.*.more.text': TEXT })
      for (const id of IDS.filter((id) => find(items, id).id === id)) {
        for (const rest of [['text'], ['more', 'text']]) {
          const [mine, other] = [ann, bob].map((page) => fieldAt(page, ['items', id, ...rest]))
          // Only a field that has found the text's history knows which `-` is new.
          await concurrently(ann, bob, () => [mine.type('a'), other.setSelectionRange(0).type('-')])
          assert.deepEqual([`${mine}`, `${other}`], ['--a|', '-|-a'], `${id}`)
        }
        assert.deepEqual(find(ann.get().items, id), { id, text: '--a', more: { text: '--a' } })
      }
      assert.deepEqual(bob.rejected, [])
    })

  it('and `{ key: ' * ' }` is never another item, while the wildcard still searches', async (t) => {
    warnings(t)
    const data = { signs: { '+': 'plus' }, items: [item('first')] }
    const { ann } = await open(t, data, { 'signs.*': TEXT, 'items.*.more.text': TEXT })
    fieldAt(ann, ['signs', { key: '*' }]).type('times')
    fieldAt(ann, ['items', { key: '*' }, 'text']).type('x')
    fieldAt(ann, ['items', { key: '*' }, 'more', 'text']).type('x')
    assert.deepEqual(ann.get(), { ...data, signs: { '+': 'plus', '*': 'times' } })
    assert.equal(fieldAt(ann, ['items', '*', 'text']).value, '-')
  })

  it('and a field follows its card to the numeric key of a Map', async (t) => {
    const lanes = (from, to) => ({
      lanes: new Map([
        [1, from],
        [2, to],
      ]),
    })
    const rules = { lanes: { kind: 'map' }, 'lanes.*.*.text': TEXT }
    const { ann } = await open(t, lanes([item('*')], [item('first')]), rules)
    const field = fieldAt(ann, ['lanes', 1, '*', 'text'])
    await ann.set(lanes([], [item('first'), item('*')]))
    field.type('x')
    assert.deepEqual(ann.get(), lanes([], [item('first'), { ...item('*'), text: '-x' }]))
  })
})

describe("an input method's composition", () => {
  const STAGES = ['n', 'nihao', '你好']

  for (const isOffline of [false, true])
    it(`is one undo step despite pauses and renders, ${isOffline ? 'offline' : 'online'}`, async (t) => {
      const pause = pausesOf(t)
      const { ann, bob } = await open(t, { cells: {} })
      const args = [ann, ['cells', 'a', 'text'], createCell(ann, 'a')]
      const field = fieldAt(...args)
      ann.node.simulate({ isolated: isOffline })
      const render = () => {
        field.unbind()
        field.unbind = text.bindText(field, ...args)
        pause()
        return isOffline || ann.settled()
      }
      for (let word = 0; word < 2; word++) {
        await compose(field, STAGES, render)
        emit(field, 'compositionend')
      }
      const shown = []
      for (const command of ['undo', 'undo', 'redo']) {
        ann[command]()
        shown.push(field.value)
      }
      ann.node.simulate({ isolated: false })
      await settle(ann, bob)
      assert.deepEqual(shown, ['你好', '', '你好'])
      assert.deepEqual([bob.get().cells, ann.rejected], [{ a: { text: '你好' } }, []])
    })

  it('is one step if the engine loads meanwhile', async (t) => {
    const page = (await open(t, {}, {}, { initial: { title: '' } })).create()
    const field = fieldAt(page, 'title')
    emit(field, 'compositionstart')
    field.paste('ni')
    await page.ready()
    field.setSelectionRange(0, 2).paste('你')
    emit(field, 'compositionend')
    await page.undo()
    assert.deepEqual([field.value, page.rejected], ['', []])
  })

  it("is one step in a store's history", async (t) => {
    const pause = pausesOf(t)
    const undo = (node) => undoEntry.createUndo(node, { invert: redux.invertSync })
    const { bob } = await openRoom(t, { title: '-' }, { merge: { title: TEXT }, undo })
    const field = fieldAt(bob, 'title')
    await compose(field, STAGES, () => pause())
    emit(field, 'compositionend')
    await bob.undo.undo()
    assert.equal(field.value, '-')
  })

  it("is one step in a node's history, and in the field's own", async (t) => {
    const node = conflux({ ...app, channel: { name: 'memory', room: 'composed-field' } })
    t.after(() => node.close())
    await node.ready
    const invert = ({ change }, before) => ['write', [text.invertChange(before, change)]]
    for (const undo of [undoEntry.createUndo(node, { invert }), undefined]) {
      const field = new Field(node, { undo })
      await compose(field, STAGES, () => node.settled())
      emit(field, 'compositionend')
      emit(field, 'beforeinput', { inputType: 'historyUndo' })
      await node.settled()
      assert.deepEqual([field.value, field.errors], ['', []])
      field.unbind()
    }
  })

  for (const [name, leave] of Object.entries({
    'loses the focus': (field) => emit(field, 'blur'),
    'is unbound': (field) => field.unbind(),
    'is removed': (field) => (field.isConnected = false),
  }))
    it(`takes no later edit into its step if the field ${name}`, async (t) => {
      const { ann } = await open(t, { title: '', count: 0 })
      const field = fieldAt(ann, 'title')
      await compose(field, ['ni'])
      await leave(field)
      await ann.set('count', 1)
      await ann.undo()
      assert.deepEqual(ann.get(), { title: 'ni', count: 0 })
    })
})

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
