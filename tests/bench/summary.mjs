// Selects the rows that docs/performance.md shows, in its tables and its chart.
import { measured, number, table } from './table.mjs'

/**
 * @typedef {object} Row
 * @property {string} what
 * @property {string} who
 * @property {string} unit
 * @property {number} p50
 * @property {number} [p99]
 * @property {boolean} [over]
 * @property {number} [ratio]
 * @property {number} [spread]
 * @property {number[]} rounds
 */
/** @typedef {(contest: string, what: string, who: string) => Row} Find */

export const OWN = 'conflux-wasm'
export const LEADER = 'conflux-wasm, leader'
export const FOLLOWER = 'conflux-wasm, follower'
export const DISK = '3 tabs, IndexedDB, 1 in flight'
export const YJS = 'Yjs with y-indexeddb'
export const IMPORT = 'import, 5,000 rows'
export const SLOW = '1/5 Mbit/s'
const TOOLKIT = 'Conflux, Toolkit'
const MERGE = 'Conflux, `merge`, Toolkit'
export const DOCUMENT = 'Conflux, `useShared`'
export const LIST = 'drag, list of 10,000'
export const WORKLOADS = [
  'drag, 1,000 shapes',
  'drag, 10,000 shapes',
  'typing, 10,000 characters',
  'chat, 5,000 messages',
  IMPORT,
  LIST,
]
export const COLLECTIONS = ['drag, collection of 10,000', 'drag, collection of 100,000']

/** @type {(workload: string, tab: string) => string} */
export const paintIn = (workload, tab) => `${workload}: paint in the ${tab} tab`

/**
 * Rounds a median so that its last digit is the first one that varies between the rounds: 7.34 ± 3
 * is 7, and 2.36 ± 0.2 is 2.4. The result has one to three digits, or two if only one round ran.
 * A row's own `spread` does not fit here, because it can be that of a ratio.
 * @param {Pick<Row, 'p50' | 'rounds'>} row
 */
export const rounded = ({ p50, rounds }) => {
  if (p50 === 0) return '0'
  const magnitude = (/** @type {number} */ value) => Math.floor(Math.log10(Math.abs(value)))
  const halfRange = (Math.max(...rounds) - Math.min(...rounds)) / 2
  const digits = rounds.length < 2 ? 2 : magnitude(p50) - magnitude(halfRange) + 1
  return number(Number(p50.toPrecision(Math.min(3, Math.max(1, digits)))))
}

/** @param {Row} row */
const amount = (row) => `${row.over ? 'over ' : ''}${rounded(row)} ${row.unit}`

/**
 * A table with a column for each subject, and a line for each label and scenario.
 * @param {string} contest
 * @param {Record<string, string>} subjects The subjects, by the titles of their columns.
 * @param {string[][]} lines
 * @returns {(find: Find) => string}
 */
const comparison = (contest, subjects, lines) => (find) =>
  table(
    ['Scenario', ...Object.keys(subjects)],
    lines.map(([label, what]) => [
      label,
      ...Object.values(subjects).map((who) => amount(find(contest, what, who))),
    ]),
  )

const BESIDE_HOCUSPOCUS = { Conflux: 'Conflux', Hocuspocus: 'Hocuspocus' }

