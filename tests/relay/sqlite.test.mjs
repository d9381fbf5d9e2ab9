// Other programs use the relay's SQLite database while it runs.
import assert from 'node:assert/strict'
import {
  existsSync,
  linkSync,
  mkdirSync,
  readdirSync,
  rmSync,
  statSync,
  symlinkSync,
} from 'node:fs'
import path from 'node:path'
import { it } from 'node:test'
import { needs, needsUnix } from '../needs.mjs'
import { join, numbers, relay, run, start, visit } from './support.mjs'

const file = 'conflux-data/rooms.sqlite'
const sql = ({ cwd }, statement) =>
  run('sqlite3', ['-cmd', '.timeout 10000', file, statement], { cwd })

/** Lets `disturb` run between two writes, kills the relay, and expects both writes. */
const survives = async (t, disturb) => {
  const first = await relay(t, ['--static-dir', '.'])
  await visit(t, first, [1])
  await disturb(first)
  await visit(t, first, numbers(2, 20))
  await first.stop()
  assert.deepEqual(await visit(t, await relay(t, [], { cwd: first.cwd })), numbers(1, 20))
}

it('loses nothing when sqlite3 reads the database', { skip: needs('sqlite3') }, (t) =>
  survives(t, async (server) =>
    assert.equal(await sql(server, 'SELECT name FROM conflux_rooms'), 'r'),
  ),
)

it('keeps its locks when the database is requested over HTTP', { skip: needs('sqlite3') }, (t) =>
  survives(t, async (server) => {
    linkSync(path.join(server.cwd, file), path.join(server.cwd, 'hard.txt'))
    symlinkSync(file, path.join(server.cwd, 'soft.txt'))
    for (const name of [file, `${file}-shm`, 'hard.txt', 'soft.txt'])
      assert.equal(await server.status(`/${name}`), 404)
    await sql(server, 'SELECT name FROM conflux_rooms')
  }),
)

const commands = [
  'backup copy',
  'room list',
  'room export r r.room',
  'room import r.room --name other',
  'room delete other',
]

it('loses nothing when the commands run beside a relay', (t) =>
  survives(t, async (server) => {
    for (const command of commands) await server.command(...command.split(' '))
    assert.deepEqual(readdirSync(path.join(server.cwd, 'copy')), ['rooms.sqlite'])
  }))

it('creates files and folders that only their owner can read', { skip: needsUnix }, async (t) => {
  const umask = process.umask(0o022)
  t.after(() => process.umask(umask))
  const server = await relay(t, ['--forget-after', '90', '--archive', 'archive'])
  await visit(t, server, [1])
  mkdirSync(path.join(server.cwd, 'public'))
  for (const command of [...commands, 'backup public', 'room import r.room --data new/data'])
    await server.command(...command.split(' '))
  for (const name of readdirSync(server.cwd, { recursive: true })) {
    const stats = statSync(path.join(server.cwd, name))
    const expected = name === 'public' ? 0o755 : stats.isDirectory() ? 0o700 : 0o600
    assert.equal(stats.mode & 0o777, expected, name)
  }
})

it('has no command that removes the WAL of a relay without locks', async (t) => {
  const server = await relay(t)
  await visit(t, server, [1])
  // To SQLite, a killed relay looks like a running one that has lost its locks.
  await server.stop()
  for (const command of commands) {
    await server.command(...command.split(' '))
    assert.ok(existsSync(path.join(server.cwd, `${file}-wal`)), command)
  }
})

it(
  'lists, exports and backs up rooms without the write lock',
  { skip: needs('sqlite3') },
  async (t) => {
    const server = await relay(t)
    await visit(t, server, [1])
    const other = start(t, 'sqlite3', [file], { cwd: server.cwd })
    other.child.stdin.write(".timeout 10000\nBEGIN IMMEDIATE; SELECT 'locked';\n")
    await other.logged(/^locked/)
    for (const command of commands.slice(0, 3)) await server.command(...command.split(' '))
    assert.match(await server.command('room', 'list', '--data', 'copy'), /\tr$/)
  },
)

it(
  'deletes a large room in several transactions, and finishes after an interruption',
  { skip: needs('sqlite3') },
  async (t) => {
    const server = await relay(t)
    await visit(t, server, [1])
    await sql(
      server,
      `
    INSERT INTO conflux_rooms VALUES ('large', 0, 0, 200, 1, 0);
    INSERT INTO conflux_records SELECT 'large', value, zeroblob(100000) FROM generate_series(1, 200);
    CREATE TRIGGER interrupt BEFORE DELETE ON conflux_records WHEN old.first = 150 BEGIN SELECT raise(ABORT, 'interrupted'); END`,
    )
    await assert.rejects(server.command('room', 'delete', 'large'), /interrupted/)
    const left = Number(
      await sql(
        server,
        "DROP TRIGGER interrupt; SELECT count(*) FROM conflux_records WHERE room = 'large'",
      ),
    )
    assert.ok(left > 50 && left < 200, `${left} records are left`)
    await server.command('room', 'export', 'r', 'r.room')
    await assert.rejects(
      server.command('room', 'import', 'r.room', '--name', 'large'),
      /being deleted/,
    )
    await server.command('room', 'delete', 'large')
    assert.ok(statSync(path.join(server.cwd, file)).size < 1e6)
    assert.deepEqual(await visit(t, server, [2], 'large'), [2])
  },
)

it('acknowledges nothing after its WAL was deleted', { skip: needsUnix }, async (t) => {
  const server = await relay(t)
  const node = join(t, server)
  await node.perform('append', [1])
  rmSync(path.join(server.cwd, `${file}-wal`))
  const failed = new Promise((resolve) => node.on('error', resolve))
  assert.equal((await Promise.race([failed, node.perform('append', [2])])).code, 'RELAY')
  const { status, text } = await server.request('/healthz')
  assert.equal(status, 503)
  assert.match(text, /rooms.sqlite-wal was deleted or replaced/)
})
