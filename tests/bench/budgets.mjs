// The project's targets, for docs/internals/benchmarks.md. None depends on another build of
// Conflux, because recorded runs hold only the current one. xtask/size.mjs has the size limits.
import {
  COLLECTIONS,
  DISK,
  EDIT_CPU,
  FIRST_BURST,
  FIRST_DOWNLOAD,
  FIRST_VIEW,
  FOLLOWER,
  IMPORT,
  ITEM_DRAG,
  KEY_UPLOAD,
  LEADER,
  OWN,
  ROOM_EDIT,
  SIZES,
  SLOW,
  STORING_PEER,
  VISIT_CPU,
  TAB_EDIT,
  YJS,
  ofSize,
  paintIn,
} from './summary.mjs'
import { number, table } from './table.mjs'

/** @typedef {import('./summary.mjs').Find} Find */
/**
 * @typedef {object} Budget
 * @property {string} label
 * @property {string} contest
 * @property {number} value
 * @property {number} limit
 * @property {string} unit
 * @property {boolean} [over] The value is only a lower bound.
 * @property {boolean} [inconclusive] Any build would have met the limit in this run.
 */

const PUTS = 'raw MessagePort + 2 raw puts'

/** @type {(label: string, contest: string, value: number, limit: number, unit?: string) => Budget} */
const budget = (label, contest, value, limit, unit = '×') => ({
  label,
  contest,
  value,
  limit,
  unit,
})

/** @param {Find} find */
const localBudgets = (find) => {
  /** @type {(contest: string, what: string, who: string, baseline: string) => number} */
  const ratio = (contest, what, who, baseline) =>
    find(contest, what, who).p50 / find(contest, what, baseline).p50
  /** @type {(label: string, what: string, kind: string, limit: number) => Budget} */
  const ofApp = (label, what, kind, limit) =>
    budget(label, 'apps', find('apps', what, `Conflux${kind}`).ratio ?? NaN, limit)
  const [large, small] = ['100,000', '100'].map(
    (count) => find('actions', `CPU per move, ${count} shapes`, `${OWN}, collection`).p50,
  )
  const [judge, guest, trip, sync] = [
    'room, judge',
    'room, guest',
    'raw round trip',
    'fdatasync',
  ].map((who) => find('relay', '1 in flight', who).p50)
  return [
    budget(
      'CPU per action on a collection of 100,000 items, vs. 100',
      'actions',
      large / small,
      1.5,
    ),
    budget(
      'CPU per edit of a document, in a list of 20,000 vs. 100',
      'edits',
      find('edits', 'one field, list of 20,000 vs. 100', 'Conflux').p50,
      2,
    ),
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
      'editor',
      ratio('editor', 'CPU per key, last 500 keys', 'Conflux', 'y-websocket + y-indexeddb'),
      1.5,
    ),
    budget(
      'Leader, 3 tabs, IndexedDB, vs. a MessagePort round trip + 2 puts',
      'tabs',
      ratio('tabs', DISK, LEADER, PUTS),
      1.2,
    ),
    budget(
      'Follower, 3 tabs, IndexedDB, vs. a MessagePort round trip + 2 puts',
      'tabs',
      ratio('tabs', DISK, FOLLOWER, PUTS),
      1.5,
    ),
    budget('Room judge, vs. a relay round trip + `fsync`', 'relay', judge / (trip + sync), 1.2),
    budget(
      'Room guest, vs. 2 relay round trips + `fsync`',
      'relay',
      guest / (2 * trip + sync),
      1.2,
    ),
    budget(
      'Longest task, 9 MB',
      'large',
      find('large', '9 MB: longest task', 'Conflux').p50,
      50,
      'ms',
    ),
  ]
}

/** @param {Find} find */
const reducerBudgets = (find) =>
  /** @type {[string, string, number][]} */ ([
    ['CPU for one item of 100,000, vs. the bare reducer', 'one item', 3],
    ['CPU for a number beside those items, vs. a small state', 'a number', 1.2],
    ['CPU for an import of 5,000 rows, vs. its performs and the bare reducer', 'an import', 2],
  ]).map(([label, what, limit]) => {
    const ratios = ['production', 'development'].map(
      (mode) => find('reducer', `${what}, ${mode}`, 'Conflux').ratio ?? NaN,
    )
    return budget(label, 'reducer', Math.max(...ratios), limit)
  })

/** @param {Find} find */
const editBudgets = (find) => {
  /** @type {(label: string, contest: string, what: string, limit: number) => Budget} */
  const ofRatio = (label, contest, what, limit) =>
    budget(label, contest, find(contest, what, 'Conflux').ratio ?? NaN, limit)
  /** @type {(label: string, contest: string, what: string, limit: number) => Budget} */
  const ofValue = (label, contest, what, limit) => {
    const { p50, unit } = find(contest, what, 'Conflux')
    return budget(label, contest, p50, limit, unit)
  }
  const burst = find('burst', FIRST_BURST, 'Conflux').ratio ?? NaN
  return [
    ofRatio('CPU per small edit in a room, two pages, vs. Yjs', 'pages', ROOM_EDIT, 1),
    ofRatio('CPU per small edit between tabs, vs. Yjs', 'pages', TAB_EDIT, 1.5),
    ...[
      ['`useSharedItem`', 'pages'],
      ['`update`', 'edits'],
    ].flatMap(([call, contest]) =>
      SIZES.slice(1).map((size) => {
        const what = `${ofSize(call, 'object', size)} vs. 100`
        return ofValue(`CPU per edit with ${what}`, contest, what, 1.5)
      }),
    ),
    ofRatio('Another tab paints a drag in an object of 10,000, vs. Yjs', 'pages', ITEM_DRAG, 1.2),
    ofValue(
      'CPU per edit in a Pinia store of 10,000, vs. `useShared`',
      'edits',
      'an assignment in Pinia, list of 10,000 vs. `useShared`',
      5,
    ),
    ofRatio(
      'Vue paints a toggle of 10,000 items, vs. `ref`',
      'mutations',
      'Vue, toggle all of 10,000: paint',
      5,
    ),
    ofValue('Upload for a key in a text', 'pages', KEY_UPLOAD, 60),
    ofValue(
      'A room’s document: download until its first edit is saved',
      'pages',
      FIRST_DOWNLOAD,
      240,
    ),
    budget('A first burst of 2,000 performs: time vs. conflux 1.1.8', 'burst', 1 / burst, 1 / 8),
  ]
}

