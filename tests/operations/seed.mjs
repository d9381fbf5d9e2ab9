// One run of the operations test, in a process of its own: launch.mjs starts it. The seed decides
// the order and the details of the disturbances. The processes are real, so their timing differs
// from run to run.
import assert from 'node:assert/strict'
import { Deployment } from './deployment.mjs'
import { DISTURBANCES } from './disturbances.mjs'
import { assertComplete, readRoom } from './ledger.mjs'
import { BUSY_ROOMS, Load } from './load.mjs'
import { hasFlag } from './relay.mjs'
import { STUCK, eventually, randomOf } from './support.mjs'

const options = JSON.parse(process.argv[2])
const random = randomOf(options.seed, 'operator')
const deployment = new Deployment()
let load
let hasFailed = false

const fail = async (error) => {
  if (hasFailed) return
  hasFailed = true
  for (const [index, { log }] of deployment.relays.entries())
    console.log(`relay ${index}:\n${log.split('\n').slice(-25).join('\n')}`)
  for (const { room, node } of load?.guests ?? [])
    console.log(room, JSON.stringify(node.status(), ['role', 'phase', 'pending', 'reason']))
  console.log(`FAILED: ${error.message ?? error}`)
  await deployment.stop().finally(() => process.exit(1))
}
for (const event of ['uncaughtException', 'SIGINT', 'SIGTERM']) process.on(event, fail)

// Later than `eventually`, whose message says more.
const watchdog = setTimeout(fail, STUCK + 10_000, 'the last step is stuck')

const step = (name) => {
  assert.ok(!hasFailed)
  watchdog.refresh()
  console.log(`${(performance.now() / 1000).toFixed(1)} s: ${name}`)
}

const disturb = async (names) => {
  for (const name of random.shuffle(names).filter((name) => !options.without.includes(name))) {
    step(name)
    await DISTURBANCES[options.backend][name]({ deployment, load, random })
    // Not every user has to be back, so the next disturbance meets some in the middle of their
    // recovery.
    await load.progress(4 + random.below(12))
  }
}

/**
 * Replaces the old relays one by one. They only meet the disturbances that they are known to
 * survive.
 */
const upgrade = async () => {
  // SQL storage and the HTTP API came in the same release.
  if (hasFlag(options.upgradeFrom, '--database')) {
    for (const room of BUSY_ROOMS) await load.request(room, 'before-upgrade', 60_000)
    await disturb(['backup', 'commands'])
  }
  for (const relay of deployment.relays) {
    await disturb(['drop'])
    step('upgrade')
    relay.program = options.relay
    await relay.restart(random.pick(['SIGTERM', 'SIGKILL']))
    await load.visitNewRoom()
  }
}

const verify = async () => {
  step('finish the pending performs')
  await load.stop()
  step('kill all relays, and wait until every guest is back')
  await Promise.all(deployment.relays.map((relay) => relay.restart('SIGKILL')))
  await Promise.all(load.guests.map(({ node }) => node.read()))
  step('repeat all requests')
  for (const request of load.requests) await load.repeat(request)
  step('compare')
  for (const room of load.ledger.rooms) {
    const state = await readRoom(deployment.balancer.port, room)
    assertComplete(`room ${room}`, state, load.ledger.valuesOf(room))
    for (const { node } of load.guests.filter((guest) => guest.room === room))
      assert.deepEqual(node.getState(), state)
  }
  for (const relay of deployment.relays) {
    await eventually('/readyz', async () => (await relay.get('/readyz')).status === 200)
    assert.equal(/.*panicked.*\n.*/.exec(relay.log)?.[0], undefined)
  }
}

await deployment.start(options)
load = new Load(deployment.balancer.port, options.seed)
load.startGuests()
await load.visitNewRoom()
await eventually('the first performs', () =>
  BUSY_ROOMS.every((room) => load.ledger.rooms.has(room)),
)
if (options.upgradeFrom) await upgrade()
if (!options.without.includes('http')) load.startHttpClients()
await disturb(Object.keys(DISTURBANCES[options.backend]))
await verify()
step(`${load.ledger.size} acknowledged values, ${load.requests.length} of them over HTTP`)
await deployment.stop()
process.exit(hasFailed ? 1 : 0)
