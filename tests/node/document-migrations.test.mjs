// How an unsent change of an older version is converted.
import assert from 'node:assert/strict'
import { randomUUID } from 'node:crypto'
import { describe, it } from 'node:test'
import { createStore } from 'zustand/vanilla'
import { release } from './unsent-edits.mjs'

const expectState = ({ after, errors, dropped }, expected) =>
  assert.deepEqual({ after, errors, dropped }, { after: expected, errors: [], dropped: [] })

const cards = [
  { id: 'a', text: 'one' },
  { id: 'b', text: 'two' },
]
const add = (card) => (state) => ({ cards: [...state.cards, card] })
const change = (index, fields) => (state) => ({
  cards: state.cards.with(index, { ...state.cards[index], ...fields }),
})
const forEachCard = (convert) => ({
  migrate: (stored) => ({ ...stored, cards: stored.cards?.map(convert) }),
})

describe('an unsent edit of a text', () => {
  const merge = { 'cards.*.text': { kind: 'text' } }
  const long = 'word '.repeat(100)
  const renamed = {
    merge: { 'cards.*.body': { kind: 'text' } },
    ...forEachCard(({ id, text }) => ({ id, body: text })),
  }

  it('applies after its rule was added', async (t) => {
    const edits = [
      change(0, { text: 'one!' }),
      change(1, { text: long }),
      change(1, { text: `${long}!` }),
    ]
    const result = await release(t, { data: { cards }, edits, v2: { merge } })
    assert.equal(result.unsent[2].edits[0].op, 'splice')
    expectState(
      result,
      edits.reduce((state, edit) => edit(state), { cards }),
    )
  })

  for (const [name, v2, key] of [
    ['another version', { merge }, 'text'],
    ['its rule was removed', {}, 'text'],
    ['its property was renamed', renamed, 'body'],
  ])
    it(`merges after ${name}`, async (t) => {
      const [edits, unseen] = [[change(0, { text: 'one!' })], change(0, { text: 'only one' })]
      const result = await release(t, { data: { cards }, edits, unseen, v1: { merge }, v2 })
      assert.deepEqual([result.after.cards[0][key], result.errors], ['only one!', []])
      assert.equal(/revision|texts/.test(JSON.stringify(result.stored)), 'merge' in v2)
    })

  it('stays exact if typing has corrected a word', async (t) => {
    const edits = [change(0, { text: 'on' }), change(0, { text: 'only' })]
    const unseen = change(0, { text: 'ne' })
    const result = await release(t, { data: { cards }, edits, unseen, v1: { merge }, v2: renamed })
    assert.deepEqual([result.unsent.length, result.after.cards[0].body], [1, 'nly'])
  })

  it("stays exact if the page has stored another user's later edit of that word", async (t) => {
    const result = await release(t, {
      data: { cards },
      edits: [change(0, { text: 'oXne' }), change(0, { text: 'oXneY' })],
      unseen: change(0, { text: 'on1e' }),
      isSavedLate: true,
      meanwhile: change(0, { body: 'o1e' }),
      v1: { merge },
      v2: renamed,
    })
    assert.deepEqual([result.unsent.length, result.after.cards[0].body], [1, 'oX1eY'])
  })
})

