// The two formats that 1d45822 added: an offline queue in IndexedDB, and a relay's tables in
// PostgreSQL.
//   node later-formats.mjs --package=FOLDER --relay=PROGRAM --database=URL --in=FOLDER [--modules=FOLDER] [--make=yes]
// `database` is an empty PostgreSQL database; `psql` and `pg_dump` must be on the path. Exits with
// 1 if something is missing.
import { execFileSync } from 'node:child_process'
import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import {
  WebSocket,
  arguments_,
  browser,
  dump,
  here,
  load,
  relay,
  restore,
  serve,
} from './common.mjs'
import { fill, methods, reduce, shows } from './app.mjs'

const { package: folder, relay: program, database, in: at, make } = arguments_
const [tables, queue] = [join(at, 'postgres.sql'), join(at, 'chromium-export/offline-queue.json')]
const channel = { name: 'websocket', url: 'ws://127.0.0.1:24110/ws', room: 'train' }
const pause = (ms) => new Promise((resolve) => setTimeout(resolve, ms))
const conflux = await load(folder)
await serve(24111, { '/pkg/': folder, '/fixtures/': here })
const chromium = await browser()
const context = await chromium.newContext()
const blank = async () => {
  const page = await context.newPage()
  await page.goto('http://localhost:24111/')
  return page
}
const open = async () => {
  const page = await blank()
  await page.evaluate(async (channel) => {
    const { default: conflux } = await import('/pkg/browser.js')
    const { methods, reduce } = await import('/fixtures/app.mjs')
    globalThis.node = conflux({ channel, optimistic: true, offline: true, methods, reduce })
    await node.ready
  }, channel)
  return page
}

if (!make) execFileSync('psql', ['--quiet', '--set=ON_ERROR_STOP=1', '--file', tables, database])
const running = await relay(program, 24110, '--database', database)
const guest = conflux({ channel: { ...channel, WebSocket }, methods, reduce })
let right = true
if (make) {
  await fill(guest, 12)
  await pause(1000)
  await guest.close()
  const page = await open()
  await running.stop()
  await page.waitForFunction(() => !node.status().connected)
  await page.evaluate(() => ['in', 'the', 'train'].forEach((word) => node.perform('add', [word])))
  await pause(500)
  await page.close()
  await writeFile(queue, `${JSON.stringify(await (await blank()).evaluate(dump))}\n`)
  execFileSync('pg_dump', ['--no-owner', '--no-privileges', '--file', tables, database])
} else {
  const check = (what, expected) => {
    const found = guest.getState().words
    right &&= found.join() === expected.join()
    console.log(found.join() === expected.join() ? 'ok  ' : 'FAIL', what, `(${found.length} words)`)
  }
  const stored = Array.from({ length: 12 }, (_, n) => `word-${n + 1}`)
  await guest.read()
  check('postgres.sql', stored)
  await (await blank()).evaluate(restore, JSON.parse(await readFile(queue, 'utf8')))
  await open()
  await shows(guest, stored.length + 3)
  check('offline-queue.json', [...stored, 'in', 'the', 'train'])
  await guest.close()
  await running.stop()
}
await chromium.close()
process.exit(right ? 0 : 1)
