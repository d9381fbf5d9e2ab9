// What drags, strokes and large changes cost in a store with `merge`.
import { setTimeout as sleep } from 'node:timers/promises'
import { limitedLink } from '../network.mjs'
import { relay } from '../relay/support.mjs'
import { BUILDS } from './builds.mjs'
import { openProfile, waitFor } from './profile.mjs'
import { inTurn } from './table.mjs'

export const compares =
  'Two Chromium windows with Zustand stores in a room. The measured user has `offline`, and a link of ' +
  '5/50 Mbit/s with a round trip of 50 ms; the other one judges. Only the resize is a marked gesture. ' +
  'The pen adds 400 points with pressures at 60 Hz, to a stroke with the kind `whole`. The reconnection ' +
  'sends 1,200 offline moves of one of 200 boxes, while the other user rests or drags at 60 Hz for up to ' +
  '5 s. Changes are counted as JSON, uploads on the link, and CPU time on the main thread of the page.'

const reconnect =
  (kind) =>
  async ({ own, other, offline, online, cpuOf, add }) => {
    await own.run('boxes').then(own.settled)
    for (const [room, count] of [
      ['quiet', 0],
      ['busy', 300],
    ]) {
      await offline()
      await own.run('drag', { count: 1200, arg: 5 })
      // The page finishes storing and comparing.
      await sleep(2000)
      const dragging = other.run('drag', { count, pause: 16, arg: 9 })
      add(`reconnect ${kind} to a ${room} room: CPU`, 'ms', await cpuOf(online))
      await other.stop().then(() => dragging)
    }
  }

const resize = async ({ own, offline, online, add }) => {
  await own.run('resize').then(own.settled)
  await offline()
  await own.run('resize', { count: 360, isMarked: true })
  const { bytes, rejected } = await online()
  add('resize 15 KB of points 360 times offline: changes', 'KB', bytes / 1000)
  add('resize 15 KB of points 360 times offline: accepted', 'moves', 360 - rejected)
}

const pen = async ({ own, link, add }) => {
  const before = link.bytes.up
  await own.run('pen', { count: 400, pause: 16 }).then(own.settled)
  add('draw with a pen: upload per move', 'bytes', (link.bytes.up - before) / 400)
}

const drawing = async ({ own, add }) => {
  await own.run('drawing').then(own.settled)
  const { bytes } = await own.run('drawing', { arg: 7 }).then(own.settled)
  add('move a drawing of 145 KB: change', 'KB', bytes / 1000)
}

const removal =
  (count) =>
  async ({ own, cpuOf, add }) => {
    await own.run('rows', { count }).then(own.settled)
    add(
      `remove half of ${count}0,000 rows: CPU`,
      'ms',
      await cpuOf(() => own.run('halve').then(own.settled)),
    )
  }

/** Each case with its option `merge`. Other builds may lack kinds, and run without rules. */
const CASES = [
  [reconnect('a store'), true],
  [reconnect('a plain node'), false],
  [resize, true],
  [pen, { 'items.*': { kind: 'whole' } }],
  [drawing, true],
  [removal(1), true],
]
let rooms = 0

const measure = async ({ profile, server, results }, build, [run, rules]) => {
  const merge = build === BUILDS[0] ? rules : Boolean(rules)
  const link = await limitedLink(server.port, { rtt: 50, up: 5, down: 50 })
  const room = `gestures-${++rooms}`
  const channel = ({ port }) => ({ name: 'websocket', url: `ws://127.0.0.1:${port}/ws`, room })
  const [other, own] = [await profile.open('gestures'), await profile.open('gestures')]
  await other.open(build.path, { channel: channel(server) }, merge)
  await own.open(build.path, { channel: channel(link), offline: true }, merge)
  const session = await own.page.context().newCDPSession(own.page)
  await session.send('Performance.enable')
  const cpu = async () => {
    const { metrics } = await session.send('Performance.getMetrics')
    return 1000 * metrics.find(({ name }) => name === 'ThreadTime').value
  }
  await run({
    own,
    other,
    link,
    add: (what, unit, value) => results.add(what, build.name, unit, value),
    async cpuOf(work) {
      const before = await cpu()
      await work()
      return (await cpu()) - before
    },
    offline() {
      link.set({ isDown: true })
      link.cut()
      return waitFor(async () => !(await own.isConnected()))
    },
    online() {
      link.set({ isDown: false })
      return own.reconnect().then(own.settled)
    },
  })
  await profile.closeTabs()
  await link.stop()
}

export default async ({ results, rounds, quick }) => {
  const profile = await openProfile()
  const stops = [() => profile.close()]
  try {
    const t = { after: (stop) => stops.unshift(stop) }
    const server = await relay(t, ['--allow-origin', profile.origin])
    for (const round of rounds(quick ? 1 : 3)) {
      for (const trial of CASES)
        for (const build of inTurn(BUILDS, round))
          await measure({ profile, server, results }, build, trial)
      // A build with quadratic removals would need minutes.
      await measure({ profile, server, results }, BUILDS[0], [removal(10), true])
    }
  } finally {
    for (const stop of stops) await stop()
  }
}
