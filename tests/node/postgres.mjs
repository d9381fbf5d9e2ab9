// A temporary PostgreSQL server on 127.0.0.1.
import assert from 'node:assert/strict'
import { execFile, execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { chownSync, mkdirSync, mkdtempSync, readdirSync, rmSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { promisify } from 'node:util'
import { freePort } from './support.mjs'

const run = promisify(execFile)
const DEBIAN = '/usr/lib/postgresql'

/** The folder with PostgreSQL's programs. */
export const postgresBin = () =>
  process.env.POSTGRES_BIN ?? path.join(DEBIAN, readdirSync(DEBIAN).sort((a, b) => b - a)[0], 'bin')
const program = (name) => path.join(postgresBin(), name)

/** The server refuses to run as root. */
const serverUser = () => {
  const id = (flag) => Number(execFileSync('id', [flag, 'postgres']))
  return process.getuid() === 0
    ? { uid: id('-u'), gid: id('-g') }
    : { uid: process.getuid(), gid: process.getgid() }
}

/**
 * Starts a server with an empty database at `url`. With `tablespace`, new tables are stored in that
 * new folder.
 */
export const startPostgres = async ({ tablespace } = {}) => {
  const folder = mkdtempSync(path.join(os.tmpdir(), 'conflux-postgres-'))
  const options = { ...serverUser(), cwd: folder }
  chownSync(folder, options.uid, options.gid)
  await run(
    program('initdb'),
    ['--auth=trust', '--username=conflux', '--encoding=UTF8', '--no-sync', '-D', folder],
    options,
  )
  const port = await freePort()
  const url = `postgres://conflux@127.0.0.1:${port}/postgres`
  const sql = (statement) => run(program('psql'), ['--command', statement, url])
  let server, exited
  const start = async () => {
    server = spawn(program('postgres'), ['-D', folder, '-h', '127.0.0.1', '-p', port, '-k', ''], {
      ...options,
      stdio: 'ignore',
    })
    exited = once(server, 'exit')
    while (!(await sql('SELECT 1').catch(() => false))) {
      assert.equal(server.exitCode, null, 'PostgreSQL did not start')
      await sleep(200)
    }
  }
  /** Stops without a checkpoint, so the next start recovers as after a crash. */
  const crash = async () => {
    server.kill('SIGQUIT')
    await exited
  }
  await start()
  if (tablespace) {
    mkdirSync(tablespace)
    chownSync(tablespace, options.uid, options.gid)
    await sql(`CREATE TABLESPACE rooms LOCATION '${tablespace}'`)
    await sql('ALTER DATABASE postgres SET default_tablespace = rooms')
  }
  return {
    url,
    sql,
    start,
    crash,
    dump: (file) => run(program('pg_dump'), ['--table', 'conflux_*', '--file', file, url]),
    stop: () => crash().then(() => rmSync(folder, { recursive: true })),
  }
}
