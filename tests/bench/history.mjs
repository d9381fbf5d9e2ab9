// What a room's history costs: on disk, for a perform, and for a page that moves through it.
import { mkdtemp, rm, stat } from 'node:fs/promises'
import os from 'node:os'
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import WebSocket from 'ws'
import { openPage } from '../browser/support.mjs'
import { imported as conflux, packageDir, startRelay } from '../node/support.mjs'
import { run } from '../relay/support.mjs'
import { openSite } from './site.mjs'
import { inTurn } from './table.mjs'

export const compares =
  'A room with 50,000 strokes of 40 numbers, in SQLite. Disk space is the size of a backup. A Chromium page opens the history (the first picture), ' +
  'jumps to 20 random moments, and plays the timeline for 5 s; it draws nothing. These times depend on where the saved states lie, which differs between runs. Performs are a judge’s, one at a time, on a counter.'

const STROKES = 50_000
const collection = await import(pathToFileURL(path.join(packageDir, 'collection.js')).href)

/** The page runs these too, so they get the collection's functions as an argument. */
const REDUCERS = {
  collection:
    ({ empty, set }) =>
    (strokes = empty, stroke) =>
      stroke ? set(strokes, stroke.id, stroke) : strokes,
  'copied list':
    () =>
    (strokes = [], stroke) =>
      stroke ? [...strokes, stroke] : strokes,
}

const join = (relay, reduce) =>
  conflux({
    channel: { name: 'websocket', url: `ws://${relay.address}/ws`, room: 'board', WebSocket },
    methods: { draw: (it) => it },
    reduce,
  })

/** Runs in the page. */
const explore = async ([url, source]) => {
  const [{ default: conflux }, { openHistory, timeline }, collection] = await Promise.all(
    ['browser', 'history', 'collection'].map((name) => import(`/conflux-wasm/${name}.js`)),
  )
  const node = conflux({
    channel: { name: 'websocket', url, room: 'board' },
    storage: 'memory',
    methods: {},
    reduce: (0, eval)(source)(collection),
  })
  await node.ready
  const time = async (work, begin = performance.now()) => [await work(), performance.now() - begin]
  const [history, first] = await time(() => openHistory(node))
  const [{ last }, jumps, frames] = [await history.range(), [], []]
  for (let i = 1; i <= 20; i++)
    jumps.push((await time(() => history.goTo(last.index * ((i * 0.618) % 1))))[1])
  await history.goTo(last.index / 2)
  const { shadowRoot } = document.body.appendChild(timeline(history))
  while (!shadowRoot.querySelector('li')) await new Promise(requestAnimationFrame)
  history.subscribe(() => frames.push(performance.now()))
  shadowRoot.querySelector('.play').click()
  await new Promise((resolve) => setTimeout(resolve, 5000))
  return { first, jumps, rate: frames.length / 5 }
}

const withRelay = async (args, use) => {
  const folder = await mkdtemp(path.join(os.tmpdir(), 'conflux-bench-history-'))
  const relay = await startRelay({ args: ['--data', folder, ...args] })
  await use(relay, folder)
  await relay.stop()
  await rm(folder, { recursive: true })
}

export default async ({ results, rounds }) => {
  const site = await openSite()
  for (const [who, reducerOf] of Object.entries(REDUCERS)) {
    await withRelay(['--history', '1', '--allow-origin', site.origin], async (relay, folder) => {
      const node = join(relay, reducerOf(collection))
      const stroke = (id) => ({
        id,
        points: Array.from({ length: 40 }, (_, i) => (id * 7 + i * 13) % 1200),
      })
      for (let id = 0; id < STROKES; id += 250)
        await Promise.all(
          Array.from({ length: 250 }, (_, i) => node.perform('draw', [stroke(id + i)])),
        )
      await node.close()
      const page = await openPage(await site.browser.newContext(), `${site.origin}/app.html`)
      const { first, jumps, rate } = await page.evaluate(explore, [
        `ws://${relay.address}/ws`,
        String(reducerOf),
      ])
      await page.context().close()
      await run(process.env.CONFLUX_RELAY, ['backup', '--data', folder, path.join(folder, 'copy')])
      results.add(
        'disk space',
        who,
        'MB',
        (await stat(path.join(folder, 'copy/rooms.sqlite'))).size / 1e6,
      )
      results.add('first picture', who, 'ms', first)
      results.add('random jump', who, 'ms', jumps)
      results.add('playback', who, 'frames per s', rate)
    })
  }
  await site.close()
  for (const round of rounds(21)) {
    for (const [who, args] of inTurn(
      [
        ['with --history', ['--history', '1']],
        ['without', []],
      ],
      round,
    )) {
      await withRelay(args, async (relay) => {
        const node = join(relay, (count = 0) => count + 1)
        await node.ready
        const begin = performance.now()
        for (let i = 0; i < 2000; i++) await node.perform('draw', [1])
        results.add('perform, mean', who, 'ms', (performance.now() - begin) / 2000, 'without')
        await node.close()
      })
    }
  }
}
