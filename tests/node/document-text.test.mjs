// Strings with the kind `text`. tests/checker has the oracle.
import assert from 'node:assert/strict'
import { describe, it } from 'node:test'
import { concurrently, openDocuments, pausesOf } from './documents.mjs'
import { openRoom, redux, settle, undoEntry, warnings } from './stores.mjs'
import { fieldAt } from './text-field.mjs'

const TEXT = { kind: 'text' }
const merge = { title: TEXT, '*.*.text': TEXT }
const cardPath = ['todo', 'a', 'text']

const openBoard = async (t, data, options) => {
  const initial = { title: '', plain: '', todo: [], done: [] }
  const pages = await openDocuments(t, { initial, merge, ...options })
  pages.judge.set({ todo: [{ id: 'a', text: 'card' }], ...data })
  await settle(pages.judge, pages.ann, pages.bob)
  return pages
}
/** Commits each key on its own. */
const typeSlowly = async (page, field, characters) => {
  for (const character of characters) {
    field.type(character)
    await page.node.settled()
  }
}
const metaOf = (page) => page.node.getState()['@@conflux'].merge
const moveCard = (page) => page.set(({ todo, done }) => ({ todo: done, done: todo }))
const titles = (...pages) => [...new Set(pages.map((page) => page.get().title))]

it('one "replace all" after another, and their undos, stay within the budget of work', async (t) => {
  const line = (_, i) => `line ${i}: w0, w1, w2, w3, w4, w5\nother ${i}\n`
  const title = Array.from({ length: 900 }, line).join('')
  const methods = {
    replace(word) {
      return { plain: this.getState().plain.replaceAll(word, 'zz') }
    },
  }
  const options = { merge: { title: TEXT, plain: TEXT }, methods, undo: { pause: 0 } }
  const { ann } = await openBoard(t, { title, plain: title }, options)
  for (const word of ['w0', 'w1', 'w2', 'w3', 'w4', 'w5']) {
    ann.set('title', (text) => text.replaceAll(word, 'zz'))
    await ann.perform('replace', [word])
  }
  const expected = title.replace(/w\d/g, 'zz')
  assert.ok(ann.getState().title === expected && ann.getState().plain === expected)
  await ann.undo()
  await settle(ann)
  assert.ok(ann.getState().title !== expected)
  assert.deepEqual(ann.rejected, [])
})

describe('two values of a text', () => {
  for (const [name, title, ofAnn, ofBob, merged] of [
    ['in other places', 'the wall', 'the old wall', 'the wall fell', 'the old wall fell'],
    ['in one place', '', 'ann', 'bob', 'bobann'],
    ['around the other', 'a, big, c', 'a, c', 'A, big, C', 'A, C'],
    ['that delete the same', 'a b c', 'a c', 'a c', 'a c'],
    ['that replace a phrase', 'red car', 'blue bike', 'green van', 'green vanblue bike'],
    ['with emoji', '😀', '😁', '😀😂', '😁😂'],
    ['that was null', null, 'ann', 'bob', 'bobann'],
  ])
    it(`merge: ${name}`, async (t) => {
      const { ann, bob } = await openBoard(t, { title })
      await concurrently(ann, bob, () => {
        ann.set({ title: ofAnn, plain: ofAnn })
        bob.set({ title: ofBob, plain: ofBob })
      })
      assert.deepEqual([titles(ann, bob), ann.get().plain, bob.rejected], [[merged], ofBob, []])
    })

  it('do not overwrite each other if both users create its record', async (t) => {
    const { ann, bob } = await openBoard(t, { notes: {} })
    await concurrently(ann, bob, () => {
      ann.set('notes', { empty: { text: 'one' }, full: { text: 'two' } })
      bob.set('notes', { empty: { text: '' }, full: { text: 'x' } })
    })
    assert.deepEqual(bob.get().notes, { empty: { text: 'one' }, full: { text: 'two' } })
    const dropped = [{ path: ['notes', 'full'], value: { text: 'x' } }]
    assert.deepEqual(bob.rejected, [['SYNC_CONFLICT', dropped]])
  })

  it('merge if one is from before the engine has loaded', async (t) => {
    const { create } = await openBoard(t, { title: 'stored' })
    const page = create()
    const field = fieldAt(page, 'title')
    field.type('new ')
    await page.settled()
    assert.deepEqual([`${field}`, page.rejected], ['new |stored', []])
  })
})

