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
const inBrowser = (...cases) => cases.map((name) => `browser-data/${name}`)
const RETIRED_CASES = inBrowser(
  'unsent-patches',
  'tab-patches',
  'redux-options',
  'tab-plain-set',
  'plain-set',
)

/** The fixtures that each release has added, oldest first. Later releases have them too. */
const ADDED = {
  '19dcc8e': ['node-files/one', 'node-files/three', 'chromium-export/databases.json'],
  '1e9ff57': ['node-files/room-copy', 'relay-data/data', 'relay-data/board.room'],
  '1d45822': ['postgres.sql', 'chromium-export/offline-queue.json'],
  '65ffa68': ['app-data'],
  d5a1734: ['document-data'],
  '4dcc88e': ['server-data', 'files.room'],
  '802b3c9': ['shared-data/rested', 'shared-data/crashed', 'shared-data/sealed'],
  '430e2c1': ['method-data/rested', 'method-data/crashed'],
  c293a28: [
    ...inBrowser(
      'documents',
      'logged-out',
      'kept-states',
      'tab-history',
      'files',
      'unshared',
      'demo',
    ),
    ...RETIRED_CASES,
    'service-data/sqlite',
    'service-data/postgres.sql',
  ],
  '76d9548': [
    ...inBrowser('owners', 'handed-back', 'marks', 'newer-edits'),
    'edit-data/rested',
    'edit-data/crashed',
  ],
}
/** The fixtures that a release and all later ones cannot write. */
const DROPPED = { '76d9548': ['app-data', 'document-data', ...RETIRED_CASES] }
const releases = Object.keys(ADDED)
/** @param {string} release */
const fixturesOf = (release) => {
  const upToIt = releases.slice(0, releases.indexOf(release) + 1)
  const dropped = upToIt.flatMap((name) => DROPPED[name] ?? [])
  return upToIt.flatMap((name) => ADDED[name]).filter((it) => !dropped.includes(it))
}

it('has every fixture of every release, and none that Git ignores', async () => {
  const entries = await readdir(here, { withFileTypes: true })
  const folders = entries.filter((entry) => entry.isDirectory()).map(({ name }) => name)
  assert.deepEqual(new Set(folders), new Set(releases))
  const fixtures = releases.flatMap((name) => fixturesOf(name).map((it) => `${name}/${it}`))
  const missing = fixtures.filter((it) => !existsSync(path.join(here, it)))
  const files = await readdir(here, { recursive: true })
  const ignoring = files.filter((it) => path.basename(it) === '.gitignore')
  assert.deepEqual({ missing, ignoring }, { missing: [], ignoring: [] })
})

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

const emptyDatabase = async () => {
  postgres ??= await startPostgres()
  await postgres.sql('DROP SCHEMA public CASCADE; CREATE SCHEMA public')
  return postgres.url
}

for (const name of releases) {
  const has = (fixture) => fixturesOf(name).some((it) => it.startsWith(fixture))

  it(`opens what ${name} has stored`, { skip: needs('chromium') }, async (t) => {
    const output = await check('check.mjs', name)
    assert.match(output, /everything is there/)
    t.diagnostic(`${output.match(/^ok/gm).length} checks`)
  })

  if (!has('postgres.sql')) continue
  it(
    `opens the PostgreSQL tables and the offline queue of ${name}`,
    { skip: needs('chromium', 'postgres') },
    async () => {
      assert.match(
        await check('later-formats.mjs', name, { database: await emptyDatabase() }),
        /^ok +postgres\.sql.*\nok +offline-queue\.json/m,
      )
    },
  )

  if (has('app-data'))
    it(
      `opens the store actions, shared text, revocation, idempotency key and performs of ${name}`,
      { skip: needs('chromium') },
      async () => {
        assert.match(await check('app-formats.mjs', name), /^ok +performs in localStorage/m)
      },
    )

  if (has('document-data'))
    it(`opens the sync patches, Yjs document, collection, history and deleted room of ${name}`, async () => {
      assert.match(await check('document-formats.mjs', name), /^ok +a deleted room/m)
    })

  if (!has('server-data')) continue
  it(`opens the merged changes, files and archive of ${name}`, async () => {
    assert.match(await check('server-formats.mjs', name), /^ok +imported: one more change/m)
  })

  if (!has('shared-data')) continue
  it(`opens the documents, saved states and sealed value of ${name}`, async () => {
    assert.match(await check('shared-formats.mjs', name), /^ok +a sealed value/m)
  })

  if (!has('method-data')) continue
  it(`opens the texts and the results of methods of ${name}`, async () => {
    assert.match(await check('method-formats.mjs', name), /^ok +crashed: two more edits merge/m)
  })

  if (!has('browser-data')) continue
  it(`opens what ${name} has stored in a browser`, { skip: needs('chromium') }, async () => {
    const demo = path.resolve(process.env.CONFLUX_SITE)
    const output = await check('browser-formats.mjs', name, { demo })
    for (const it of fixturesOf(name).filter((it) => it.startsWith('browser-data')))
      assert.match(output, new RegExp(`^ok +${path.basename(it)},`, 'm'))
  })

  const title = `opens the wake-up time, files, profiles and copy of ${name}`
  it(`${title} in SQLite`, async () => {
    assert.match(await check('service-formats.mjs', name), /^ok +its copy/m)
  })
  it(`${title} in PostgreSQL`, { skip: needs('postgres') }, async () => {
    const database = await emptyDatabase()
    assert.match(await check('service-formats.mjs', name, { database }), /^ok +its copy/m)
  })

  if (!has('edit-data')) continue
  it(`opens the key orders, added rules and bulk changes of ${name}`, async () => {
    assert.match(await check('edit-formats.mjs', name), /^ok +crashed: more edits merge/m)
  })
}
