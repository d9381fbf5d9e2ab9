// Tests of the examples, started as their readers start them, with the packed package.
import assert from 'node:assert/strict'
import { execFile, spawn } from 'node:child_process'
import { once } from 'node:events'
import { readFile, readdir, symlink, writeFile } from 'node:fs/promises'
import path from 'node:path'
import { after, before, describe, it } from 'node:test'
import { promisify, stripVTControlCharacters } from 'node:util'
import { needs } from '../needs.mjs'
import { launch, openPage } from '../browser/support.mjs'
import { freePort, startRelay } from '../node/support.mjs'
import { startRedis } from '../node/servers.mjs'
import { folderWith } from '../relay/support.mjs'

const XDG_STATE_HOME = folderWith()
const running = new Set()
const folder = path.join(process.env.CONFLUX_PACKAGING, 'examples')

/** Runs `npm start` in an example. Returns its address and a function that stops it. */
const start = async (name, args = [], env = {}) => {
  const options = { cwd: path.join(folder, name), env: { ...process.env, XDG_STATE_HOME, ...env }, detached: true, stdio: ['ignore', 'pipe', 'inherit'] }
  const child = spawn('npm', ['start', '--silent', ...args], options)
  let text = ''
  for await (const chunk of child.stdout.iterator({ destroyOnReturn: false })) {
    text += chunk
    // Some tools colour their output even when it does not go to a terminal.
    const found = /http:\/\/[\w.]+:\d+/.exec(stripVTControlCharacters(text))
    if (!found) continue
    child.stdout.resume()
    const stop = async () => {
      running.delete(stop)
      // Kill the whole process group: npm and the processes that it has started.
      process.kill(-child.pid)
      await once(child, 'exit')
    }
    running.add(stop)
    return { address: found[0], stop }
  }
  return assert.fail(`${name} ended: ${text}`)
}

