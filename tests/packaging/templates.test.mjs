// The templates of `create-conflux`, with the tools that are installed here. `cargo xtask release`
// also installs each one.
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { rmSync } from 'node:fs'
import { cp, mkdir, writeFile } from 'node:fs/promises'
import path from 'node:path'
import { after, it } from 'node:test'
import { launcher, packageOf } from '../../xtask/pack-relay.mjs'
import { launch } from '../browser/support.mjs'
import {
  FRAMEWORKS,
  addLogin,
  admitsNobody,
  followsRules,
  hasTwoUsers,
  keepsRefusedText,
  linkTypeScript,
  looksCollaborative,
  npm,
  serving,
  sharesTodos,
  showsFirstView,
} from '../install/project.mjs'

const browser = await launch()
after(() => browser.close())

const create = (framework, share, ...flags) => {
  const name = ['created', framework, share, ...flags].join('-')
  const cwd = path.join(process.env.CONFLUX_PACKAGING, name)
  rmSync(cwd, { recursive: true, force: true })
  const args = [cwd, '--framework', framework, '--share', share, ...flags]
  execFileSync(process.execPath, ['www/create/index.js', ...args])
  if (framework !== 'vue') linkTypeScript(cwd)
  return { cwd }
}
// Vite serves only files in the workspace, and this file marks the folder as one.
await writeFile(path.join(process.env.CONFLUX_PACKAGING, 'lerna.json'), '{}')

for (const framework of FRAMEWORKS) {
  it(`${framework} with a reducer has correct types, and shares its list between tabs`, async () => {
    const options = create(framework, 'tabs', '--reducer')
    await npm(['run', 'check'], options)
    await serving('dev', options, async (address) => {
      await sharesTodos(browser, address, 'tabs')
      await keepsRefusedText(browser, address)
    })
  })

  it(`${framework} with a document has correct types, and shares its list between tabs`, async () => {
    const options = create(framework, 'tabs')
    await npm(['run', 'check'], options)
    await serving('dev', options, async (address) => {
      await sharesTodos(browser, address, 'tabs')
      await keepsRefusedText(browser, address)
      await looksCollaborative(browser, address)
      await followsRules(browser, address, options.cwd)
    })
  })
}

/** Installs the relay as npm would. Returns an environment that does not name its binary. */
const installRelay = async () => {
  // The package looks for its peers beside itself.
  const modules = path.join(process.env.CONFLUX_PACKAGING, 'node_modules')
  const binaries = path.join(modules, packageOf(`${process.platform}-${process.arch}`))
  await cp('relay/npm', path.join(modules, 'conflux-relay'), { recursive: true })
  await writeFile(
    path.join(modules, 'conflux-relay/package.json'),
    JSON.stringify(launcher('0.0.0')),
  )
  await mkdir(binaries, { recursive: true })
  await cp(process.env.CONFLUX_RELAY, path.join(binaries, 'conflux-relay'))
  return { ...process.env, CONFLUX_RELAY: undefined }
}

it('the template with a reducer for devices starts its server, serves no private files, and passes its test', async () => {
  const options = create('svelte', 'devices', '--reducer')
  const at = (name) => path.join(options.cwd, name)
  options.env = await installRelay()
  await writeFile(at('.npmrc'), '')
  for (const script of ['check', 'test', 'build']) await npm(['run', script], options)
  await serving('start', options, (address) => admitsNobody(browser, address))
  await addLogin(options)
  await npm(['run', 'build'], options)
  await serving('start', options, (address) => sharesTodos(browser, address, 'devices'))
  await serving('dev', options, async (address) => {
    await hasTwoUsers(browser, address, options.cwd)
    for (const name of ['conflux-data/rooms.sqlite', 'conflux-data/relay.key', '.npmrc'])
      assert.equal((await fetch(address + name)).status, 403, name)
  })
})

it('the template with a document for devices passes its test, and works in production', async () => {
  const options = { ...create('react', 'devices'), env: await installRelay() }
  for (const script of ['check', 'test', 'build']) await npm(['run', script], options)
  await serving('start', options, (address) => admitsNobody(browser, address))
  await addLogin(options)
  await npm(['run', 'build'], options)
  await serving('start', options, async (address) => {
    await sharesTodos(browser, address, 'devices')
    await showsFirstView(browser, address)
  })
  await serving('dev', options, async (address) => {
    await keepsRefusedText(browser, address)
    await looksCollaborative(browser, address)
    await followsRules(browser, address, options.cwd)
  })
})
