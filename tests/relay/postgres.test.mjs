// PostgreSQL as operators configure it.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { needs } from '../needs.mjs'
import { testFileRoutes } from './files-api.mjs'
import { testInventory } from './files-inventory.mjs'
import { pgDump, postgres, psql } from './servers.mjs'
import { eventually, join, numbers, relay, visit } from './support.mjs'

const on = (t, url, args = [], options) =>
  relay(t, args, { env: { CONFLUX_DATABASE: url }, ...options })
const connections = (name) =>
  `FROM pg_stat_activity JOIN pg_stat_ssl USING (pid) WHERE application_name = '${name}' AND datname = current_database()`

it('a relay on PostgreSQL', { skip: needs('postgres', 'openssl') }, async (t) => {
  const server = await postgres(t)
  const test = (name, body) => t.test(name, async (t) => body(t, await server.database()))

  await test('loses nothing in a crash with synchronous_commit = off', async (t, db) => {
    await db.sql(`ALTER DATABASE ${db.name} SET synchronous_commit = off`)
    const first = await on(t, db.url)
    await first.logged(/synchronous_commit = off/)
    const node = join(t, first)
    for (const number of numbers(1, 30)) await node.perform('append', [number])
    await first.stop()
    await server.crash()
    await server.start()
    // On a busy machine, the first actions are in a snapshot.
    assert.deepEqual(await visit(t, await on(t, db.url)), numbers(1, 30))
  })

  const storage = async () => {
    const db = await server.database()
    return { flags: ['--database', db.url], sql: db.sql }
  }
  for (const test of [testFileRoutes, testInventory]) await test(t.test.bind(t), storage)

  await test('reads connection strings as other tools write them', async (t, db) => {
    await db.sql('CREATE SCHEMA "My App"')
    await visit(t, await on(t, db.url), [1])
    for (const url of [
      `${db.url}\r\n`,
      `"${db.url}"`,
      `${db.url}?schema=public&connection_limit=5&pgbouncer=true`,
      `host=127.0.0.1 port=${server.port} user=admin password='a sslmode=b' dbname=${db.name} sslmode=allow`,
    ])
      assert.match((await (await on(t, url)).request('/api/rooms/r')).text, /"action":1/, url)
    assert.deepEqual(await visit(t, await on(t, `${db.url}?schema=My%20App`), [2, 3]), [2, 3])
    assert.equal(await db.sql('SELECT name FROM "My App".conflux_rooms'), 'r')
    const url = db.url.replace('admin', 'admin:hunter2')
    for (const [wrong, cause] of [
      [`${url}?schema=typo`, /the schema typo does not exist/],
      [`${url}?sslmode=yes`, /sslmode is "yes"/],
      ['host=127.0.0.1 sslmode= password=hunter2', /invalid value for option `sslmode`/],
      [`${url}?sslcert=client.crt`, /unknown option `sslcert`/],
      [`jdbc:${url}?ssl=true`, /must look like postgres:/],
      [`DATABASE_URL=${url}`, /must look like postgres:/],
      [url.replace('hunter2', 'a@hunter2'), /%40/],
    ])
      await assert.rejects(
        on(t, wrong),
        ({ message }) => cause.test(message) && !message.includes('hunter2'),
      )
  })

  await test('encrypts on loopback, and verifies the certificate on request', async (t, db) => {
    const url = `host=localhost hostaddr=127.0.0.1 port=${server.port} user=admin dbname=${db.name}`
    const roots = `sslrootcert=${server.tls.crt}`
    for (const [name, more, ssl] of [
      ['a', '', 't'],
      ['b', 'sslmode=disable', 'f'],
      ['c', 'sslmode=no-verify', 't'],
      ['d', `sslmode=verify-full ${roots}`, 't'],
    ]) {
      await on(t, `${url} application_name=${name} ${more}`)
      assert.equal(await db.sql(`SELECT DISTINCT ssl ${connections(name)}`), ssl, more)
    }
    await relay(t, ['--database', `${url} sslmode=require`], {
      env: { SSL_CERT_FILE: server.tls.crt },
    })
    await assert.rejects(on(t, `${url} sslmode=require`), /certificate/)
    await assert.rejects(on(t, `${db.url}?sslmode=verify-full&${roots}`), /not valid for name/)
  })

  await test('verifies a remote server by default', async (t, db) => {
    const url = `host=db.example hostaddr=127.0.0.1 port=${server.port} user=admin dbname=${db.name}`
    const start = (env, more = '') => relay(t, ['--database', `${url} ${more}`], { env })
    await assert.rejects(start({}), /invalid peer certificate.*sslrootcert/)
    await assert.rejects(start({ PGSSLROOTCERT: 'typo.pem' }), /PGSSLROOTCERT typo.pem/)
    await start({ PGSSLROOTCERT: server.tls.crt })
    await start({ PGSSLROOTCERT: 'typo.pem' }, `sslrootcert=${server.tls.crt}`)
    await start({ PGSSLMODE: 'no-verify' })
  })

  await test('names the GRANT that is missing', async (t, db) => {
    await db.sql(
      'CREATE USER app',
      `GRANT ALL ON DATABASE ${db.name} TO app`,
      'REVOKE CREATE ON SCHEMA public FROM PUBLIC',
    )
    const url = db.url.replace('admin', 'app')
    for (const next of [
      'REVOKE DELETE ON conflux_records FROM app',
      'REVOKE CREATE ON SCHEMA public FROM app',
    ]) {
      const { message } = await on(t, url).catch((error) => error)
      await db.sql(/run `(GRANT .*)`/.exec(message)[1])
      await on(t, url)
      await db.sql(next)
    }
    assert.deepEqual(await visit(t, await on(t, url), [1]), [1])
  })

  await test('reports a read-only database, and continues when it is writable', async (t, db) => {
    const running = await on(t, db.url)
    const node = join(t, running)
    await node.perform('append', [1])
    await server.sql(`ALTER DATABASE ${db.name} SET default_transaction_read_only = on`)
    await db.disconnect()
    await running.logged(/cannot write to the database.*does not allow writes/)
    const pending = node.perform('append', [2])
    await assert.rejects(on(t, db.url), /does not allow writes/)
    assert.equal(await running.metric('dependency_up{dependency="storage"}'), 0)
    // The second request leaves a read-only connection in the pool.
    assert.deepEqual(
      [await running.status('/readyz'), await running.status('/healthz')],
      [503, 200],
    )
    await server.sql(`ALTER DATABASE ${db.name} RESET default_transaction_read_only`)
    await pending
    await eventually(async () => (await running.status('/readyz')) === 200)
    assert.deepEqual(node.getState(), [1, 2])
  })

  await test('commits despite a warning, and logs it once', async (t, db) => {
    const running = await on(t, db.url)
    await db.sql(
      "CREATE FUNCTION warn() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN RAISE WARNING 'vacuum within %', NEW.first; RETURN NEW; END $$",
      'CREATE TRIGGER warn BEFORE INSERT OR UPDATE ON conflux_records FOR EACH ROW EXECUTE FUNCTION warn()',
    )
    assert.deepEqual(await visit(t, running, [1, 2, 3]), [1, 2, 3])
    assert.equal(running.log.match(/vacuum within/g).length, 1)
  })

  await t.test('leaves no setting behind in PgBouncer', { skip: needs('pgbouncer') }, async (t) => {
    const db = await server.database()
    await db.sql(`ALTER DATABASE ${db.name} SET synchronous_commit = off`, 'CREATE SCHEMA rooms')
    const url = await server.pooler(t, db)
    const settings = () =>
      psql(url, 'SELECT pg_backend_pid()', 'SELECT name, setting FROM pg_settings')
    const before = await settings()
    const running = await on(t, `${url}?schema=rooms`)
    for (const state of await Promise.all(
      ['a', 'b', 'c'].map((room) => visit(t, running, numbers(1, 10), room)),
    ))
      assert.deepEqual(state, numbers(1, 10))
    assert.equal(await settings(), before)
  })

  await test('waits when the database has no connection to spare, and returns idle ones', async (t, db) => {
    await db.sql('CREATE USER small CONNECTION LIMIT 3', 'GRANT CREATE ON SCHEMA public TO small')
    const running = await on(t, db.url.replace('admin', 'small'))
    await db.sql(
      'CREATE FUNCTION slow() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN PERFORM pg_sleep(0.2); RETURN NEW; END $$',
      'CREATE TRIGGER slow BEFORE INSERT ON conflux_keepers FOR EACH ROW EXECUTE FUNCTION slow()',
    )
    await Promise.all(numbers(1, 12).map((room) => visit(t, running, [1], String(room))))
    await running.logged(/waiting for a free database connection/)
    assert.equal(await running.metric('room_failures_total'), 0)
    await eventually(
      async () => (await db.sql(`SELECT count(*) ${connections('conflux-relay')}`)) === '1',
    )
  })

  await test('opens no more than --database-connections', async (t, db) => {
    const running = await on(t, db.url, ['--database-connections', '2'])
    await Promise.all(numbers(1, 12).map((room) => visit(t, running, [1], String(room))))
    assert.match(await db.sql(`SELECT count(*) ${connections('conflux-relay')}`), /^[12]$/)
  })

  await test('does not serve its backups', async (t, db) => {
    const running = await on(t, db.url, ['--static-dir', '.'])
    for (const format of ['plain', 'custom']) {
      await pgDump(
        '--table',
        'conflux_*',
        '--format',
        format,
        '--file',
        `${running.cwd}/${format}`,
        db.url,
      )
      assert.equal(await running.status(`/${format}`), 404)
    }
  })

  /** One relay writes the rooms, and keeps running during the repair. */
  const migrates = async (t, db) => {
    const large = (count) => numbers(1, count).map((number) => String(number).repeat(150_000))
    // Each room's histories, in the order in which they were written. The large ones have
    // snapshots.
    const rooms = {
      a: [numbers(1, 5), [6, 7]],
      B: [[1, 2], numbers(3, 9)],
      c: [large(8), [1, 2]],
      D: [large(4), numbers(1, 30)],
      e: [[1, 2]],
      F: [[3]],
    }
    const write = async ({ url }, which) => {
      const old = await on(t, url)
      for (const [room, { [which]: history }] of Object.entries(rooms)) {
        // Each visit starts an epoch, at the same index in both histories.
        if (history)
          for (const part of [history.slice(0, 1), history.slice(1)])
            await visit(t, old, part, room)
      }
      await old.stop('SIGTERM')
    }
    const other = await server.database()
    await Promise.all([write(db, 0), write(other, 1)])
    const second = await on(t, db.url)
    // What a new C library does: the indexes have another order than their collation, and miss
    // duplicates.
    const english = "(SELECT oid FROM pg_collation WHERE collname = 'en-x-icu')"
    const tables = 'conflux_(rooms|records|snapshots|chunks)'
    const setIndexes = (change) =>
      `UPDATE pg_index SET ${change} WHERE indrelid::regclass::text ~ '${tables}'`
    await pgDump('--data-only', '--table', tables, '--file', `${second.cwd}/rows`, other.url)
    await db.sql(setIndexes('indisunique = false'), `\\i ${second.cwd}/rows`)
    // As autovacuum does at any time. With statistics, a join can stop at a unique key's first row.
    await db.sql('ANALYZE conflux_rooms')
    await db.sql(
      `ALTER DATABASE ${db.name} SET enable_seqscan = off`,
      setIndexes(
        `indisunique = true, indcollation = regexp_replace(indcollation::text, '^\\d+', ${english}::text)::oidvector`,
      ),
      `UPDATE pg_attribute SET attcollation = ${english} WHERE attcollation <> 0 AND attrelid::regclass::text ~ '${tables}'`,
    )
    await assert.rejects(db.sql('REINDEX TABLE conflux_rooms'), /could not create unique index/)

    const repaired = await on(t, db.url)
    await repaired.logged(/migrated the text keys/)
    assert.deepEqual(await visit(t, second, [1], 'new'), [1])
    await second.stop('SIGTERM')
    assert.equal(
      await db.sql(`SELECT count(*) FROM pg_index WHERE indcollation[0] = ${english}`),
      '0',
    )
    for (const [room, histories] of Object.entries(rooms)) {
      const [longer, shorter] = histories.toSorted((a, b) => b.length - a.length)
      assert.deepEqual(await visit(t, repaired, [], room), longer, room)
      if (!shorter) continue
      const [, file] = await repaired.logged(
        new RegExp(`two histories.* exported to (\\S+) room="${room}"`),
      )
      await repaired.command('room', 'import', file, '--name', `${room}2`, '--database', db.url)
      assert.deepEqual(await visit(t, repaired, [], `${room}2`), shorter, room)
    }
  }
  await test(
    'migrates text keys, and separates the histories that a changed collation has caused',
    migrates,
  )
})
