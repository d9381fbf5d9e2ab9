// The user of pages.mjs with a document.
import { useSharedItem } from 'conflux-wasm/react'
import { createShared } from 'conflux-wasm/shared'
import { RULES } from './rules.js'
import { openWith } from './user.js'

export * from './user.js'

const connect = async ({ name, inRoom, data, index, id, show }) => {
  const board = createShared({ ...RULES, [inRoom ? 'room' : 'name']: name })
  await board.ready()
  if (data === 'list') board.subscribe(() => show(board.get().list[index]))
  if (data === 'text') board.subscribe(() => show(board.get().text))
  let setItem
  return {
    useItem() {
      const [item, set] = useSharedItem(board, 'object', id)
      setItem = set
      return item
    },
    add(records) {
      const byId = Object.fromEntries(records.map((it) => [it.id, it]))
      board.set(data, (old) => (data === 'list' ? [...old, ...records] : { ...old, ...byId }))
    },
    setX(x) {
      if (data === 'object') setItem((item) => ({ ...item, x }))
      else board.set('list', (list) => list.with(index, { ...list[index], x }))
    },
    insert: (at, key) => board.set('text', (text) => text.slice(0, at) + key + text.slice(at)),
    isPending: () => board.status().pending > 0,
  }
}

export const open = (setup) => openWith(connect, setup)
