// What storing its pending work costs an edit in a room.
import { mkdtemp, rm } from 'node:fs/promises'
import os from 'node:os'
import path from 'node:path'
import { chromium } from 'playwright-core'
import { args, executablePath, openPage } from '../browser/support.mjs'
import { startRelay } from '../node/support.mjs'
import { openSite } from './site.mjs'
import { inTurn } from './table.mjs'

export const compares =
  "A document in a Chromium profile on disk, with the default options and with `storage: 'memory'`. The relay is local and in memory, and " +
  'another profile is the judge, so storage is as large a part of the wait as it can be. Each round makes 200 edits, 20 ms apart, and takes ' +
  'the median time from `set` until `settled()`. CPU is that of the page’s process, without the browser’s storage process. In the last row, ' +
  'the browser has an unsent edit for each of 200 other rooms, and a new page counts them.'

const [STORED, MEMORY] = ['default', 'memory']
const [EDITS, PAUSE, ROOMS] = [200, 20, 200]

const openBoard = async (context, origin, options) => {
  const page = await openPage(context, `${origin}/app.html`)
  await page.evaluate(async (options) => {
    const { createShared } = await import('/conflux-wasm/shared.js')
    globalThis.openRoom = (more) => createShared({ initial: { count: 0 }, ...options, ...more })
    globalThis.board = globalThis.openRoom()
    await globalThis.board.ready()
  }, options)
  return page
}

/** Runs in the page. Returns the time that each edit has taken, in ms. */
const edit = async ([count, pause]) => {
  const { board } = globalThis
  const times = []
  for (let i = 0; i < count; i++) {
    const began = performance.now()
    board.set('count', (it) => it + 1)
    await board.settled()
    times.push(performance.now() - began)
    await new Promise((resolve) => setTimeout(resolve, pause))
  }
  return times
}

const measureEdits = async (results, page, who) => {
  const session = await page.context().newCDPSession(page)
  await session.send('Performance.enable')
  const cpu = async () => {
    const { metrics } = await session.send('Performance.getMetrics')
    return 1000 * metrics.find(({ name }) => name === 'ProcessTime').value
  }
  const [first] = await page.evaluate(edit, [50, 0])
  const before = await cpu()
  const times = (await page.evaluate(edit, [EDITS, PAUSE])).sort((a, b) => a - b)
  results.add('an edit, until it is saved', who, 'ms', times[EDITS / 2], MEMORY)
  results.add('a page’s first edit, until it is saved', who, 'ms', first, MEMORY)
  results.add('CPU per edit', who, 'ms', ((await cpu()) - before) / EDITS, MEMORY)
}

/** Runs in the page. */
const leaveWork = async (rooms) => {
  for (let i = 0; i < rooms; i++) {
    const board = globalThis.openRoom({ room: `unsent-${i}` })
    const node = await board.loaded()
    node.simulate({ isolated: true })
    board.set('count', 1)
    await node[Symbol.for('conflux.context')].journals.stored()
    await node.close()
  }
}

/** Runs in the page. */
const timeCount = async ([room, rooms]) => {
  const [began, board] = [performance.now(), globalThis.openRoom({ room })]
  await new Promise((resolve) =>
    board.subscribe(() => board.status().unsentElsewhere === rooms && resolve()),
  )
  const time = performance.now() - began
  await board.close()
  return time
}

export default async ({ results, rounds, quick }) => {
  const site = await openSite()
  const relay = await startRelay({ args: ['--memory', '--allow-origin', site.origin] })
  const channel = { name: 'websocket', url: `ws://${relay.address}/ws` }
  const profile = await mkdtemp(path.join(os.tmpdir(), 'conflux-profile-'))
  const onDisk = await chromium.launchPersistentContext(profile, { executablePath, args })
  try {
    for (const round of rounds(quick ? 2 : 7))
      for (const who of inTurn([STORED, MEMORY], round)) {
        const options = { room: `${who}-${round}`, channel }
        const judge = await site.browser.newContext()
        const first = await openBoard(judge, site.origin, { ...options, storage: 'memory' })
        await first.evaluate(edit, [1, 0])
        const storage = who === MEMORY ? 'memory' : undefined
        const page = await openBoard(onDisk, site.origin, { ...options, storage })
        await measureEdits(results, page, who)
        await Promise.all([page.close(), judge.close()])
      }
    const page = await openBoard(onDisk, site.origin, { room: 'first', channel })
    await page.evaluate(leaveWork, ROOMS)
    for (let i = 0; i < 5; i++) {
      const time = await page.evaluate(timeCount, [`counting-${i}`, ROOMS])
      results.add('counting the work of 200 rooms', STORED, 'ms', time)
    }
  } finally {
    await Promise.all([onDisk.close(), site.close(), relay.stop()])
    await rm(profile, { recursive: true, force: true })
  }
}