it('the same value from each page that opens is stored once', async (t) => {
  const { create } = await openBoard(t)
  for (let i = 0; i < 3; i++) {
    const page = create()
    page.set('title', 'Report')
    await page.settled()
    assert.deepEqual([titles(page), page.rejected], [['Report'], []])
  }
})

it('a text can be replaced although the old and new value together exceed the limit', async (t) => {
  const { ann } = await openBoard(t, { title: 'a'.repeat(6000) }, { maxActionBytes: 10_000 })
  ann.set('title', 'b'.repeat(6000))
  await ann.settled()
  assert.deepEqual([titles(ann), ann.rejected], [['b'.repeat(6000)], []])
  ann.set('title', 'c'.repeat(10_001))
  await ann.settled()
  assert.deepEqual([titles(ann), ann.rejected], [['b'.repeat(6000)], ['TOO_LARGE']])
})

it('deleting a key that is then rejected leaves its neighbor', async (t) => {
  const pause = pausesOf(t)
  const title = 'pay 100 before the end of the month'
  const validate = (_, __, ___, next) => next.title.length <= title.length
  const { ann } = await openBoard(t, { title }, { validate })
  const field = fieldAt(ann, 'title').setSelectionRange(7)
  field.type('0')
  pause()
  field.backspace()
  await ann.settled()
  assert.deepEqual([field.value, ann.rejected.sort()], [title, ['REJECTED', 'TEXT_CONFLICT']])
})

it('an edit of a card that was created again with another text of that length is reported', async (t) => {
  const { ann, bob } = await openBoard(t)
  await concurrently(ann, bob, async () => {
    fieldAt(bob, cardPath).type('s')
    await ann.set('todo', [])
    await ann.set('todo', [{ id: 'a', text: 'note' }])
  })
  assert.deepEqual(bob.rejected, ['TEXT_CONFLICT'])
})

it('a method streams an answer while a user edits its start, and both see strings', async (t) => {
  const types = new Set()
  const { ann, bob } = await openBoard(
    t,
    { title: 'Answer:' },
    {
      methods: {
        append(word) {
          return { title: this.getProvisionalState().title + word }
        },
      },
      validate: (_, state, __, next) =>
        types.add(typeof state.title).add(typeof next.title).size > 0,
    },
  )
  const field = fieldAt(ann, 'title').setSelectionRange(0)
  ann.node.simulate({ latency: 5 })
  for (const [i, character] of [...'My own '].entries()) {
    field.type(character)
    const streaming = (i % 2 ? ann : bob).perform('append', [' word'])
    if (i % 2 === 0) await streaming
  }
  await settle(ann, bob)
  assert.equal(`${field}`, `My own |Answer:${' word'.repeat(7)}`)
  assert.deepEqual([titles(ann, bob), ann.rejected, [...types]], [[field.value], [], ['string']])
})

describe('typing offline', () => {
  it('is one pending change, also with a timestamp and in several places', async (t) => {
    pausesOf(t)
    const { ann, bob } = await openBoard(t, { title: 'middle' })
    let updatedAt = 0
    const field = fieldAt(bob, 'title', (title) => bob.set({ title, updatedAt: ++updatedAt }))
    await concurrently(ann, bob, async () => {
      field.type('>'.repeat(300))
      field.backspace(298)
      field.setSelectionRange(0).type('<<')
      assert.equal(bob.node.status().pending, 1)
      ann.set('title', 'mid-dle')
    })
    assert.deepEqual([`${field}`, ann.get().updatedAt, bob.rejected], ['<<|mid-dle>>', 600, []])
  })

  it('is placed by an estimate after more edits than the history has, and the author is told', async (t) => {
    const { ann, open } = await openBoard(t, { title: 'the harbour wall' })
    const told = []
    const bob = await open({ onRejected: ({ code }, it) => told.push([code, it.estimated]) })
    await concurrently(ann, bob, async () => {
      bob.set('title', 'the old harbour wall')
      await typeSlowly(ann, fieldAt(ann, 'title').setSelectionRange(0), 'x '.repeat(110))
    })
    assert.deepEqual(titles(ann, bob), [`${'x '.repeat(110)}the old harbour wall`])
    assert.deepEqual(told, [['TEXT_CONFLICT', [{ path: ['title'], value: 'old ' }]]])
    await bob.undo()
    assert.deepEqual([titles(bob), ann.rejected], [[`${'x '.repeat(110)}the harbour wall`], []])
  })

  it('needs no estimate for more pending edits than the history has', async (t) => {
    const pause = pausesOf(t)
    const { ann, bob } = await openBoard(t)
    const field = fieldAt(bob, 'title')
    await concurrently(ann, bob, () => {
      for (let i = 0; i < 220; i++, pause()) field.type('ab')
    })
    assert.deepEqual([titles(ann, bob), bob.rejected], [['ab'.repeat(220)], []])
  })
})

