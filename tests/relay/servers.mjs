// The real servers that a relay works with.
import { chmodSync, copyFileSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { postgresBin } from '../node/postgres.mjs'
import { freePort } from '../node/support.mjs'
import { eventually, folderWith, run, start } from './support.mjs'

const isRoot = process.getuid?.() === 0
// Debian installs nginx and PgBouncer there.
if (process.platform === 'linux') process.env.PATH += ':/usr/sbin'

/** PostgreSQL and PgBouncer refuse to run as root. */
const unprivileged = (command, args) =>
  isRoot
    ? ['setpriv', ['--reuid=postgres', '--regid=postgres', '--clear-groups', command, ...args]]
    : [command, args]

/** Creates a self-signed certificate for localhost and db.example. */
export const certificate = async () => {
  const cwd = folderWith()
  const args =
    'req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=localhost -keyout key -out crt'.split(
      ' ',
    )
  await run(
    'openssl',
    [
      ...args,
      '-addext',
      'subjectAltName=DNS:localhost,DNS:db.example',
      '-addext',
      'basicConstraints=critical,CA:FALSE',
    ],
    { cwd },
  )
  return { key: path.join(cwd, 'key'), crt: path.join(cwd, 'crt') }
}

export const psql = (url, ...statements) =>
  run(path.join(postgresBin(), 'psql'), [
    url,
    '-XqAt',
    '-v',
    'ON_ERROR_STOP=1',
    ...statements.flatMap((statement) => ['-c', statement]),
  ])

export const pgDump = (...args) => run(path.join(postgresBin(), 'pg_dump'), args)

/** Starts PostgreSQL, with TLS on offer. Needs `postgres` and `openssl`. */
export const postgres = async (t) => {
  const [cwd, port, tls] = [
    mkdtempSync(path.join(os.tmpdir(), 'conflux-postgres-')),
    await freePort(),
    await certificate(),
  ]
  process.on('exit', () => rmSync(cwd, { recursive: true, force: true, maxRetries: 5 }))
  for (const [name, file] of Object.entries(tls)) copyFileSync(file, path.join(cwd, name))
  chmodSync(path.join(cwd, 'key'), 0o600)
  if (isRoot) await run('chown', ['-R', 'postgres', cwd])
  await run(
    ...unprivileged(path.join(postgresBin(), 'initdb'), [
      '--auth=trust',
      '-U',
      'admin',
      '--encoding=UTF8',
      '--locale=C',
      '--no-sync',
      'data',
    ]),
    { cwd },
  )
  // With this delay, a commit that does not wait for the disk stays in memory.
  const settings = [
    'listen_addresses=127.0.0.1',
    'ssl=on',
    'ssl_key_file=../key',
    'ssl_cert_file=../crt',
    'wal_writer_delay=10s',
  ]
  const args = [
    '-D',
    'data',
    '-k',
    cwd,
    '-p',
    port,
    ...settings.flatMap((setting) => ['-c', setting]),
  ]
  const url = (name) => `postgres://admin@127.0.0.1:${port}/${name}`
  let server
  let databases = 0
  const self = {
    port,
    tls,
    sql: (...statements) => psql(url('postgres'), ...statements),
    /** SIGQUIT ends all its processes without a checkpoint. */
    crash: () => server.stop(),
    async start() {
      server = start(t, ...unprivileged(path.join(postgresBin(), 'postgres'), args), {
        cwd,
        // On macOS the server refuses to start without a valid locale.
        env: { ...process.env, LC_ALL: 'C' },
        killSignal: 'SIGQUIT',
      })
      await server.logged(/ready to accept connections/)
    },
    async database() {
      const name = `test${++databases}`
      await self.sql(`CREATE DATABASE ${name}`)
      return {
        name,
        url: url(name),
        sql: (...statements) => psql(url(name), ...statements),
        disconnect: () =>
          self.sql(
            `SELECT pg_terminate_backend(pid, 10000) FROM pg_stat_activity WHERE datname = '${name}'`,
          ),
      }
    },
    /** Starts PgBouncer in transaction mode, with one server connection that all clients share. */
    async pooler(t, { name }) {
      const own = await freePort()
      const settings = `listen_addr = 127.0.0.1\nlisten_port = ${own}\nunix_socket_dir =\nauth_type = any\npool_mode = transaction\ndefault_pool_size = 1`
      writeFileSync(
        path.join(cwd, 'pgbouncer.ini'),
        `[databases]\n* = host=127.0.0.1 port=${port} user=admin\n[pgbouncer]\n${settings}\n`,
      )
      await start(t, ...unprivileged('pgbouncer', ['pgbouncer.ini']), { cwd }).logged(/process up/)
      return `postgres://admin@127.0.0.1:${own}/${name}`
    },
  }
  await self.start()
  return self
}

export const redis = async (t, args = [], port) => {
  port ??= await freePort()
  const server = start(
    t,
    process.env.REDIS_SERVER ?? 'redis-server',
    ['--port', port, '--bind', '127.0.0.1', '--save', '', ...args],
    { cwd: folderWith() },
  )
  await server.logged(/Ready to accept/)
  return Object.assign(server, {
    port,
    url: `redis://127.0.0.1:${port}`,
    cli: (...args) => run('redis-cli', ['-p', port, ...args]),
  })
}

/** Starts a Redis Cluster of two primaries. */
export const redisCluster = async (t) => {
  const ports = [await freePort(), await freePort()]
  const nodes = await Promise.all(
    ports.map((port) => redis(t, ['--cluster-enabled', 'yes', '--cluster-port', port])),
  )
  await Promise.all(
    nodes.map((node, i) => node.cli('CLUSTER', 'ADDSLOTSRANGE', i * 8192, i * 8192 + 8191)),
  )
  await nodes[0].cli('CLUSTER', 'MEET', '127.0.0.1', nodes[1].port, ports[1])
  for (const node of nodes)
    await eventually(async () => (await node.cli('CLUSTER', 'INFO')).includes('cluster_state:ok'))
  return nodes
}

/** Starts nginx with this content of its `http` block. */
export const nginx = async (t, settings) => {
  const temporary = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi']
    .map((name) => `${name}_temp_path temp;`)
    .join(' ')
  const main = `daemon off; pid pid; error_log stderr notice; ${isRoot ? 'user root;' : ''} events {}`
  const cwd = folderWith({
    'nginx.conf': `${main} http { access_log off; ${temporary}\n${settings}}`,
  })
  await start(t, 'nginx', ['-e', 'stderr', '-p', cwd, '-c', 'nginx.conf'], {
    killSignal: 'SIGTERM',
  }).logged(/start worker process/)
}
