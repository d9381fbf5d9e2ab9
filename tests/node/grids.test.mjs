// Users fill different cells of positional lists at once.
import assert from 'node:assert/strict'
import { describe, it } from 'node:test'
import { createStore } from 'zustand/vanilla'
import { attachAll, concurrently, entry, openDocuments, pausesOf } from './documents.mjs'
import { generator } from './random-edits.mjs'
import { edit, inDevelopment, openRoom, race, settle, warnings } from './stores.mjs'
import { fieldAt } from './text-field.mjs'

const POSITIONAL = { kind: 'positional' }
const GRID = { rows: POSITIONAL, 'rows.*': POSITIONAL }
const TEXTS = { ...GRID, 'rows.*.*': { kind: 'text' } }

const open = (t, merge = GRID, more = {}) =>
  openDocuments(t, { initial: { rows: [['top']] }, merge, ...more })

/** Writes a cell as a spreadsheet does, which leaves holes. */
const fill = (page, row, column, value) =>
  page.set('rows', (rows) =>
    Object.assign([...rows], { [row]: Object.assign([...(rows[row] ?? [])], { [column]: value }) }),
  )

/** The cells that have a value, by `row,column`. */
const cellsOf = (page) =>
  Object.fromEntries(
    page
      .get()
      .rows.flatMap((cells, row) => (cells ?? []).map((it, column) => [`${row},${column}`, it]))
      .filter(([, value]) => value !== null),
  )

/** One user's rows, the other's, and the result, all as JSON. */
const CASES = {
  'one row': ['[["top","a"]]', '[["top",null,"b"]]', '[["top","a","b"]]'],
  'both padded': ['[["top",null,"a"]]', '[["top",null,null,"b"]]', '[["top",null,"a","b"]]'],
  'a new row': ['[["top"],["a"]]', '[["top"],[null,"b"]]', '[["top"],["a","b"]]'],
  'a new row, both padded': [
    '[["top"],[null,"a"]]',
    '[["top"],[null,null,"b"]]',
    '[["top"],[null,"a","b"]]',
  ],
  'a row of padding': ['[["top"],["a"]]', '[["top"],null,["b"]]', '[["top"],["a"],["b"]]'],
  'a blank row': ['[["top"],["a"]]', '[["top"],[null,null],["b"]]', '[["top"],["a",null],["b"]]'],
  'objects and lists': [
    '[["top",{"id":1,"tags":["x"]},{"n":1},["y"],[1,2],0]]',
    '[["top",null,null,null,null,null,{"n":2}]]',
    '[["top",{"id":1,"tags":["x"]},{"n":1},["y"],[1,2],0,{"n":2}]]',
  ],
}

const eachOrder = function* () {
  for (const [name, json] of Object.entries(CASES)) {
    const [one, other, both] = json.map((it) => JSON.parse(it))
    yield [name, one, other, both]
    yield [`${name}, reversed`, other, one, both]
  }
}

