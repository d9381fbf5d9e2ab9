// The user of pages.mjs with Yjs.
import { useSyncExternalStore } from 'react'
import * as Y from 'yjs'
import { openWith } from './user.js'
import { openStack } from './yjs-stack.js'

export * from './user.js'

const connect = async ({ name, inRoom, data, index, id, show }) => {
  const { document, isPending } = await openStack(name, inRoom)
  const [list, object] = [document.getArray('list'), document.getMap('object')]
  const text = document.getText('text')
  const record = () => (data === 'list' ? list.get(index) : object.get(id))
  list.observeDeep(() => show(record()?.toJSON()))
  text.observe(() => show(text.toString()))
  let item
  const subscribe = (onChange) => {
    const update = () => {
      item = record()?.toJSON()
      onChange()
    }
    object.observeDeep(update)
    return () => object.unobserveDeep(update)
  }
  const add = (it) => {
    const fields = new Y.Map(Object.entries(it))
    return data === 'list' ? list.push([fields]) : object.set(it.id, fields)
  }
  return {
    useItem: () => useSyncExternalStore(subscribe, () => item),
    add: (records) => document.transact(() => records.forEach(add)),
    setX: (x) => record().set('x', x),
    insert: (at, key) => text.insert(at, key),
    isPending,
  }
}

export const open = (setup) => openWith(connect, setup)
