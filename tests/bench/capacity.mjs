// What an edit and a visit cost a busy server, beside Hocuspocus.
import { BUILDS } from './builds.mjs'
import { PEER, addFigures, startTestbed, untilIdle, withCleanUp } from './server-testbed.mjs'
import { STORING_PEER } from './summary.mjs'
import { inTurn } from './table.mjs'

export const compares =
  'Each server has 100 rooms with ten records, a user who changes a number, and one who watches. To saturate all servers alike, the ' +
  'users pause a server until each room has one edit waiting, and rest while it works. CPU time is that of Node.js and the relay, ' +
  "with all their threads and without PostgreSQL's own. Conflux verifies a token, and stores each edit before it acknowledges it. " +
  'Hocuspocus has no authentication. Its SQLite extension saves after a pause by default, and each change with `debounce: 0`, in both ' +
  'cases after the acknowledgement. A visit opens an idle room and leaves, and counts until the server has left too. All servers get ' +
  'their visits at the same time, and the figures include what a server uses while it is idle. Commits are the transactions that write. ' +
  'Saves after a pause mostly fall between the turns of a server, and so do not count for an edit.'

const PEERS = [
  { name: PEER },
  { name: `${PEER} with SQLite`, options: { sqlite: true } },
  { name: STORING_PEER, options: { sqlite: true, debounce: 0 } },
]
const ROOMS = 100
const VISITS = 240
const NO_TIMEOUT = 'without `methodTimeout`'

/** Measures subjects in short turns, so that a slow moment of the machine hits all. */
const measureEdits = async (t, { results, rounds, quick }, what, subjects, reference) => {
  const started = []
  for (const subject of subjects) started.push({ ...subject, ...(await startTestbed(t, subject)) })
  // This also lets V8 optimize the code.
  for (const { users, saturate } of started) {
    await users('occupy', ROOMS)
    await saturate(quick ? 30 : 60)
  }
  for (const round of rounds(quick ? 3 : 7)) {
    for (const { name, measure, saturate } of inTurn(started, round)) {
      const row = { what, per: 'edit', who: name, reference }
      addFigures(results, row, await measure(() => saturate(20)), [
        'cpu',
        'relay',
        'writes',
        'commits',
      ])
    }
  }
}

const measureVisits = async (t, { results, rounds, quick }, subjects) => {
  const started = []
  for (const subject of subjects) started.push({ ...subject, ...(await startTestbed(t, subject)) })
  const visit = async (users, edits) => {
    await users('visit', VISITS, 8_000, edits)
    await untilIdle()
    return VISITS
  }
  // This creates the rooms.
  await Promise.all(started.map(({ users }) => visit(users, true)))
  for (const _ of rounds(quick ? 1 : 3)) {
    for (const edits of [true, false]) {
      const what = edits ? 'a visit with one edit' : 'a visit that only reads'
      const run = async ({ name, measure, users }) => {
        const used = await measure(() => visit(users, edits))
        const row = { what, per: 'visit', who: name, reference: PEER }
        addFigures(results, row, used, ['cpu', 'relay', 'commits', 'sockets'])
      }
      await Promise.all(started.map(run))
    }
  }
}

export default async (contest) => {
  const documents = BUILDS.map((build) => ({ ...build, app: 'document' }))
  const onPostgres = documents.map((it) => ({
    ...it,
    name: `${it.name}, PostgreSQL`,
    storage: 'PostgreSQL',
  }))
  const all = [...PEERS, ...documents, ...onPostgres]
  await withCleanUp((t) => measureEdits(t, contest, 'a document', all, STORING_PEER))
  for (const [app, what] of Object.entries({
    validated: 'with `validate`',
    reducer: 'a reducer',
  })) {
    const timed = BUILDS.map((build) => ({ ...build, app }))
    const free = { ...timed[0], name: NO_TIMEOUT, options: { methodTimeout: 0 } }
    await withCleanUp((t) => measureEdits(t, contest, what, [free, ...timed], NO_TIMEOUT))
  }
  await withCleanUp((t) => measureVisits(t, contest, [...PEERS.slice(0, 2), ...documents]))
}