/** @param {Find} find */
const workloads = (find) => {
  /** @type {(workload: string, tab: string, who: string) => string} */
  const paint = (workload, tab, who) => rounded(find('apps', paintIn(workload, tab), who))
  /** @type {(workload: string, who: string) => string} */
  const both = (workload, who) =>
    `${paint(workload, 'own', who)} / ${paint(workload, 'other', who)}`
  return table(
    [
      'Workload',
      '`useShared`',
      'Reducer',
      'Redux, `shared`',
      'Redux, `merge`',
      YJS,
      'Redux, not shared',
    ],
    [
      ['Send a chat message, 5,000 in the list', WORKLOADS[3]],
      ['Type in a text of 10,000 characters', WORKLOADS[2]],
      ['Drag one of 10,000 shapes in a list', LIST],
      ['Drag one of 1,000 in a map', WORKLOADS[0]],
      ['Drag one of 10,000 in a map', WORKLOADS[1]],
      ['Drag one of 10,000 in a collection', COLLECTIONS[0]],
      ['Drag one of 100,000 in a collection', COLLECTIONS[1]],
      ['Import 5,000 rows, one action each', IMPORT],
    ].map(([label, workload]) => [
      label,
      COLLECTIONS.includes(workload) ? '' : both(workload, DOCUMENT),
      both(workload, 'Conflux'),
      both(workload, TOOLKIT),
      COLLECTIONS.includes(workload) ? '' : both(workload, MERGE),
      both(workload, YJS),
      COLLECTIONS.includes(workload) ? '' : paint(workload, 'own', 'Redux'),
    ]),
  )
}

/** @param {Find} find */
const commits = (find) =>
  table(
    ['Scenario', 'Conflux', 'Compared with'],
    [
      ['Three tabs, stored in IndexedDB', 'tabs', DISK, FOLLOWER],
      [
        'Three tabs, in memory',
        'tabs',
        '3 tabs, memory, 1 in flight',
        FOLLOWER,
        'Redux in a SharedWorker',
      ],
      [
        'Three tabs, in memory, a burst of 2,000',
        'tabs',
        '3 tabs, memory, 2,000 in flight',
        FOLLOWER,
        'Redux in a SharedWorker',
      ],
      ['The leader’s tab is killed', 'failover', 'the leader’s tab is killed', 'another tab'],
      ['A room on `createServer`, stored in SQLite', 'server', '1 in flight', 'createServer'],
      [
        'A room on a relay, in memory',
        'network',
        'loopback: perform as a guest',
        'Conflux',
        'Hocuspocus',
      ],
      ['Three Node.js nodes', 'process', '3 nodes, leader, 1 in flight', OWN, 'conflux 1.1.8'],
    ].map(([label, contest, what, who, peer]) => [
      `[${label}](internals/benchmarks.md#${contest})`,
      amount(find(contest, what, who)),
      peer ? `${peer}: ${amount(find(contest, what, peer))}` : '',
    ]),
  )

const redux = comparison(
  'redux',
  {
    'Redux Toolkit alone': 'Redux Toolkit',
    'redux-state-sync': 'redux-state-sync',
    'Conflux, `sync` with `merge`': `${OWN}, \`merge\``,
    'Conflux, `shared`': OWN,
  },
  [
    ['An action that is not shared', 'a local dispatch'],
    ['Update one of 10,000 shared entities', 'a shared dispatch, 10,000 entities'],
  ],
)

const network = comparison('network', BESIDE_HOCUSPOCUS, [
  ['Open a small room', 'open a small room: time'],
  ['Open a board of 2 MB', `open 2 MB, as built: ${SLOW}: time`],
  ['Open that board after many drags', `open 2 MB, after drags: ${SLOW}: time`],
  ['Save a change of 400 KB', `400 KB as a guest, ${SLOW}, Chromium: confirmed`],
  ['Save 2,000 changes made offline', `offline queue of 2,000, ${SLOW}, Chromium: confirmed`],
  [
    'Two users drag on a board of 1 MB: median delay',
    `two users drag on 1 MB, ${SLOW}, Chromium: median above idle`,
  ],
  [
    'Two users drag on a board of 1 MB: worst delay',
    `two users drag on 1 MB, ${SLOW}, Chromium: worst above idle`,
  ],
  [
    'Edit among 40 moving cursors, at 0.5/0.75 Mbit/s: worst delay',
    '40 cursors: 0.5/0.75 Mbit/s, Chromium: worst above idle',
  ],
])

