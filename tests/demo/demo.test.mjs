// Runs `cargo xtask demo` and `cargo xtask example` as a new user does.
// CONFLUX_SHOTS names a folder for screenshots.
import assert from 'node:assert/strict'
import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import path from 'node:path'
import { it } from 'node:test'
import { launch, openPage } from '../browser/support.mjs'
import { needsUnix } from '../needs.mjs'
import { freePort } from '../node/support.mjs'
import { eventually } from '../relay/support.mjs'

/** Runs a task until the test ends. `says` waits for some words in its output. */
const xtask = (t, args, env) => {
  const child = spawn('cargo', ['xtask', ...args], { env: { ...process.env, ...env } })
  const exited = once(child, 'exit')
  let log = ''
  for (const stream of [child.stdout, child.stderr]) {
    stream.on('data', (text) => child.emit('log', (log += text)))
  }
  const says = async (words) => {
    while (!log.includes(words)) {
      await Promise.race([once(child, 'log'), exited.then(() => assert.fail(log))])
    }
    return log
  }
  const stop = (signal) => {
    if (process.platform === 'win32') spawnSync('taskkill', ['/t', '/f', '/pid', `${child.pid}`])
    else child.kill(signal)
    return exited
  }
  t.after(() => stop('SIGTERM'))
  return { says, stop }
}

const startDemo = async (t, env) => {
  const port = await freePort()
  const demo = xtask(t, ['demo', '--no-open', '--port', String(port)], env)
  await demo.says(`the demo is at http://localhost:${port}/`)
  return { ...demo, url: `http://127.0.0.1:${port}/` }
}

const openTwoTabs = async (t, url) => {
  const browser = await launch()
  t.after(() => browser.close())
  const context = await browser.newContext()
  return [await openPage(context, url), await openPage(context, url)]
}

it('the demo serves two tabs that share a drawing', async (t) => {
  const { url, says } = await startDemo(t, { CONFLUX_RELAY: undefined })
  await says('the lab is ready')
  const [first, second] = await openTwoTabs(t, url)
  await first.waitForSelector('#empty h1:has-text("Draw something.")')
  const board = await first.locator('#board').boundingBox()
  await first.mouse.move(board.x + 100, board.y + 100)
  await first.mouse.down()
  await first.mouse.move(board.x + 300, board.y + 200, { steps: 5 })
  await first.mouse.up()
  await second.waitForFunction('window.node?.getState().strokes.keys.length === 1')
  const { CONFLUX_SHOTS } = process.env
  if (CONFLUX_SHOTS) await second.screenshot({ path: path.join(CONFLUX_SHOTS, 'second-tab.png') })
})

for (const signal of ['SIGTERM', 'SIGHUP']) {
  const title = `the demo serves its page, then rooms and the lab, and stops them on ${signal}`
  it(title, { skip: needsUnix }, async (t) => {
    const { url, says, stop } = await startDemo(t)
    const get = (page) => fetch(url + page)
    assert.match(await (await get('')).text(), /<title>Conflux/)
    const wasm = await get('conflux-wasm/conflux_bg.wasm')
    assert.equal(wasm.headers.get('content-type'), 'application/wasm')
    await wasm.arrayBuffer()
    await says('the lab is ready')
    // The relay has replaced the file server by now.
    assert.match(await (await get('healthz')).text(), /^ok/)
    assert.equal((await get('lab/')).status, 200)
    await stop(signal)
    // The relay closes its connections first.
    await eventually(async () => !(await get('').catch(() => false)))
  })
}

it('one command installs and serves the retro board', async (t) => {
  const example = xtask(t, ['example', 'retro'], { NO_COLOR: '1' })
  const [url] = /http:\S+(?=\s*$)/m.exec(await example.says('Network'))
  const [first, second] = await openTwoTabs(t, url)
  await first.fill('[name=user]', 'Ann')
  await first.fill('[name=password]', 'demo')
  await first.keyboard.press('Enter')
  await first.getByPlaceholder('Title of a new board').fill('Demo')
  await first.keyboard.press('Enter')
  const text = 'First card'
  await first.fill('section input', text)
  await first.keyboard.press('Enter')
  await second.goto(first.url())
  await second.waitForFunction(
    (text) => [...document.querySelectorAll('textarea')].some(({ value }) => value === text),
    text,
  )
})
