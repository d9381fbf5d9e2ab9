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
      ['Drag one of 10,000 in an object by id', WORKLOADS[1]],
      ['Drag one of 100,000 in a collection', COLLECTIONS[1]],
      ['Import 5,000 rows, one at a time', IMPORT],
    ],
    (workload, who) =>
      ['own', 'other'].map((tab) => rounded(find('apps', paintIn(workload, tab), who))).join(' / '),
  )

/** @param {Find} find */
const rooms = (find) =>
  table(
    ['Scenario', 'Conflux', 'Hocuspocus'],
    [
      ['Open a small room', 'network', 'open a small room: time', 'Conflux'],
      [
        'Open 2 MB on a slow connection',
        'network',
        `open 2 MB, as built: ${SLOW}: time`,
        'Conflux',
      ],
      ['Server memory per active room', 'services', 'resident memory per active room', OWN],
    ].map(([label, contest, what, own]) => [
      label,
      ...[own, 'Hocuspocus'].map((who) => amount(find(contest, what, who))),
    ]),
  )

export const EDIT_CPU = 'a document: CPU per edit'
export const VISIT_CPU = 'a visit with one edit: CPU per visit'
export const STORING_PEER = 'Hocuspocus that stores each change'

/** @param {Find} find */
const capacity = (find) =>
  table(
    ['Server CPU time', 'Conflux', 'Hocuspocus', 'Hocuspocus without storage'],
    [
      ['An edit', EDIT_CPU, 'Conflux', STORING_PEER],
      ['The same on PostgreSQL, without its own time', EDIT_CPU, 'Conflux, PostgreSQL'],
      ['A visit with one edit', VISIT_CPU, 'Conflux', 'Hocuspocus with SQLite'],
      [
        'A visit that only reads',
        'a visit that only reads: CPU per visit',
        'Conflux',
        'Hocuspocus with SQLite',
      ],
    ].map(([label, what, own, peer]) => [
      label,
      ...[own, peer, peer && 'Hocuspocus'].map((who) =>
        who ? amount(find('capacity', what, who)) : '',
      ),
    ]),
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

/**
 * Sizes are the same in every run, so they keep their digits.
 * @param {Find} find
 */
const visits = (find) =>
  table(
    ['Scenario', 'By default', 'With `firstView: true`', HOCUSPOCUS],
    [
      'First visit: download that the content needs',
      'First visit: time until the content is painted',
      'First visit: time until an edit is saved',
      'Return visit: time until the content is painted',
      'Return visit: time until an edit is saved',
    ].map((label) => [
      label,
      ...['Conflux', FIRST_VIEW, HOCUSPOCUS].map((who) => {
        const row = find('first-page', label.toLowerCase(), who)
        return row.unit === 'KB' ? `${measured(row)} KB` : amount(row)
      }),
    ]),
  )

export const FULL_YJS = 'Yjs'
export const SIZES = [100, 10_000, 100_000]
export const ROOM_EDIT = 'a small edit in a room'
export const TAB_EDIT = 'a small edit between tabs'
export const ITEM_DRAG = 'a drag in an object of 10,000: paint in the other tab'
export const KEY_UPLOAD = 'a key in a text: upload'
export const KEY_DOWNLOAD = 'a key in a text: download of another user'
export const FIRST_DOWNLOAD = 'download until the first edit is saved'
export const FIRST_BURST = '3 nodes, first burst of 2,000'

/** @type {(edit: string, holder: string, size: number) => string} */
export const ofSize = (edit, holder, size) => `${edit}, ${holder} of ${size.toLocaleString('en')}`

/** @param {Find} find */
const edit = (find) => {
  const besideYjs = table(
    ['Scenario', 'Conflux', 'Yjs'],
    [
      ['CPU time of two pages for a small edit, in a room', ROOM_EDIT],
      ['The same between tabs', TAB_EDIT],
      ...SIZES.slice(1).map((size) => [
        `The same in a room, for one of ${number(size)} records by id`,
        ofSize('`useSharedItem`', 'object', size),
      ]),
      ['Until another tab paints a drag among 10,000 records by id', ITEM_DRAG],
      ['Upload for a key in a text', KEY_UPLOAD],
      ['Download of another user for that key', KEY_DOWNLOAD],
      ['Download until the first edit in a room is saved', FIRST_DOWNLOAD],
    ].map(([label, what]) => [
      label,
      ...['Conflux', FULL_YJS].map((who) => {
        const row = find('pages', what, who)
        return row.unit === 'ms' ? amount(row) : `${measured(row)} ${row.unit}`
      }),
    ]),
  )
  const bySize = table(
    ['Edit of one record', ...SIZES.map((size) => `Among ${number(size)}`)],
    [
      ['`update` in an object by id', '`update`', 'object'],
      ['The same with `validate`', '`update` with `validate`', 'object'],
      ['A spread of the object, as with `useShared` in React', 'a spread', 'object'],
      ['A method that spreads the object', 'a method', 'object'],
      ['A copy of a `Map`', 'one field', '`Map`'],
    ].map(([label, what, holder]) => [
      label,
      ...SIZES.map((size) => amount(find('edits', ofSize(what, holder, size), 'Conflux'))),
    ]),
  )
  return [
    'This table compares with a complete Yjs stack: y-indexeddb, an undo manager, and Hocuspocus or a BroadcastChannel\n' +
      '([method](internals/benchmarks.md#pages)). Conflux edits the records by id with `useSharedItem`.',
    besideYjs,
    'This is the CPU time of a writer, a watcher and their server in Node.js ([method](internals/benchmarks.md#edits)):',
    bySize,
  ].join('\n\n')
}

/** The page's tables, by the names of their markers. */
export const TABLES = { size, visits, workloads, edit, rooms, capacity }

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
