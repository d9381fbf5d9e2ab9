// A document in Nuxt, which renders each page on the server first.
import assert from 'node:assert/strict'
import { readFile, writeFile } from 'node:fs/promises'
import path from 'node:path'
import { after, it } from 'node:test'
import { launch } from '../browser/support.mjs'
import { freePort } from '../node/support.mjs'
import { run } from '../relay/support.mjs'
import {
  COMMAND,
  edit,
  install,
  likeBetweenTabs,
  newProfile,
  openBoard,
  startServer,
} from './projects.mjs'

process.env.NUXT_TELEMETRY_DISABLED = '1'
const NUXT = 'node_modules/nuxt/bin/nuxt.mjs'
const folder = await install('nuxt')
const inside = (name) => path.join(folder, name)
const browser = await launch()
after(() => browser.close())

/** Without `--no-fork`, a child process would outlive the test. */
const develop = (t, port) => startServer(t, folder, [NUXT, 'dev', '--no-fork'], { port })
const deploy = async (t) => {
  await run(process.execPath, [NUXT, 'build'], { cwd: folder })
  return startServer(t, folder, ['.output/server/index.mjs'])
}
const rendered = async (address) => (await fetch(address)).text()
const shows = (page, text) => page.getByText(text, { exact: true }).waitFor()

for (const [mode, serve] of Object.entries({ development: develop, production: deploy })) {
  it(`Nuxt in ${mode}`, async (t) => {
    const { site, hosts } = await serve(t)
    assert.deepEqual(hosts(), ['127.0.0.1'])

    await t.test('renders a document, and shares it between tabs', async (t) => {
      assert.match(await rendered(site), /0 likes<\/button>/)
      await likeBetweenTabs(await newProfile(t, browser), site)
    })

    await t.test('shares the edits of an item that setup() takes during hydration', async (t) => {
      const [address, context] = [`${site}/item`, await newProfile(t, browser)]
      assert.match(await rendered(address), /<p>First<\/p>/)
      const first = await openBoard(context, address)
      await first.fill('input', 'Edited')
      const second = await openBoard(context, address)
      await shows(second, 'Edited')
      await second.fill('input', 'Edited again')
      await shows(first, 'Edited again')
      assert.deepEqual(context.warnings, [])
    })

    await t.test('hydrates a Pinia store without changing the stored data', async (t) => {
      const [address, context] = [`${site}/store`, await newProfile(t, browser)]
      const stored = (page) => page.evaluate('board.settled().then(() => board.getState())')
      assert.match(await rendered(address), /<p>First<\/p>/)
      const first = await openBoard(context, address)
      await first.fill('input', 'Edited')
      await first.getByText('Add').click()
      const before = await stored(first)
      const second = await openBoard(context, address)
      assert.deepEqual(await stored(second), before)
      await shows(second, 'Edited,New')
      await second.getByText('Add').click()
      await shows(first, 'Edited,New,New')
      assert.deepEqual(context.warnings, [])
    })
  })
}

it('a document opens after a new import of the main entry', async (t) => {
  const [before, context] = [await develop(t), await newProfile(t, browser)]
  await likeBetweenTabs(context, before.site)
  await before.stop()
  await edit(t, inside('app/board.js'), /^/, "export { conflux } from 'conflux-wasm'\n")
  await likeBetweenTabs(context, (await develop(t, before.port)).site, 2)
})

it('the plugin says that it cannot serve rooms, and the server of the guide does', async (t) => {
  const [appPort, roomsPort] = [await freePort(), await freePort()]
  const page = (await readFile('docs/server.md', 'utf8')).split('### Nuxt')[1]
  const channel = /`(channel: .*?)`/
    .exec(page)[1]
    .replace('localhost:4000', `127.0.0.1:${roomsPort}`)
  const options = `import { board } from './app/board.js'
    const authorize = (request, room, devUser) => ({ sub: devUser, role: 'write' })
    export default { shared: board, authorize }`
  const plugin = `import conflux from 'conflux-wasm/vite'
    $& vite: { plugins: [conflux({ server: 'server.js' })] },`
  await edit(t, inside('nuxt.config.js'), 'export default {', plugin)
  await edit(t, inside('app/board.js'), "name: 'board'", `room: 'board', ${channel}`)
  await writeFile(inside('rooms.js'), options)

  const { site, log, hosts } = await develop(t, appPort)
  assert.equal(log.match(/conflux: .*cannot serve rooms.*conflux dev/g)?.length, 1, log)
  assert.deepEqual(hosts(), ['127.0.0.1'])
  await startServer(t, folder, [COMMAND, 'dev', 'rooms.js'], { port: roomsPort })
  const ann = await openBoard(await newProfile(t, browser), site)
  const bob = await openBoard(await newProfile(t, browser), site)
  await ann.getByText('0 likes').click()
  await shows(bob, '1 likes')
})
