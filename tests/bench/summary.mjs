// Selects the rows that docs/performance.md shows: its tables, chart panels and budgets.
import { number, percent, table } from './table.mjs'

/** @typedef {{ what: string, who: string, unit: string, p50: number, over?: boolean, ratio?: number, spread?: number }} Row */
/** @typedef {(contest: string, what: string, who: string) => Row} Find */

const OWN = 'conflux-wasm'
const LEADER = 'conflux-wasm, leader'
const FOLLOWER = 'conflux-wasm, follower'
const MEMORY = '3 tabs, memory, 1 in flight'
const BURST = '3 tabs, memory, 2,000 in flight'
const DISK = '3 tabs, IndexedDB, 1 in flight'
const BROADCAST = 'raw BroadcastChannel'
const PUTS = 'raw MessagePort + 2 raw puts'
const WORKER = 'Redux in a SharedWorker'
const YJS = 'Yjs with y-indexeddb'
const MINIMAL = 'Minimal replication'
const IMPORT = 'import, 5,000 rows'
const SIZES = ['1 MB', '9 MB']
export const WORKLOADS = [
  'drag, 1,000 shapes',
  'drag, 10,000 shapes',
  'typing, 10,000 characters',
  'chat, 5,000 messages',
  IMPORT,
]
export const COLLECTIONS = ['drag, collection of 10,000', 'drag, collection of 100,000']

/** @type {(workload: string, tab: string) => string} */
export const paintIn = (workload, tab) => `${workload}: paint in the ${tab} tab`

/** Label, contest, scenario, subject and optional baseline. */
const HEADLINES = [
  ['Perform on the leader, 3 tabs, memory', 'tabs', MEMORY, LEADER, BROADCAST],
  ['Perform on the leader, 3 tabs, IndexedDB', 'tabs', DISK, LEADER, PUTS],
  ['Burst of 2,000 performs, 3 tabs, memory', 'tabs', BURST, LEADER, WORKER],
  [
    'Failover after the leader’s tab is killed',
    'failover',
    'the leader’s tab is killed',
    'another tab',
  ],
  [
    'Perform on the leader, 3 Node.js nodes',
    'process',
    '3 nodes, leader, 1 in flight',
    OWN,
    'conflux 1.1.8',
  ],
  [
    'Burst of 2,000 performs, 3 Node.js nodes',
    'process',
    '3 nodes, 2,000 in flight',
    OWN,
    'conflux 1.1.8',
  ],
  ['Perform in a room, local relay', 'relay', '1 in flight', 'room, guest', 'raw round trip'],
  [
    '1,000 guests reconnect after a relay restart',
    'rooms',
    'relay restart',
    'all guests reconnected',
  ],
  ['Browser download, gzipped', 'size', 'gzipped', OWN, 'yjs and y-webrtc'],
]

/** @param {Row} row */
const amount = ({ p50, unit }) => `${number(p50)} ${unit}`

/** @param {Find} find */
export const headlines = (find) =>
  table(
    ['Scenario', 'Conflux (median)', 'Compared with'],
    HEADLINES.map(([label, contest, what, who, baseline]) => [
      `[${label}](internals/benchmarks.md#${contest})`,
      amount(find(contest, what, who)),
      baseline ? `${baseline}: ${amount(find(contest, what, baseline))}` : '',
    ]),
  )

/** @type {(find: Find, previous: string) => string} */
export const workloads = (find, previous) => {
  const subjects = ['Conflux', 'Conflux, Toolkit', YJS]
  const paints = (/** @type {string} */ workload, /** @type {string} */ who) =>
    ['own', 'other'].map((tab) => number(find('apps', paintIn(workload, tab), who).p50)).join(' / ')
  return table(
    ['Workload', ...subjects, 'Last release', MINIMAL],
    [
      ...COLLECTIONS.map((workload) => [
        workload,
        ...subjects.map((who) => paints(workload, who)),
        '',
        '',
      ]),
      ...WORKLOADS.map((workload) => [
        workload,
        ...[...subjects, previous, MINIMAL].map((who) => paints(workload, who)),
      ]),
    ],
  )
}

/** @param {Find} find */
export const actions = (find) =>
  table(
    ['Shapes', 'Collection', 'Spread reducer', 'Yjs'],
    ['100', '1,000', '10,000', '100,000'].map((count) => {
      const cpu = (/** @type {string} */ who) =>
        number(find('actions', `CPU per move, ${count} shapes`, who).p50)
      return [
        count,
        cpu(`${OWN}, collection`),
        count === '100,000' ? '' : cpu(`${OWN}, spread`),
        cpu('Yjs'),
      ]
    }),
  )

