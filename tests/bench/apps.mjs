// What users of an app feel: the time from an input to its paint, in their own tab and in another
// one.
import { existsSync } from 'node:fs'
import path from 'node:path'
import { BUILDS } from './builds.mjs'
import { openProfile, waitFor } from './profile.mjs'
import { COLLECTIONS, WORKLOADS, paintIn } from './summary.mjs'
import { inTurn } from './table.mjs'

export const compares =
  'Production builds of app workloads in three Chromium windows. Inputs follow a schedule (a drag at 60 Hz, a key or a message every 60 ms, ' +
  'an import as 5,000 actions at once), and are timed from when they are due until a paint shows them. The view is ' +
  'minimal, and the same for all. Conflux is optimistic and writes to IndexedDB. Toolkit is Redux Toolkit, with the enhancer and `shared` or `merge`; ' +
  'the others use spread reducers or a collection, and Conflux its text add-on. `useShared` is a document with the spread reducer as its setter, without React. Shapes are in a map by id, unless a list is named. Plain Redux shares nothing. Minimal replication is the floor ' +
  'for three durable replicas: each tab reduces each action once and writes it to IndexedDB, without acknowledgements, and with ' +
  'Conflux’s JSON checks of actions and states. Yjs sends each update by BroadcastChannel. A busy page skips moves of a drag. CPU time is ' +
  'that of the whole browser, and reducer calls are those of the own tab, both per input that was not skipped. The baseline for CPU time is ' +
  'minimal replication with the same kind of reducer, or Yjs for a collection. The longest task is that of the ' +
  'own and the other tab, and 0 below 50 ms. Memory is that of the own tab, without workers.'

const [FLOOR, MINIMAL, YJS] = ['Redux', 'Minimal replication', 'Yjs with y-indexeddb']

const subjectsOf = ({ name, path: url, folder }) => [
  {
    who: name,
    store: 'conflux',
    path: url,
    entries: ['browser', ...(existsSync(path.join(folder, 'text.js')) ? ['text'] : [])],
  },
  {
    who: `${name}, \`useShared\``,
    store: 'document',
    merge: true,
    path: url,
    entries: ['browser', 'shared'],
  },
  { who: `${name}, Toolkit`, store: 'enhancer', path: url, entries: ['browser', 'redux'] },
  {
    who: `${name}, \`merge\`, Toolkit`,
    store: 'enhancer',
    merge: true,
    path: url,
    entries: ['browser', 'redux'],
  },
]

const SUBJECTS = [
  { who: FLOOR, store: 'redux', isAlone: true },
  { who: MINIMAL, store: 'replicated' },
  { who: `${MINIMAL}, Toolkit`, store: 'replicated', isToolkit: true },
  { who: YJS, store: 'yjs' },
  ...BUILDS.flatMap(subjectsOf),
]

const measure = async ({ results }, profile, setup) => {
  const { who, workloadName, isAlone } = setup
  const add = (what, unit, samples, reference) =>
    results.add(`${workloadName}: ${what}`, who, unit, samples, reference)
  const open = async (isFirst) => {
    const tab = await profile.open('app')
    await tab.load({ entries: [], ...setup, isFirst })
    return tab
  }
  const tabs = []
  for (let i = 0; i < (isAlone ? 1 : 3); i++) {
    tabs.push(await open(i === 0))
    await tabs[i].start()
    await tabs[i].painted(0)
  }
  // The user is in the second tab, so another one leads.
  const [other, own = other] = tabs
  for (const tab of tabs) await waitFor(() => tab.isSettled())
  await profile.quiet()
  for (const tab of tabs) await tab.longestTask()

  const [cpu, calls] = [await profile.cpuSeconds(), await own.reducerCalls()]
  const times = await own.schedule(Date.now() + 100)
  const made = await own.run(times)
  for (const [where, tab, reference] of [
    ['own', own, FLOOR],
    ['other', other, YJS],
  ].slice(0, isAlone ? 1 : 2)) {
    const delays = (await tab.paintTimes(times.length)).map((time, i) => time - times[i])
    const isBurst = times[0] === times.at(-1)
    results.add(
      paintIn(workloadName, where),
      who,
      'ms',
      isBurst ? delays.at(-1) : delays,
      reference,
    )
  }
  await waitFor(() => own.isSettled())
  const minimal = who.endsWith('Toolkit') ? `${MINIMAL}, Toolkit` : MINIMAL
  const baseline = COLLECTIONS.includes(workloadName) ? YJS : minimal
  add('CPU per input', 'ms', (1000 * ((await profile.cpuSeconds()) - cpu)) / made, baseline)
  if (who !== YJS)
    add('reducer calls per input', 'calls', ((await own.reducerCalls()) - calls) / made)
  add('longest task', 'ms', Math.max(await own.longestTask(), await other.longestTask()))
  add('memory', 'MB', (await own.memory()) / 1e6, FLOOR)
  await profile.closeTabs()
}

export default async (bench) => {
  const profile = await openProfile()
  const only = new RegExp(process.env.CONFLUX_ONLY ?? '')
  let runs = 0
  for (const round of bench.rounds(bench.quick ? 1 : 5)) {
    for (const workloadName of [...WORKLOADS, ...COLLECTIONS]) {
      const isWanted = ({ who, merge }) =>
        only.test(`${workloadName}: ${who}`) &&
        (!COLLECTIONS.includes(workloadName) || (/^(Conflux(,|$)|Yjs)/.test(who) && !merge))
      for (const subject of inTurn(SUBJECTS, round).filter(isWanted)) {
        const name = `apps-${runs++}`
        await measure(bench, profile, {
          ...subject,
          workloadName,
          name,
          options: { cluster: name, channel: { name: 'broadcast', channel: name } },
        })
      }
    }
  }
  await profile.close()
}
