// Two users of one text. Ann has a field, and Bob edits from code.
import conflux from 'conflux-wasm'
import { stores } from './stores.js'
import { ownViews, views } from './views.jsx'

export { bindText } from 'conflux-wasm/text'

let clusters = 0
const frame = () => new Promise(requestAnimationFrame)

/** Closes the last cluster, and returns a function that opens a user's store in a new one. */
const startCluster = async (kind) => {
  document.body.replaceChildren()
  await Promise.all([globalThis.ann?.close(), globalThis.bob?.close()])
  const cluster = `notes-${clusters++}`
  const options = { conflux, cluster, clusterSize: 2, channel: { name: 'memory' } }
  return (id, text) => stores[kind]({ ...options, id }, text)
}

/** Replaces the globals `ann`, `bob` and `settle`. */
export const connect = async (kind, text) => {
  const open = await startCluster(kind)
  const [ann, bob] = [open('a', text), open('b', text)]
  const nodes = await Promise.all([ann.connection(), bob.connection()])
  /** Resolves with both users' texts, once each has the other's edits. */
  const settle = async () => {
    // A store that notifies late has a timer.
    await new Promise((resolve) => setTimeout(resolve))
    await Promise.all(nodes.map((node) => node.settled()))
    await Promise.all(nodes.map((node) => node.read()))
    for (let i = 0; i < 100 && ann.get() !== bob.get(); i++) await frame()
    return [ann.get(), bob.get()]
  }
  Object.assign(globalThis, { ann, bob, settle })
}

/** Like `connect`, but Ann's document has only its default until `load()` starts Bob with a text. */
export const connectLate = async (text) => {
  const open = await startCluster('document')
  globalThis.ann = open('a', '')
  await globalThis.ann.board.loaded()
  globalThis.load = () => (globalThis.bob = open('b', '')).set(text)
}

/** Mounts Ann's field. Unless the view is the store's own, `setLate(true)` holds its renders. */
export const show = async (framework, kind, isOwn) => {
  const { ann } = globalThis
  const target = document.body.appendChild(document.createElement('div'))
  let [isLate, render] = [false, () => {}]
  const subscribe = (listener) => ((render = listener), ann.subscribe(() => isLate || listener()))
  if (isOwn) ownViews[framework][kind](target, ann)
  else views[framework](target, Object.assign(Object.create(ann), { subscribe }))
  while (!target.querySelector('textarea')) await frame()
  const field = target.querySelector('textarea')
  field.focus()

  /** The field's value before and after each input. */
  const inputs = []
  let before
  target.addEventListener('beforeinput', () => (before = field.value))
  document.body.addEventListener(
    'input',
    (event) => event.target === field && event.isTrusted && inputs.push([before, field.value]),
    true,
  )
  const setLate = (value) => (isLate = value) || render()
  Object.assign(globalThis, { field, inputs, setLate })
}
