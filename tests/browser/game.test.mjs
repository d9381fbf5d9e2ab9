// Plays the game example with marked cards, through a reconnect, a killed server and a restore, and
// searches for the marks wherever they must not be.
import assert from 'node:assert/strict'
import { chmodSync, cpSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { after, it } from 'node:test'
import { freePort } from '../node/support.mjs'
import { project, relaysOf } from '../relay/app-server.mjs'
import { eventually, program, run, secret, start } from '../relay/support.mjs'
import { hasCachedCopy } from './cached-copy.mjs'
import { launch, leftOut, openContext } from './support.mjs'
import { tap } from './wiretap.mjs'

const browser = await launch()
after(() => browser.close())

const ROOM = 'game/table/1'
const marksIn = (...texts) =>
  new Set(
    texts
      .flat()
      .join('\n')
      .match(/MARK-[0-9a-f-]{36}/g),
  )
const sorted = (marks) => [...new Set(marks)].sort()

/** A copy of the example in which each card has a random mark, and the history is on. */
const install = (isSealed) => {
  const cwd = project({
    // The server reads the relay's log, and passes on only its warnings.
    'relay.sh': `#!/bin/bash\nexec "${program}" "$@" 2> >(tee -a relay.log >&2)\n`,
  })
  chmodSync(path.join(cwd, 'relay.sh'), 0o755)
  for (const name of ['public', 'server.mjs'])
    cpSync(`www/examples/game/${name}`, path.join(cwd, name), { recursive: true })
  const edit = (name, before, after) => {
    const text = readFileSync(path.join(cwd, name), 'utf8')
    assert.notEqual(text.replace(before, after), text, `${before} is in ${name}`)
    writeFileSync(path.join(cwd, name), text.replace(before, after))
  }
  const mark = "mark: 'MARK-' + crypto.randomUUID()"
  edit('public/table.js', '({ rank, suit })', `({ rank, suit, ${mark} })`)
  // Any card fits, so that the game does not depend on the shuffle.
  edit('public/table.js', "card.rank === '8'", 'true')
  edit('public/table.js', '60_000', '3_600_000')
  edit('public/app.js', 'hand = cards', 'Object.assign(globalThis, { hand: (hand = cards) })')
  edit('public/app.js', 'const perform =', 'globalThis.node = node\nconst perform =')
  edit(
    'server.mjs',
    "role: 'write' }),",
    "role: 'write', claims: { history: true } }), history: '1d',",
  )
  if (!isSealed) {
    edit('public/table.js', /\b(?:\w+\.)?(?:un)?seal\(/g, '((value) => value)(')
    // An app that logs its state.
    edit(
      'server.mjs',
      '  runEffects(',
      '  node.subscribe(() => console.log(JSON.stringify(node.getState()))) && runEffects(',
    )
  }
  return cwd
}

/** Returns the marks that each party may know, and those that were found with it. */
const play = async (t, isSealed) => {
  const [cwd, port] = [install(isSealed), await freePort()]
  const data = path.join(cwd, 'conflux-data')
  const env = {
    ...process.env,
    PORT: port,
    NODE_ENV: 'production',
    SESSION_SECRET: secret,
    SEAL_KEYS: 'a key that only this test uses to seal',
    CONFLUX_RELAY: path.join(cwd, 'relay.sh'),
    RUST_LOG: 'trace',
    CONFLUX_QUIET: 'false',
  }
  const [servers, files] = [[], []]
  const startServer = async () => {
    servers.push(start(t, process.execPath, ['server.mjs'], { cwd, env }))
    await servers.at(-1).logged(/Open http/)
  }
  const readFolder = (folder) => {
    for (const name of readdirSync(folder))
      files.push(readFileSync(path.join(folder, name), 'latin1'))
  }
  const killServer = async () => {
    // While it runs, so that the write-ahead log is there too.
    readFolder(data)
    await servers.at(-1).stop('SIGKILL')
    await eventually(() => relaysOf(data).length === 0)
    readFolder(data)
  }
  const enter = async () => {
    const page = await (await openContext(t, browser)).newPage()
    page.on('pageerror', (error) => assert.fail(error))
    const tapped = await tap(page)
    await page.goto(`http://127.0.0.1:${port}/?table=1`)
    return Object.assign(page, tapped, { held: [] })
  }
  await startServer()
  const [ann, bob] = [await enter(), await enter()]
  await ann.click('#sit')
  await ann.waitForSelector('text=Wait for somebody')
  await bob.click('#sit')
  const spectator = await enter()
  const played = []

  /** Waits until all pages show hands of these sizes, and notes what each has rightly seen. */
  const expectSizes = async (...sizes) => {
    for (const [i, page] of [ann, bob, spectator].entries()) {
      const isShown = ([sizes, own]) =>
        String(globalThis.node?.getState().players.map(({ size }) => size)) === String(sizes) &&
        globalThis.node.status().connected &&
        globalThis.hand?.length === own &&
        document.querySelectorAll('#near button').length === own
      await page.waitForFunction(isShown, [sizes, sizes[i] ?? 0])
      page.held.push(...(await page.evaluate('hand.map(({ mark }) => mark)')))
      await hasCachedCopy(page)
      await page.readStorage()
    }
    played.push(await ann.evaluate('node.getState().top.mark'))
  }
  const playCard = (page) => page.click('#near button:enabled')
  await expectSizes(5, 5)
  await playCard(ann)
  await expectSizes(4, 5)
  await bob.click('#deck')
  await expectSizes(4, 6)
  await run(program, ['backup', 'backup'], { cwd })
  const handAtBackup = await ann.evaluate('hand')

  await bob.evaluate('node.reconnect()')
  await spectator.reload()
  await ann.click('#deck')
  await expectSizes(5, 6)

  await killServer()
  assert.equal(await bob.locator('#near button').count(), 6, 'a hand stays during an outage')
  await playCard(bob)
  await startServer()
  await expectSizes(5, 5)

  await killServer()
  rmSync(data, { recursive: true })
  cpSync(path.join(cwd, 'backup'), data, { recursive: true })
  await startServer()
  await expectSizes(4, 6)
  assert.deepEqual(await ann.evaluate('hand'), handAtBackup)

  for (let left = 3; left >= 0; left--) {
    await playCard(ann)
    await expectSizes(left, 9 - left)
    if (left === 0) break
    await bob.click('#deck')
    await expectSizes(left, 10 - left)
  }
  await ann.waitForSelector('text=You have won')
  await spectator.waitForSelector('text=Player 1 has won')

  for (const page of [bob, spectator]) {
    const moves = await page.evaluate(async () => {
      const { openHistory } = await import('/conflux-wasm/history.js')
      const history = await openHistory(globalThis.node)
      const entries = await history.entries()
      for (const { index } of entries) await history.goTo(index)
      await globalThis.node.close()
      return entries.length
    })
    assert.ok(moves > 10)
    await page.readStorage()
  }
  await killServer()
  readFolder(path.join(cwd, 'backup'))
  const relayLog = readFileSync(path.join(cwd, 'relay.log'), 'latin1')
  assert.ok(relayLog.includes(ROOM))
  const logs = marksIn(relayLog, ...servers.map(({ log }) => log))
  return { ann, bob, spectator, played, database: marksIn(files), logs }
}

const only = leftOut({ others: 'it records WebSocket messages through the DevTools protocol' })

it('nobody receives or stores a card that they have not held or seen played', only, async (t) => {
  const { ann, bob, spectator, played, database, logs } = await play(t, true)
  for (const { heard, held } of [ann, bob, spectator]) {
    assert.ok(heard.inflated.length > 0)
    assert.deepEqual(sorted(marksIn(...Object.values(heard))), sorted([...played, ...held]))
    // A player's own hand comes only as a response, and is not stored.
    assert.deepEqual(sorted(marksIn(heard.messages, heard.inflated, heard.stored)), sorted(played))
  }
  assert.deepEqual(spectator.held, [])
  assert.deepEqual([sorted(database), sorted(logs)], [sorted(played), []])
})

it('without sealing, the same search finds all 52 cards everywhere', only, async (t) => {
  const { bob, spectator, database, logs } = await play(t, false)
  for (const { heard } of [bob, spectator]) {
    const sizes = [heard.inflated, heard.responses, heard.stored].map((it) => marksIn(it).size)
    assert.deepEqual(sizes, [52, 52, 52])
  }
  assert.deepEqual([database.size, logs.size], [52, 52])
})
