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
export const HOCUSPOCUS = 'Yjs with Hocuspocus'
export const FIRST_VIEW = 'Conflux, `firstView`'
export const IMPORT = 'import, 5,000 rows'
export const SLOW = '1/5 Mbit/s'
const DOCUMENT = 'Conflux, `useShared`'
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

/** The subjects of `apps`, by the titles of their columns. */
const APPS = { Document: DOCUMENT, Reducer: 'Conflux', [YJS]: YJS }

/**
 * A table of app workloads. A document cannot hold a collection, so those cells are empty.
 * @param {string[][]} lines Each has a label and a workload.
 * @param {(workload: string, who: string) => string} cell
 */
const appTable = (lines, cell) =>
  table(
    ['Workload', ...Object.keys(APPS)],
    lines.map(([label, workload]) => [
      label,
      ...Object.values(APPS).map((who) =>
        who === DOCUMENT && COLLECTIONS.includes(workload) ? '' : cell(workload, who),
      ),
    ]),
  )

/** @param {Find} find */
const workloads = (find) =>
  appTable(
    [
      ['Type in a text of 10,000 characters', WORKLOADS[2]],
      ['Drag one of 10,000 shapes in a list', LIST],
      ['Drag one of 1,000 in an object by id', WORKLOADS[0]],
      ['Drag one of 10,000 in an object by id', WORKLOADS[1]],
      ['Drag one of 100,000 in a collection', COLLECTIONS[1]],
      ['Import 5,000 rows, one at a time', IMPORT],
    ],
    (workload, who) =>
      ['own', 'other'].map((tab) => rounded(find('apps', paintIn(workload, tab), who))).join(' / '),
  )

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
      ['The leader’s tab is killed', 'failover', 'the leader’s tab is killed', 'another tab'],
      ['A room on `createServer`, stored in SQLite', 'server', '1 in flight', 'createServer'],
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
  [['Update one of 10,000 shared entities', 'a shared dispatch, 10,000 entities']],
)

const network = comparison('network', BESIDE_HOCUSPOCUS, [
  ['Open a small room', 'open a small room: time'],
  ['Open a board of 2 MB', `open 2 MB, as built: ${SLOW}: time`],
  ['Save a change of 400 KB', `400 KB as a guest, ${SLOW}, Chromium: confirmed`],
  [
    'Two users drag on a board of 1 MB: worst delay',
    `two users drag on 1 MB, ${SLOW}, Chromium: worst above idle`,
  ],
  [
    'Edit among 40 moving cursors, at 0.5/0.75 Mbit/s: worst delay',
    '40 cursors: 0.5/0.75 Mbit/s, Chromium: worst above idle',
  ],
])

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

/** @param {Find} find */
const memory = (find) =>
  appTable(
    [
      ['A text of 10,000 characters', WORKLOADS[2]],
      ['A list of 10,000 shapes', LIST],
      ['A collection of 100,000 shapes', COLLECTIONS[1]],
    ],
    (workload, who) => amount(find('apps', `${workload}: memory`, who)),
  )

/** @param {Find} find */
const large = (find) => {
  const sizes = ['1 MB', '9 MB']
  return table(
    ['Scenario', ...sizes],
    [
      ['Commit one change', 'a single perform'],
      ['Of that, the reducer', 'a single perform', 'the reducer'],
      ['Open another tab', 'a new tab, at rest'],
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
  ['100 users: updates seen of each cursor', '100 cursors, loopback: updates seen per cursor'],
  ['100 users: server CPU time per move', '100 cursors, loopback: server CPU per move'],
])

/** @param {Find} find */
const rooms = (find) =>
  table(
    ['Scenario', 'Conflux', 'Hocuspocus'],
    [
      ['Server memory per active room', 'services', 'resident memory per active room', OWN],
      ['Open a room that nobody is using', 'services', 'sleeping room, state shown', OWN],
      ['Open it and save a change', 'services', 'sleeping room, first change acknowledged', OWN],
      [
        'Changes at full speed in 1,000 rooms, on SQLite',
        'server',
        '1,000 rooms, 50 at full speed: changes',
        'Conflux',
      ],
    ].map(([label, contest, what, own]) => [
      label,
      ...[own, 'Hocuspocus'].map((who) => amount(find(contest, what, who))),
    ]),
  )

export const SERVED_DOCUMENT = 'Conflux, document'
export const STREAM_CPU = 'SQLite, a stream: Node.js CPU per edit'
export const ISOLATED_CPU = 'SQLite, isolated edits: Node.js CPU per edit'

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
    ['Open an idle room, edit it and leave', 'SQLite, idle rooms: Node.js CPU per visit'],
  ],
)