describe('padding overwrites nothing', () => {
  for (const [name, first, second, both] of eachOrder()) {
    it(name, async (t) => {
      const { ann, bob } = await open(t)
      await concurrently(ann, bob, () => [ann.set('rows', first), bob.set('rows', second)])
      assert.deepEqual([ann.get().rows, bob.get().rows], [both, both])
      assert.deepEqual([ann.rejected, bob.rejected], [[], []])
    })
  }

  it('in Redux and Zustand, whose holes become `null`', async (t) => {
    inDevelopment(t)
    const warned = warnings(t)
    const { ann, bob } = await openRoom(t, { rows: [['top']] }, { merge: GRID })
    await race([ann, (d) => (d.rows[0][2] = 'a')], [bob, (d) => (d.rows[0][3] = 'b')])
    await race([bob, (d) => (d.rows[2] = ['c'])], [ann, (d) => (d.rows[3] = ['d'])])
    const rows = [['top', null, 'a', 'b'], null, ['c'], ['d']]
    assert.deepEqual([ann.get().rows, bob.get().rows], [rows, rows])
    edit(
      bob,
      (d) => (d.rows[2][3] = 'e'),
      (d) => delete d.rows[0][2],
    )
    await settle(bob, ann)
    for (const store of [ann, bob])
      assert.deepEqual(store.get().rows.slice(0, 3), [
        ['top', null, null, 'b'],
        null,
        ['c', null, null, 'e'],
      ])
    assert.deepEqual([ann.rejected, bob.rejected, warned], [[], [], []])
  })

  it("in Vue's mutable state and in an attached store", async (t) => {
    inDevelopment(t)
    const warned = warnings(t)
    const { useShared } = await entry('vue')
    const merge = { 'sheet.rows': POSITIONAL, 'sheet.rows.*': POSITIONAL }
    const { ann, create } = await openDocuments(t, { merge })
    ann.set('sheet', { rows: [['top']] })
    await settle(ann)
    const [bob, store] = [create(), createStore(() => ({ rows: [] }))]
    attachAll(bob, 'sheet', store)
    await bob.ready()
    const sheet = useShared(ann, 'sheet')
    const attached = { set: (_, change) => store.setState(({ rows }) => ({ rows: change(rows) })) }
    await concurrently(ann, bob, () => {
      sheet.value.rows[0][2] = 'a'
      sheet.value.rows[2] = []
      sheet.value.rows[2][1] = 'a'
      fill(attached, 0, 3, 'b')
      fill(attached, 2, 2, 'b')
    })
    const rows = [['top', null, 'a', 'b'], null, [null, 'a', 'b']]
    for (const shown of [ann.get().sheet, sheet.value, store.getState()])
      assert.deepEqual(shown.rows, rows)
    assert.deepEqual([ann.rejected, bob.rejected, warned], [[], [], []])
  })

  it('in a list that both users create, inside an object or an item', async (t) => {
    const merge = { 'sheet.row': POSITIONAL, 'tabs.*.row': POSITIONAL }
    const { ann, bob } = await openDocuments(t, { initial: { tabs: [] }, merge })
    const withRow = (row) => ({ sheet: { row }, tabs: [{ id: 1, row }] })
    await concurrently(ann, bob, () => [ann.set(withRow(['a'])), bob.set(withRow([null, 'b']))])
    assert.deepEqual([ann.get(), bob.rejected], [withRow(['a', 'b']), []])
  })

  it('in a paste that is nearly too large', async (t) => {
    const { ann, bob } = await open(t, GRID, { maxActionBytes: 20_000 })
    const pasted = Array.from({ length: 500 }, () => [null, 'b', null, 'b'])
    await concurrently(ann, bob, () => [
      fill(ann, 1, 2, 'a'),
      bob.set('rows', [['top'], ...pasted]),
    ])
    assert.deepEqual([ann.get().rows[1], bob.rejected], [[null, 'b', 'a', 'b'], []])
  })

  it('from a page that has not caught up, whose cells also fill padding', async (t) => {
    const { ann, create } = await open(t)
    fill(ann, 0, 1, 'a')
    fill(ann, 0, 3, 'a')
    fill(ann, 2, 1, 'a')
    await settle(ann)
    const bob = create()
    bob.set('rows', [['top', null, 'b'], ['b'], ['b', null, 'b']])
    await bob.ready()
    await settle(bob, ann)
    const rows = [['top', 'a', 'b', 'a'], ['b'], ['b', 'a', 'b']]
    assert.deepEqual([ann.get().rows, bob.rejected], [rows, []])
  })

  it('in a gesture, also if it moves its value back', async (t) => {
    for (const [to, row] of [
      [4, ['top', null, 'a', null, 'b']],
      [1, ['top', 'b', 'a', null]],
    ]) {
      const { ann, bob } = await open(t)
      await concurrently(ann, bob, async () => {
        fill(ann, 0, 2, 'a')
        const end = bob.gesture()
        await fill(bob, 0, 3, 'b')
        await [fill(bob, 0, 3, null), fill(bob, 0, to, 'b')]
        end()
      })
      assert.deepEqual([ann.get().rows, bob.rejected], [[row], []])
      await bob.undo()
      assert.deepEqual(cellsOf(bob), { '0,0': 'top', '0,2': 'a' })
    }
  })
})

it('any other `null` clears its cell', async (t) => {
  const { ann, bob } = await open(t)
  await concurrently(ann, bob, () => {
    ann.set('rows', [['TOP', 'a', 'a', 'a']])
    bob.set('rows', [[null, null, 'b', null]])
  })
  assert.deepEqual([ann.get().rows, bob.rejected], [[[null, 'a', 'b', null]], []])
})