/** @type {(find: Find, previous: string) => string} */
export const largeStates = (find, previous) =>
  table(
    ['Scenario', ...SIZES.flatMap((size) => [size, `${size}, last release`])],
    [
      'a single perform',
      'performs in a row',
      'a new tab, at rest',
      'a new tab, right after performs',
      'longest task',
    ].map((what) => [
      what,
      ...SIZES.flatMap((size) =>
        ['Conflux', previous].map((who) => find('large', `${size}: ${what}`, who).p50),
      ).map((ms) => (ms ? number(ms) : '< 50')),
    ]),
  )

/** @param {Find} find */
export const panels = (find) =>
  [COLLECTIONS[0], WORKLOADS[1], IMPORT].map((workload) => ({
    title: `${workload[0].toUpperCase()}${workload.slice(1)}: ms until another tab paints it (lower is better)`,
    bars: ['Conflux', 'Conflux, Toolkit', YJS].map((label) => ({
      label,
      value: find('apps', paintIn(workload, 'other'), label).p50,
      highlight: label.startsWith('Conflux'),
    })),
  }))

/** @type {(label: string, value: number, limit: number, unit?: string, spread?: number) => string[]} */
const budget = (label, value, limit, unit = '×', spread = undefined) => [
  label,
  `≤ ${number(limit)} ${unit}`,
  `${number(value)} ${unit} ${percent(spread)}`.trim(),
  value <= limit ? 'met' : '**missed**',
]

/** @param {Find} find */
export const budgets = (find) => {
  /** @type {(contest: string, what: string, who: string, baseline: string) => number} */
  const ratio = (contest, what, who, baseline) =>
    find(contest, what, who).p50 / find(contest, what, baseline).p50
  /** @type {(label: string, what: string, kind: string, limit: number) => string[]} */
  const ofApp = (label, what, kind, limit) => {
    const { ratio = NaN, spread } = find('apps', what, `Conflux${kind}`)
    return budget(label, ratio, limit, '×', spread)
  }
  const [large, small] = ['100,000', '100'].map(
    (count) => find('actions', `CPU per move, ${count} shapes`, `${OWN}, collection`).p50,
  )
  const [judge, guest, trip, sync] = [
    'room, judge',
    'room, guest',
    'raw round trip',
    'fdatasync',
  ].map((who) => find('relay', '1 in flight', who).p50)
  return table(
    ['Scenario', 'Budget', 'Measured', 'Result'],
    [
      budget('CPU per action on a collection of 100,000 items, vs. 100', large / small, 1.5),
      ...COLLECTIONS.map((workload) =>
        ofApp(`Another tab paints a ${workload}, vs. ${YJS}`, paintIn(workload, 'other'), '', 1.2),
      ),
      ...['', ', Toolkit'].flatMap((kind) => [
        ...['1,000', '10,000'].map((count) =>
          ofApp(
            `CPU per action that copies ${count} items${kind}, vs. minimal replication`,
            `drag, ${count} shapes: CPU per input`,
            kind,
            1.3,
          ),
        ),
        ofApp(
          `Another tab paints an import of 5,000 rows${kind}, vs. ${YJS}`,
          paintIn(IMPORT, 'other'),
          kind,
          1,
        ),
      ]),
      budget(
        'CPU per key in Tiptap, vs. y-websocket and y-indexeddb',
        ratio('editor', 'CPU per key, last 500 keys', 'Conflux', 'y-websocket + y-indexeddb'),
        1.5,
      ),
      budget(
        'Leader, 3 tabs, IndexedDB, vs. a MessagePort round trip + 2 puts',
        ratio('tabs', DISK, LEADER, PUTS),
        1.2,
      ),
      budget(
        'Follower, 3 tabs, IndexedDB, vs. a MessagePort round trip + 2 puts',
        ratio('tabs', DISK, FOLLOWER, PUTS),
        1.5,
      ),
      budget('Room judge, vs. a relay round trip + `fsync`', judge / (trip + sync), 1.2),
      budget('Room guest, vs. 2 relay round trips + `fsync`', guest / (2 * trip + sync), 1.2),
      budget(
        'Longest task, 9 MB (0 if below 50 ms)',
        find('large', '9 MB: longest task', 'Conflux').p50,
        50,
        'ms',
      ),
      budget('Browser download, gzipped', find('size', 'gzipped', OWN).p50, 200, 'KB'),
    ],
  )
}
