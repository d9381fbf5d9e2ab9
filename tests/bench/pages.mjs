// What an edit costs two pages in Chromium, beside a complete Yjs stack.
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import { gzipped } from '../../xtask/size.mjs'
import { folderWith } from '../relay/support.mjs'
import { BUILDS } from './builds.mjs'
import { attachHocuspocus } from './hocuspocus.mjs'
import { servePage } from './page-server.mjs'
import { RULES } from './page/edits/rules.js'
import { launchProfile } from './profile.mjs'
import {
  FIRST_DOWNLOAD,
  FULL_YJS,
  ITEM_DRAG,
  KEY_DOWNLOAD,
  KEY_UPLOAD,
  ROOM_EDIT,
  SIZES,
  TAB_EDIT,
  ofSize,
} from './summary.mjs'
import { inTurn } from './table.mjs'

export const compares =
  'A writer and a watcher in Chromium, with production builds and profiles on disk. In a room, each has its own profile, and the server is ' +
  '`createServer` with the build’s own relay. Yjs is a complete stack: y-indexeddb, an undo manager, and Hocuspocus in a room or a BroadcastChannel ' +
  'between tabs. The writer makes an edit in about each frame, once the last one is saved. CPU time is that of both main threads, after 150 edits ' +
  'or 3 s of warm-up. A small edit sets one field in a list of 100 records. In an object by id, which is in a room, both pages have a React ' +
  'component for the record, with `useSharedItem` or with an observer of Yjs. The drag uses that component between tabs, at 60 Hz, and each move is ' +
  'timed from when it is due until the watcher paints it. Keys go into the middle of 10,000 characters, and their bytes are those of the WebSockets, ' +
  'with the frames’ headers. The download is the scripts and WebAssembly of a page without a framework, minified by esbuild, with gzip -9.'

const WARM_UP = { most: 150, ms: 3000 }
const TURN = { most: 50, ms: 1000 }
const KEYS = { most: 200, ms: 60_000 }

/** Each library's user, and a page that saves one edit in a room. */
const SCRIPTS = {
  conflux: {
    user: "export * from './edits/conflux.js'",
    firstEdit: `import { createShared } from 'conflux-wasm/shared'
      import { RULES } from './edits/rules.js'
      const board = createShared({ ...RULES, room: 'first' })
      await board.ready()
      board.set('list', [{ id: 1 }])
      await board.settled()`,
  },
  yjs: {
    user: "export * from './edits/yjs.js'",
    firstEdit: `import { openStack } from './edits/yjs-stack.js'
      const { document, isPending } = await openStack('first', true)
      document.getArray('list').push([{ id: 1 }])
      while (isPending()) await new Promise((resolve) => setTimeout(resolve, 10))`,
  },
}

/** Serves a script with its rooms, for a build or for Yjs. `sockets` are the pages' connections. */
const serve = async ({ name, folder, relay }, script) => {
  const site = await servePage(SCRIPTS[folder ? 'conflux' : 'yjs'][script], folder ?? '.')
  let rooms
  if (folder) {
    const { createServer } = await import(pathToFileURL(path.join(folder, 'server.js')).href)
    process.env.CONFLUX_RELAY = relay
    const authorize = () => ({ sub: 'user', role: 'write' })
    rooms = await createServer({ shared: RULES, authorize, data: folderWith() })
    rooms.attach(site.server)
  } else attachHocuspocus(site.server)
  const sockets = []
  site.server.on('connection', (socket) => sockets.push(socket))
  return { ...site, who: name, sockets, close: () => (site.close(), rooms?.close()) }
}

let documents = 0

/** A writer and a watcher of a new document, which the writer has filled. */
const openPair = async (profiles, { who, origin, sockets }, given) => {
  const setup = { size: 0, ...given, name: `document-${++documents}` }
  const users = []
  // Between tabs, the watcher leads.
  for (const profile of [profiles[0], profiles[setup.inRoom ? 1 : 0]]) {
    const known = sockets.length
    const user = await profile.open(origin, '/app.js')
    await user.open(setup)
    const session = await user.page.context().newCDPSession(user.page)
    await session.send('Performance.enable', { timeDomain: 'threadTicks' })
    users.push({ ...user, session, sockets: sockets.slice(known) })
  }
  const [watcher, writer] = users
  await writer.fill()
  for (const user of users) await user.see(0)
  return { who, watcher, writer, size: setup.size }
}

/** Makes some edits. Returns by how much each counter has grown for one. */
const perEdit = async ({ writer, watcher }, limits, readCounters) => {
  const before = await readCounters()
  const { count, last } = await writer.edit(limits)
  await watcher.see(last)
  return (await readCounters()).map((value, i) => (value - before[i]) / count)
}