describe('an unsent edit gets the new shape', () => {
  it('of a new item, beside what another user has added', async (t) => {
    const result = await release(t, {
      data: { cards },
      edits: [add({ id: 'c', text: '' }), change(2, { text: 'three' })],
      v2: forEachCard(({ text, ...card }) => ({ ...card, title: text.toUpperCase(), tags: [] })),
      meanwhile: add({ id: 'd', title: 'FOUR', tags: ['x'] }),
    })
    expectState(result, { cards: [...result.before.cards, { id: 'c', title: 'THREE', tags: [] }] })
  })

  it('when a list becomes a map under another key', async (t) => {
    const result = await release(t, {
      data: { cards },
      edits: [add({ id: 'c', text: 'three' }), (state) => ({ cards: state.cards.slice(1) })],
      v2: { migrate: (old) => ({ texts: Object.fromEntries(old.cards.map(Object.values)) }) },
      meanwhile: ({ texts }) => ({ texts: { ...texts, b: 'mine' } }),
    })
    expectState(result, { texts: { b: 'mine', c: 'three' } })
  })

  it('with the defaults that nobody has stored', async (t) => {
    const result = await release(t, {
      v1: { initial: { cards } },
      edits: [change(1, { text: 'mine' })],
      v2: forEachCard((card) => ({ ...card, tags: [] })),
    })
    const expected = [cards[0], { id: 'b', text: 'mine' }].map((card) => ({ ...card, tags: [] }))
    expectState(result, { cards: expected })
  })

  it('with a default that moves into a stored object', async (t) => {
    const result = await release(t, {
      v1: { initial: { cards: [] } },
      data: { board: { title: 'Plan' } },
      edits: [add(cards[0])],
      v2: { migrate: ({ board, cards }) => ({ board: { ...board, cards } }) },
    })
    expectState(result, { board: { title: 'Plan', cards: [cards[0]] } })
  })

  it('also if it is an undo, a gesture, or a part of a long text', async (t) => {
    const long = 'word '.repeat(100)
    const drag = async (page) => {
      const end = page.gesture()
      for (let x = 1; x <= 5; x++) await page.set(change(1, { x }))
      end()
    }
    const result = await release(t, {
      data: { cards },
      edits: [
        change(0, { text: long }),
        change(0, { text: `${long}!` }),
        add({ id: 'c', text: 'undone' }),
        { run: (page) => void page.undo() },
        { run: drag },
      ],
      v2: forEachCard(({ id, text, x = 0 }) => ({ id, title: text, at: { x } })),
    })
    assert.ok(result.unsent.some(({ label }) => label === '@@conflux/undo'))
    assert.ok(result.unsent.some(({ edits }) => edits[0].op === 'splice'))
    const expected = [
      { id: 'a', title: `${long}!`, at: { x: 0 } },
      { id: 'b', title: 'two', at: { x: 5 } },
    ]
    expectState(result, { cards: expected })
  })

  it('in a default that nobody has stored, whose key is renamed', async (t) => {
    const result = await release(t, {
      edits: [change(0, { text: 'mine' })],
      v1: { initial: { cards } },
      v2: { migrate: ({ cards }) => ({ notes: cards }) },
    })
    expectState(result, { notes: [{ id: 'a', text: 'mine' }, cards[1]] })
  })

  it('in an item without an id that an undo has brought back', async (t) => {
    const result = await release(t, {
      data: { cards: [{ text: 'one' }, { text: 'two' }] },
      edits: [
        ({ cards }) => ({ cards: cards.slice(1) }),
        { run: (page) => void page.undo() },
        change(0, { text: 'mine' }),
      ],
      v2: forEachCard((card) => ({ ...card, tags: [] })),
    })
    expectState(result, { cards: ['mine', 'two'].map((text) => ({ text, tags: [] })) })
  })

  it('after an undo has brought back more than its author saw', async (t) => {
    const theirs = { id: 'c', text: 'theirs' }
    const inList =
      (edit) =>
      ({ lists: [list] }) => ({ lists: [{ ...list, ...edit(list) }] })
    const rename = ({ id, text }) => ({ id, body: text })
    const result = await release(t, {
      data: { lists: [{ id: 'todo', cards }] },
      edits: [
        () => ({ lists: [] }),
        { run: (page) => void page.undo() },
        inList(change(0, { text: 'mine' })),
      ],
      unseen: inList((list) => ({ cards: [theirs, ...list.cards] })),
      isSavedLate: true,
      v2: {
        migrate: ({ lists }) => ({
          lists: lists.map((it) => ({ ...it, cards: it.cards.map(rename) })),
        }),
      },
    })
    assert.deepEqual(result.errors, [])
    assert.deepEqual(
      result.after.lists[0].cards.map(({ body }) => body),
      ['theirs', 'mine', 'two'],
    )
  })

  it('in an attached store', async (t) => {
    const store = createStore(() => ({ cards: [], filter: 'all' }))
    const result = await release(t, {
      edits: [
        { run: (page) => void page.attach('todos', store, Object.keys(store.getState())) },
        { run: () => store.setState(add(cards[0])) },
      ],
      v2: { migrate: ({ todos }) => (todos ? { todos: { items: todos.cards } } : {}) },
    })
    expectState(result, { todos: { items: [cards[0]] } })
  })

  it('when ids become strings', async (t) => {
    const result = await release(t, {
      data: { cards: cards.map((card, id) => ({ ...card, id })) },
      edits: [change(1, { text: 'mine' }), (state) => ({ cards: state.cards.toReversed() })],
      v2: forEachCard((card) => ({ ...card, id: `${card.id}` })),
    })
    expectState(result, { cards: [{ id: '1', text: 'mine' }, result.before.cards[0]] })
  })

  it('and still adds to a counter', async (t) => {
    const like = (key) => (state) => ({ [key]: state[key] + 1 })
    const result = await release(t, {
      v1: { merge: { likes: { kind: 'counter' } } },
      data: { likes: 5 },
      edits: [like('likes'), like('likes')],
      v2: { merge: { votes: { kind: 'counter' } }, migrate: ({ likes }) => ({ votes: likes }) },
      meanwhile: like('votes'),
    })
    expectState(result, { votes: 8 })
  })

  it('and stays as it is if the migration does not concern it', async (t) => {
    const result = await release(t, {
      data: { cards, title: '' },
      edits: [{ title: 'Plan' }, change(0, { text: 'mine' })],
      v2: forEachCard((card) => ({ ...card, stamp: Math.random() })),
    })
    assert.deepEqual(
      result.results.map((it) => it.change),
      result.unsent,
    )
  })

  it("and does not overwrite another user's item that has got the same number", async (t) => {
    const { after, before, dropped } = await release(t, {
      data: { cards: [{ text: 'one' }] },
      edits: [add({ text: 'mine' })],
      v2: forEachCard((card, i) => ({ ...card, id: i })),
      meanwhile: add({ id: 1, text: 'theirs' }),
    })
    assert.deepEqual([after, dropped[0].value], [before, [{ id: 1, text: 'mine' }]])
  })

  for (const library of ['redux', 'zustand']) {
    it(`in ${library}, with its first value`, async (t) => {
      const result = await release(t, {
        library,
        v1: { initial: { cards } },
        edits: [add({ id: 'c', text: 'three' }), change(0, { text: 'mine' })],
        v2: {
          initial: { notes: [] },
          migrate: (old) => ({ notes: old.cards?.map(({ id, text }) => ({ id, body: text })) }),
        },
      })
      const notes = Object.entries({ a: 'mine', b: 'two', c: 'three' })
      expectState(result, { notes: notes.map(([id, body]) => ({ id, body })) })
    })
  }
})

