// A document is typed from `initial`, in each framework and on the server.
import { atom, getDefaultStore } from 'jotai'
import { atomWithStorage } from 'jotai/utils'
import { defineStore } from 'pinia'
import { writable } from 'svelte/store'
import { openFiles } from 'conflux-wasm/files'
import {
  Avatars,
  Cursors,
  fromAtoms,
  useDocument,
  usePending,
  useShared,
  useSharedIds,
  useSharedItem,
  useStatus,
} from 'conflux-wasm/react'
import { type SharedServerOptions, createServer } from 'conflux-wasm/server'
import { createShared, saveChanges } from 'conflux-wasm/shared'
import * as solid from 'conflux-wasm/solid'
import * as svelte from 'conflux-wasm/svelte'
import * as vue from 'conflux-wasm/vue'
import { create } from 'zustand'

const board = createShared({
  room: 'board',
  channel: { url: 'https://example.org/conflux' },
  initial: { title: '', likes: 0, isOpen: false, cards: [], tags: [] as string[] },
  merge: { likes: { kind: 'counter' } },
  validate: (_change, state, _user, next) => next.likes >= state.likes,
})
board.set('likes', (likes) => likes + 1)
board.set(({ cards }) => ({ cards: [...cards, { id: 1 }], isOpen: true }))
board.update((draft) => draft.tags.push(`${draft.likes++}`))
// @ts-expect-error
board.update((draft) => draft.tags.push(1))
createShared({
  name: 'fixed',
  initial: { rows: [{ n: 1 }] as readonly { readonly n: number }[] },
}).update(({ rows }) => rows.push({ n: rows[0]!.n++ }))
board.attach(
  'mixer',
  create(() => ({ volume: 1 })),
  ['volume'],
)
board.loaded().then(openFiles)
// @ts-expect-error
board.set('tags', [1])
// @ts-expect-error
board.set('titel', '')
// @ts-expect-error
board.node.status()

const shapes = createShared({
  name: 'shapes',
  initial: { list: [] as { id: number; x: number }[], byId: {} as Record<string, { x: number }> },
})

export function Row() {
  const [id] = useSharedIds(shapes, 'list')
  const [shape, setShape] = useSharedItem(shapes, 'list', id)
  setShape((old) => ({ ...old, x: old.x + 1 }))
  setShape(undefined)
  // @ts-expect-error
  setShape({ x: 1 })
  // @ts-expect-error
  useSharedItem(shapes, 'list', 'a')
  // @ts-expect-error
  void shape.x
  const [other] = solid.useSharedItem(shapes, 'byId', () => solid.useSharedIds(shapes, 'byId')()[0])
  return other()?.x ?? shape?.x
}

export function App() {
  const [title, setTitle] = useShared(
    useDocument(() => board),
    'title',
  )
  const canUndo: boolean = useStatus(board).canUndo
  // @ts-expect-error
  setTitle(1)
  return (
    <Cursors of={board} view={{ zoom: 2 }} className="board">
      <Avatars of={board.node} /> {title.length + usePending(board)} {canUndo}
    </Cursors>
  )
}

vue
  .useShared(
    vue.useDocument(() => board),
    'tags',
  )
  .value.push('a')
svelte.useShared(() => board, 'likes').current++
const owned = solid.useDocument(() => board)
solid.useShared(owned, 'title')[1]((title) => title.trim())
// @ts-expect-error
vue.useShared(board, 'likes').value = ''

board.gesture({ hold: true }).cancel()
addEventListener('pointerdown', board.gesture)
// @ts-expect-error
board.gesture().cancel()
const useTodos = defineStore('todos', { state: () => ({ items: [''] }) })
board.attach('todos', vue.fromPinia(useTodos()), ['items'])
board.attach('list', svelte.fromWritables({ items: writable(['']) }), ['items'])
// @ts-expect-error
board.attach('list', svelte.fromWritables({ items: writable(['']) }), ['item'])
const atoms = fromAtoms({ items: atom(['']), size: atomWithStorage('size', 1) }, getDefaultStore())
atoms.getState() satisfies { items: string[]; size: number }
// @ts-expect-error
atoms.getState().size satisfies string
board.attach('list', atoms, ['items'])
// @ts-expect-error
board.attach('list', atoms, ['item'])
// @ts-expect-error: the atom is read-only.
fromAtoms({ one: atom(() => 1) }, getDefaultStore())
// @ts-expect-error
fromAtoms({ items: atom(['']) })

const options = {
  shared: board,
  authorize: () => ({ sub: 'guest', role: 'write' }),
  profile: ({ sub }) => ({ id: sub }),
} satisfies SharedServerOptions
createServer({ ...options, mirror: ({ state }) => state.title.length })
createServer({ authorize: options.authorize, rooms: { 'note-*': { shared: {} } } })
createShared({ name: 'fixed', id: 'a', clusterSize: 3, replaceAfter: 5000 })

const expense = { id: 'a', name: 'Rent', amount: 5 }
saveChanges(board, ['cards', expense.id], { from: expense, to: { amount: 7 } })
saveChanges(board, 'title', { from: board.get().title, to: 'Bills' })
// @ts-expect-error
saveChanges(board, ['cards', expense.id], { from: expense, to: { amount: '7' } })
// @ts-expect-error
saveChanges(board, ['cards', expense.id], { to: expense })

// @ts-expect-error: only `true` accepts
createShared({ name: 'a', initial: { n: 0 }, validate: (_, { n }) => (n ? 'No' : undefined) })
// @ts-expect-error
createShared({ name: 'a', validate() {} })
createShared({ name: 'a', validate: ({ method }) => method?.startsWith('add') ?? true })
