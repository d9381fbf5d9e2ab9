// Rooms on a phone's connection. The cases are in network/, and network/run.mjs runs some of them.
import { BUILDS } from './builds.mjs'
import { runBatch } from './network/batch.mjs'
import { groups } from './network/groups.mjs'
import { openSite } from './site.mjs'
import { inTurn } from './table.mjs'

export const compares =
  'Each build with its own relay, and Hocuspocus with its default settings, all storing in ' +
  'memory. Each measured user is behind a TCP proxy without packet loss or slow start: 1/5 ' +
  'Mbit/s (up/down) and 0.5/0.75 with a round trip of 150 ms, or 5/50 with 40 ms. nginx ' +
  'terminates TLS behind it. Times end with the server’s confirmation, and “over” marks a wait ' +
  'that was cut short. Uploads are multiples of the edits’ JSON, counted until the next small ' +
  'perform is confirmed, and until the link is idle, which includes a judge’s snapshot. Large ' +
  'performs are random bytes in Base64, so the image takes 4 MB. A user who is alone is the ' +
  'judge. Downloads are multiples of the board’s gzipped JSON. The two users’ drag, and opening ' +
  '“after drags”, follow moves of a third of the board’s size, and the drag lasts beyond the ' +
  'judge’s next snapshot. Round trips include the WebSocket upgrade, but not TCP’s handshake. ' +
  'Cursors are real clients in one process that aim at 30 moves per second; the rows give the ' +
  'rate achieved. Hocuspocus’s 40 cursors only send, because its clients would echo every ' +
  'update. Cases that are bound by the link run once, for all subjects at the same time, so the ' +
  'time until an upload is confirmed includes waiting for the CPU. For files, the relay stores in ' +
  'SQLite, and the link’s connections share a queue of 3 s, as in a modem. The link’s floor is the ' +
  'file’s size at its bandwidth.'

const SUBJECTS = [...BUILDS, { name: 'Hocuspocus' }]
const ONLY = new RegExp(process.env.CONFLUX_ONLY ?? '')

/** The lists of trials that run at the same time. */
const batches = ({ together = [], alone = [], hasRatios }, round) => {
  const reference = hasRatios ? BUILDS[1]?.name : undefined
  const trials = (cases) =>
    cases
      .flatMap((one) => inTurn(SUBJECTS, round).map((subject) => ({ ...one, subject, reference })))
      .filter(({ hasFiles, subject }) => !hasFiles || subject === BUILDS[0])
      .filter(({ name, subject }) => ONLY.test(`${name}, ${subject.name}`))
  return [...together.map(trials), ...trials(alone).map((trial) => [trial])]
}

const openBrowser = async () => {
  const site = await openSite()
  // nginx has a self-signed certificate.
  return { ...site, context: await site.browser.newContext({ ignoreHTTPSErrors: true }) }
}

export const runGroup = async (results, group) => {
  const site = group.needsBrowser ? await openBrowser() : undefined
  for (let round = 0; round < (group.rounds ?? 1); round++) {
    results.round = round
    for (const batch of batches(group, round)) await runBatch(results, batch, site)
  }
  await site?.close()
}

// Exiting, unlike a signal's default action, stops the servers.
for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => process.exit(1))

export default async ({ results, quick }) => {
  for (const group of Object.values(groups(quick))) await runGroup(results, group)
}