const UPLOADS = [
  ['400 KB as a guest', SLOW],
  ['400 KB alone', SLOW],
  ['3 MB image as a guest', '5/50 Mbit/s'],
  ['Burst of 2,000', SLOW],
  ['Offline queue of 2,000', SLOW],
].map(([label, network]) => [
  `${label}, ${network}: upload vs. its JSON`,
  `${label[0].toLowerCase()}${label.slice(1)}, ${network}, Node.js: upload`,
  1.2,
])

/** Label, scenario and limit, in the scenario's unit. */
const NETWORK_LIMITS = /** @type {[string, string, number][]} */ ([
  ...UPLOADS,
  [`A 5 MB photo, ${SLOW}: upload vs. its size`, `5 MB file, ${SLOW}, Chromium: upload`, 1.2],
  [
    `Two users drag on 1 MB, ${SLOW}: worst delay`,
    `two users drag on 1 MB, ${SLOW}, Node.js: worst above idle`,
    0.5,
  ],
  [
    'Among 40 cursors, 0.5/0.75 Mbit/s: worst delay',
    '40 cursors: 0.5/0.75 Mbit/s, Node.js: worst above idle',
    0.5,
  ],
  ...['as built', 'after drags'].map((state) => [
    `Open 2 MB ${state}: download vs. gzipped JSON`,
    `open 2 MB, ${state}: ${SLOW}: download`,
    1.5,
  ]),
])

/** @type {(find: Find) => Budget[]} */
const networkBudgets = (find) => {
  // On a busy machine the 40 cursors move too rarely to fill the link, and any build passes.
  const lacksLoad = find('network', '40 cursors: moves per cursor', 'Conflux').p50 < 20
  return NETWORK_LIMITS.map(([label, what, limit]) => {
    const { p50, unit, over } = find('network', what, 'Conflux')
    const inconclusive = lacksLoad && what.startsWith('40 cursors')
    return { ...budget(label, 'network', p50, limit, unit), over, inconclusive }
  })
}

/** @param {Find} find */
const serverBudgets = (find) => {
  /** @type {(what: string, who?: string) => number} */
  const ratio = (what, who = 'Conflux') => find('capacity', what, who).ratio ?? NaN
  /** @type {[string, number, number][]} */
  const all = [
    [`A document’s server: CPU per edit, vs. ${STORING_PEER}`, ratio(EDIT_CPU), 0.5],
    ['The same, vs. one without storage', ratio(EDIT_CPU) / ratio(EDIT_CPU, 'Hocuspocus'), 2.5],
    ['An edit with `validate`, vs. no time limit', ratio('with `validate`: CPU per edit'), 1.2],
    ['A visit with one edit: CPU, vs. Hocuspocus', ratio(VISIT_CPU), 3.5],
  ]
  return all.map(([label, value, limit]) => budget(label, 'capacity', value, limit))
}

/** @param {Find} find */
const firstPageBudgets = (find) => {
  const [requests, time] = ['requests', 'load time'].map((what) =>
    find('first-page', what, 'first page with preload link'),
  )
  const label = 'A page with a preload link and no bundler, until its first action'
  /** @type {(label: string, who: string, limit: number) => Budget} */
  const trips = (label, who, limit) => {
    const { p50, unit } = find(
      'first-page',
      'first visit: round trips until the content shows',
      who,
    )
    return budget(label, 'first-page', p50, limit, unit)
  }
  const paint = find('first-page', 'first visit: time until the content is painted', FIRST_VIEW)
  return [
    trips('A first visit to a room, until its content shows', 'Conflux', 5),
    trips('The same with `firstView`', FIRST_VIEW, 3),
    budget('The same: time until the paint, vs. Yjs', 'first-page', paint.ratio ?? NaN, 1.2),
    budget(`${label}: requests`, 'first-page', requests.p50, 6, 'requests'),
    budget(`${label}: time vs. the \`.wasm\` file`, 'first-page', time.ratio ?? NaN, 1.7),
  ]
}

/** @param {Budget} budget */
const cells = ({ label, contest, value, limit, unit, over, inconclusive }) => {
  const success = inconclusive ? 'inconclusive' : 'met'
  return [
    `[${label}](#${contest})`,
    `≤ ${number(limit)} ${unit}`,
    `${over ? 'over ' : ''}${Math.round((100 * value) / limit)} %`,
    value <= limit && !over ? success : '**missed**',
  ]
}

/** @type {(find: Find) => string} */
export const budgets = (find) =>
  table(
    ['Scenario', 'Budget', 'Used', 'Result'],
    [localBudgets, reducerBudgets, editBudgets, networkBudgets, serverBudgets, firstPageBudgets]
      .flatMap((of) => of(find))
      .map(cells),
  )