describe('a conversion changes nothing else, although `migrate` uses', () => {
  const many = Array.from({ length: 300 }, (_, i) => ({ id: i, text: `card ${i}` }))
  let count = 0
  for (const [name, generate] of Object.entries({
    'random numbers': () => Math.random(),
    'a coin': () => Math.random() < 0.5,
    'a fast clock': () => performance.now(),
    'a clock that ticks now and then': () => Math.floor(++count / 1_000),
    'random ids': () => randomUUID(),
  })) {
    for (const key of name === 'random ids' ? ['id', 'token'] : ['stamp']) {
      it(`${name} for \`${key}\``, async (t) => {
        const strip = ({ id, ...card }) => (key === 'id' ? card : { id, ...card })
        // Without an id, an item's text is what identifies it in the migrated list.
        const text = key === 'id' ? 'text' : 'title'
        const { before, after, errors, dropped } = await release(t, {
          data: { cards: many.map(strip) },
          edits: [
            (state) => ({ cards: [strip({ id: 'new', text: '' }), ...state.cards] }),
            change(0, { text: 'first' }),
            change(6, { text: 'edited' }),
            (state) => ({ cards: state.cards.toSpliced(10, 1) }),
          ],
          v2: forEachCard(({ text: old, ...card }) => ({
            ...card,
            [text]: old,
            [key]: generate(),
          })),
        })
        const [added, ...rest] = after.cards
        const expected = before.cards.with(5, { ...before.cards[5], [text]: 'edited' })
        assert.deepEqual([rest, errors, dropped], [expected.toSpliced(9, 1), [], []])
        assert.deepEqual([added[text], typeof added[key]], ['first', typeof generate()])
      })
    }
  }

  it('the positions of items as their ids', async (t) => {
    const texts = ['one', 'two', 'three'].map((text) => ({ text }))
    const result = await release(t, {
      data: { cards: texts },
      edits: [{ cards: texts.slice(1) }, change(1, { text: 'mine' })],
      v2: forEachCard(({ text }, id) => ({ id, title: text })),
      meanwhile: change(1, { done: true }),
    })
    expectState(result, { cards: [result.before.cards[1], { id: 2, title: 'mine' }] })
  })

  it("such ids, and they name other items than in the page's older copy", async (t) => {
    const { before, after, dropped } = await release(t, {
      data: { cards: ['one', 'two', 'three'].map((text) => ({ text })) },
      edits: [change(1, { text: 'mine' })],
      unseen: (state) => ({ cards: state.cards.slice(1) }),
      v2: forEachCard(({ text }, id) => ({ id, title: text })),
    })
    assert.deepEqual([after, dropped.map(({ value }) => value)], [before, ['mine']])
  })

  it('a clock for the items that are done, and the edit ticks one and unticks another', async (t) => {
    const { after, errors } = await release(t, {
      data: { cards: cards.map((card, i) => ({ ...card, done: i === 0 })) },
      edits: [change(0, { done: false }), change(1, { done: true, text: 'mine' })],
      v2: forEachCard(({ done, ...card }) => ({ ...card, at: done ? performance.now() : null })),
    })
    const [first, { text, at }] = after.cards
    assert.deepEqual([first.at, text, typeof at, errors], [null, 'mine', 'number', []])
  })

  it('a random color that other items have already', async (t) => {
    let turns = 0
    const pick = () => ['red', 'blue', 'green', 'teal', 'gray'][turns++ % 5]
    const { before, after, errors } = await release(t, {
      data: { cards: [{ ...cards[0], color: 'red' }, cards[1]] },
      edits: [add({ id: 'c' })],
      v2: forEachCard((card) => ({ color: card.color ?? pick(), ...card, tags: [] })),
    })
    assert.deepEqual([after.cards.slice(0, 2), after.cards[2].tags, errors], [before.cards, [], []])
  })

  it('random values in an item that moves to another list', async (t) => {
    const stamp = (card) => ({ ...card, stamp: Math.random() })
    const result = await release(t, {
      data: { todo: cards, done: [] },
      edits: [{ todo: [cards[1]], done: [cards[0]] }],
      v2: { migrate: ({ todo, done }) => ({ open: todo.map(stamp), closed: done.map(stamp) }) },
    })
    const [moved, other] = result.before.open
    expectState(result, { open: [other], closed: [moved] })
  })

  it('a random value where the user has none, and the edit sets one', async (t) => {
    const result = await release(t, {
      data: { cards },
      edits: [change(0, { hue: 10, text: 'mine' })],
      v2: forEachCard(({ id, text, hue }) => ({ id, title: text, hue: hue ?? Math.random() })),
    })
    expectState(result, { cards: [{ id: 'a', title: 'mine', hue: 10 }, result.before.cards[1]] })
  })
})

