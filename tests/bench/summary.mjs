// Selects the rows that docs/performance.md shows: headlines, chart panels and budgets.
import { number, table } from './table.mjs'

/** @typedef {{ what: string, who: string, unit: string, p50: number, ratio?: number }} Row */
/** @typedef {(contest: string, what: string, who: string) => Row} Find */

const OWN = 'conflux-wasm'
const LEADER = 'conflux-wasm, leader'
const FOLLOWER = 'conflux-wasm, follower'
const MEMORY = '3 tabs, memory, 1 in flight'
const BURST = '3 tabs, memory, 2,000 in flight'
const DISK = '3 tabs, IndexedDB, 1 in flight'
const BROADCAST = 'raw BroadcastChannel'
const PUTS = 'raw MessagePort + 2 raw puts'
const TRANSFER = 'transfer and JSON.parse'

/** Label, contest, scenario, subject and optional baseline. */
const HEADLINES = [
  ['Perform on the leader, 3 tabs, memory', 'tabs', MEMORY, LEADER, BROADCAST],
  ['Perform on the leader, 3 tabs, IndexedDB', 'tabs', DISK, LEADER, PUTS],
  ['Burst of 2,000 performs, 3 tabs, memory', 'tabs', BURST, LEADER, 'Redux in a SharedWorker'],
  ['New tab loads a 1 MB state', 'join', 'state of 1 MB', OWN, TRANSFER],
  ['Failover after the leader’s tab is killed', 'failover', 'the leader’s tab is killed', 'another tab'],
  ['Perform on the leader, 3 Node.js nodes', 'process', '3 nodes, leader, 1 in flight', OWN, 'conflux 1.1.8'],
  ['Burst of 2,000 performs, 3 Node.js nodes', 'process', '3 nodes, 2,000 in flight', OWN, 'conflux 1.1.8'],
  ['Perform in a room, local relay', 'relay', '1 in flight', 'room, guest', 'raw round trip'],
  ['Optimistic update painted, 200 ms round trip', 'board', 'a stroke, 200 ms to the relay', 'until painted'],
  ['1,000 guests reconnect after a relay restart', 'rooms', 'relay restart', 'all guests reconnected'],
  ['Native Raft core, batches of 100', 'core', '100 entries at a time', 'conflux', 'raft-rs 0.7'],
  ['Browser download, gzipped', 'size', 'gzipped', OWN, 'yjs and y-webrtc'],
]

/** @param {Row} row */
const amount = ({ p50, unit }) => `${number(p50)} ${unit}`

/** @param {Find} find */
export const headlines = (find) =>
  table(
    ['Scenario', 'Conflux (median)', 'Compared with'],
    HEADLINES.map(([label, contest, what, who, baseline]) => [
      `[${label}](benchmarks.md#${contest})`,
      amount(find(contest, what, who)),
      baseline ? `${baseline}: ${amount(find(contest, what, baseline))}` : '',
    ]),
  )

/** @param {Find} find */
export const panels = (find) => {
  const subjects = [LEADER, FOLLOWER, BROADCAST, 'Redux in a SharedWorker', 'Yjs over BroadcastChannel']
  return [
    ['Latency in ms: 3 tabs, in memory (lower is better)', MEMORY],
    ['Operations per second: 3 tabs, in memory, 2,000 in flight (higher is better)', BURST],
  ].map(([title, what]) => ({
    title,
    bars: subjects.map((label) => ({ label, value: find('tabs', what, label).p50, highlight: label.startsWith(OWN) })),
  }))
}

/** @type {(label: string, value: number, limit: number, unit: string, sign?: '≤' | '≥') => string[]} */
const budget = (label, value, limit, unit, sign = '≤') => {
  const isMet = sign === '≤' ? value <= limit : value >= limit
  return [label, `${sign} ${number(limit)} ${unit}`, `${number(value)} ${unit}`, isMet ? 'met' : '**missed**']
}

/** @param {Find} find */
export const budgets = (find) => {
  const tabs = [['Leader', LEADER, 1, 1.2], ['Follower', FOLLOWER, 1.5, 1.5]].flatMap(([role, who, memory, disk]) => {
    const three = find('tabs', DISK, who)
    const ten = find('tabs', '10 tabs, IndexedDB, 1 in flight', who)
    return [
      budget(`${role}, 3 tabs, memory, vs. a BroadcastChannel round trip`, find('tabs', MEMORY, who).ratio, memory, '×'),
      budget(`${role}, 3 tabs, IndexedDB, vs. a MessagePort round trip + 2 puts`, three.ratio, disk, '×'),
      budget(`${role}, 10 tabs, IndexedDB, vs. 3 tabs`, ten.p50 / three.p50, 1.3, '×'),
    ]
  })
  const joins = ['1 KB', '1 MB', '10 MB'].map((size) => {
    const [own, transfer] = [OWN, TRANSFER].map((who) => find('join', `state of ${size}`, who).p50)
    return budget(`New tab loads ${size} in 30 ms + 2 × (transfer + parse)`, own, 30 + 2 * transfer, 'ms')
  })
  const [judge, guest, trip, sync] = ['room, judge', 'room, guest', 'raw round trip', 'fdatasync'].map(
    (who) => find('relay', '1 in flight', who).p50,
  )
  const burst = find('process', '3 nodes, 2,000 in flight', OWN)
  return table(['Scenario', 'Budget', 'Measured', 'Result'], [
    ...tabs,
    ...joins,
    budget('Throughput in Node.js, 2,000 in flight, vs. conflux 1.1.8', burst.ratio, 30, '×', '≥'),
    budget('Room judge, vs. a relay round trip + `fsync`', judge / (trip + sync), 1.2, '×'),
    budget('Room guest, vs. 2 relay round trips + `fsync`', guest / (2 * trip + sync), 1.2, '×'),
    budget('Browser download, gzipped', find('size', 'gzipped', OWN).p50, 175, 'KB'),
  ])
}
