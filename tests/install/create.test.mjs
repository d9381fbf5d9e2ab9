// `npm create conflux` outside the repository, with the release's tarballs in place of the public
// registry.
import assert from 'node:assert/strict'
import { mkdtemp, readFile, readdir, rm } from 'node:fs/promises'
import os from 'node:os'
import path from 'node:path'
import { after, it } from 'node:test'
import { launch } from '../browser/support.mjs'
import { FRAMEWORKS, npm, serving, sharesTodos } from './project.mjs'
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
  PATH: process.env.PATH.split(path.delimiter)
    .filter((folder) => !folder.includes('cargo'))
    .join(path.delimiter),
  npm_config_registry: registry.url,
  npm_config_cache: path.join(folder, 'cache'),
  npm_config_audit: 'false',
  npm_config_yes: 'true',
}

for (const framework of FRAMEWORKS) {
  for (const share of ['tabs', 'devices']) {
    it(`${framework}, ${share}: installs, runs, has correct types, passes its test and builds`, async (t) => {
      const [name, began] = [`${framework}-${share}`, performance.now()]
      await npm(
        ['create', 'conflux@latest', name, '--', '--framework', framework, '--share', share],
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
      await npm(['install'], options)
      await serving('dev', options, async (address) => {
        await sharesTodos(browser, address, share)
        t.diagnostic(
          `two pages shared a to-do ${((performance.now() - began) / 1000).toFixed(1)} s after \`npm create\``,
        )
      })
      for (const script of ['check', 'test', 'build']) await npm(['run', script], options)
      if (share === 'devices')
        await serving('start', options, (address) => sharesTodos(browser, address, share))
    })
  }
}

it('the documented flags work with npm 12, which refuses those that it does not know', async () => {
  await npm(['install', '--prefix', 'tools', 'npm@12', 'node@24'], { cwd: folder })
  const PATH = [path.join(folder, 'tools/node_modules/.bin'), env.PATH].join(path.delimiter)
  const [, command] = /`npm (create conflux@latest my-app -- .*?)`/.exec(
    await readFile('docs/quick-start.md', 'utf8'),
  )
  await npm(command.split(' '), { cwd: folder, env: { ...env, PATH } })
  assert.ok(
    JSON.parse(await readFile(path.join(folder, 'my-app/package.json'), 'utf8')).dependencies.vue,
  )
})
