// A document and the plugin under each major version of Vite.
import assert from 'node:assert/strict'
import { mkdirSync, readdirSync, symlinkSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { after, describe, it } from 'node:test'
import { launch } from '../browser/support.mjs'
import { freePort } from '../node/support.mjs'
import { block } from '../relay/app-server.mjs'
import { eventually, folderWith, run, start } from '../relay/support.mjs'
import {
  COMMAND,
  copyPackage,
  install,
  likeBetweenTabs,
  newProfile,
  openBoard,
  startServer,
} from './projects.mjs'

const tools = await install('vite')
const browser = await launch()
after(() => browser.close())

const VITE = 'node_modules/vite/bin/vite.js'
const BOARD = await block('documents', '// board.js')
const WITH_ROOMS = {
  'board.js': BOARD.replace('name:', 'room:'),
  'server.js': await block('documents', '// server.js'),
  'vite.config.js': await block('documents', '// vite.config.js'),
}

/** The page's script, which also imports these entries. */
const main = (entries = []) => `import { board } from './board.js'
  ${entries.map((entry, i) => `import * as entry${i} from '${entry}'`).join('\n')}
  const button = document.querySelector('button')
  button.onclick = () => board.set('likes', (likes) => likes + 1)
  board.subscribe(() => (button.textContent = board.get().likes + ' likes'))
  Object.assign(globalThis, { board, entries: [${entries.map((_, i) => `entry${i}`)}] })`

const createProject = (version, files) => {
  const cwd = folderWith({
    'package.json': '{ "type": "module", "dependencies": { "conflux-wasm": "*" } }',
    'index.html': '<!doctype html><button></button><script type="module" src="/main.js"></script>',
    'board.js': BOARD,
    'main.js': main(),
    ...files,
  })
  // A copy, because Vite does not pre-bundle a linked package.
  copyPackage(cwd)
  const vite = path.join(tools, `node_modules/vite-${version}`)
  symlinkSync(vite, path.join(cwd, 'node_modules/vite'), 'junction')
  return {
    cwd,
    addImports: (entries) => writeFileSync(path.join(cwd, 'main.js'), main(entries)),
    build: () => run(process.execPath, [VITE, 'build'], { cwd }),
    serve: (t, command, port) => startServer(t, cwd, [VITE, command], { port }),
  }
}

const likeBetweenUsers = async (t, site) => {
  const ann = await openBoard(await newProfile(t, browser), site)
  const bob = await openBoard(await newProfile(t, browser), site)
  await ann.getByText('0 likes').click()
  await bob.getByText('1 likes').waitFor()
}

const shareThroughProxy = async (t, version, command) => {
  const [port, home] = [await freePort(), folderWith()]
  const recipe = async (text) => (await block('server', text)).replace('4000', port)
  const project = createProject(version, {
    ...WITH_ROOMS,
    'package.json': '{ "dependencies": { "conflux-wasm": "*" } }',
    'vite.config.js': await recipe('proxy:'),
  })
  const env = { ...process.env, HOME: home, USERPROFILE: home, XDG_STATE_HOME: undefined }
  const rooms = start(t, process.execPath, [COMMAND, 'dev', '--port', port], {
    cwd: project.cwd,
    env,
  })
  const isUp = () => fetch(`http://127.0.0.1:${port}`).catch(() => {})
  await eventually(isUp, () => rooms.log)
  if (command === 'preview') await project.build()
  const { site } = await project.serve(t, command)
  await likeBetweenUsers(t, site)

  const hasRooms = (folder) =>
    readdirSync(folder, { recursive: true }).some((file) => file.endsWith('rooms.sqlite'))
  assert.deepEqual([hasRooms(home), hasRooms(project.cwd)], [true, false])

  // `conflux start` creates this folder.
  mkdirSync(path.join(project.cwd, 'conflux-data'))
  writeFileSync(path.join(project.cwd, 'conflux-data/relay.key'), 'the-secret')
  assert.doesNotMatch(await (await fetch(`${site}/conflux-data/relay.key`)).text(), /the-secret/)
}

for (const version of [5, 6, 7, 8]) {
  describe(`Vite ${version}`, () => {
    it('shares a document in development, also after new imports of other entries', async (t) => {
      const [project, context] = [createProject(version), await newProfile(t, browser)]
      let vite = await project.serve(t, 'dev')
      let likes = 0
      await likeBetweenTabs(context, vite.site, ++likes)

      const entries = []
      for (const entry of ['', '/undo', '/slim']) {
        await vite.stop()
        entries.push(`conflux-wasm${entry}`)
        project.addImports(entries)
        vite = await project.serve(t, 'dev', vite.port)
        await likeBetweenTabs(context, vite.site, ++likes)
        assert.doesNotMatch(vite.log, /optimizeDeps|error|exist/i)
      }
    })

    it('keeps a document open when an import is added while it runs', async (t) => {
      const project = createProject(version)
      const { site } = await project.serve(t, 'dev')
      const page = await openBoard(await newProfile(t, browser), site)
      project.addImports(['conflux-wasm'])
      await page.waitForFunction('globalThis.entries?.length && board.status().hasState')
      await likeBetweenTabs(await newProfile(t, browser), site)
    })

    it('shares a document in production, and downloads its module as a file', async (t) => {
      const [project, context] = [createProject(version), await newProfile(t, browser)]
      project.addImports(['conflux-wasm/undo', 'conflux-wasm/files', 'conflux-wasm/background'])
      await project.build()
      const { site } = await project.serve(t, 'preview')
      await Promise.all([
        context.waitForEvent('request', (request) => request.url().endsWith('.wasm')),
        likeBetweenTabs(context, site),
      ])
    })

    it('builds a document beside the main entry, and downloads one module for both', async (t) => {
      // The main entry has a top-level `await`: see docs/bundlers.md.
      const config = { 'vite.config.js': "export default { build: { target: 'es2022' } }" }
      const project = createProject(version, version < 7 ? config : {})
      project.addImports(['conflux-wasm'])
      await project.build()
      const [{ site }, context] = [await project.serve(t, 'preview'), await newProfile(t, browser)]
      let downloads = 0
      context.on('request', (request) => request.url().endsWith('.wasm') && downloads++)
      await likeBetweenTabs(context, site)
      assert.equal(downloads, 2, 'one for each tab')
    })

    if (version === 5) {
      for (const command of ['dev', 'preview'])
        it(`serves rooms through the proxy of docs/server.md in \`vite ${command}\``, (t) =>
          shareThroughProxy(t, version, command))

      it('is too old for the plugin, which names the version that it needs and the guide', (t) =>
        assert.rejects(
          createProject(version, WITH_ROOMS).serve(t, 'dev'),
          /needs Vite 6\.1 or newer, and this is 5\.\d+\.\d+: run `npm install.*`npx conflux dev`/,
        ))
      return
    }

    for (const command of ['dev', 'preview']) {
      it(`serves rooms with the plugin in \`vite ${command}\``, async (t) => {
        // A preview has no development users.
        const user = command === 'preview' ? "sub: 'ann'" : '$&'
        const server = WITH_ROOMS['server.js'].replace('sub: devUser', user)
        const project = createProject(version, { ...WITH_ROOMS, 'server.js': server })
        if (command === 'preview') await project.build()
        await likeBetweenUsers(t, (await project.serve(t, command)).site)
      })
    }
  })
}
