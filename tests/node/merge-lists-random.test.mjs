// Random races on the lists that apps have, against an oracle that knows what each user meant. It
// compares the order too. CONFLUX_SEEDS says how many.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { isDeepStrictEqual } from 'node:util'
import { produce } from 'immer'
import { missesOf, openRoom, settle, warnings } from './stores.mjs'

const SEEDS = 5 * Number(process.env.CONFLUX_SEEDS ?? 8)
const FIRST = Number(process.env.CONFLUX_SEED ?? 1)
const generator = (seed) => (below) =>
  ((seed = (Math.imul(seed, 1664525) + 1013904223) >>> 0) >>> 12) % below
const range = (length) => [...Array(length).keys()]
const shuffled = (list, random) =>
  range(list.length).map(() => list.splice(random(list.length), 1)[0])

// Each shape returns a list and the recipes of two users. By default, the right result is that of
// one recipe after the other. With `mayReport`, a report is right too.

const seats = (free, guest) => (random) => {
  const places = shuffled(range(12), random)
  const list = range(12).map((i) => (places.indexOf(i) < 6 ? guest(`guest ${i}`, i) : free(i)))
  const move = (from, to) => (list) => {
    list[to] = guest(`guest ${from}`, to)
    list[from] = free(from)
  }
  return { list, recipes: [move(places[0], places[6]), move(places[1], places[7])] }
}

const namedSeats = seats(
  () => null,
  (name) => name,
)
const guestsWithIds = seats(
  () => null,
  (id) => ({ id }),
)

/** One user moves a guest, while the other edits that guest or takes the same seat. */
const contestedSeats = (random) => {
  const {
    list,
    recipes: [move],
  } = guestsWithIds(random)
  const moved = produce(list, move)
  const seat = moved.findIndex((guest, i) => guest && !list[i])
  const note = (list) => (list.find((guest) => guest?.id === moved[seat].id).note = '!')
  const sit = (list) => (list[seat] = { id: 'late' })
  const recipes = shuffled([move, random(2) ? note : sit], random)
  return { list, recipes, expected: 'a report', mayReport: true }
}

const feed = (contentOf) => (random) => {
  const cap = 3 + random(8)
  const entry = (n) => ({ by: `user${random(cap)}@example.org`, ...contentOf(n) })
  const [list, added] = [range(cap).map(entry), [entry(20), entry(21)]]
  const expected = [...list.slice(1), ...added]
  if (random(2))
    return { list, expected, recipes: added.map((it) => (list) => list.shift() && list.push(it)) }
  const recipes = added.map((it) => (list) => list.pop() && list.unshift(it))
  return { list: list.reverse(), expected: expected.reverse(), recipes }
}

const table = (isWhole) => (random) => {
  const list = range(4).map((i) => [`name ${i}`, 'blue', random(3)])
  const cells = shuffled(range(12), random)
    .slice(0, 2)
    .map((n) => [n % 4, n % 3])
  const recipes = cells.map(
    ([row, column]) =>
      (list) =>
        (list[row][column] += 10),
  )
  const isConflict = isWhole && cells[0][0] === cells[1][0]
  return { list, recipes, ...(isConflict && { expected: 'a report', mayReport: true }) }
}

const stroke = (random) => {
  const toPoint = random(2) ? (x, y) => [x, y] : (x, y) => ({ x, y })
  const onSpiral = (i) => [Math.cos, Math.sin].map((f) => Math.round(f(i / 3) * (3 + i / 9)) + 0.5)
  const points = range(20 + random(60)).map(onSpiral)
  const changes = [
    ([x, y]) => toPoint(-x, y),
    ([x, y]) => toPoint(3 * x, 3 * y),
    ([x, y]) => toPoint(x + 1, y),
  ]
  const recipes = shuffled(changes, random)
    .slice(1)
    .map((change) => (list) => (list[0].points = points.map(change)))
  return { list: [{ id: 's', points: points.map((point) => toPoint(...point)) }], recipes }
}