describe('what is kept for merging', () => {
  it('has one limit, is the same on all nodes, and goes with its item', async (t) => {
    const todo = Array.from({ length: 5000 }, (_, id) => ({ id, text: 'card' }))
    const { judge, ann, bob, open } = await openBoard(t, { todo })
    const append = (page, ending, isEdited) =>
      page.set('todo', (all) =>
        all.map((it) => (isEdited(it.id) ? { ...it, text: it.text + ending } : it)),
      )
    let late
    for (let part = 0; part < 5; part++) {
      append(ann, '!', (id) => id % 5 === part)
      await ann.settled()
      late ??= await open()
    }
    await settle(judge, bob, late)
    const texts = metaOf(ann).ids.doc.todo.items.map(({ text }) => text)
    assert.ok(texts.every(({ revision }) => revision === 1))
    assert.ok(JSON.stringify(texts).length < 128_000 + 5000 * '{"revision":1},'.length)
    assert.deepEqual([texts[0], 'history' in texts[4999]], [{ revision: 1 }, true])
    for (const page of [judge, bob, late]) assert.deepEqual(metaOf(page), metaOf(ann))

    await concurrently(ann, bob, () => {
      append(ann, 'a', (id) => id === 0)
      append(bob, 'b', (id) => id === 0)
    })
    assert.deepEqual([ann.get().todo[0].text, bob.rejected], ['card!ba', []])
    ann.set('todo', [])
    await ann.settled()
    assert.deepEqual(metaOf(ann).ids, {})
  })

  it('has no deleted characters, and cannot come from a page', async (t) => {
    const { ann } = await openBoard(t, { title: 'a secret' })
    ann.set('title', 'a')
    await ann.settled()
    assert.doesNotMatch(JSON.stringify(ann.node.getState()), /secret/)
    const edit = { op: 'text', path: ['doc', 'title'], id: 'x', revision: 0, seen: [], steps: [] }
    for (const wrong of [
      { op: 'set', value: 'b', ids: { revision: 1, history: '[' } },
      { id: 'x'.repeat(33) },
      { seen: null },
      { steps: [null] },
      { steps: [{ length: 1, at: -1, remove: '', insert: 'b' }] },
    ]) {
      const change = { type: '@@conflux/change', label: 'set', edits: [{ ...edit, ...wrong }] }
      await assert.rejects(ann.node.perform('dispatch', [change]), /malformed edit/)
    }
  })
})