const editor = comparison(
  'editor',
  { Conflux: 'Conflux', 'y-websocket with y-indexeddb': 'y-websocket + y-indexeddb' },
  [
    ['CPU time per key', 'CPU per key, last 500 keys'],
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
      ['A document, before the first paint', 'a document, before its first paint'],
      ['The same with `textRef`', 'a text field, before its first paint'],
      ['A document, in total', 'a document'],
      ['Conflux with a reducer', OWN],
      ['Yjs with y-webrtc', 'yjs and y-webrtc'],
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
      ofList('Move a record to another list', 'move between lists'),
      ['Change a field in an object by id', '', ms('one field, map of 10,000')],
    ],
  )
}

/** @param {Find} find */
const mutations = (find) =>
  table(
    ['Toggle 10,000 todos', 'Handler', 'Until the paint'],
    ['Vue', 'Svelte'].flatMap((app) =>
      Object.entries({ 'Native state': 'its own state', Conflux: '`useShared`' }).map(
        ([who, label]) => [
          `${app} with ${label}`,
          ...['handler', 'paint'].map(
            (until) =>
              `${rounded(find('mutations', `${app}, toggle all of 10,000: ${until}`, who))} ms`,
          ),
        ],
      ),
    ),
  )

/**
 * Counts and sizes are the same in every run, so they keep their digits.
 * @param {Find} find
 */
const visits = (find) =>
  table(
    ['Scenario', 'Conflux', 'With `firstView`', HOCUSPOCUS],
    [
      'First visit: round trips until the content shows',
      'First visit: download that the content needs',
      'First visit: time until the content is painted',
      'First visit: round trips until an edit is saved',
      'First visit: time until an edit is saved',
      'Return visit: time until the content is painted',
      'Return visit: round trips until an edit is saved',
      'Return visit: time until an edit is saved',
    ].map((label) => [
      label,
      ...['Conflux', FIRST_VIEW, HOCUSPOCUS].map((who) => {
        const row = find('first-page', label.toLowerCase(), who)
        if (row.unit === 'ms') return amount(row)
        return row.unit === 'KB' ? `${measured(row)} KB` : measured(row)
      }),
    ]),
  )

/** The page's tables, by the names of their markers. */
export const TABLES = {
  size,
  visits,
  workloads,
  edits,
  mutations,
  memory,
  serverCpu,
  rooms,
  network,
  cursors,
  editor,
  commits,
  actions,
  large,
  redux,
}

/** @param {Find} find */
export const panels = (find) =>
  [
    ['Drag, list of 10,000', LIST],
    ['Drag, 10,000 in an object by id', WORKLOADS[1]],
    ['Import, 5,000 rows', IMPORT],
  ].map(([label, workload]) => ({
    title: `${label}: ms until another tab paints it (lower is better)`,
    bars: [DOCUMENT, 'Conflux', YJS].map((who) => {
      const row = find('apps', paintIn(workload, 'other'), who)
      return {
        label:
          { [DOCUMENT]: 'Conflux with a document', Conflux: 'Conflux with a reducer' }[who] ?? who,
        value: row.p50,
        text: rounded(row),
        highlight: who !== YJS,
      }
    }),
  }))
