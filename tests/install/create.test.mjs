// `npm create conflux` outside the repository, with the release's tarballs in place of the public
// registry.
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { mkdtemp, readFile, readdir, rm } from 'node:fs/promises'
import os from 'node:os'
import path from 'node:path'
import { after, it } from 'node:test'
import { launch, openPage } from '../browser/support.mjs'
import { eventually, run } from '../relay/support.mjs'
import { replayDockerfile, startImage } from './dockerfile.mjs'
import { usesNextTemplate } from './next-app.mjs'
import {
  FRAMEWORKS,
  addLogin,
  addTodo,
  admitsNobody,
  hasTwoUsers,
  npm,
  serving,
  sharesTodos,
} from './project.mjs'
import { startRegistry } from './registry.mjs'

const release = process.env.CONFLUX_RELEASE
const [, version] = /^create-conflux-(\S*)\.tgz$/m.exec((await readdir(release)).join('\n'))
const registry = await startRegistry(release, version)
const folder = await mkdtemp(path.join(os.tmpdir(), 'conflux-create-'))
const browser = await launch()
after(async () => {
  await browser.close()
  registry.stop()
  await rm(folder, { recursive: true })
})

const env = {
  ...process.env,
  NODE_PATH: '',
  CONFLUX_RELAY: undefined,
  PATH: process.env.PATH.split(path.delimiter)
    .filter((folder) => !folder.includes('cargo'))
    .join(path.delimiter),
  npm_config_registry: registry.url,
  npm_config_cache: path.join(folder, 'cache'),
  npm_config_audit: 'false',
  npm_config_yes: 'true',
}

for (const framework of FRAMEWORKS) {
  for (const [share, ...more] of [
    ['tabs'],
    ['devices'],
    ['tabs', '--reducer'],
    ['devices', '--reducer'],
  ]) {
    it(`${[framework, share, ...more].join(', ')}: installs, runs, has correct types, passes its test and builds`, async (t) => {
      const [name, began] = [[framework, share, ...more].join('-'), performance.now()]
      await npm(
        [
          'create',
          'conflux@latest',
          name,
          '--',
          '--framework',
          framework,
          '--share',
          share,
          ...more,
        ],
        { cwd: folder, env },
      )
      const options = { cwd: path.join(folder, name), env }
      assert.equal(
        JSON.parse(await readFile(path.join(options.cwd, 'package.json'), 'utf8')).dependencies[
          'conflux-wasm'
        ],
        version,
      )
      assert.match(await readFile(path.join(options.cwd, '.gitignore'), 'utf8'), /node_modules/)
      assert.equal(existsSync(path.join(options.cwd, 'src/board.ts')), !more.includes('--reducer'))
      await npm(['install'], options)
      await serving('dev', options, async (address) => {
        await sharesTodos(browser, address, share)
        t.diagnostic(
          `two pages shared a to-do ${((performance.now() - began) / 1000).toFixed(1)} s after \`npm create\``,
        )
      })
      for (const script of ['check', 'test', 'build']) await npm(['run', script], options)
      if (share !== 'devices') return
      await serving('start', options, (address) => admitsNobody(browser, address))
      await addLogin(options)
      await npm(['run', 'build'], options)
      await serving('start', options, (address) => sharesTodos(browser, address, share))
    })
  }
}

it('Next.js: installs, and works in development and production', async (t) => {
  await npm(['create', 'conflux@latest', 'notes', '--', '--framework', 'next'], {
    cwd: folder,
    env,
  })
  const options = { cwd: path.join(folder, 'notes'), env }
  await npm(['install'], options)
  await usesNextTemplate(t, browser, options)
})

/** The processes whose command line names a file in this folder, as a relay's does. */
const processesIn = async (cwd) =>
  (await run('ps', ['-A', '-ww', '-o', 'args='])).split('\n').filter((line) => line.includes(cwd))

const createWithServer = async (name, ...more) => {
  const flags = ['--framework', 'react', '--share', 'devices', ...more]
  await npm(['create', 'conflux@latest', name, '--', ...flags], { cwd: folder, env })
  return { cwd: path.join(folder, name), env }
}

it('an app with a server goes from development to production, and survives SIGKILL', async () => {
  const options = await createWithServer('own-server', '--reducer')
  const { cwd } = options
  const isClean = () => eventually(async () => (await processesIn(cwd)).length === 0)

  await npm(['install'], options)
  await serving('dev', options, (address) => hasTwoUsers(browser, address, cwd))
  await isClean()
  await addLogin(options)
  await npm(['run', 'build'], options)
  const showsJam = async (address) =>
    (await openPage(await browser.newContext(), address)).waitForSelector('li:has-text("JAM")')
  await serving('start', options, async (address, child) => {
    const refused = await fetch(`${address}conflux/token?room=own-server&user=ann`, {
      method: 'POST',
    })
    assert.equal(refused.status, 403)
    await addTodo(await openPage(await browser.newContext(), address), 'jam')
    await showsJam(address)
    assert.equal((await processesIn(cwd)).length, 1)
    // The relay is in another process group, so it gets no signal.
    process.kill(-child.pid, 'SIGKILL')
    await once(child, 'close')
  })
  await isClean()
  await serving('start', { cwd, env: { ...env, HOST: '' } }, async (address) => {
    assert.equal(new URL(address).hostname, '127.0.0.1')
    await showsJam(address)
  })
  await isClean()
})

it("the steps of the template's Dockerfile give a server that needs only its volume", async (t) => {
  const { cwd: context } = await createWithServer('container')
  await addLogin({ cwd: context })
  const image = await replayDockerfile(context, env)
  const { steps, stages, variables } = image
  assert.partialDeepStrictEqual(variables, { NODE_ENV: 'production', HOST: '0.0.0.0' })
  // The `room` commands need them for a database with TLS.
  assert.match(steps.join('\n').split('FROM').at(-1), /apt-get install .*ca-certificates/)
  await rm(stages[0], { recursive: true })
  const cwd = stages[1]
  const before = await readdir(cwd, { recursive: true })
  const server = await startImage(t, image, env)
  await sharesTodos(browser, (await server.logged(/http:\S+/))[0], 'devices')
  await server.stop('SIGTERM')
  const written = (await readdir(cwd, { recursive: true })).filter((name) => !before.includes(name))
  assert.deepEqual(
    [server.child.exitCode, [...new Set(written.map((name) => name.split(path.sep)[0]))]],
    [0, ['conflux-data']],
  )
  assert.ok(!before.includes('node_modules/vite'))
})

it('the documented flags work with npm 12, which refuses those that it does not know', async () => {
  await npm(['install', '--prefix', 'tools', 'npm@12'], { cwd: folder })
  const PATH = [path.join(folder, 'tools/node_modules/.bin'), env.PATH].join(path.delimiter)
  const [, command] = /`npm (create conflux@latest my-app -- .*?--framework .*?)`/.exec(
    await readFile('docs/quick-start.md', 'utf8'),
  )
  await npm(command.split(' '), { cwd: folder, env: { ...env, PATH } })
  assert.ok(
    JSON.parse(await readFile(path.join(folder, 'my-app/package.json'), 'utf8')).dependencies.vue,
  )
  assert.ok(existsSync(path.join(folder, 'my-app/src/board.ts')))
})
