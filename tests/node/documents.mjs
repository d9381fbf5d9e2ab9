// Helpers for the tests of `createShared`.
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import { settle } from './stores.mjs'
import { imported as conflux, packageDir } from './support.mjs'

export const entry = (name) => import(pathToFileURL(path.join(packageDir, `${name}.js`)).href)
export const { createShared } = await entry('shared')

/** These refuse a whole change, so `rejected` lists only their code. `changes` has the values. */
const REFUSALS = ['REJECTED', 'FORBIDDEN', 'TOO_LARGE', 'NOT_JSON']

let count = 0

/** A new room with a judge. `create` and `open` each make another user's page. */
export const openDocuments = async (t, common) => {
  const room = `document-${++count}`
  const create = (options) => {
    const [rejected, messages, changes] = [[], [], []]
    const channel = { name: 'memory', claims: { sub: `user ${++count}` } }
    const onRejected = ({ code, message }, change) => {
      rejected.push(change.dropped && !REFUSALS.includes(code) ? [code, change.dropped] : code)
      changes.push(change)
      messages.push(message)
    }
    const all = { conflux, room, channel, onRejected, ...common, ...options }
    const page = createShared(all)
    t.after(page.close)
    return Object.assign(page, { rejected, messages, changes, options: all })
  }
  const open = async (options) => {
    const page = create(options)
    await page.ready()
    return page
  }
  return { judge: await open(), ann: await open(), bob: await open(), create, open }
}

/** What `edit` does in `late` is committed after what it does in `early`, without having seen it. */
export const concurrently = async (early, late, edit) => {
  late.node.simulate({ isolated: true })
  await edit()
  await early.node.settled()
  late.node.simulate({ isolated: false })
  await settle(late, early)
}

export const add = (page, id) => page.set('cards', (cards) => [...cards, { id }])
export const idsOf = (page) => page.get().cards.map(({ id }) => id)

/** Stops the clock that divides typing into undo steps. Returns a function that moves it past a pause. */
export const pausesOf = (t) => {
  let time = performance.now()
  performance.now = () => time
  t.after(() => delete performance.now)
  return (ms = 1001) => void (time += ms)
}

/** Attaches a store with all its values. */
export const attachAll = (page, name, store) => {
  const values = Object.entries(store.getState()).filter(([, it]) => typeof it !== 'function')
  return page.attach(
    name,
    store,
    values.map(([key]) => key),
  )
}
