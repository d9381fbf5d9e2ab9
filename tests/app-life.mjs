// Takes an app through random releases. The oracle applies each action with the reducer of its time.
import assert from 'node:assert/strict'
import { isDeepStrictEqual } from 'node:util'

export const SEEDS = Array.from({ length: Number(process.env.CONFLUX_SEEDS ?? 2) }, (_, i) => i + 1)
const RELEASES = 10

/** The options of one build of the app. Pages get this function's source. */
export const appOf = ({ version = 1, price = 1, isReordered = false, types = [] } = {}) => ({
  version,
  methods: { send: (action) => action },
  reduce(state = { items: [], migrations: [] }, action) {
    if (!action) return state
    const { id, type = 'add' } = action
    const note = `note${version}`
    if (type === 'note' || type === 'remove') {
      const edit = (item) => (type === 'note' ? { ...item, [note]: action.text } : [])
      return { ...state, items: state.items.flatMap((it) => (it.id === id ? edit(it) : it)) }
    }
    if (type !== 'add' && !types.includes(type)) {
      // Apps do either with an action that they do not know.
      if (id % 2) throw Object.assign(new Error(`unknown action ${type}`), { code: 'UNKNOWN' })
      return state
    }
    const item = isReordered ? { price, type, id } : { id, type, price }
    return { ...state, items: [...state.items, { ...item, [note]: '' }] }
  },
  migrate: ({ items, migrations }, from) => ({
    items: items.map(({ [`note${from}`]: note, ...item }) => ({
      ...item,
      [`note${version}`]: note ?? '',
      migratedTo: version,
    })),
    migrations: [...migrations, from],
  }),
})

/** Each version has its own name for an item's note. */
export const assertShape = ({ items }, version, message) => {
  for (const item of items) {
    const notes = Object.keys(item).filter((key) => key.startsWith('note'))
    assert.deepEqual(notes, [`note${version}`], `${JSON.stringify(item)}\n${message}`)
  }
}

const CHANGES = {
  redeploy: (build) => build,
  refactoring: (build) => ({ ...build, isReordered: !build.isReordered }),
  'changed result': (build) => ({ ...build, price: build.price + 1 }),
  'new action type': (build) => ({ ...build, types: [...build.types, `t${build.types.length}`] }),
  rollback: (build, before) => ({ ...before, version: build.version }),
}

/**
 * @param deployment Runs the app:
 * - `start(build)`, and `stop(how)` for each of its `stops`, of which only 'kill…' are not clean
 * - `perform(action)` and `read()`
 * - `takeReports()`: what the app was told since the last call
 * - `meanwhile(life)`, if other users do something in each release
 * - `leaveUnsent(actions)`, if a page can store edits that the next release sends
 * - `takeStates()`, if it records each state that pages have shown since the last call
 */
export const liveThroughReleases = async (seed, deployment) => {
  let random = Math.imul(seed, 0x9e3779b1)
  const pick = (list) => {
    random = (Math.imul(random, 1664525) + 1013904223) >>> 0
    return list[Math.floor((random / 2 ** 32) * list.length)]
  }
  let build = { version: 1, price: 1, isReordered: false, types: [] }
  let [before, expected, ids] = [build, appOf(build).reduce(undefined, null), 0]
  const story = [`seed ${seed}`]
  const applied = (action) => (expected = appOf(build).reduce(expected, action))
  const nextId = () => ++ids

  await deployment.start(build)
  for (let release = 0; ; release++) {
    await deployment.meanwhile?.({ build, pick, applied, nextId })
    for (let edits = pick([1, 2, 4]); edits > 0; edits--) {
      const action = { id: nextId(), type: pick(['add', ...build.types.slice(-1)]) }
      await deployment.perform(action)
      applied(action)
    }
    assert.deepEqual(await deployment.read(), expected, story.join('\n'))
    for (const state of [expected, ...((await deployment.takeStates?.()) ?? [])])
      assertShape(state, build.version, story.join('\n'))
    if (release === RELEASES) return deployment.stop(deployment.stops[0])

    const [how, change] = [pick(deployment.stops), pick(Object.keys(CHANGES))]
    if (deployment.leaveUnsent) {
      const [id, text, old] = [nextId(), `release ${release}`, () => pick(expected.items).id]
      const actions = [{ id }, { type: 'note', id, text }, { type: 'note', id: old(), text }]
      if (pick([true, false])) actions.push({ type: 'remove', id: old() })
      await deployment.leaveUnsent(actions)
      actions.forEach(applied)
    }
    await deployment.stop(how)
    deployment.takeReports()
    ;[before, build] = [build, CHANGES[change](build, before)]
    const isKill = how.startsWith('kill')
    // Across versions, a reducer that fails on a stored action is refused with `MIGRATION_FAILED`.
    const mayMigrate = !isKill || before.types.length <= build.types.length
    if (pick([true, Boolean(deployment.leaveUnsent), false]) && mayMigrate) {
      build = { ...build, version: build.version + 1 }
      expected = appOf(build).migrate(expected, before.version)
    }
    story.push(`${how}, then ${change}: ${JSON.stringify(build)}`)
    await deployment.start(build)

    const [state, reports] = [await deployment.read(), deployment.takeReports()]
    if (!isKill) assert.deepEqual([state, reports], [expected, []], story.join('\n'))
    if (isDeepStrictEqual(state, expected)) continue
    // Without a stored hash or another version, nobody can know more than that there was a replay.
    const isKnown = how === 'kill while saving' || build.version > before.version
    const report = isKnown ? /REPLAYED|DIVERGED/ : /REPLAYED|DIVERGED|were replayed/
    assert.match(reports.join(), report, story.join('\n'))
    const added = ({ items }) => items.flatMap(({ type, id }) => (type === 'add' ? id : []))
    assert.deepEqual(added(state), added(expected), story.join('\n'))
    expected = state
  }
}
