// Whether the engine has loaded changes nothing in the outcome. A seeded script must give the same
// state, undo steps and rejections with a late engine as with a loaded one. This file runs in Node.js
// and in a page.
//
// The scripts avoid the differences that docs/life-of-a-change.md lists: none reads the result of a method,
// form or undo, and none saves a form during a held gesture.
import { generator } from '../node/random-edits.mjs'

export const RULES = {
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
  form({ board, held, saveChanges }, name) {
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

/** A script is a list of handlers, each a list of actions. */
export const randomScript = (seed, isOnline) => {
  const random = generator(seed * 7919)
  // Before its next step, a page that is online learns of a refusal, and of a commit that ends redoing.
  const names = Object.keys(ACTIONS).filter(
    (name) => !isOnline || !['refused', 'redo'].includes(name),
  )
  const script = Array.from({ length: 4 + random(12) }, () =>
    Array.from({ length: random(4) > 0 ? 1 : 3 }, () => names[random(names.length)]),
  )
  return { script, loadsAfter: script.length - random(script.length >> 1) }
}

/**
 * Plays a script in a new room, which `options` name. The engine loads after `loadsAfter` handlers.
 * Unless `isOnline`, the page reaches the room only after the last one. `pause` moves the clock past a
 * pause in typing.
 */
export const play = async (world, options, script, { loadsAfter = 0, isOnline }) => {
  const { conflux, connector, createHandle, saveChanges, pause } = world
  const rejected = []
  const onRejected = ({ code }, { dropped, method }) => rejected.push({ code, dropped, method })
  let finishLoading
  const engine = new Promise((resolve) => (finishLoading = resolve))
  const start = (options) => {
    const node = conflux(options)
    node.simulate({ isolated: !isOnline })
    return node
  }
  const board = createHandle({ ...RULES, ...options, conflux, onRejected }, () => engine)
  const page = { board, pause, saveChanges }
  const loadEngine = () => {
    finishLoading(connector(start))
    return isOnline ? board.ready() : board.loaded()
  }
  let marks = 0
  for (const [index, handler] of script.entries()) {
    if (index === loadsAfter) await loadEngine()
    for (const name of handler) ACTIONS[name](page, `m${++marks}`)
    await (isOnline && index >= loadsAfter ? board.settled() : new Promise((r) => setTimeout(r)))
  }
  await loadEngine()
  page.held?.()
  page.drag?.()
  board.node.simulate({ isolated: false })
  await board.ready()
  await board.settled()
  await board.node.read()

  const [shown, saved, steps] = [board.get(), board.getState(), []]
  for (const direction of ['redo', 'undo'])
    while (board.status()[direction === 'undo' ? 'canUndo' : 'canRedo']) {
      await board[direction]()
      await board.settled()
      steps.push({ [direction]: board.get() })
    }
  await board.close()
  // A conflict is reported with its commit, which precedes earlier refusals that arrive in the same turn.
  rejected.sort((a, b) => a.code.localeCompare(b.code))
  return { shown, saved, steps, rejected }
}