const threadTime = async ({ session }) => {
  const { metrics } = await session.send('Performance.getMetrics')
  return 1000 * metrics.find(({ name }) => name === 'ThreadTime').value
}

/** The ms of both main threads for one edit. */
const cpuPerEdit = async (pair, limits) => {
  const read = () => Promise.all([pair.writer, pair.watcher].map(threadTime))
  const [writer, watcher] = await perEdit(pair, limits, read)
  return writer + watcher
}

const measureCpu = async ({ results, rounds, quick }, pairs, whatOf) => {
  for (const pair of pairs) await cpuPerEdit(pair, WARM_UP)
  for (const round of rounds(quick ? 1 : pairs.length > 3 ? 3 : 7)) {
    const times = new Map()
    for (const pair of inTurn(pairs, round)) times.set(pair, await cpuPerEdit(pair, TURN))
    for (const [{ who, size }, ms] of times) {
      results.add(whatOf(size), who, 'ms', ms, FULL_YJS)
      const small = pairs.find((pair) => pair.who === who && pair.size < size)
      if (small) results.add(`${whatOf(size)} vs. 100`, who, '×', ms / times.get(small))
    }
  }
}

const measureDrag = async ({ results, rounds, quick }, pairs) => {
  const drag = async ({ writer, watcher }) => {
    const { after, times } = await writer.drag()
    return (await watcher.paintTimes(times.length, after)).map((time, i) => time - times[i])
  }
  // The warm-up.
  for (const pair of pairs) await drag(pair)
  for (const round of rounds(quick ? 1 : 3))
    for (const pair of inTurn(pairs, round))
      results.add(ITEM_DRAG, pair.who, 'ms', await drag(pair), FULL_YJS)
}

const measureKeys = async ({ results }, pairs) => {
  const rows = [KEY_UPLOAD, 'a key in a text: download of its author', KEY_DOWNLOAD]
  const sum = ({ sockets }, counter) => sockets.reduce((sum, it) => sum + it[counter], 0)
  results.round = 0
  for (const pair of pairs) {
    const { writer, watcher } = pair
    const read = () => [
      sum(writer, 'bytesRead'),
      sum(writer, 'bytesWritten'),
      sum(watcher, 'bytesWritten'),
    ]
    for (const [i, bytes] of (await perEdit(pair, KEYS, read)).entries())
      results.add(rows[i], pair.who, 'bytes', bytes, FULL_YJS)
  }
}

const measureDownload = async ({ results }, profile, subject) => {
  const site = await serve(subject, 'firstEdit')
  await profile.open(site.origin, '/app.js')
  const bytes = [...site.sent.values()].reduce((sum, file) => sum + gzipped(file), 0)
  results.round = 0
  results.add(FIRST_DOWNLOAD, site.who, 'KB', bytes / 1000, FULL_YJS)
  await profile.closeTabs()
  await site.close()
}

/** The name for `CONFLUX_ONLY`, the documents of each subject, and what measures them. */
const SCENARIOS = [
  ...[ROOM_EDIT, TAB_EDIT].map((what) => [
    what,
    [{ data: 'list', size: 100, inRoom: what === ROOM_EDIT }],
    (bench, pairs) => measureCpu(bench, pairs, () => what),
  ]),
  [
    'useSharedItem',
    SIZES.map((size) => ({ data: 'object', size, inRoom: true })),
    (bench, pairs) => measureCpu(bench, pairs, (size) => ofSize('`useSharedItem`', 'object', size)),
  ],
  [ITEM_DRAG, [{ data: 'object', size: 10_000, paints: true }], measureDrag],
  [KEY_UPLOAD, [{ data: 'text', inRoom: true }], measureKeys],
]

export default async (bench) => {
  const only = new RegExp(process.env.CONFLUX_ONLY ?? '')
  const subjects = [...BUILDS, { name: FULL_YJS }]
  const profiles = [await launchProfile(), await launchProfile()]
  const sites = []
  for (const subject of subjects) sites.push(await serve(subject, 'user'))
  for (const [, setups, measure] of SCENARIOS.filter(([name]) => only.test(name))) {
    const pairs = []
    for (const site of sites)
      for (const setup of setups) pairs.push(await openPair(profiles, site, setup))
    await measure(bench, pairs)
    for (const profile of profiles) await profile.closeTabs()
  }
  if (only.test(FIRST_DOWNLOAD))
    for (const subject of subjects) await measureDownload(bench, profiles[0], subject)
  await Promise.all([...profiles, ...sites].map((it) => it.close()))
}
