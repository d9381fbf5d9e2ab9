// A seeded run through the scenarios. In each round one page edits without a connection, while the
// other edits too and something happens. A model says which words the room must have afterwards.
import assert from 'node:assert/strict'
import { Random } from '../package-sim/random.mjs'

const ROUNDS = 5

const applied = (words, edits) =>
  edits.reduce(
    (all, edit) =>
      edit[0] === '+' ? [...all, edit.slice(1)] : all.filter((word) => word !== edit.slice(1)),
    words,
  )

/**
 * Each event may change `run.words`. It returns `lost` if the offline edits must be reported and not
 * applied, and `either` if each may be applied or reported.
 */
const EVENTS = {
  nothing() {},
  remount: ({ away }) => away.call('remount'),
  async reload({ room, away, present }) {
    await (room.driver.hasStorage ? away : present).reload()
  },
  async rejection({ away }) {
    await away.edit('+bad')
    return 'either'
  },
  async upgrade({ room, present }) {
    room.version++
    await (await present.reload()).loaded()
    return 'either'
  },
  async restore(run) {
    const { restore, words, version } = run.checkpoint
    // An archive has the actions of one version.
    if (version !== run.room.version) return undefined
    const { told } = await run.present.view()
    await restore()
    await run.present.isTold(told.length)
    run.words = words
    return 'either'
  },
  async recreate(run) {
    await run.room.recreate()
    await run.present.until(({ mustReload }) => mustReload)
    run.words = []
    run.checkpoint = {}
    return 'lost'
  },
}

export const mix = async (room, seed) => {
  const random = new Random(seed)
  const pages = [await room.open('ann'), await room.open('bob')]
  const run = { room, words: ['a', 'b'], checkpoint: {} }
  await pages[0].save('+a', '+b')
  let count = 0
  const pickEdits = () => [
    `+w${count++}x`,
    ...(run.words.length > 0 && random.chance(1, 2) ? [`-${random.pick(run.words)}`] : []),
  ]
  const deck = Object.keys(EVENTS)
  for (let round = 0; round < ROUNDS; round++) {
    await room.has(run.words, ...pages)
    if (!run.checkpoint.restore || random.chance(1, 3))
      run.checkpoint = { restore: await room.checkpoint(), words: run.words, version: room.version }
    const [away, present] = random.chance(1, 2) ? pages : pages.toReversed()
    const [event] = deck.splice(random.below(deck.length), 1)
    const [unsent, saved] = [pickEdits(), pickEdits()]
    room.t.diagnostic(`${away.settings.user} is offline: ${unsent}; meanwhile ${saved}, ${event}`)

    const { told } = await away.view()
    await away.goOffline()
    await away.edit(...unsent)
    await away.shows(applied(run.words, unsent))
    await present.save(...saved)
    run.words = applied(run.words, saved)
    const fate = await EVENTS[event](Object.assign(run, { away, present }))
    await present.agrees(run.words)
    await away.goOnline()
    if (fate === undefined) {
      run.words = applied(run.words, unsent)
      continue
    }
    await away.isTold(told.length)
    const isSettled = (view) => view.isLoaded && view.connected && view.pending === 0
    if ((await away.until((view) => view.mustReload || isSettled(view))).mustReload)
      await (await away.reload()).until(isSettled)
    const words = await room.words()
    const isApplied = (edit) => words.includes(edit.slice(1)) === (edit[0] === '+')
    if (fate === 'either') run.words = applied(run.words, unsent.filter(isApplied))
    assert.deepEqual(words, run.words.toSorted())
  }
  await room.has(run.words, ...pages)
}
