// Random unsent edits must have the same result as migrating what their author saw. Another user's
// card, which only the stored state has, must not change. CONFLUX_SEEDS says how many seeds.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { release } from './unsent-edits.mjs'

const SEEDS = Number(process.env.CONFLUX_SEEDS ?? 20)
const FIRST = Number(process.env.CONFLUX_SEED ?? 1)
const generator = (seed) => (below) =>
  ((seed = (Math.imul(seed, 1664525) + 1013904223) >>> 0) >>> 12) % below

const rules = (cards, text = 'text', likes = 'likes') => ({
  [`${cards}.*.${text}`]: { kind: 'text' },
  [`${cards}.*.${likes}`]: { kind: 'counter' },
})
const CARDS = 'columns.*.cards'
const eachColumn = (edit) => (state) => ({
  columns: state.columns.map((column) => ({ ...column, cards: edit(column.cards) })),
})
const eachCard = (convert) => eachColumn((cards) => cards.map(convert))

const RELEASES = [
  {
    migrate: eachCard(({ text, likes, ...card }) => ({ ...card, body: text, votes: likes })),
    merge: rules(CARDS, 'body', 'votes'),
  },
  { migrate: eachCard((card) => ({ ...card, tags: [] })), merge: rules(CARDS) },
  { migrate: eachCard((card) => ({ ...card, likes: card.likes * 10 })), merge: rules(CARDS) },
  { migrate: (board) => ({ board }), merge: rules(`board.${CARDS}`) },
  {
    migrate: ({ columns }) => ({
      cards: columns.flatMap(({ name, cards }) => cards.map((card) => ({ ...card, name }))),
    }),
    merge: rules('cards'),
  },
]

for (let seed = FIRST; seed < FIRST + SEEDS; seed++)
  it(`seed ${seed}`, async (t) => {
    const random = generator(seed * 7919)
    const v2 = RELEASES[seed % RELEASES.length]
    const [hasIds, hasTheirs] = [random(2), random(2)]
    let count = 0
    const withId = (item) => (hasIds ? { id: `i${count++}`, ...item } : item)
    const newCard = () => withId({ text: `card ${count++}`, likes: 0 })
    const newColumn = (name) => withId({ name, cards: [newCard(), newCard(), newCard()] })
    const EDITS = [
      (cards, i) => cards.splice(i, 0, newCard()),
      (cards, i) => cards.splice(i, 1),
      (cards, i) => (cards[i].text += ` word ${count++}`),
      (cards, i) => cards[i].likes++,
      (cards, i, to) => to.splice(random(to.length + 1), 0, ...cards.splice(i, 1)),
    ]
    let [seen, undone] = [undefined, 0]
    const run = async (page) => {
      const state = structuredClone(page.get())
      const [cards, to] = [random(2), random(2)].map((i) => state.columns[i].cards)
      // A redo after another edit may conflict, also without a release.
      const choice = random(EDITS.length + (undone > 0 ? 2 : 1))
      undone = choice < EDITS.length ? 0 : undone + (choice === EDITS.length ? 1 : -1)
      if (choice < EDITS.length) {
        EDITS[cards.length > 0 ? choice : 0](cards, random(cards.length || 1), to)
        page.set(() => state)
      } else page[choice === EDITS.length ? 'undo' : 'redo']()
      await new Promise(setImmediate)
      seen = structuredClone(page.get())
    }
    const theirs = withId({ text: 'theirs', likes: 0 })
    const addTheirs = ({ columns: [first, second] }) => ({
      columns: [{ ...first, cards: [theirs, ...first.cards] }, second],
    })
    const { after, errors, dropped } = await release(t, {
      data: { columns: ['todo', 'done'].map(newColumn) },
      edits: Array.from({ length: 8 }, () => ({ run })),
      ...(hasIds && hasTheirs && { unseen: addTheirs, isSavedLate: true }),
      v1: { merge: rules(CARDS), undo: { pause: 0 } },
      v2,
    })
    const isTheirs = (value) => value?.id === theirs.id && hasIds
    const found = []
    const mine = JSON.parse(JSON.stringify(after), (_, value) => {
      if (!Array.isArray(value)) return value
      found.push(...value.filter(isTheirs).map(({ text, body }) => text ?? body))
      return value.filter((item) => !isTheirs(item))
    })
    assert.deepEqual(
      { mine, found, errors, dropped },
      {
        mine: v2.migrate(seen),
        found: hasIds && hasTheirs ? ['theirs'] : [],
        errors: [],
        dropped: [],
      },
    )
  })