const files = comparison('network', { Conflux: 'Conflux' }, [
  ['Upload a photo of 5 MB', `5 MB file, ${SLOW}, Chromium: time`],
  ['Worst delay of an edit during that upload', `5 MB file, ${SLOW}, Chromium: worst above idle`],
  [
    'Open a room with 100 images, without loading them',
    `open 100 references, ${SLOW}: with files: time`,
  ],
])

const gallery = comparison(
  'gallery',
  { '`files.show`': 'Conflux', 'Plain `<img>`': 'plain elements' },
  [
    ['HTTP/2', 'first visit, HTTP/2'],
    ['HTTP/1.1', 'first visit, HTTP/1.1'],
    ['HTTP/2, the server on another origin', 'first visit, HTTP/2, another origin'],
    ['HTTP/1.1, the server on another origin', 'first visit, HTTP/1.1, another origin'],
    ['Cached', 'cached, HTTP/1.1'],
  ],
)

/** @param {Find} find */
const actions = (find) =>
  table(
    ['Shapes', 'Collection', 'Spread reducer', 'The same with `productionGuards: false`', 'Yjs'],
    ['100', '1,000', '10,000', '100,000'].map((count) => {
      const cpu = (/** @type {string} */ who) =>
        rounded(find('actions', `CPU per move, ${count} shapes`, who))
      return [
        count,
        cpu(`${OWN}, collection`),
        count === '100,000' ? '' : cpu(`${OWN}, spread`),
        count === '100,000' ? '' : cpu(`${OWN}, spread, no guards`),
        cpu('Yjs'),
      ]
    }),
  )

const memory = comparison('apps', { Conflux: 'Conflux', [YJS]: YJS }, [
  ['A text of 10,000 characters', `${WORKLOADS[2]}: memory`],
  ['A collection of 10,000 shapes', `${COLLECTIONS[0]}: memory`],
  ['A collection of 100,000 shapes', `${COLLECTIONS[1]}: memory`],
])

/** @param {Find} find */
const large = (find) => {
  const sizes = ['1 MB', '9 MB']
  return table(
    ['Scenario', ...sizes],
    [
      ['Commit one change', 'a single perform'],
      ['Of that, the reducer', 'a single perform', 'the reducer'],
      ['Commit each of many changes in a row', 'performs in a row'],
      ['Open another tab', 'a new tab, at rest'],
      ['Open another tab right after changes', 'a new tab, right after performs'],
      ['Longest task while the state is checked and stored', 'longest task'],
    ].map(([label, what, who = 'Conflux']) => [
      label,
      ...sizes.map((size) => {
        const row = find('large', `${size}: ${what}`, who)
        // Browsers report no task below 50 ms.
        return row.p50 ? amount(row) : '< 50 ms'
      }),
    ]),
  )
}

const cursors = comparison('network', BESIDE_HOCUSPOCUS, [
  ['40 users: updates seen of each cursor', '40 cursors: updates seen per cursor'],
  ['100 users: updates seen of each cursor', '100 cursors, loopback: updates seen per cursor'],
  ['100 users: server CPU time per move', '100 cursors, loopback: server CPU per move'],
])

const services = comparison('services', { Conflux: OWN, Hocuspocus: 'Hocuspocus' }, [
  ['Server memory per active room', 'resident memory per active room'],
  ['Open a room that nobody is using', 'sleeping room, state shown'],
  ['Open it and get the first change acknowledged', 'sleeping room, first change acknowledged'],
])

export const SERVED_DOCUMENT = 'Conflux, document'
export const STREAM_CPU = 'SQLite, a stream: Node.js CPU per edit'
export const ISOLATED_CPU = 'SQLite, isolated edits: Node.js CPU per edit'
export const VISIT_CPU = 'SQLite, idle rooms: Node.js CPU per visit'

