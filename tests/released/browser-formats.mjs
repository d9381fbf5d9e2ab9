// What a browser stores. `browser-data` has a folder for each case of browser-cases.mjs, with the
// browser's storage, and the relay's folder if the case has a room.
//   node browser-formats.mjs --package=FOLDER --relay=PROGRAM --demo=FOLDER --in=FOLDER [--modules=FOLDER] [--only=CASE] [--make=yes]
// `modules` also needs redux and zustand. Exits with 1 if something is missing.
import { existsSync } from 'node:fs'
import { cp, mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { cases } from './browser-cases.mjs'
import {
  arguments_,
  attempt,
  browser,
  checkSoon,
  dump,
  here,
  key,
  relay,
  restore,
  serve,
} from './common.mjs'
import { demoCase } from './demo-case.mjs'

const { package: folder, relay: program, demo, in: at, only, make } = arguments_
const { modules = process.cwd() } = arguments_
const { signToken } = await import(pathToFileURL(join(folder, 'server.js')))
const work = await mkdtemp(join(tmpdir(), 'conflux-fixtures-'))
await writeFile(join(work, 'key'), key)
await serve(24111, {
  '/pkg/': folder,
  '/demo/': demo,
  '/fixtures/': here,
  '/modules/': join(modules, 'node_modules'),
})
const chromium = await browser()

let running
const stopRelay = async () => {
  await running?.stop()
  running = undefined
}

/** A browser profile, whose pages can call what browser-apps.mjs needs from outside. */
const newProfile = async () => {
  const context = await chromium.newContext()
  await context.exposeFunction('stopRelay', stopRelay)
  await context.exposeFunction('fetchToken', (room, sub) =>
    running && sub ? signToken({ key, room, sub, role: 'write' }) : null,
  )
  return context
}

const openPage = async (context) => {
  const page = await context.newPage()
  await page.goto('http://localhost:24111/')
  return page
}

/** Runs a step of a case in a new page, and checks what it expects. */
const runStep = async (context, name, step) => {
  const page = await openPage(context)
  const expect = (what, read, expected) => checkSoon(`${name}, ${step}: ${what}`, read, expected)
  if (name === 'demo') return demoCase[step](page, expect, basename(at)).then(() => page)
  await page.exposeBinding('expectSoon', (_, what, expected) =>
    expect(what, () => page.evaluate(() => globalThis.readExpected()), expected),
  )
  await page.evaluate(
    async ([name, step]) => {
      const { cases } = await import('/fixtures/browser-cases.mjs')
      await cases[name][step](await import('/fixtures/browser-apps.mjs'))
    },
    [name, step],
  )
  return page
}

const folderOf = (name) => join(at, 'browser-data', cases[name]?.fixture ?? name)

const runCase = async (name, steps) => {
  const [kept, data] = [folderOf(name), join(work, name)]
  const [profile, other] = [await newProfile(), await newProfile()]
  const run = async (context, step) => steps[step] && (await runStep(context, name, step)).close()
  const startRelay = async () => {
    const flags = [
      '--data',
      data,
      '--judges',
      'all',
      '--auth-key',
      join(work, 'key'),
      '--files',
      '1MB',
    ]
    if (steps.online) running = await relay(program, 24110, ...flags)
  }
  if (make) {
    await startRelay()
    await run(other, 'seed')
    const page = await runStep(profile, name, 'write')
    if (!steps.crashes) {
      await page.goto('http://localhost:24111/')
      await page.waitForTimeout(500)
    }
    const databases = await page.evaluate(dump)
    const stored = { localStorage: await page.evaluate(() => ({ ...localStorage })), databases }
    await stopRelay()
    await mkdir(kept, { recursive: true })
    await writeFile(join(kept, 'browser.json'), `${JSON.stringify(stored)}\n`)
    if (steps.online) await cp(data, join(kept, 'data'), { recursive: true })
  } else {
    const stored = JSON.parse(await readFile(join(kept, 'browser.json'), 'utf8'))
    const page = await openPage(profile)
    await page.evaluate(restore, stored.databases)
    await page.evaluate((items) => void Object.assign(localStorage, items), stored.localStorage)
    await page.close()
    await run(profile, 'offline')
    if (steps.online) await cp(join(kept, 'data'), data, { recursive: true })
    await startRelay()
    await run(profile, 'online')
    await run(other, 'elsewhere')
  }
  await Promise.all([profile.close(), other.close()])
}

for (const [name, steps] of Object.entries({ ...cases, demo: demoCase })) {
  const applies = make ? !steps.isRetired : existsSync(folderOf(name))
  if (only ? name !== only : !applies) continue
  await attempt(name, () => runCase(name, steps))
  await stopRelay()
}
await chromium.close()
await rm(work, { recursive: true, force: true })
process.exit()