it('a cell beyond a shortened row is handed back without its padding', async (t) => {
  const { ann, bob } = await open(t)
  await concurrently(ann, bob, () => [ann.set('rows', [[]]), fill(bob, 0, 2, 'b')])
  assert.deepEqual(bob.rejected, [['SYNC_CONFLICT', [{ path: ['rows', '0'], value: ['b'] }]]])
})

it('a hole is refused in a keyed list, and before an index that must be an id', async (t) => {
  const { ann } = await open(t)
  await ann.set('tags', Object.assign([], { 1: 'x' }))
  await fill(ann, 0, 200_000, 'x')
  await settle(ann)
  assert.deepEqual([ann.get(), ann.rejected], [{ rows: [['top']] }, ['NOT_JSON', 'NOT_JSON']])
})

it('the judge refuses padding that would make it copy a long value again and again', async (t) => {
  const { ann } = await open(t)
  fill(ann, 0, 0, 'x'.repeat(500_000))
  await settle(ann)
  const items = [null, 'a'].map((value, i) => [i, value])
  const edits = Array(5000).fill({ op: 'add', path: ['doc', 'rows', [0]], items })
  const change = { type: '@@conflux/change', label: 'edit', edits }
  await assert.rejects(ann.node.perform('dispatch', [change]), /too many conflicts/)
})

it('a method may leave holes', async (t) => {
  const methods = { put: () => ({ rows: [Object.assign(['top'], { 2: 'm' })] }) }
  const { ann } = await open(t, GRID, { methods })
  await ann.perform('put')
  assert.deepEqual(ann.get().rows, [['top', null, 'm']])
})

it("undo and redo leave the other user's cell alone", async (t) => {
  const { ann, bob } = await open(t)
  await concurrently(ann, bob, () => [fill(ann, 1, 0, 'a'), fill(bob, 1, 2, 'b')])
  await bob.undo()
  assert.deepEqual(bob.get().rows, [['top'], ['a']])
  await bob.redo()
  assert.deepEqual(bob.get().rows, [['top'], ['a', null, 'b']])

  await concurrently(bob, ann, () => [fill(ann, 0, 1, 'a'), fill(bob, 0, 2, 'b')])
  await ann.undo()
  assert.deepEqual(ann.get().rows[0], ['top', null, 'b'])
})

it('a redo fills padding that has taken its place', async (t) => {
  const { ann, bob } = await open(t)
  await fill(ann, 0, 1, 'a')
  await ann.undo()
  await settle(ann, bob)
  fill(bob, 0, 2, 'b')
  await settle(bob, ann)
  await ann.redo()
  assert.deepEqual(ann.get().rows, [['top', 'a', 'b']])
})

it('undo skips an appended cell that another one follows', async (t) => {
  const { ann, bob } = await open(t)
  await concurrently(ann, bob, () => [fill(ann, 0, 1, 'a'), fill(bob, 0, 2, 'b')])
  await ann.undo().catch(() => {})
  await settle(ann, bob)
  assert.deepEqual(bob.get().rows, [['top', 'a', 'b']])
})

describe('a field for a missing cell', () => {
  const storing = (page, row, column) => (text) => fill(page, row, column, text)
  for (const [name, setter] of Object.entries({ itself: () => {}, 'its function': storing })) {
    it(`creates the cell and its row by ${name}`, async (t) => {
      inDevelopment(t)
      const warned = warnings(t)
      const { ann, bob } = await open(t, TEXTS)
      const bind = (page, ...cell) => fieldAt(page, ['rows', ...cell], setter(page, ...cell))
      const [mine, other, same] = [bind(ann, 2, 1), bind(bob, 2, 3), bind(bob, 2, 1)]
      await concurrently(ann, bob, () => [mine.type('hi'), other.type('yo')])
      await concurrently(ann, bob, () => [mine.type('!'), same.setSelectionRange(0).type('oh ')])
      assert.deepEqual(ann.get().rows, [['top'], null, [null, 'oh hi!', null, 'yo']])
      assert.deepEqual([`${mine}`, `${other}`, bob.rejected, warned], ['oh hi!|', 'yo|', [], []])
    })
  }
})