it('a long queue needs few runs of a deterministic `migrate`', async (t) => {
  const migrate = t.mock.fn(({ text }) => ({ title: text }))
  const edits = Array.from({ length: 100 }, (_, i) => ({ text: `${i}` }))
  expectState(await release(t, { data: { text: '' }, edits, v2: { migrate } }), { title: '99' })
  assert.ok(migrate.mock.callCount() < 400, `${migrate.mock.callCount()}`)
})

describe('an edit is not converted if', () => {
  for (const [name, options] of Object.entries({
    'its item gets a random id and another shape': {
      v2: forEachCard(({ text }) => ({ id: randomUUID(), title: text })),
    },
    'its list gets a parent with a random id': {
      v2: { migrate: (old) => ({ boards: [{ id: randomUUID(), ...old }] }) },
    },
  })) {
    it(name, async (t) => {
      const data = { cards: [{ text: 'one' }, { text: 'two' }] }
      const { errors } = await release(t, {
        data,
        edits: [change(0, { text: 'mine' })],
        ...options,
      })
      assert.match(errors.join(), /refer to an id that `migrate` generates/)
    })
  }

  const card = { id: 'c', text: 'three' }
  for (const [name, unsaved, edit] of [
    [
      'the text that it was typed in',
      change(0, { text: 'one and a half' }),
      change(0, { text: 'one and a half!' }),
    ],
    [
      'the item that it precedes',
      add(card),
      ({ cards }) => ({ cards: cards.toSpliced(2, 0, { id: 'd' }) }),
    ],
  ])
    it(`the stored state lacks ${name}`, async (t) => {
      const merge = { 'cards.*.text': { kind: 'text' } }
      const v2 = { merge, ...forEachCard((card) => ({ ...card, tags: [] })) }
      const result = await release(t, {
        data: { cards },
        unsaved,
        edits: [edit],
        v1: { merge },
        v2,
      })
      assert.match(result.errors.join(), /does not fit/)
    })

  let turns = 0
  for (const [name, migrate, expected] of [
    [
      '`migrate` throws for it',
      (old) => (old.cards.length > 2 ? assert.fail('too many') : old),
      /too many/,
    ],
    [
      '`migrate` shuffles the items',
      (old) => ({ cards: turns++ % 2 ? old.cards : old.cards.toReversed() }),
      /differently each time/,
    ],
    [
      '`migrate` generates the keys of an object',
      (old) => ({ ...old, byId: { [randomUUID()]: true } }),
      /differently each time/,
    ],
    [
      '`migrate` generates the values of a list',
      (old) => ({ ...old, ids: [randomUUID()] }),
      /differently each time/,
    ],
    [
      'it would refer to an id that `migrate` generates',
      (old, _from, id = randomUUID()) => ({
        columns: [{ id }],
        cards: old.cards.map((it) => ({ ...it, column: id })),
      }),
      /refer to an id/,
    ],
  ]) {
    it(name, async (t) => {
      const result = await release(t, { data: { cards }, edits: [add(card)], v2: { migrate } })
      assert.match(result.errors.join(), expected)
    })
  }
})

