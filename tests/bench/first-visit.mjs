// A visit to a shared board through a link, on a slow phone.
import { readdirSync } from 'node:fs'
import http from 'node:http'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { ENGINE, lockStep, openBoard } from '../browser/first-visit/lock-step.mjs'
import { CARDS, buildPage, listen, serveBoard } from '../browser/first-visit/site.mjs'
import { limitedLink } from '../network.mjs'
import { BUILDS } from './builds.mjs'
import { Y, attachHocuspocus } from './hocuspocus.mjs'
import { FIRST_VIEW, HOCUSPOCUS } from './summary.mjs'
import { inTurn } from './table.mjs'

const LINK = { rtt: 150, up: 1.6, down: 1.6 }
const CPU_SLOWDOWN = 4
/** A round trip is complete when the page has sent nothing new for this long, in ms. */
const QUIET = 1_000
const VISITS = ['first visit', 'return visit']
const COMPETITORS = process.env.CONFLUX_COMPETITORS

/** @returns {Promise<import('../browser/first-visit/site.mjs').Site>} */
const serveHocuspocus = async () => {
  const packages = readdirSync(COMPETITORS).map((name) => [name, path.join(COMPETITORS, name)])
  const server = http.createServer(
    await buildPage('bench/page/first-visit.js', Object.fromEntries(packages)),
  )
  const { rooms, stored } = attachHocuspocus(server)
  return {
    port: await listen(server),
    async fill(room) {
      const document = new Y.Doc()
      document.getArray('cards').push(CARDS.map((card) => new Y.Map(Object.entries(card))))
      stored.set(room, Y.encodeStateAsUpdate(document))
    },
    read: async (room) => rooms.documents.get(room).getArray('cards').toJSON(),
    close: async () => void server.close().closeAllConnections(),
  }
}

/** Resolves when nothing has moved through the proxy for `QUIET` ms. */
const quiet = async (proxy) => {
  const traffic = () => proxy.held.length + proxy.bytes
  for (let since = performance.now(); performance.now() - since < QUIET;) {
    const before = traffic()
    await sleep(50)
    if (traffic() !== before) since = performance.now()
  }
}

/**
 * The round trips until the content shows and until the edit is saved, and the bytes until then. With
 * `delaysEngine`, the engine comes only when nothing else is left, which shows whether the content needs it.
 */
const countTrips =
  (delaysEngine) =>
  async (context, proxy, { site, query }) => {
    const board = await openBoard(await context.newPage(), site, proxy.port, query)
    const bytesBefore = proxy.bytes
    const counts = {}
    for (let trips = 0; !counts.saved;) {
      const batch = proxy.held.splice(0)
      if (batch.length > 0) trips++
      const isEngine = ({ name }) => ENGINE.includes(name)
      const later = delaysEngine && !batch.every(isEngine) ? batch.filter(isEngine) : []
      proxy.held.push(...later)
      for (const item of batch) if (!later.includes(item)) item.send()
      await quiet(proxy)
      const { painted, saved } = await board.progress()
      if (painted) counts.shown ??= trips
      if (painted) counts.bytes ??= proxy.bytes - bytesBefore
      if (saved) counts.saved = trips
    }
    await board.close()
    proxy.held.length = 0
    return counts
  }

/** The ms from the navigation until the content is painted, and until the edit is saved. */
const time = async (context, link, { site, query }) => {
  const page = await context.newPage()
  const session = await context.newCDPSession(page)
  await session.send('Emulation.setCPUThrottlingRate', { rate: CPU_SLOWDOWN })
  const board = await openBoard(page, site, link.port, query)
  let times = {}
  while (!times.saved) times = await sleep(500).then(board.progress)
  await board.close()
  return times
}

let rooms = 0

/** Visits a new room twice in a new profile, through a proxy. Returns the results of both visits. */
const visitTwice = async (browser, proxy, { site, options }, visit) => {
  const query = { room: `board-${rooms++}`, ...options }
  await site.fill(query.room)
  const context = await browser.newContext()
  const results = []
  for (const name of VISITS) {
    results.push({ name, ...(await visit(context, proxy, { site, query })) })
  }
  await context.close()
  await proxy.stop()
  return results
}

/** Starts the servers, and counts round trips. `measure(round)` times the visits to each. */
export const prepareVisits = async (browser, results) => {
  const subjects = []
  for (const build of BUILDS) subjects.push({ who: build.name, site: await serveBoard(build) })
  subjects.splice(1, 0, { who: FIRST_VIEW, site: subjects[0].site, options: { firstView: '' } })
  subjects.push({ who: HOCUSPOCUS, site: await serveHocuspocus() })

  const add = (what, who, unit, value) => results.add(what, who, unit, value, HOCUSPOCUS)
  // Counts do not vary, so once is enough. That also warms up the servers.
  for (const { who, ...subject } of subjects) {
    const count = async (delaysEngine) =>
      visitTwice(browser, await lockStep(subject.site.port), subject, countTrips(delaysEngine))
    for (const { name, shown, saved } of await count(false)) {
      add(`${name}: round trips until the content shows`, who, 'round trips', shown)
      add(`${name}: round trips until an edit is saved`, who, 'round trips', saved)
    }
    for (const { name, bytes } of await count(true))
      add(`${name}: download that the content needs`, who, 'KB', bytes / 1000)
  }
  return {
    async measure(round) {
      for (const { who, ...subject } of inTurn(subjects, round)) {
        const link = await limitedLink(subject.site.port, LINK)
        for (const { name, painted, saved } of await visitTwice(browser, link, subject, time)) {
          add(`${name}: time until the content is painted`, who, 'ms', painted)
          add(`${name}: time until an edit is saved`, who, 'ms', saved)
        }
      }
    },
    close: () =>
      Promise.all([...new Set(subjects.map(({ site }) => site))].map((it) => it.close())),
  }
}
