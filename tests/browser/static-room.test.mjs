// Follows "Static files" in docs/relay.md: installs the tarballs, runs its command, and opens the
// README's page in two browser profiles. The relay listens on 127.0.0.1 instead, on a free port.
// CONFLUX_SHOTS names a folder for screenshots.
import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { copyFile, lstat, mkdir, mkdtemp, readFile, readdir, rm, writeFile } from 'node:fs/promises'
import os from 'node:os'
import path from 'node:path'
import { after, before, describe, it } from 'node:test'
import { runCommand } from '../command.mjs'
import { packageDir } from '../node/support.mjs'
import { launchPlain, openPage } from './support.mjs'

const isWindows = process.platform === 'win32'
const readme = await readFile('README.md', 'utf8')
const [, firstPage] = /```html\n([\s\S]*?)```/.exec(readme)
const guide = await readFile('docs/relay.md', 'utf8')
const [, channel] = /`(channel: .*'my-app' \},)`/.exec(guide)
const [, command] = /`(npx conflux-relay --host .*?)`/.exec(guide)
const page = firstPage.replace(/cluster: .*\n *channel: .*\n/, `${channel}\n`)

const INSTALLERS = {
  npm: ['npm', 'install', '--prefer-offline', '--no-audit', '--no-fund'],
  pnpm: ['npx', '--yes', 'pnpm@12', 'add', '--prefer-offline', '--store-dir', '../pnpm-store'],
}

const tarballsIn = async (folder) =>
  (await readdir(folder))
    .filter((name) => name.endsWith('.tgz'))
    .map((name) => path.join(folder, name))
const shows = (tab, count) => tab.waitForSelector(`button:text-is("${count}")`)

/** Runs the guide's command while `use` runs, then stops it as Ctrl-C does. */
const withRelay = async (cwd, use) => {
  const line = `${command.replace('0.0.0.0', '127.0.0.1')} --port 0`
  const relay = spawn(line, {
    cwd,
    shell: true,
    detached: !isWindows,
    stdio: ['ignore', 'pipe', 'pipe'],
  })
  let log = ''
  relay.stderr.on('data', (text) => (log += text))
  const closed = once(relay, 'close')
  const [greeting] = await Promise.race([
    once(relay.stdout, 'data'),
    closed.then(() => assert.fail(log)),
  ])
  try {
    await use(`http://localhost:${/:(\d+)\//.exec(greeting)[1]}/`)
  } finally {
    // Windows has no process groups to signal.
    if (isWindows) spawn('taskkill', ['/pid', String(relay.pid), '/t', '/f'], { stdio: 'ignore' })
    else process.kill(-relay.pid, 'SIGINT')
    await closed
  }
}

describe('a static page on the relay', () => {
  let root, tarballs
  const profiles = []
  before(async () => {
    root = await mkdtemp(path.join(os.tmpdir(), 'conflux-readme-'))
    const file = isWindows ? 'conflux-relay.exe' : 'conflux-relay'
    const program = path.join(root, file)
    await copyFile(process.env.CONFLUX_RELAY ?? `target/debug/${file}`, program)
    // A debug build with its symbols takes long to compress. Only Linux has them in the binary.
    if (process.platform === 'linux') await runCommand('strip', [program])
    await runCommand(process.execPath, ['xtask/pack-relay.mjs', program, '0.0.0', root, '--local'])
    tarballs = [...(await tarballsIn(path.dirname(packageDir))), ...(await tarballsIn(root))]
    while (profiles.length < 2) profiles.push(await launchPlain(['--headless']))
  })
  after(async () => {
    await Promise.all(profiles.map((profile) => profile.close()))
    await rm(root, { recursive: true, maxRetries: 20 })
  })

  for (const [name, [installer, ...args]] of Object.entries(INSTALLERS)) {
    it(`installed with ${name}, shares its counter between two profiles and keeps it over a restart`, async () => {
      const cwd = path.join(root, name)
      await mkdir(cwd)
      await runCommand('npm', ['init', '-y'], { cwd })
      await runCommand(installer, [...args, ...tarballs], { cwd })
      assert.equal(
        (await lstat(path.join(cwd, 'node_modules/conflux-wasm'))).isSymbolicLink(),
        name === 'pnpm',
      )
      await writeFile(path.join(cwd, 'index.html'), page)
      let count = 0
      for (const start of ['first', 'second']) {
        await withRelay(cwd, async (address) => {
          const tabs = await Promise.all(profiles.map(({ context }) => openPage(context, address)))
          for (const tab of tabs) {
            await tab.waitForFunction(() => document.querySelector('button').onclick !== null)
            await tab.click('button')
            count++
            for (const other of tabs) await shows(other, count)
          }
          if (process.env.CONFLUX_SHOTS)
            await tabs[0].screenshot({
              path: path.join(process.env.CONFLUX_SHOTS, `${name}-${start}.png`),
            })
          await Promise.all(tabs.map((tab) => tab.close()))
        })
      }
    })
  }
})