describe('undo', () => {
  it("reverts the typing since a pause, and only this user's, however old it is", async (t) => {
    const pause = pausesOf(t)
    const { ann, bob } = await openBoard(t)
    const [mine, other] = [fieldAt(ann, 'title'), fieldAt(bob, 'title')]
    await typeSlowly(ann, mine, 'a'.repeat(250))
    pause()
    mine.backspace(5)
    await typeSlowly(ann, mine, 'xyz')
    mine.backspace()
    await settle(ann, bob)
    other.setSelectionRange(100).backspace(10)
    await typeSlowly(bob, other, 'ab'.repeat(110))
    await settle(ann)
    const around = (end) => `${'a'.repeat(90)}${'ab'.repeat(110)}${'a'.repeat(145)}${end}`
    for (const [command, title] of [
      ['undo', around('aaaaa')],
      ['undo', 'ab'.repeat(110)],
      ['redo', around('aaaaa')],
      ['redo', around('xy')],
      ['undo', around('aaaaa')],
    ]) {
      const reversing = ann[command]()
      assert.equal(mine.value, title)
      await reversing
      await settle(ann, bob)
      assert.deepEqual([titles(ann, bob), ann.rejected], [[title], []])
    }
  })

  for (const isOffline of [false, true])
    it(`walks through a card's life, ${isOffline ? 'offline' : 'online'}`, async (t) => {
      const pause = pausesOf(t)
      const { ann, bob } = await openBoard(t, { todo: [] })
      const field = fieldAt(ann, ['*', 'a', 'text'])
      const states = [ann.get()]
      const wait = () => (isOffline ? undefined : ann.settled())
      ann.node.simulate({ isolated: isOffline })
      for (const step of [
        () => ann.set('todo', [{ id: 'a' }]),
        () => field.type('ac'),
        () => field.setSelectionRange(1).type('bbb'),
        () => moveCard(ann),
        () => field.setSelectionRange(0, 5).paste(''),
        () => ann.set('done', []),
      ]) {
        step()
        await wait()
        pause()
        states.push(ann.get())
      }
      for (const command of ['undo', 'redo', 'undo'])
        for (const state of states.reverse().slice(1)) {
          ann[command]()
          await wait()
          assert.deepEqual(ann.get(), state)
        }
      ann.node.simulate({ isolated: false })
      await settle(ann, bob)
      assert.deepEqual([bob.get(), ann.rejected], [states.at(-1), []])
    })

  it('takes the keys together that also change a second text', async (t) => {
    pausesOf(t)
    const { ann } = await openBoard(t)
    const before = ann.get()
    const set = (text) => ann.set({ title: text, todo: [{ id: 'a', text }] })
    await typeSlowly(ann, fieldAt(ann, cardPath, set), 'board')
    await ann.undo()
    assert.deepEqual([ann.get(), ann.status().canUndo], [before, false])
  })

  it('back to `null` can be redone while another user types', async (t) => {
    const pause = pausesOf(t)
    const { ann, bob } = await openBoard(t, { title: null })
    const field = fieldAt(ann, 'title')
    for (const word of ['one', 'two']) await typeSlowly(ann, field, word).then(() => pause())
    for (let i = 0; i < 2; i++) await ann.undo()
    assert.equal(ann.get().title, null)
    await ann.redo()
    await settle(bob)
    fieldAt(bob, 'title').setSelectionRange(0).type('>')
    await settle(bob, ann)
    await ann.redo()
    assert.deepEqual([field.value, ann.rejected], ['>onetwo', []])
  })

  it('fails, and removes nothing, if the page has missed more edits than the history has', async (t) => {
    const { ann, bob } = await openBoard(t)
    bob.set('title', 'the cat')
    await settle(bob, ann)
    const other = 'the cat '.repeat(26)
    await concurrently(ann, bob, async () => {
      bob.undo()
      await typeSlowly(ann, fieldAt(ann, 'title').setSelectionRange(0), other)
    })
    assert.deepEqual([titles(ann, bob), bob.rejected], [[`${other}the cat`], ['SYNC_CONFLICT']])
  })

  it("in a store without `undo` uses the field's own history", async (t) => {
    pausesOf(t)
    const { ann, bob } = await openRoom(t, { title: '-' }, { merge: { title: TEXT } })
    const field = fieldAt(bob, 'title')
    await concurrently(ann, bob, async () => {
      field.paste('bob')
      await ann.set(() => ({ title: 'ann-' }))
    })
    assert.equal(field.value, 'ann-bob')
    field.dispatchEvent(Object.assign(new Event('input'), { inputType: 'historyUndo' }))
    await settle(bob, ann)
    assert.deepEqual(titles(ann, bob), ['ann-'])
  })

  it('and redo restore the selection', async (t) => {
    pausesOf(t)
    const { ann } = await openBoard(t, { title: 'the old wall' })
    const field = fieldAt(ann, 'title').setSelectionRange(4, 7)
    field.dispatchEvent(new Event('selectionchange'))
    await typeSlowly(ann, field, 'newer')
    await ann.undo()
    assert.deepEqual([`${field}`, field.selectionStart], ['the old| wall', 4])
    await ann.redo()
    assert.equal(`${field}`, 'the newer| wall')
  })

  it('takes `pause` and `limit` for other values', async (t) => {
    const [pause, warned] = [pausesOf(t), warnings(t)]
    const { ann } = await openBoard(t, {}, { undo: { pause: 300, limit: 2 } })
    for (const [plain, ms] of Object.entries({ a: 301, b: 299, c: 301, d: 299, e: 0 })) {
      ann.set({ plain })
      await ann.settled()
      pause(ms)
    }
    const shown = []
    while (ann.status().canUndo) shown.push(await ann.undo().then(() => ann.get().plain))
    assert.deepEqual([shown, warned], [['c', 'a'], []])
  })
})

