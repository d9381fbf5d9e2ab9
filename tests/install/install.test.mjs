// Installs what `cargo xtask release` has made, in the ways that the README names, outside of the
// repository.
import assert from 'node:assert/strict'
import { execFile, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtemp, readFile, readdir, rm, writeFile } from 'node:fs/promises'
import os from 'node:os'
import path from 'node:path'
import { after, before, describe, it } from 'node:test'
import { pathToFileURL } from 'node:url'
import { promisify } from 'node:util'
import { chromium } from 'playwright-core'
import { startRegistry } from './registry.mjs'

const run = promisify(execFile)
const release = process.env.CONFLUX_RELEASE
const files = await readdir(release)
const [, version] = /^conflux-wasm-(\d\S*)\.tgz$/m.exec(files.join('\n'))
const tarball = path.join(release, `conflux-wasm-${version}.tgz`)
const repository = pathToFileURL(process.cwd()).href
const readme = await readFile('README.md', 'utf8')
const [, page] = /```html\n([\s\S]*?)```/.exec(readme)
const [, example] = /```js\n(import [\s\S]*?)```/.exec(
  await readFile('docs/fixed-clusters.md', 'utf8'),
)

let browser
before(async () => {
  const args = [
    '--disable-quic',
    '--no-first-run',
    '--disable-background-networking',
    '--disable-component-update',
    '--disable-sync',
  ]
  browser = await chromium.launch({ executablePath: process.env.CHROMIUM, args })
})
after(() => browser.close())

/** Makes an empty project, calls `use` with its folder, and deletes it. */
const inProject = async (use) => {
  const folder = await mkdtemp(path.join(os.tmpdir(), 'conflux-install-'))
  await writeFile(path.join(folder, 'package.json'), '{"private": true}')
  await use(folder)
  await rm(folder, { recursive: true })
}

/** Starts a program that prints its address. */
const serve = async (command, args, options) => {
  const server = spawn(command, args, { ...options, stdio: ['ignore', 'pipe', 'inherit'] })
  const [line] = await once(server.stdout, 'data')
  return { server, address: /http:\S+/.exec(String(line))[0] }
}

/** The README's page: a click counts in both tabs. */
const countsInTwoTabs = async (address) => {
  const context = await browser.newContext()
  const [one, two] = [await context.newPage(), await context.newPage()]
  for (const tab of [one, two]) await tab.goto(address)
  for (const tab of [one, two]) await tab.waitForSelector('button:text-is("0")')
  await one.click('button')
  await two.waitForSelector('button:text-is("1")')
  await context.close()
}

/** The example of a fixed cluster, and the README's page. */
const runsTheReadme = async (folder) => {
  await writeFile(path.join(folder, 'example.mjs'), example)
  const { stdout } = await run(process.execPath, ['example.mjs'], {
    cwd: folder,
    env: { ...process.env, NODE_PATH: '' },
  })
  assert.match(stdout, /^c sees a b c$/m)
  await writeFile(path.join(folder, 'index.html'), page)
  const { server, address } = await serve(process.execPath, [
    'xtask/serve.mjs',
    '127.0.0.1',
    '0',
    folder,
  ])
  await countsInTwoTabs(address)
  server.kill()
}

describe('the package', () => {
  const ways = {
    npm: ['npm', 'install', tarball],
    pnpm: ['npx', '--yes', 'pnpm@12', 'add', tarball],
    yarn: ['npx', '--yes', 'yarn@1', 'add', tarball],
    // It is built on the way.
    git: ['npm', 'install', `git+${repository}`],
  }
  for (const [name, [command, ...args]] of Object.entries(ways)) {
    it(`installs with ${name}`, () =>
      inProject(async (folder) => {
        await run(command, args, { cwd: folder, maxBuffer: 2 ** 26 })
        await runsTheReadme(folder)
      }))
  }

  it('says what is missing where it has to be built and there is no Cargo', () =>
    inProject(async (folder) => {
      const tools = (process.env.PATH ?? '')
        .split(path.delimiter)
        .filter((one) => !one.includes('.cargo'))
      const env = { ...process.env, PATH: tools.join(path.delimiter) }
      await assert.rejects(
        run('npm', ['install', `git+${repository}`], { cwd: folder, env }),
        /install rustup/,
      )
    }))
})

it('the packages with a binary have the notices of its crates', async () => {
  const relay = files.find((name) => name.includes(`conflux-relay-${process.platform}`))
  for (const [file, crates] of [
    [tarball, ['talc', 'wasm-bindgen']],
    [path.join(release, relay), ['ed25519-dalek', 'curve25519-dalek', 'subtle', 'matchit', 'ring']],
  ]) {
    const { stdout } = await run('tar', ['-xzOf', file, 'package/NOTICES.txt'])
    for (const name of crates) assert.match(stdout, new RegExp(`^- ${name} \\d`, 'm'))
  }
})

describe('the relay', () => {
  it('runs with npx, and ends with it', async () => {
    const registry = await startRegistry(release, version)
    await inProject(async (folder) => {
      await writeFile(path.join(folder, 'index.html'), 'the app')
      const env = {
        ...process.env,
        npm_config_registry: registry.url,
        npm_config_cache: path.join(folder, 'cache'),
      }
      await run('npm', ['install', 'conflux-relay'], { cwd: folder, env })
      // Ctrl-C reaches all that runs in a terminal, and a service manager only what it has started.
      for (const [command, end] of [
        ['npx conflux-relay', ({ pid }) => process.kill(-pid, 'SIGINT')],
        ['node_modules/.bin/conflux-relay', (server) => server.kill('SIGTERM')],
      ]) {
        const [name, ...args] = [...command.split(' '), '--port', '0', '--static-dir', '.']
        const { server, address } = await serve(name, args, { cwd: folder, env, detached: true })
        assert.equal(await (await fetch(address)).text(), 'the app')
        end(server)
        await once(server, 'exit')
        while (
          await fetch(address).then(
            () => true,
            () => false,
          )
        )
          await new Promise((resolve) => setTimeout(resolve, 50))
      }
    })
    assert.deepEqual(registry.missing, [])
    registry.stop()
  })

  it('installs with Cargo from git', () =>
    inProject(async (folder) => {
      await run(
        'cargo',
        ['install', '--locked', '--root', folder, '--git', repository, 'conflux-relay'],
        { maxBuffer: 2 ** 26 },
      )
      const { stdout } = await run(path.join(folder, 'bin/conflux-relay'), ['--version'])
      assert.equal(stdout.trim(), `conflux-relay ${version}`)
    }))
})
