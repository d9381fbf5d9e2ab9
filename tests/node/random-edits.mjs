// A large document, and random updates of it as an app would write them. Each update depends only on
// the state and the seed.

export const generator = (seed) => (below) =>
  ((seed = (Math.imul(seed, 1664525) + 1013904223) >>> 0) >>> 12) % below

const range = (length, make) => Array.from({ length }, (_, i) => make(i))
const card = (id) => ({ id, title: `card ${id}`, n: 0, tags: ['a'], due: new Date(0) })

export const RULES = {
  merge: {
    people: 'name',
    rows: { kind: 'keyed' },
    labels: { kind: 'keyed' },
    'todo.*.due': { kind: 'date' },
    'done.*.due': { kind: 'date' },
    'columns.*.cards.*.due': { kind: 'date' },
    'byId.*.due': { kind: 'date' },
  },
  local: { 'todo.*.selected': false, 'people.*.isOpen': false, 'rows.*.isOpen': false },
}

export const largeDocument = () => ({
  todo: range(150, (i) => card(`t${i}`)),
  done: range(70, (i) => card(i)),
  columns: range(3, (c) => ({ id: `c${c}`, cards: range(40 * c, (i) => card(`c${c}-${i}`)) })),
  byId: Object.fromEntries(range(100, (i) => [i % 10 ? `k${i}` : i, card(`k${i}`)])),
  people: range(80, (i) => ({ name: `p${i}`, n: 0 })),
  labels: range(70, (i) => `label ${i}`),
  rows: range(70, (i) => ({ title: `row ${i}`, n: 0 })),
})

const CARDS = [['todo'], ['done'], ...range(3, (c) => ['columns', c, 'cards'])]
const LISTS = [...CARDS, ['people'], ['labels'], ['rows']]

const getIn = (value, path) => path.reduce((value, key) => value[key], value)
const setIn = (value, [key, ...rest], next) => {
  if (key === undefined) return next
  const part = setIn(value[key], rest, next)
  return Array.isArray(value) ? value.with(key, part) : { ...value, [key]: part }
}

/** Returns a function from a state to the next. `focus` chooses the list. */
export const randomUpdate = (seed, focus) => (state) => {
  const random = generator(seed)
  const pick = (list) => list[random(list.length)]
  const path = LISTS[focus % LISTS.length]
  const [name, list] = [path[0], getIn(state, path)]
  // Often near the front, so that two users meet.
  const place = ({ length }) => random(random(2) ? Math.min(length, 4) || 1 : length || 1)
  const at = place(list)
  const count = pick([1, 1, 1, 2, 3, 20, 40])
  const create = (i) => {
    const id = `new ${seed}.${i}`
    return { people: { name: id }, labels: id, rows: { title: id } }[name] ?? card(id)
  }
  const edited = (item) => {
    if (typeof item === 'string') return `${item}!`
    const local = { todo: 'selected', people: 'isOpen', rows: 'isOpen' }[name]
    const changes = [{ n: seed }, item.tags && { tags: [...item.tags, `${seed}`] }]
    return {
      ...item,
      ...pick([...changes, local && { [local]: true }, item.due && { due: new Date(seed) }]),
    }
  }
  const put = (next) => setIn(state, path, next)
  const moveWithin = () => {
    const rest = list.toSpliced(at, count)
    const to = random(2) ? place(rest) : Math.min(rest.length, at + 1 + random(3))
    return put(rest.toSpliced(to, 0, ...list.slice(at, at + count)))
  }
  const moveOut = () => {
    const without = put(list.toSpliced(at, count))
    const target = pick(CARDS)
    const moved = list.slice(at, at + count).map(({ selected: _, ...item }) => item)
    const other = getIn(without, target)
    return setIn(without, target, other.toSpliced(place(other), 0, ...moved))
  }
  const editMap = () => {
    const key = pick(Object.keys(state.byId))
    const { [key]: item, ...others } = state.byId
    const changes = pick([{ [key]: { ...item, n: seed } }, { [seed]: card(`k${seed}`) }, undefined])
    return { ...state, byId: changes ? { ...state.byId, ...changes } : others }
  }
  const updates = [
    () => put(list.map((item, i) => (i === at ? edited(item) : item))),
    () => put(list.map((item) => (random(20) ? item : edited(item)))),
    () => put([...list, create(0)]),
    () => put(list.toSpliced(at, 0, ...range(count, create))),
    () => put(list.toSpliced(at, 1, create(0))),
    () => put(list.toSpliced(at, Math.min(count, 3))),
    () => put(list.filter(() => random(30))),
    () => put(pick([list.toReversed(), structuredClone(list), list.toSorted(() => random(3) - 1)])),
    moveWithin,
    moveWithin,
    ...(CARDS.includes(path) ? [moveOut, moveOut, moveOut] : []),
    editMap,
    editMap,
  ]
  return pick(updates)()
}