describe('a bound field', () => {
  it('follows its card, and does not bring it back', async (t) => {
    const { ann, bob } = await openBoard(t)
    const field = fieldAt(bob, cardPath).setSelectionRange(0)
    await concurrently(ann, bob, () => [moveCard(ann), field.type('my ')])
    field.type('new ')
    await settle(bob, ann)
    assert.deepEqual(
      [`${field}`, ann.get().done],
      ['my new |card', [{ id: 'a', text: 'my new card' }]],
    )
    await concurrently(ann, bob, () => [ann.set('done', []), field.type('x')])
    field.type('y')
    assert.deepEqual([field.value, bob.get().done, bob.get().todo], ['', [], []])
    const dropped = [{ path: ['done', 'a', 'text'], value: 'my new xcard' }]
    assert.deepEqual(bob.rejected, [['SYNC_CONFLICT', dropped]])
  })

  it('keeps its caret when this page moves the card, and is empty when it deletes it', async (t) => {
    const { ann: document } = await openBoard(t)
    const data = { todo: [{ id: 'a', text: 'card' }], done: [] }
    const options = { merge: { 'todo.*.text': TEXT, 'done.*.text': TEXT } }
    const [{ ann }, { bob }] = [await openRoom(t, data, options), await openRoom(t, data, options)]
    for (const page of [document, ann, bob]) {
      const field = fieldAt(page, cardPath, () => {}).setSelectionRange(2)
      await moveCard(page)
      assert.equal(`${field}`, 'ca|rd')
      await page.set(() => ({ done: [] }))
      assert.equal(field.value, '')
    }
  })

  it('knows which of two equal characters is new', async (t) => {
    const { ann, bob } = await openBoard(t, { title: 'a b' })
    await concurrently(ann, bob, () => {
      fieldAt(ann, 'title').setSelectionRange(2).type('y')
      fieldAt(bob, 'title').setSelectionRange(1).type(' x')
    })
    assert.deepEqual(titles(ann, bob), ['a x yb'])
  })

  it("keeps another user's edits from during a composition", async (t) => {
    const { ann, bob } = await openBoard(t, { title: 'one' })
    const field = fieldAt(bob, 'title')
    field.dispatchEvent(new Event('compositionstart'))
    for (const composed of ['k', 'か', '火']) {
      field.setSelectionRange(3, 4).paste(composed)
      ann.set('title', (title) => `>${title}`)
      await settle(ann, bob)
      assert.equal(field.value, `one${composed}`)
    }
    field.dispatchEvent(new Event('compositionend'))
    assert.deepEqual([`${field}`, titles(ann, bob)], ['>>>one火|', ['>>>one火']])
  })

  it('finds an item by the id of its rule, by its index, or in a Map', async (t) => {
    const data = { todo: [{ _id: 7, text: '' }], done: [{ text: '' }], map: new Map([['k', {}]]) }
    const rules = { ...merge, todo: '_id', map: { kind: 'map' } }
    const { ann, bob } = await openBoard(t, data, { merge: rules })
    for (const path of [['todo', 7, 'text'], 'done.0.text', ['map', 'k', 'text']]) {
      const fields = [fieldAt(ann, path), fieldAt(bob, path)]
      await concurrently(ann, bob, () => fields.forEach((field, i) => field.type(`${i}`)))
      assert.deepEqual(fields.map(String), ['10|', '1|0'])
    }
  })

  it('explains a missing rule and wrong arguments', async (t) => {
    const { ann } = await openBoard(t)
    assert.throws(() => fieldAt(ann, 'plain'), { code: 'INVALID_OPTIONS', message: /kind: 'text'/ })
    for (const args of [[ann], [ann, ['todo', undefined, 'text']], [undefined, 'title']])
      assert.throws(() => fieldAt(...args), { code: 'INVALID_ARGUMENT' })
  })
})

it('Redux and Zustand stores merge, bind and undo texts', async (t) => {
  pausesOf(t)
  const undo = (node) => undoEntry.createUndo(node, { invert: redux.invertSync })
  const { ann, bob } = await openRoom(t, { title: '-' }, { merge: { title: TEXT }, undo })
  assert.throws(() => fieldAt(ann, 'title'), /a function that stores the new text/)
  const fields = [
    fieldAt(ann, 'title', (title) => ann.set(() => ({ title }))),
    fieldAt(bob, 'title'),
  ]
  await concurrently(ann, bob, async () => {
    fields[1].type('zustand')
    await typeSlowly(ann, fields[0].setSelectionRange(0), 'redux')
  })
  assert.deepEqual(fields.map(String), ['redux|-zustand', 'redux-zustand|'])
  await ann.undo.undo()
  await settle(ann, bob)
  assert.deepEqual([titles(ann, bob), ann.rejected, bob.rejected], [['-zustand'], [], []])
})