it('a rejected edit has the id of its deleted item, whose list was renamed', async (t) => {
  const paths = []
  await release(t, {
    data: { cards },
    edits: [change(0, { text: 'one!' })],
    v1: { merge: { 'cards.*.text': { kind: 'text' } } },
    v2: {
      merge: { 'notes.*.body': { kind: 'text' } },
      migrate: ({ cards }) => ({ notes: cards.map(({ id, text }) => ({ id, body: text })) }),
      onRejected: (_error, { dropped }) => paths.push(...dropped.map(({ path }) => path)),
    },
    unseen: ({ cards }) => ({ cards: cards.slice(1) }),
  })
  assert.deepEqual(paths, [['notes', 'a', 'body']])
})

it('a rejected edit has the id of its deleted item, which an earlier page has moved', async (t) => {
  const paths = []
  const merge = { '*.*.text': { kind: 'text' } }
  await release(t, {
    data: { cards, done: [] },
    edits: [
      () => ({ cards: [cards[1]], done: [cards[0]] }),
      () => ({ done: [{ id: 'a', text: 'one!' }] }),
    ],
    v1: { merge },
    // With other rules, the judge also reports the move.
    v2: {
      merge: { ...merge, votes: { kind: 'counter' } },
      onRejected: (_error, { dropped }) => paths.push(dropped[0].path),
    },
    unseen: () => ({ cards: [cards[1]] }),
  })
  assert.deepEqual(paths, [
    ['cards', 'a'],
    ['done', 'a', 'text'],
  ])
})
