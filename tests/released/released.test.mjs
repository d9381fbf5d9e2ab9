// What released builds have stored opens whole (README.md beside this file).
import assert from 'node:assert/strict'
import { execFile } from 'node:child_process'
import { existsSync } from 'node:fs'
import { readdir } from 'node:fs/promises'
import path from 'node:path'
import { after, it } from 'node:test'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { needs } from '../needs.mjs'
import { startPostgres } from '../node/postgres.mjs'
import { packageDir } from '../node/support.mjs'

const here = path.dirname(fileURLToPath(import.meta.url))
const releases = (await readdir(here, { withFileTypes: true })).filter((entry) =>
  entry.isDirectory(),
)
assert.ok(releases.length >= 7)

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
  const args = [path.join(here, script), ...words]
  const { stdout } = await promisify(execFile)(process.execPath, args).catch((error) =>
    assert.fail(error.message + error.stdout),
  )
  return stdout
}

let postgres
after(() => postgres?.stop())

for (const { name } of releases) {
  it(`opens what ${name} has stored`, { skip: needs('chromium') }, async (t) => {
    const output = await check('check.mjs', name)
    assert.match(output, /everything is there/)
    t.diagnostic(`${output.match(/^ok/gm).length} checks`)
  })

  if (!existsSync(path.join(here, name, 'postgres.sql'))) continue
  it(
    `opens the PostgreSQL tables and the offline queue of ${name}`,
    { skip: needs('chromium', 'postgres') },
    async () => {
      postgres ??= await startPostgres()
      await postgres.sql('DROP SCHEMA public CASCADE; CREATE SCHEMA public')
      assert.match(
        await check('later-formats.mjs', name, { database: postgres.url }),
        /^ok +postgres\.sql.*\nok +offline-queue\.json/m,
      )
    },
  )

  if (!existsSync(path.join(here, name, 'app-data'))) continue
  it(
    `opens the store actions, shared text, revocation, idempotency key and performs of ${name}`,
    { skip: needs('chromium') },
    async () => {
      assert.match(await check('app-formats.mjs', name), /^ok +performs in localStorage/m)
    },
  )

  if (!existsSync(path.join(here, name, 'document-data'))) continue
  it(`opens the sync patches, Yjs document, collection, history and deleted room of ${name}`, async () => {
    assert.match(await check('document-formats.mjs', name), /^ok +a deleted room/m)
  })

  if (!existsSync(path.join(here, name, 'server-data'))) continue
  it(`opens the merged changes, files and archive of ${name}`, async () => {
    assert.match(await check('server-formats.mjs', name), /^ok +imported: one more change/m)
  })

  if (!existsSync(path.join(here, name, 'shared-data'))) continue
  it(`opens the documents, saved states and sealed value of ${name}`, async () => {
    assert.match(await check('shared-formats.mjs', name), /^ok +a sealed value/m)
  })
}