describe('examples', () => {
  let browser
  before(async () => {
    // Vite serves only files in the workspace, and this file marks the folder as one.
    await writeFile(path.join(process.env.CONFLUX_PACKAGING, 'lerna.json'), '{}')
    browser = await launch()
  })
  after(async () => {
    // Stop what failed tests have left running.
    await Promise.all([...running].map((stop) => stop()))
    await browser.close()
  })

  /** Opens two tabs of one browser profile. */
  const twoTabs = async (address) => {
    const context = await browser.newContext()
    return { context, tabs: [await openPage(context, address), await openPage(context, address)] }
  }
  const shows = (page, text) => page.waitForFunction((text) => document.body.innerText.includes(text), text, { timeout: 20_000 })
  const submit = async (page, text) => {
    await page.fill('form input', text)
    await page.press('form input', 'Enter')
  }
  const vite = async (name) => start(name, ['--', '--host', '127.0.0.1', '--port', String(await freePort()), '--strictPort'])

  it('each example can be installed by itself', async () => {
    const names = (await readdir(folder, { withFileTypes: true })).filter((entry) => entry.isDirectory()).map(({ name }) => name)
    assert.deepEqual(names.toSorted(), ['form', 'game', 'node-redis', 'redux', 'retro', 'workspace'])
    for (const name of names) {
      const { dependencies, scripts } = JSON.parse(await readFile(path.join(folder, name, 'package.json'), 'utf8'))
      assert.ok(dependencies['conflux-wasm'] && scripts.start, name)
    }
  })

  it('redux: tabs share the to-dos, which are still there after all tabs were closed', async () => {
    const { address, stop } = await vite('redux')
    const { context, tabs: [one, two] } = await twoTabs(address)
    await submit(one, 'write')
    await submit(two, 'read')
    await shows(one, 'read')
    await shows(two, '2 open')
    await one.click('text=write')
    await shows(two, '1 open')
    await two.click('text=Clear what is done')
    await one.waitForFunction(() => !document.querySelector('ul').innerText.includes('write'))
    await one.close()
    await two.close()
    const three = await openPage(context, address)
    await shows(three, 'read')
    await context.close()
    await stop()
  })

  it('redux: tabs that start together import the old data once, and keep the slice of a lazy route', async () => {
    const { address, stop } = await vite('redux')
    const context = await browser.newContext()
    const old = await context.newPage()
    await old.goto(`${address}/suggestions.json`)
    const todos = JSON.stringify({ ids: ['a'], entities: { a: { id: 'a', text: 'from before', done: false } } })
    await old.evaluate((todos) => localStorage.setItem('persist:todos', JSON.stringify({ todos })), todos)
    const [one, two] = await Promise.all([1, 2].map(() => openPage(context, address)))
    await shows(two, 'from before')
    await one.dblclick('button:text("Water the plants")')
    await shows(two, '2 open')
    await shows(one, 'Added “Water the plants”')
    await two.waitForFunction(() => document.title === 'To do (2)')
    assert.equal(await two.textContent('[role=status]'), '')
    await one.click('a:text("Notes")')
    await one.waitForSelector('[placeholder="Write a note"]')
    await submit(one, 'lazy note')
    await one.click('a:text("To do")')
    await one.click('text=from before')
    await shows(two, '1 open')
    await Promise.all([one.close(), two.close()])
    const three = await openPage(context, address)
    await shows(three, '1 open')
    // The shared state arrives first, so no action follows the route's injection.
    await three.evaluate(async () => void (await (await import('/src/store.js')).store.node.read()))
    await three.click('a:text("Notes")')
    await shows(three, 'lazy note')
    await context.close()
    await stop()
  })

  it('redux: two devices share it in a room, also what was added offline', async (t) => {
    const port = await freePort()
    const relay = await startRelay({ args: ['--memory', '--allow-origin', `http://127.0.0.1:${port}`] })
    t.after(() => relay.stop())
    const { address, stop } = await start('redux', ['--', '--host', '127.0.0.1', '--port', String(port)])
    const contexts = await Promise.all([1, 2].map(() => browser.newContext()))
    // The example uses tabs, so its store is served with a room instead.
    const room = `channel: { name: 'websocket', url: 'ws://${relay.address}/ws', room: 'to-do' }, offline: true`
    const body = (await (await fetch(`${address}/src/store.js`)).text()).replace(/cluster: .*\n.*/, room)
    for (const context of contexts) await context.route('**/src/store.js', (route) => route.fulfill({ body, contentType: 'text/javascript' }))
    const [one, two] = await Promise.all(contexts.map((context) => openPage(context, address)))
    await submit(one, 'online')
    await shows(two, 'online')
    await one.evaluate(async () => (await import('/src/store.js')).store.node.simulate({ isolated: true }))
    await submit(one, 'in a tunnel')
    await shows(one, '2 open')
    await one.evaluate(async () => (await import('/src/store.js')).store.node.close())
    assert.match(await one.textContent('[role=status]'), /^Added/, 'a stored action does not count as rejected')
    await one.reload()
    for (const page of [one, two]) await shows(page, '2 open')
    await Promise.all(contexts.map((context) => context.close()))
    await stop()
  })

  it('form: several people fill it in, each sees where the others are, and it is sent once', async () => {
    const { address, stop } = await vite('form')
    const contexts = await Promise.all([1, 2].map(() => browser.newContext()))
    const [one, two] = await Promise.all(contexts.map((context) => openPage(context, address)))
    await one.fill('header input', 'Ann')
    await one.focus('[name=place]')
    await two.waitForFunction(() => document.querySelector('label.busy')?.innerText.includes('Ann'))
    await one.keyboard.type('To the sea')
    await two.waitForFunction(() => document.querySelector('[name=place]').value === 'To the sea')
    await two.click('text=Send')
    await shows(two, 'Not yet: On which day?')
    for (const [field, text] of [['day', '2027-05-01'], ['people', '7'], ['food', 'soup']]) await two.fill(`[name=${field}]`, text)
    await one.waitForFunction(() => document.querySelector('[name=food]').value === 'soup')
    await one.click('text=Send')
    await shows(two, 'Ann has sent the form')
    assert.ok(await two.isDisabled('[name=food]'))
    await Promise.all(contexts.map((context) => context.close()))
    await stop()
  })

  it('game: users create tables and play, and the judge refuses what is against the rules, whatever the page does', async () => {
    await symlink(path.join(process.env.CONFLUX_PACKAGING, 'node_modules'), path.join(folder, 'game/node_modules'))
    const { address, stop } = await start('game', [], { PORT: String(await freePort()) })
    const contexts = await Promise.all([1, 2, 3].map(() => browser.newContext()))
    const [one, two, three] = await Promise.all(contexts.map((context) => openPage(context, address)))
    const cardsOf = (page) => page.locator('#near button').allTextContents()
    await submit(one, '<b>Kitchen')
    await shows(one, 'Take a seat to play')
    await two.click('text=<b>Kitchen')
    // Another table has its own game.
    await submit(three, 'Garden')
    await three.click('#sit')
    await shows(three, 'Wait for somebody')
    await three.click('text=Back to the lobby')
    await three.click('text=<b>Kitchen')
    await one.click('#sit')
    await shows(one, 'Wait for somebody')
    await two.click('#sit')
    await shows(one, 'It is your turn')
    await shows(three, 'You are watching')
    for (const page of [one, two]) await page.waitForSelector('#near button')
    const [own, others] = [await cardsOf(one), await cardsOf(two)]
    assert.equal(new Set([...own, ...others, await one.textContent('#top')]).size, 11)
    assert.deepEqual(await cardsOf(three), [])
    // A page with other code: it plays the opponent's card, or something that is no card.
    const cheat = (page) =>
      page.evaluate(async (card) => {
        const { default: conflux } = await import('/conflux-wasm/browser.js')
        const room = `game/table/${new URLSearchParams(location.search).get('table')}`
        const methods = { play: (rank, suit) => ({ type: 'MOVE', top: { rank, suit } }) }
        const node = conflux({ channel: { room }, methods, reduce: (state = null) => state })
        const errors = []
        for (const args of [[card.slice(0, -1), card.at(-1)], [8, {}], []]) await node.perform('play', args).catch(({ message }) => errors.push(message))
        await node.close()
        return errors
      }, others[0])
    assert.deepEqual(await cheat(three), Array(3).fill('You are a spectator.'))
    assert.deepEqual(await cheat(two), Array(3).fill('It is not your turn.'))
    assert.deepEqual(await cheat(one), Array(3).fill('You do not have that card.'))
    // Both draw until the deck is empty, and the smaller hand wins.
    for (let left = 41; left > 0; left--) await (left % 2 ? one : two).click(`#deck:enabled:text-is("${left}")`)
    await shows(two, 'You have won')
    await shows(three, 'Player 2 has won')
    await two.reload()
    await two.click('text=Play again')
    await shows(three, 'A player is waiting')
    await stop()

    // With short turns, a player who leaves loses.
    const rules = path.join(folder, 'game/public/table.js')
    await writeFile(rules, (await readFile(rules, 'utf8')).replace('60_000', '1_000'))
    const quick = await start('game', [], { PORT: String(await freePort()) })
    for (const page of [one, two]) await page.goto(`${quick.address}?table=quick`)
    await one.click('#sit')
    await shows(one, 'Wait for somebody')
    await two.click('#sit')
    await one.close()
    await shows(two, 'You have won')
    await Promise.all(contexts.map((context) => context.close()))
    await quick.stop()
  })

  it('node-redis: each of twelve jobs is done once, although a worker is killed', { skip: needs('redis') }, async () => {
    const port = await freePort()
    const stopRedis = await startRedis(port)
    running.add(stopRedis)
    const env = { ...process.env, REDIS_URL: `redis://127.0.0.1:${port}` }
    const { stdout } = await promisify(execFile)(process.execPath, ['start.mjs'], { cwd: path.join(folder, 'node-redis'), env, timeout: 60_000 })
    running.delete(stopRedis)
    await stopRedis()
    assert.match(stdout, /bob {3}is dead/)
    const jobs = stdout.slice(stdout.indexOf('\n\n')).match(/job \d+/g)
    assert.deepEqual(jobs, Array.from({ length: 12 }, (_, i) => `job ${i + 1}`))
    assert.match(stdout, /12 jobs, each done once; all three agree/)
  })
})
