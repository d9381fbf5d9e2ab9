// What rooms with few edits cost one server, beside Hocuspocus.
import { setTimeout as sleep } from 'node:timers/promises'
import { BUILDS } from './builds.mjs'
import { PEER, addFigures, startTestbed, untilIdle, withCleanUp } from './server-testbed.mjs'
import { inTurn } from './table.mjs'

const APPS = { document: 'document', methods: 'document with a method', reducer: 'reducer' }
const ROOMS = 20
const VISITS = 60
/** The time between two isolated edits of a room, in ms. */
const PAUSE = 1_500
/** So many of them last as long as a document waits for its next check. */
const CYCLE = 7

const subjectsFor = (storage) => [
  { name: PEER },
  ...Object.entries(APPS).flatMap(([app, label]) =>
    BUILDS.map((build) => ({ ...build, app, storage, name: `${build.name}, ${label}` })),
  ),
]

const measureOn = async (t, storage, { results, rounds, quick }) => {
  const subjects = []
  for (const subject of subjectsFor(storage))
    subjects.push({ ...subject, ...(await startTestbed(t, subject)) })
  const run = async ({ name, measure, users }, what, work) => {
    const row = { what: `${storage}, ${what}`, per: 'edit', who: name, reference: PEER }
    const used = await measure(() => work(users))
    addFigures(results, row, used, ['cpu', 'relay', 'writes', 'commits'])
  }
  /** These loads are light, and mostly waiting. */
  const runTogether = (...how) => Promise.all(subjects.map((subject) => run(subject, ...how)))
  const occupy = async (rooms) => {
    for (const { users } of subjects) await users('occupy', rooms)
  }

  // This creates the idle rooms, and lets V8 optimize the code.
  await occupy(ROOMS)
  for (const { users } of subjects) {
    await users('visit', VISITS, 2_000)
    await users('edit', 100, 10)
  }
  await untilIdle()
  for (const round of rounds(quick ? 1 : 3)) {
    // Short turns, so that a slow moment of the machine hits all.
    for (let turn = 0; turn < 2; turn++) {
      for (const subject of inTurn(subjects, round + turn))
        await run(subject, 'a stream', (users) => users('edit', 10, 150))
    }
  }
  // Each round then has the same number of checks.
  await Promise.all(subjects.map(({ users }) => users('edit', CYCLE, PAUSE)))
  for (const _ of rounds(quick ? 1 : 2))
    await runTogether('isolated edits', (users) => users('edit', 2 * CYCLE, PAUSE))

  await occupy(0)
  await untilIdle()

  const documents = subjects.filter(({ app }) => !app || app === 'document')
  const busyRooms = (100 * PAUSE) / 1_000
  for (const round of rounds(quick ? 1 : 2)) {
    for (const { name, users } of inTurn(documents, round)) {
      await users('occupy', busyRooms)
      const edits = users('edit', CYCLE + 1, PAUSE)
      await sleep(PAUSE)
      const visits = await users('visit', VISITS, CYCLE * PAUSE)
      await edits
      await users('occupy', 0)
      const what = `${storage}, opening beside 100 isolated edits a second`
      const times = (name) => visits.map((visit) => visit[name])
      results.add(`${what}: state shown`, name, 'ms', times('shown'), PEER)
      results.add(`${what}: first edit acknowledged`, name, 'ms', times('acknowledged'), PEER)
    }
  }
}

export const measureQuiet = async (contest) => {
  for (const storage of ['SQLite', 'PostgreSQL'])
    await withCleanUp((t) => measureOn(t, storage, contest))
}
