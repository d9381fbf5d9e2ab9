// The table of the `network` benchmark in docs/performance.md.
import { measured, number, table } from '../table.mjs'

const [SLOW, FAST] = ['1/5 Mbit/s', '5/50 Mbit/s']

const uploads = [
  ['400 KB as a guest', SLOW],
  ['400 KB alone', SLOW],
  ['3 MB image as a guest', FAST],
  ['Burst of 2,000', SLOW],
  ['Offline queue of 2,000', SLOW],
].flatMap(([label, network]) => {
  const name = `${label[0].toLowerCase()}${label.slice(1)}, ${network}, Node.js`
  return [
    [`${label}, ${network}: upload vs. its JSON`, `${name}: upload`, 1.2],
    [`${label}, ${network}: worst delay afterwards`, `${name}: worst above idle`, 0.5],
  ]
})

/** Label, scenario and optional target. A target may depend on the other subjects' figures. */
const LINES = [
  ...uploads,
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
  ['40 cursors: updates seen on loopback, of 30', '40 cursors: updates seen per cursor'],
  ...['as built', 'after drags'].flatMap((state) => [
    [
      `Open 2 MB ${state}: download vs. gzipped JSON`,
      `open 2 MB, ${state}: ${SLOW}: download`,
      1.5,
    ],
    [`Open 2 MB ${state}, ${SLOW}`, `open 2 MB, ${state}: ${SLOW}: time`, ({ peer }) => peer / 2],
  ]),
  ['Open a small room', 'open a small room: time', 3],
  ['Open a new room', 'open a new room: time', 3],
  ['100 cursors: updates seen, of 30', '100 cursors, loopback: updates seen per cursor'],
  [
    '100 cursors: messages per move',
    '100 cursors, loopback: messages per move',
    ({ last }) => last / 10,
  ],
  [
    '100 cursors: server CPU per move',
    '100 cursors, loopback: server CPU per move',
    ({ last }) => last / 3,
  ],
]

const photo = `5 MB file, ${SLOW}, Chromium`
const [gallery, many] = [`open 100 references, ${SLOW}`, '20 files of 25 MB at once, loopback']
/** Label, scenario and optional target for files, which only this build has. */
const FILE_LINES = [
  [`A 5 MB photo, ${SLOW}: upload vs. its size`, `${photo}: upload`, 1.2],
  [`A 5 MB photo, ${SLOW}: time vs. the link’s floor`, `${photo}: time vs. the link’s floor`, 1.3],
  [`A 5 MB photo, ${SLOW}: worst delay meanwhile`, `${photo}: worst above idle`, 1],
  ['Open a room with 100 images: download', `${gallery}: with files: download`],
  ['Open a room with only their references: download', `${gallery}: without files: download`],
  ['20 uploads of 25 MB: the relay’s memory', `${many}: relay’s peak memory`, 150],
  [
    '20 uploads of 25 MB: worst perform in another room',
    `${many}: worst perform in another room`,
    100,
  ],
]

/** @type {(find: import('../summary.mjs').Find) => string} */
export const files = (find) =>
  table(
    ['Scenario', 'Conflux', 'Target', 'Result'],
    FILE_LINES.map(([label, what, limit]) => {
      const own = find('network', what, 'Conflux')
      const result = own.p50 <= limit && !own.over ? 'met' : '**missed**'
      const verdict = limit ? [`≤ ${number(limit)} ${own.unit}`, result] : ['', '']
      return [label, `${measured(own)} ${own.unit}`, ...verdict]
    }),
  )

/** On a busy machine the 40 cursors move too rarely to fill the link, and any build passes. */
const lacksLoad = (find, what) =>
  what.startsWith('40 cursors') &&
  find('network', '40 cursors: moves per cursor', 'Conflux').p50 < 20

/** @type {(find: import('../summary.mjs').Find, previous: string) => string} */
export const network = (find, previous) =>
  table(
    ['Scenario', 'Conflux', 'Last release', 'Hocuspocus', 'Target', 'Result'],
    LINES.map(([label, what, target]) => {
      const rows = ['Conflux', previous, 'Hocuspocus'].map((who) => find('network', what, who))
      const [own, last, peer] = rows
      const figures = rows.map((row) => `${measured(row)} ${row.unit}`)
      if (!target) return [label, ...figures, '', '']
      const success = lacksLoad(find, what) ? 'inconclusive' : 'met'
      const limit =
        typeof target === 'function' ? target({ last: last.p50, peer: peer.p50 }) : target
      return [
        label,
        ...figures,
        `≤ ${number(limit)} ${own.unit}`,
        own.p50 <= limit && !own.over ? success : '**missed**',
      ]
    }),
  )