/** One user changes several rows without ids in one dispatch, and the other annotates a row. */
const todos = (isAmbiguous) => (random) => {
  const list = range(6).map((order) => ({ name: `todo ${order}`, text: 'old', done: false, order }))
  const [at, name] = [random(6), `todo ${random(6)}`]
  const to = (at + 1 + random(5)) % 6
  const markAll = (list) => list.forEach((todo) => (todo.done = true))
  const renumber = (list) => list.forEach((todo, i) => (todo.order = i))
  const rewrite = (list) => (list[at].text = 'new')
  const insert = (list) => list.splice(to, 0, { name: 'added', text: '', done: false, order: 9 })
  const move = (list) => list.splice(to, 0, ...list.splice(at, 1))
  const remove = (list) => list.splice(to, 1)
  const choices = isAmbiguous
    ? [
        [rewrite, move],
        [rewrite, remove],
        [remove, renumber],
        [rewrite, move, markAll],
      ]
    : [
        [markAll],
        [markAll, insert],
        [markAll, move],
        [insert, renumber],
        [move, renumber],
        [rewrite, insert],
      ]
  const steps = choices[random(choices.length)]
  const note = (list) => Object.assign(list.find((todo) => todo.name === name) ?? {}, { note: '!' })
  const recipes = shuffled([(list) => steps.forEach((step) => step(list)), note], random)
  return { list, recipes, mayReport: isAmbiguous }
}

const positional = { kind: 'positional' }
const SHAPES = [
  ['seats', namedSeats],
  ['seats with ids', guestsWithIds],
  [
    'seats with a filler',
    seats(
      () => '',
      (name) => name,
    ),
  ],
  [
    'numbered seats',
    seats(
      (seat) => ({ seat, name: null }),
      (name, seat) => ({ seat, name }),
    ),
  ],
  ['contested seats', contestedSeats],
  ['positional seats', guestsWithIds, { '*': positional }],
  ['a capped feed of texts', feed((n) => ({ text: `${n}` }))],
  ['a capped feed of numbers', feed((n) => ({ text: 'has rolled', n }))],
  ['rows with numbers', table(true)],
  ['positional rows with numbers', table(false), { 'list.*': positional }],
  ['a stroke', stroke],
  ['a whole stroke', stroke, { 'list.*.points': { kind: 'whole' } }],
  ['rows that change together', todos(false)],
  ['rows that are rewritten and moved', todos(true)],
]

for (const [name, shape, merge = true] of SHAPES) {
  it(name, async (t) => {
    warnings(t)
    const { judge, ann, bob } = await openRoom(t, { list: null }, { merge })
    const misses = missesOf(bob)
    const apply = (list, recipe) => produce(list, (draft) => void recipe(draft))
    for (let seed = FIRST; seed < FIRST + SEEDS; seed++) {
      const random = generator(Math.imul(seed, 0x9e3779b1))
      const { list, recipes, mayReport, expected = recipes.reduce(apply, list) } = shape(random)
      for (const value of [null, list]) await judge.set(() => ({ list: value }))
      await settle(judge, ann, bob)
      const copy = random(2) ? structuredClone : (value) => value
      const order = []
      const stop = judge.node.on('commit', ({ action }) => order.push(action.label))
      // In one turn, so that neither sees the other's change.
      for (const [i, store] of [ann, bob].entries())
        store.set(({ list }) => ({ list: copy(apply(list, recipes[i])) }), `user ${i}`)
      await settle(ann, bob)
      await settle(ann, bob, judge)
      stop()
      assert.deepEqual([order[0], ann.get()], ['user 0', bob.get()], `seed ${seed}`)
      const reports = [ann.rejected, bob.rejected, misses].flatMap((list) => list.splice(0))
      const isRight = reports.length > 0 ? mayReport : isDeepStrictEqual(bob.get().list, expected)
      assert.ok(
        isRight,
        `seed ${seed}: ${JSON.stringify({ actual: bob.get().list, expected, reports })}`,
      )
    }
  })
}
