// What TypeScript infers from options without `as const` and with few annotations, and where it
// shows an error.
import conflux, { type Node } from 'conflux-wasm'

type Equal<A, B> =
  (<T>() => T extends A ? 1 : 2) extends <T>() => T extends B ? 1 : 2 ? true : false
const same = <A, B>(_: Equal<A, B>) => {}
const one = { id: 'a', clusterSize: 1, channel: { name: 'memory' } } as const

// The default value of `state` is enough for a reducer that only adds to it.
const words = conflux({
  ...one,
  methods: { append: (word: string) => ({ type: 'APPEND', word }) },
  reduce: (state = [], action) => (action?.type === 'APPEND' ? [...state, action.word] : state),
})
same<ReturnType<typeof words.getState>, string[]>(true)
const counts = conflux({
  ...one,
  methods: { add: (n: number) => ({ type: 'ADD', n }) },
  reduce: (state = { sum: 0, all: [] }, action) =>
    action ? { sum: state.sum + action.n, all: [...state.all, action.n] } : state,
})
same<ReturnType<typeof counts.getState>, { sum: number; all: number[] }>(true)

// One annotation is enough for every other reducer. The reducer tells the actions apart by their
// `type`.
const list = conflux({
  ...one,
  methods: {
    add: (text: string) => ({ type: 'add', text }),
    remove(index: number) {
      return index < this.getState().length ? { type: 'remove', index } : new Error('no such line')
    },
  },
  reduce(state: string[] = [], action) {
    switch (action?.type) {
      case 'add':
        return state.includes(action.text) ? state : [...state, action.text]
      case 'remove':
        return state.filter((_, index) => index !== action.index)
      // @ts-expect-error no method returns such an action
      case 'zooby':
      default:
        return state
    }
  },
})
same<ReturnType<typeof list.getState>, string[]>(true)
const removed = list.perform('remove', [0])
same<Awaited<typeof removed>, { type: 'remove'; index: number } | undefined>(true)

// The annotation may also be that of the result, and methods may use `this`.
type Door = { open: boolean; by?: string }
const door = conflux({
  ...one,
  methods: {
    push(by: string) {
      return this.getState().by === by ? null : { type: 'PUSH', by }
    },
  },
  reduce: (state, action): Door =>
    action ? { open: !state?.open, by: action.by } : { open: false },
})
same<ReturnType<typeof door.getState>, Door>(true)

// A reducer of its own, which declares its types. Then the state of `this` has a type, too.
type Change = { type: 'PUSH'; by: string } | { type: 'LOCK' }
const reduce = (state: Door = { open: false }, action: Change | null): Door =>
  action?.type === 'PUSH' ? { open: !state.open, by: action.by } : state
const apart = conflux({
  ...one,
  methods: {
    push(by: string) {
      same<ReturnType<typeof this.getState>, Door>(true)
      return { type: 'PUSH', by }
    },
    lock: () => ({ type: 'LOCK' }),
  },
  reduce,
})
same<ReturnType<typeof apart.getState>, Door>(true)
// @ts-expect-error the reducer does not know this action
conflux({ ...one, methods: { kick: () => ({ type: 'KICK' }) }, reduce })

// The functions after the reducer get and return the same state.
conflux({
  ...one,
  methods: { push: (by: string) => ({ type: 'PUSH', by }) },
  reduce: (state: Door = { open: false }, action) => ({ open: !state.open }),
  serialize(state) {
    same<typeof state, Door>(true)
    return { open: state.open }
  },
  // @ts-expect-error the state is a door
  deserialize: (saved) => [saved],
  // @ts-expect-error the state is a door
  migrate: (state) => [state],
})

// The types may also be given.
conflux<string[], { add(text: string): { type: 'ADD'; text: string } }>({
  ...one,
  methods: { add: (text) => ({ type: 'ADD', text }) },
  reduce(state, action) {
    same<typeof state, string[] | undefined>(true)
    return action && state ? state.concat(action.text) : []
  },
})

conflux({
  ...one,
  methods: {
    add(this: Node<string[]>, text: string) {
      // @ts-expect-error the method has declared what its state is
      return this.getState().zooby ? null : { type: 'ADD', text }
    },
  },
  // @ts-expect-error the first state is made from `undefined`
  reduce: (state: string[], action) => (action ? [...state, action.text] : state),
})
// @ts-expect-error the reducer must return what it takes
conflux({ ...one, methods: {}, reduce: (state: string[] = [], action) => (action ? state : 7) })

// An error of `perform` is at the argument that is wrong.
list.perform(
  'add',
  // @ts-expect-error a number is no text
  [7],
)
list.perform(
  'add',
  // @ts-expect-error the arguments are a list
  'milk',
)
list.perform(
  'add',
  ['milk'],
  // @ts-expect-error a timeout is a number
  'soon',
)
list.perform(
  'add',
  // @ts-expect-error a number is no text
  [7],
  () => {},
)
list.perform(
  // @ts-expect-error no such method
  'zooby',
  ['milk'],
)
const bell = conflux({
  ...one,
  methods: { ring: () => ({ type: 'RING' }), call: (name?: string) => ({ type: 'CALL', name }) },
  reduce: (state = 0) => state + 1,
})
bell.perform(
  'ring',
  // @ts-expect-error the method takes no arguments
  [7],
)
bell.perform(
  'call',
  // @ts-expect-error a number is no name
  [7],
)
bell.perform('call', (error, action) => action?.name?.length)
