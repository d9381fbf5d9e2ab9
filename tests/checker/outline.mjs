// The checker's second app: an outliner with a tree, counters, and tags whose order counts. Users edit
// it with `set`, with `update`, and with a hook's setter long after they have read its value.
import assert from 'node:assert/strict'
import { produce } from 'immer'
import { settle } from '../node/stores.mjs'

export const RULES = {
  initial: { items: [], tags: {} },
  merge: {
    'items.**.text': { kind: 'text' },
    'items.**.likes': { kind: 'counter' },
    'tags.*.count': { kind: 'counter' },
  },
  local: { 'items.**.isOpen': true },
}

/** Each item of a tree, with its list and its parent's id. */
export const placesOf = (list, parent = 'root') =>
  list.flatMap((item) => [{ item, list, parent }, ...placesOf(item.children, item.id)])
export const placeOf = (items, id) => placesOf(items).find(({ item }) => item.id === id)
export const idsIn = (items) => placesOf(items).map(({ item }) => item.id)

const takeOut = (items, id) => {
  const { list } = placeOf(items, id)
  return list.splice(
    list.findIndex((it) => it.id === id),
    1,
  )
}
const insert = (items, { parent, at }, ...added) =>
  (placeOf(items, parent)?.item.children ?? items).splice(at, 0, ...added)

/** Each mutates a state. */
const EDITS = {
  add: ({ items }, step) =>
    insert(items, step, { id: step.mark, text: '', likes: 0, children: [], isOpen: true }),
  type: ({ items }, { id, mark }) => (placeOf(items, id).item.text += mark),
  like: ({ items }, { id }) => placeOf(items, id).item.likes++,
  toggle: ({ items }, { id, isOpen }) => (placeOf(items, id).item.isOpen = isOpen),
  move: ({ items }, step) => insert(items, step, ...takeOut(items, step.id)),
  remove: ({ items }, { id }) => takeOut(items, id),
  tag: ({ tags }, { tag }) => (tags[tag] ??= { count: 0 }).count++,
  raise({ tags }, { tag }) {
    const value = tags[tag]
    delete tags[tag]
    tags[tag] = value
  },
}

/** A random edit of what a user sees. */
export const chooseEdit = ({ items, tags }, random, number) => {
  const pick = (list) => list[random(list.length)]
  const all = placesOf(items)
  const { item } = pick(all) ?? {}
  const place = (ids) => ({ parent: pick(['root', ...ids]), at: random(3) })
  const add = { do: 'add', mark: `item ${number}.`, ...place(idsIn(items)) }
  const tag = { do: 'tag', tag: pick([...'abcde']) }
  if (!item) return pick([add, add, tag])
  const { id } = item
  const outside = idsIn(items).filter((it) => !idsIn([item]).includes(it))
  const move = { do: 'move', id, ...place(outside) }
  const [key] = Object.keys(tags).slice(random(3))
  return pick([
    ...(all.length < 10 ? [add, add, add] : [add]),
    { do: 'type', id, mark: String.fromCharCode(0x4e00 + number) },
    { do: 'like', id },
    { do: 'toggle', id, isOpen: !item.isOpen },
    move,
    move,
    move,
    { do: 'remove', id, seen: idsIn([item]) },
    tag,
    key ? { do: 'raise', tag: key } : tag,
  ])
}

const mutate = (step) => (state) => void EDITS[step.do](state, step)

/** Each starts an edit, and may return a function that finishes it. */
export const WAYS = {
  set(page, step) {
    const state = structuredClone(page.get())
    mutate(step)(state)
    page.set(state)
  },
  draft: (page, step) => page.update(mutate(step)),
  late(page, step) {
    const old = { items: page.hook.read() }
    return () => page.hook.set(produce(old, mutate(step)).items)
  },
}

/** The shared data, with the order of its keys. */
const textOf = (page) =>
  JSON.stringify(page.get(), (key, it) => (key === 'isOpen' ? undefined : it))

export const checkAgreement = async (pages) => {
  await settle(...pages)
  for (const page of pages) assert.equal(textOf(page), textOf(pages[0]))
  const ids = idsIn(pages[0].get().items)
  assert.deepEqual(ids, [...new Set(ids)])
}

/**
 * Judges a run without undos.
 * @param {{ steps: object[], commits: { user: string, state: object }[] }} run
 * @param {Record<string, object>} pages By user.
 */
export const checkOutline = ({ steps, commits }, pages) => {
  const texts = commits.map(({ state }) => JSON.stringify(state))
  for (const { user, mark } of steps.filter((step) => step.mark)) {
    const isSaved = texts.some((text) => text.includes(mark))
    assert.ok(isSaved || JSON.stringify(pages[user].rejected).includes(mark), `${mark} is lost`)
  }

  const moved = new Set()
  for (const [i, { user, state }] of commits.entries()) {
    const before = placesOf(commits[i - 1]?.state.items ?? [])
    const gone = before.filter(({ item }) => !placeOf(state.items, item.id))
    for (const { item, parent } of before) {
      const now = placeOf(state.items, item.id)
      if (now && now.parent !== parent) moved.add(item.id)
      if (now)
        assert.ok(
          [...item.text].every((it) => now.item.text.includes(it)),
          `${user} has erased text`,
        )
    }
    for (const { item } of gone.filter(({ parent }) => !gone.some((it) => it.item.id === parent))) {
      const removals = steps.filter(
        (it) => it.user === user && it.do === 'remove' && it.id === item.id,
      )
      assert.ok(removals.length > 0, `${user} has deleted ${item.id} without meaning to`)
      const unseen = idsIn([item]).filter(
        (id) => moved.has(id) && !removals.some(({ seen }) => seen.includes(id)),
      )
      assert.deepEqual(unseen, [], `${user} has deleted items that were moved into ${item.id}`)
    }
  }

  const { items, tags } = commits.at(-1).state
  const count = (what, key, value) =>
    steps.filter((it) => it.do === what && it[key] === value).length
  for (const { item } of placesOf(items)) assert.equal(item.likes, count('like', 'id', item.id))
  for (const tag of 'abcde') assert.equal(tags[tag]?.count ?? 0, count('tag', 'tag', tag))
}
