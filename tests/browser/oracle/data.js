// The state of the oracle's apps, and what their buttons do with it.

export const todo = (id) => ({ id, text: `todo ${id}`, done: false, tags: [], at: { x: 0 } })

export const initial = () => ({
  count: 0,
  title: '',
  todos: [1, 2, 3, 4].map(todo),
  archive: [],
  rows: [{ n: 3 }, { n: 1 }, { n: 2 }],
  scores: { a: 1 },
  form: {
    text: '',
    notes: '',
    number: 1,
    range: 5,
    day: '',
    isChecked: false,
    toggle: 'no',
    checked: [],
    radio: 'a',
    option: 'a',
    options: [],
    size: null,
    country: { name: 'France' },
    city: '',
  },
})

/** Logged by a step whose renders may differ: React cannot postpone a shared edit for long. */
export const IGNORE_CALLS = 'ignore'
export const LETTERS = ['a', 'b', 'c']
export const SIZES = [{ name: 'small' }, { name: 'large' }]

/** For Vue and Svelte. `state` has the keys above, and `ui` is the component's own reactive object. */
export const mutations = (state, ui, { random, log, id = 100 }) => {
  const index = (list) => random(list.length || 1)
  const withTodo = (edit) => () => state.todos.length > 0 && edit(state.todos[index(state.todos)])
  const remove = (list, item) => list.includes(item) && list.splice(list.indexOf(item), 1)
  return {
    count: () => log('count', ++state.count, ++state.count),
    'same value': () => Object.assign(state.form, { text: state.form.text }),
    push: () => log('length', state.todos.push(todo(++id), todo(++id))),
    unshift: () => state.todos.unshift(todo(++id)),
    insert: () => state.todos.splice(index(state.todos), 0, todo(++id)),
    'set at the end': () => (state.todos[state.todos.length] = todo(++id)),
    append: () => (state.todos = [...state.todos, todo(++id)]),
    pop: () => log('popped', state.todos.pop() === ui.selected),
    truncate: () => (state.archive.length = 0),
    filter: () => (state.todos = state.todos.filter(({ done }) => !done)),
    map: () => (state.todos = state.todos.map((it) => (it.done ? { ...it, done: false } : it))),
    sort: () => state.todos.sort((a, b) => a.text.localeCompare(b.text)),
    reverse: () => log('reversed', state.todos.reverse() === state.todos),
    'toggle all': () => state.todos.forEach((it) => (it.done = !it.done)),
    swap: withTodo(() => {
      const [list, i, j] = [state.todos, index(state.todos), index(state.todos)]
      ;[list[i], list[j]] = [list[j], list[i]]
    }),
    move: withTodo((it) => state.todos.splice(index(state.todos), 0, ...remove(state.todos, it))),
    'remove, then add': withTodo((it) => state.archive.push(...remove(state.todos, it))),
    'add, then remove': withTodo((it) => {
      state.archive.push(it)
      remove(state.todos, it)
      it.done = true
    }),
    'copy both lists': withTodo((it) => {
      state.archive = [it, ...state.archive]
      state.todos = state.todos.filter((other) => other !== it)
    }),
    'swap lists': () => ([state.todos, state.archive] = [state.archive, state.todos]),
    restore: () => state.todos.push(...state.archive.splice(0)),
    'change and cancel'() {
      const old = state.todos
      state.todos = old.slice(1)
      for (const it of old) it.at.x++
      state.todos = old
    },
    tag: withTodo((it) => it.tags.push(`tag ${++id}`)),
    'new property': withTodo((it) => (it.note = it.note ? undefined : 'note')),
    'replace a part': withTodo((it) => (it.at = { ...it.at, x: ++id })),
    'edit selected': () => ui.selected && (ui.selected.text += '!'),
    'remove selected': () => remove(state.todos, ui.selected),
    'put selected back'() {
      const has = (it) => it.id === ui.selected.id
      if (ui.selected && ![...state.todos, ...state.archive].some(has))
        state.todos.push(ui.selected)
    },
    'hold a row': () => (ui.row = state.rows[index(state.rows)]),
    'edit the row': () => ui.row && (ui.row.n = random(9)),
    'sort rows': () => state.rows.sort((a, b) => a.n - b.n),
    'add a score': () => (state.scores[LETTERS[random(3)]] = random(3)),
    'delete a score': () =>
      Object.keys(state.scores)
        .sort()
        .slice(0, 1)
        .forEach((key) => delete state.scores[key]),
    'reset the form': () => (state.form = initial().form),
    'assign to the form': () => Object.assign(state.form, initial().form),
    route: () => (ui.isAway = !ui.isAway),
  }
}

/** For React and Solid. `set` has a setter for each key. */
export const updates = (set, { random }) => {
  let id = 100
  const at = (change) => () => {
    const [n, added] = [random(100), todo(++id)]
    set.todos((all) => change(all, n % (all.length || 1), added))
  }
  return {
    count: () => [1, 2].forEach(() => set.count((count) => count + 1)),
    insert: at((all, i, added) => all.toSpliced(i, 0, added)),
    append: at((all, _, added) => [...all, added]),
    remove: at((all, i) => all.toSpliced(i, 1)),
    move: at((all, i) => [...all.slice(i), ...all.slice(0, i)]),
    copy: at((all, i, added) => [...all, { ...(all[i] ?? added), id: added.id }]),
    nested: at((all, i) => all.map((it, j) => (i === j ? { ...it, at: { x: it.at.x + 1 } } : it))),
    'equal copies': at((all) => structuredClone(all)),
    'reset the form': () => set.form(initial().form),
  }
}
