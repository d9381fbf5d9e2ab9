// What released builds have stored opens whole (README.md beside this file).
import assert from 'node:assert/strict'
import { execFile } from 'node:child_process'
import { existsSync } from 'node:fs'
import { readdir } from 'node:fs/promises'
import path from 'node:path'
import { it } from 'node:test'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { postgresBin, startPostgres } from '../node/postgres.mjs'
import { packageDir } from '../node/support.mjs'

const here = path.dirname(fileURLToPath(import.meta.url))
const releases = (await readdir(here, { withFileTypes: true })).filter((entry) =>
  entry.isDirectory(),
)
assert.ok(releases.length >= 4)

/** Runs a script of this folder on the data of a release, and returns its output. */
const check = async (script, release, more) => {
  const options = {
    package: path.resolve(packageDir),
    relay: path.resolve(process.env.CONFLUX_RELAY),
    in: path.join(here, release),
    modules: path.resolve('.'),
    ...more,
  }
  const words = Object.entries(options).map(([option, value]) => `--${option}=${value}`)
  const env = { ...process.env, PATH: `${postgresBin()}${path.delimiter}${process.env.PATH}` }
  return (await promisify(execFile)(process.execPath, [path.join(here, script), ...words], { env }))
    .stdout
}

for (const { name } of releases) {
  it(`opens what ${name} has stored`, async (t) => {
    const output = await check('check.mjs', name)
    assert.match(output, /everything is there/)
    t.diagnostic(`${output.match(/^ok/gm).length} checks`)
  })

  if (!existsSync(path.join(here, name, 'postgres.sql'))) continue
  it(`opens the PostgreSQL tables and the offline queue of ${name}`, async (t) => {
    const postgres = await startPostgres()
    t.after(postgres.stop)
    assert.match(
      await check('later-formats.mjs', name, { database: postgres.url }),
      /^ok +postgres\.sql.*\nok +offline-queue\.json/m,
    )
  })
}

it('opens the store actions, shared text, revocation, idempotency key and outbox of 65ffa68', async () => {
  assert.match(await check('app-formats.mjs', '65ffa68'), /^ok +performs in localStorage/m)
})
