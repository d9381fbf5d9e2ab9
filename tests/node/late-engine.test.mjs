// Whether the engine has loaded changes nothing in the outcome. A seeded script must give the same
// state, undo steps and rejections with a late engine as with a loaded one.
//
// The scripts avoid the differences that docs/loading.md lists: none reads the result of a method,
// form or undo, and none saves a form during a held gesture.
import assert from 'node:assert/strict'
import path from 'node:path'
import { it } from 'node:test'
import { setImmediate as nextTask } from 'node:timers/promises'
import { pathToFileURL } from 'node:url'
import { modulesDir } from '../modules.mjs'
import { pausesOf } from './documents.mjs'
import { generator } from './random-edits.mjs'
import { imported as conflux } from './support.mjs'

const load = (name) => import(pathToFileURL(path.join(modulesDir, `${name}.js`)).href)
const [{ createHandle }, { connector }, { saveChanges }] = await Promise.all(
  ['create-shared', 'connector', 'save-changes'].map(load),
)
const { CONFLUX_SEED = 1, CONFLUX_SEEDS = 12 } = process.env

const RULES = {
  initial: {
    title: '',
    seats: 3,
    votes: 0,
    note: '',
    owner: { name: 'old', city: 'old' },
    cards: [{ id: 'first', text: '' }],
  },
  merge: { votes: { kind: 'counter' }, note: { kind: 'text' } },
  validate: (_change, _state, _performer, next) => next.seats >= 0 || 'No seats',
  methods: {
    rename: (title) => ({ title }),
    vote() {
      return { votes: this.getState().votes + 1 }
    },
  },
}

/** What a handler can do. `mark` is unique, and `page` has the document and its open gestures. */
const ACTIONS = {
  title: ({ board }, mark) => board.set('title', mark),
  name: ({ board }, mark) => board.set('owner', (owner) => ({ ...owner, name: mark })),
  count: ({ board }) => board.set('votes', (votes) => votes + 1),
  type: ({ board }, mark) => board.set('note', (note) => `${note} ${mark}`),
  add: ({ board }, id) => board.set('cards', (cards) => [...cards, { id, text: '' }]),
  card: ({ board }, text) =>
    board.set('cards', ([first, ...rest]) => [{ ...first, text }, ...rest]),
  // Which changes of a gesture are folded, and so rejected together, depends on timing.
  refused: ({ board, drag }, mark) => drag || board.set('seats', -Number(mark.slice(1))),
  // A gesture that began before the room's state was there must not overwrite an unseen value.
  rename: ({ board, held }, mark) => held || void board.perform('rename', [mark]),
  vote: ({ board }) => void board.perform('vote'),
  form({ board, held }, name) {
    const from = board.get().owner
    if (!held) saveChanges(board, ['owner'], { from, to: { ...from, name } })
  },
  undo: ({ board }) => void board.undo(),
  redo: ({ board }) => void board.redo(),
  pause: ({ pause }) => pause(),
  drag: (page) => (page.drag = page.drag ? page.drag() : page.board.gesture()),
  hold: (page) => (page.held = page.held ? page.held() : page.board.gesture({ hold: true })),
  cancel: (page) => (page.held = page.held?.cancel()),
}

/** A list of handlers, each a list of actions. */
const scriptOf = (random, names) =>
  Array.from({ length: 4 + random(12) }, () =>
    Array.from({ length: random(4) > 0 ? 1 : 3 }, () => names[random(names.length)]),
  )

let rooms = 0

/**
 * Plays a script in a new room. The engine loads after `loadsAfter` handlers. Unless `isOnline`,
 * the page reaches the room only after the last one.
 */
const play = async (t, script, { loadsAfter = 0, isOnline }) => {
  const room = `late-${++rooms}`
  const optionsOf = (sub) => ({
    conflux,
    ...RULES,
    room,
    channel: { name: 'memory', claims: { sub } },
  })
  const rejected = []
  const onRejected = ({ code }, { dropped, method }) => rejected.push({ code, dropped, method })
  const judge = createHandle(optionsOf('judge'), async () => connector(conflux))
  await judge.ready()
  let finishLoading
  const engine = new Promise((resolve) => (finishLoading = resolve))
  const start = (options) => {
    const node = conflux(options)
    node.simulate({ isolated: !isOnline })
    return node
  }
  const board = createHandle({ ...optionsOf('ann'), onRejected }, () => engine)
  t.after(() => Promise.all([board.close(), judge.close()]))
  const page = { board, pause: t.pause }
  const loadEngine = () => {
    finishLoading(connector(start))
    return isOnline ? board.ready() : board.loaded()
  }
  let marks = 0
  for (const [index, handler] of script.entries()) {
    if (index === loadsAfter) await loadEngine()
    for (const name of handler) ACTIONS[name](page, `m${++marks}`)
    await (isOnline && index >= loadsAfter ? board.settled() : nextTask())
  }
  await loadEngine()
  page.held?.()
  page.drag?.()
  board.node.simulate({ isolated: false })
  await board.ready()
  await board.settled()
  await judge.node.read()
  assert.deepEqual(board.get(), judge.getState())

  const states = [board.get()]
  for (const direction of ['redo', 'undo'])
    while (board.status()[direction === 'undo' ? 'canUndo' : 'canRedo']) {
      await board[direction]()
      await board.settled()
      states.push({ [direction]: board.get() })
    }
  return { states, rejected }
}

const withClock = (name, test) => it(name, (t) => test(Object.assign(t, { pause: pausesOf(t) })))

for (const [name, script, expected] of [
  ['a refused click leaves an earlier one', [['title'], ['refused']], { title: 'm1' }],
  ['two clicks are two undo steps', [['title'], ['name'], ['undo']], { title: 'm1' }],
  ['a form does not overwrite a later edit', [['form'], ['name']], { name: 'm2' }],
  ['an edit overwrites an earlier method', [['rename'], ['title']], { title: 'm2' }],
])
  withClock(name, async (t) => {
    const late = await play(t, script, { loadsAfter: script.length, isOnline: true })
    const [{ title, owner }] = late.states
    assert.deepEqual({ title, name: owner.name }, { title: '', name: 'old', ...expected })
    assert.deepEqual(late, await play(t, script, { isOnline: true }))
  })

// Before its next step, a page that is online learns of a refusal, and of a commit that ends redoing.
// So those scripts have neither.
for (const isOnline of [false, true])
  withClock(`random scripts, in a page that is ${isOnline ? 'online' : 'offline'}`, async (t) => {
    const names = Object.keys(ACTIONS).filter(
      (name) => !isOnline || !['refused', 'redo'].includes(name),
    )
    for (let seed = Number(CONFLUX_SEED); seed < +CONFLUX_SEED + +CONFLUX_SEEDS; seed++) {
      const random = generator(seed * 7919)
      const script = scriptOf(random, names)
      const loadsAfter = script.length - random(script.length >> 1)
      await t.test(
        `seed ${seed}: ${script.join(' / ')}, loaded after ${loadsAfter}`,
        async (run) => {
          run.pause = t.pause
          const loaded = await play(run, script, { isOnline })
          assert.deepEqual(await play(run, script, { isOnline, loadsAfter }), loaded)
        },
      )
    }
  })
