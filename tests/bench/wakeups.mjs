// How late the effects of sleeping rooms start, and what the time limit of methods costs.
import { judgeToken, secured } from '../relay/backend.mjs'
import { idle, serve, timers, user } from '../relay/service.mjs'

export const compares =
  'One `serveRooms` service and one relay on SQLite. 10,000 rooms sleep with a timer each, and 1,000 of the timers are due within a minute. ' +
  "Lateness is the time from an effect's due time to its start. The cost of `methodTimeout` is the CPU time of the service and its HTTP client per perform, with and without it."

const OWN = 'conflux-wasm'
const DAY = 86_400_000

const measureLateness = async (t, results, [total, soon, span]) => {
  const server = await secured(t, ['--max-rooms', '20000', '--max-connections', '5000'])
  const lateness = []
  let finish
  const finished = new Promise((resolve) => (finish = resolve))
  const service = await serve(
    t,
    server,
    timers(({ due }, now) => lateness.push(now - due) === soon && finish()),
  )
  const schedule = (count, dueOf) => {
    let next = 0
    return Promise.all(
      Array.from({ length: 25 }, async () => {
        for (let n; (n = next++) < count;) {
          const node = user(t, server, `doc-${count}-${n}`)
          await node.perform('append', [{ id: 'timer', due: dueOf(n) }])
          await node.close()
        }
      }),
    )
  }
  const began = Date.now()
  await schedule(total - soon, () => Date.now() + DAY)
  // Late enough that these rooms are asleep too.
  const first = Date.now() + (2 * (Date.now() - began) * soon) / (total - soon) + 5_000
  await schedule(soon, (n) => Math.round(first + (n * span) / soon))
  await idle(service)
  await finished
  for (const ms of lateness) results.add('effect of a sleeping room, lateness', OWN, 'ms', ms)
  results.add('effect of a sleeping room, worst lateness', OWN, 'ms', Math.max(...lateness))
  await service.close()
}

const measureGuard = async (t, results, rounds) => {
  const server = await secured(t, ['--memory'])
  for (const round of rounds(5)) {
    for (const methodTimeout of [0, 10_000]) {
      const service = await serve(t, server, {
        methodTimeout,
        idleTimeout: 10_000,
        reduce: (count = 0) => count + 1,
      })
      const perform = () =>
        server.perform(
          { method: 'pid' },
          { room: `doc-${round}-${methodTimeout}`, token: judgeToken() },
        )
      await perform()
      const before = process.cpuUsage()
      for (let i = 0; i < 300; i++) await perform()
      const { user, system } = process.cpuUsage(before)
      results.add(
        `CPU per HTTP perform, methodTimeout: ${methodTimeout}`,
        OWN,
        'ms',
        (user + system) / 300_000,
      )
      await service.close()
    }
  }
}

export default async ({ results, rounds, quick }) => {
  const stops = []
  const t = { after: (stop) => stops.unshift(stop) }
  try {
    await measureGuard(t, results, rounds)
    await measureLateness(t, results, quick ? [1_000, 100, 6_000] : [10_000, 1_000, 60_000])
  } finally {
    for (const stop of stops) await stop()
  }
}
