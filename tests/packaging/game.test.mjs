// The game example under double clicks, outages and players who leave. examples.test.mjs plays it by
// its rules. `CONFLUX_SHOTS=FOLDER` saves screenshots.
import assert from 'node:assert/strict'
import { cpSync, mkdtempSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { after, it } from 'node:test'
import { launch, openPage } from '../browser/support.mjs'
import { freePort } from '../node/support.mjs'
import { folderWith, start } from '../relay/support.mjs'
import { PHONE, doubleTap, screenshots } from './screens.mjs'

const tools = process.env.CONFLUX_PACKAGING
const browser = await launch()
after(() => browser.close())

/** Starts a copy of the game as `npm start` does, and opens it for Ann at a desk and Bob on a phone. */
const startGame = async (t, query = '', turnTime = '3_600_000') => {
  const cwd = mkdtempSync(path.join(tools, 'game-'))
  cpSync('www/examples/game', cwd, { recursive: true })
  symlinkSync(path.join(tools, 'node_modules'), path.join(cwd, 'node_modules'))
  const rules = path.join(cwd, 'public/table.js')
  writeFileSync(rules, readFileSync(rules, 'utf8').replace('60_000', turnTime))
  const env = { ...process.env, PORT: await freePort(), XDG_STATE_HOME: folderWith() }
  const serve = async (more) => {
    const args = ['--env-file=development.env', 'server.mjs']
    const server = start(t, process.execPath, args, { cwd, env: { ...env, ...more } })
    await server.logged(/Open http/)
    return server
  }
  const open = async (options) => {
    const context = await browser.newContext(options)
    t.after(() => context.close())
    return openPage(context, `http://127.0.0.1:${env.PORT}/${query}`)
  }
  return { serve, server: await serve(), ann: await open(), bob: await open(PHONE) }
}

const says = (page, text) => page.waitForSelector(`[role=status]:has-text("${text}")`)
const deal = async (first, second) => {
  await first.click('#sit')
  await says(first, 'Wait for somebody')
  await second.click('#sit')
}

it('a double click or tap acts once, and a table shows its name', async (t) => {
  const { ann, bob } = await startGame(t)
  await ann.fill('input', 'Kitchen')
  await ann.dblclick('form button')
  await ann.waitForSelector('h1:has-text("Kitchen")')
  await bob.waitForSelector('nav a')
  await screenshots(bob, 'game-lobby')
  await bob.fill('input', 'Garden')
  await bob.evaluate("for (const _ of [1, 2]) document.querySelector('form button').click()")
  await bob.tap('text=Back to the lobby')
  await bob.waitForSelector('nav a:text("Garden")')
  assert.deepEqual(await bob.locator('nav a').allTextContents(), ['Garden', 'Kitchen'])

  await bob.tap('text=Kitchen')
  await deal(bob, ann)
  await bob.waitForSelector('#near button')
  await screenshots(bob, 'game-table')
  await doubleTap(bob, '#deck')
  await ann.dblclick('#deck:enabled')
  await bob.waitForSelector('#deck:enabled:text-is("39")')
  for (const page of [ann, bob]) assert.equal(await page.textContent('[role=alert]'), '')

  // A rejection is shown until the game moves on.
  await ann.evaluate("void document.querySelector('#deck').onclick()")
  await ann.waitForSelector('[role=alert]:text("It is not your turn.")')
  await bob.click('#deck')
  await says(ann, 'It is your turn')
  assert.equal(await ann.textContent('[role=alert]'), '')
})

it('an outage and a logout are shown, and a restart keeps the game', async (t) => {
  const { ann, bob, server, serve } = await startGame(t, '?table=1')
  await deal(bob, ann)
  await bob.waitForSelector('#near button')
  await server.stop('SIGTERM')
  for (const page of [ann, bob]) await says(page, 'No connection')
  await bob.tap('#deck')
  await says(bob, 'Your move is sent when it is back')
  await screenshots(bob, 'game-offline')

  const second = await serve()
  await says(ann, 'It is your turn')
  await bob.reload()
  await says(bob, 'It is your opponent’s turn')
  await bob.locator('#near button').nth(5).waitFor()

  await second.stop('SIGTERM')
  await serve({ SESSION_SECRET: 'another secret' })
  for (const page of [ann, bob]) await says(page, 'You are logged out')
})

it('who leaves gives up the seat, and a result stays until the next deal', async (t) => {
  const { ann, bob } = await startGame(t, '?table=1', '1_000')
  await ann.click('#sit')
  await says(bob, 'A player is waiting')
  await ann.click('text=Back to the lobby')
  await says(bob, 'Take a seat to play')
  // Also if nobody else is at the table.
  await bob.tap('#sit')
  await says(bob, 'Wait for somebody')
  await bob.tap('text=Back to the lobby')
  await ann.goBack()
  await says(ann, 'Take a seat to play')
  await bob.goBack()

  await deal(ann, bob)
  await says(ann, 'Time ran out. Your opponent has won.')
  await says(bob, 'Time ran out. You have won!')
  await ann.dblclick('text=Play again')
  await says(bob, 'You have won! A player is waiting.')
  await screenshots(bob, 'game-over')
  const hand = await bob.textContent('#near')
  await bob.tap('text=Play again')
  await bob.waitForFunction((hand) => document.querySelector('#near').textContent !== hand, hand)
})