describe('typing that creates its item', () => {
  const TEXT = { kind: 'text' }
  const setCells = (page, change) => page.set('cells', change)
  // The rules, the text's path, a function that stores it, and one that reads it.
  const shapes = {
    'a cell': [TEXTS, ['rows', 1, 1], undefined, ({ rows }) => rows[1]?.[1]],
    'an object in a cell': [
      { ...GRID, 'rows.*.*.text': TEXT },
      ['rows', 1, 1, 'text'],
      (page, text) => fill(page, 1, 1, { text }),
      ({ rows }) => rows[1]?.[1]?.text,
    ],
    'an object by key': [
      { 'cells.*.text': TEXT },
      ['cells', 'B2', 'text'],
      (page, text) => setCells(page, (cells) => ({ ...cells, B2: { text } })),
      ({ cells }) => cells?.B2?.text,
    ],
    'an item with a fixed id': [
      { 'cells.*.text': TEXT },
      ['cells', 'B2', 'text'],
      (page, text) => setCells(page, () => [{ id: 'B2', text }]),
      ({ cells }) => cells?.[0]?.text,
    ],
  }
  for (const [name, [merge, path, store, read]] of Object.entries(shapes)) {
    const bind = (page) => fieldAt(page, path, store && ((text) => store(page, text)))

    it(`keeps the input of two users in ${name}`, async (t) => {
      const { ann, bob } = await open(t, merge)
      await concurrently(ann, bob, () => [bind(ann).type('123'), bind(bob).type('456')])
      await bob.settled()
      assert.match(read(ann.get()), /^(123456|456123)$/)
      assert.deepEqual([bob.get(), ann.rejected, bob.rejected], [ann.get(), [], []])
      await bob.undo()
      await settle(bob, ann)
      assert.deepEqual([read(ann.get()), bob.rejected], ['123', []])
    })

    it(`is one undo step in ${name}`, async (t) => {
      pausesOf(t)
      const { ann } = await open(t, merge)
      const field = bind(ann)
      for (const key of '250') {
        field.type(key)
        await ann.settled()
      }
      await ann.undo()
      assert.deepEqual([read(ann.get()), ann.status().canUndo], [undefined, false])
      await ann.redo()
      assert.deepEqual([read(ann.get()), ann.rejected], ['250', []])
    })
  }

  it('is undone although another user has appended a cell', async (t) => {
    pausesOf(t)
    const { ann, bob } = await open(t, TEXTS)
    fieldAt(ann, ['rows', 0, 1]).type('250')
    await settle(ann, bob)
    fill(bob, 0, 2, 'Bob')
    await bob.settled()
    await ann.undo()
    await settle(ann, bob)
    assert.deepEqual([bob.get().rows, ann.rejected], [[['top', '', 'Bob']], []])
  })
})

const FIRST = Number(process.env.CONFLUX_SEED ?? 1)
for (let seed = FIRST; seed < FIRST + Number(process.env.CONFLUX_SEEDS ?? 12); seed++) {
  it(`three users fill random cells, and lose none (seed ${seed})`, async (t) => {
    const random = generator(seed)
    const { judge, ann, bob, open: openPage } = await open(t, seed % 2 ? GRID : TEXTS)
    const users = [ann, bob, await openPage()]
    const [expected, authors] = [{ '0,0': 'top' }, {}]
    for (let size = 3; size < 12; size += 2) {
      for (const page of users) {
        page.node.simulate({ isolated: true })
        const end = random(3) ? undefined : page.gesture()
        for (let i = random(4); i > 0; i--) {
          const [row, column] = [random(size), random(size)]
          const key = `${row},${column}`
          if (key in expected) continue
          authors[key] = page
          fill(page, row, column, (expected[key] = seed % 2 && random(2) ? { key } : key))
          if (random(2)) await undefined
        }
        await undefined
        end?.()
      }
      for (const waiting = [...users]; waiting.length > 0;) {
        const [page] = waiting.splice(random(waiting.length), 1)
        page.node.simulate({ isolated: false })
        await page.settled()
      }
      await settle(judge, ...users)
      for (const page of users) assert.deepEqual([cellsOf(page), page.rejected], [expected, []])
    }
    // Ann's undos remove only cells that she has written.
    for (let i = 0; i < 20; i++) await ann.undo().catch(() => {})
    for (const [key, value] of Object.entries(expected))
      if (authors[key] !== ann) assert.deepEqual(cellsOf(ann)[key], value)
  })
}
