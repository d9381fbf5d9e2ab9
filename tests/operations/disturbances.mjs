// What happens to a deployment under load. Each function gets `{ deployment, load, random }`.
import assert from 'node:assert/strict'
import { rm, writeFile } from 'node:fs/promises'
import path from 'node:path'
import { DISK_BYTES } from './deployment.mjs'
import { assertComplete, readRoom } from './ledger.mjs'
import { BUSY_ROOMS } from './load.mjs'
import { eventually, run } from './support.mjs'

const DAY = 86_400_000

const read = async ({ deployment: { postgres, data } }) => {
  if (postgres) return postgres.sql('SELECT count(*) FROM conflux_records')
  const { stdout } = await run('sqlite3', [
    '-cmd',
    '.timeout 60000',
    path.join(data, 'rooms.sqlite'),
    'PRAGMA integrity_check',
  ])
  assert.equal(stdout.trim(), 'ok')
}

const backup = async ({ deployment, load, random }) => {
  const target = deployment.newPath('backup')
  if (deployment.postgres) return deployment.postgres.dump(target)
  const room = random.pick(BUSY_ROOMS)
  const acknowledged = load.ledger.valuesOf(room)
  await deployment.command('backup', target)
  const relay = deployment.newRelay(['--data', target])
  await relay.start()
  assertComplete(`the backup of room ${room}`, await readRoom(relay.port, room), acknowledged)
  await relay.stop()
}

const commands = async ({ deployment, load, random }) => {
  const room = random.pick(BUSY_ROOMS)
  const file = deployment.newPath('export')
  const copy = path.basename(file)
  const acknowledged = load.ledger.valuesOf(room)
  await deployment.command('room', 'export', room, file)
  await deployment.command('room', 'import', file, '--name', copy)
  assert.ok(
    (await deployment.command('room', 'list')).includes(copy),
    'the imported room is not listed',
  )
  assertComplete(
    `the imported copy of room ${room}`,
    await readRoom(deployment.balancer.port, copy),
    acknowledged,
  )
  await deployment.command('room', 'delete', copy)
}

const restart = ({ deployment, random }) =>
  random.pick(deployment.relays).restart(random.pick(['SIGTERM', 'SIGKILL', 'SIGKILL']))

const disk = async ({ deployment: { disk, relays }, load }) => {
  const complaints = () =>
    relays.flatMap(({ log }) => log.match(/disk is full|no space left/gi) ?? []).length
  const [before, padding] = [complaints(), load.padding]
  const ballast = path.join(disk, 'ballast')
  await assert.rejects(writeFile(ballast, Buffer.alloc(DISK_BYTES)), { code: 'ENOSPC' })
  // Large actions use up the free pages inside the database.
  load.padding = 100_000
  await eventually('a relay to log that the disk is full', () => complaints() > before)
  load.padding = padding
  await rm(ballast)
}

const clock = async ({ deployment, load, random }) => {
  const relay = random.pick(deployment.relays)
  const days = random.pick([10, 400, 400, -400, -15_000])
  relay.setClock(days)
  // A wrong clock at boot.
  if (random.below(2)) await relay.restart('SIGTERM')
  // The Date header is cached, and does not follow a jump backwards.
  const isAhead = async () =>
    Date.parse((await relay.get('/healthz')).headers.date) > Date.now() + DAY
  if (days > 0)
    await eventually('libfaketime to take effect (the relay must be linked dynamically)', isAhead)
  await load.visitNewRoom()
  await load.request(random.pick(BUSY_ROOMS), `clock-${load.ledger.size}`)
  relay.setClock(0)
}

/**
 * A request times out while the same request arrives a second time, and an old one arrives again.
 */
const retry = async ({ load, random }) => {
  const [room, value] = [random.pick(BUSY_ROOMS), `retry-${load.ledger.size}`]
  await Promise.all([load.request(room, value, 1), load.repeat({ room, value }, 1)])
  await load.repeat(random.pick(load.requests))
}

const drop = ({ deployment, random }) => deployment.balancer.drop(random.pick([1, 2, 3]))

const database = async ({ deployment: { postgres }, random }) => {
  if (random.below(2)) return postgres.crash().then(postgres.start)
  await postgres.sql(
    "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE backend_type = 'client backend' AND pid <> pg_backend_pid()",
  )
}

const bus = ({ deployment }) => deployment.restartBus()

const common = { read, backup, commands, restart, disk, clock, retry, drop }

/** The disturbances of each backend, by name. */
export const DISTURBANCES = { sqlite: common, postgres: { ...common, database, bus } }