const serverCpu = comparison(
  'server',
  {
    Document: SERVED_DOCUMENT,
    'With a method': `${SERVED_DOCUMENT} with a method`,
    Reducer: 'Conflux, reducer',
    Hocuspocus: 'Hocuspocus',
  },
  [
    ['An edit in a steady stream', STREAM_CPU],
    ['An edit 1.5 s after the last one', ISOLATED_CPU],
    ['Open an idle room, edit it and leave', VISIT_CPU],
  ],
)

const server = comparison('server', BESIDE_HOCUSPOCUS, [
  ['1,000 rooms, 50 writing at a time: changes', '1,000 rooms, 50 at full speed: changes'],
  ['1,000 rooms, overloaded: changes', '1,000 rooms, all at full speed: changes'],
])

const editor = comparison(
  'editor',
  { Conflux: 'Conflux', 'y-websocket with y-indexeddb': 'y-websocket + y-indexeddb' },
  [
    ['CPU time per key, at the start', 'CPU per key, after 500 keys'],
    ['CPU time per key, at the end', 'CPU per key, last 500 keys'],
    ['Upload per key', 'upload per key'],
  ],
)

/**
 * A size is the same in every run, so it keeps its digits.
 * @param {Find} find
 */
const size = (find) =>
  table(
    ['Library', 'Minified and gzipped'],
    [
      ['Yjs with y-webrtc', 'yjs and y-webrtc'],
      ['Conflux with `useShared`, before the first paint', 'a document, before its first paint'],
      ['The same with `textRef`', 'a text field, before its first paint'],
      ['Conflux with `useShared`, in total', 'a document'],
      ['Conflux with a reducer', OWN],
      ['Automerge', 'automerge'],
    ].map(([label, who]) => [label, `${measured(find('size', 'gzipped', who))} KB`]),
  )

/** @param {Find} find */
const edits = (find) => {
  /** @type {(what: string, who?: string) => string} */
  const ms = (what, who = 'Conflux') => rounded(find('edits', what, who))
  /** @type {(label: string, edit: string, size?: string) => string[]} */
  const ofList = (label, edit, size = '10,000') => [
    label,
    ms(`${edit}, list of 100`),
    `${ms(`${edit}, list of ${size}`)}${size === '10,000' ? '' : ` (${size} records)`}`,
  ]
  const [small, large] = ['100', '20,000'].map((size) => ms(`one field, list of ${size}`, 'Yjs'))
  return table(
    ['Edit', '100 records', '10,000 records'],
    [
      ofList('Change a field in a list', 'one field', '20,000'),
      ['The same with Yjs', small, `${large} (20,000 records)`],
      ofList('Change a field and a `local` one', 'one field with `local`'),
      ofList('Append a record', 'append'),
      ofList('Remove a record', 'remove'),
      ofList('Move a record within its list', 'move within a list'),
      ofList('Move a record to another list', 'move between lists'),
      ['Change a field in an object by id', '', ms('one field, map of 10,000')],
      [
        'Only copy that object, in each process',
        '',
        ms('one field, map of 10,000', 'Plain copies'),
      ],
    ],
  )
}

/** The page's tables, by the names of their markers. */
export const TABLES = {
  workloads,
  commits,
  redux,
  network,
  files,
  gallery,
  edits,
  actions,
  memory,
  large,
  cursors,
  services,
  serverCpu,
  server,
  editor,
  size,
}

/** @param {Find} find */
export const panels = (find) =>
  [
    ['Drag, list of 10,000', LIST],
    ['Drag, map of 10,000', WORKLOADS[1]],
    ['Import, 5,000 rows', IMPORT],
  ].map(([label, workload]) => ({
    title: `${label}: ms until another tab paints it (lower is better)`,
    bars: [DOCUMENT, 'Conflux', YJS].map((who) => {
      const row = find('apps', paintIn(workload, 'other'), who)
      return {
        label:
          { [DOCUMENT]: 'Conflux with useShared', Conflux: 'Conflux with a reducer' }[who] ?? who,
        value: row.p50,
        text: rounded(row),
        highlight: who !== YJS,
      }
    }),
  }))
