// The generator that `cargo xtask build --relay` packs: its projects install while Conflux is not
// on npm.
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { once } from 'node:events'
import { cpSync, readFileSync, readdirSync, rmSync, statSync } from 'node:fs'
import http from 'node:http'
import path from 'node:path'
import { after, it } from 'node:test'
import { launch } from '../browser/support.mjs'
import { canChangeUser, replayDockerfile, startImage } from '../install/dockerfile.mjs'
import { addLogin, serving, sharesTodos } from '../install/project.mjs'
import { packageDir } from '../node/support.mjs'
import { folderWith, run } from '../relay/support.mjs'

// Has every package but Conflux's, also once those are published.
const upstream = execFileSync('npm', ['config', 'get', 'registry'], { encoding: 'utf8' }).trim()
const asked = []
const registry = http.createServer(({ url }, response) => {
  if (!url.includes('conflux'))
    return response.writeHead(307, { location: upstream + url.slice(1) }).end()
  asked.push(url)
  response.writeHead(404).end('{}')
})
await once(registry.listen(0, '127.0.0.1'), 'listening')
const browser = await launch()
after(async () => {
  await browser.close()
  registry.close()
})

const registryUrl = `http://127.0.0.1:${registry.address().port}/`
const env = {
  ...process.env,
  NODE_PATH: '',
  CONFLUX_RELAY: undefined,
  npm_config_registry: registryUrl,
  pnpm_config_registry: registryUrl,
  YARN_REGISTRY: registryUrl,
  YARN_CACHE_FOLDER: folderWith(),
  npm_config_cache: folderWith(),
  npm_config_audit: 'false',
  npm_config_yes: 'true',
}

/** Packs the generator as xtask/src/release.rs does, on this platform or as if on another. */
const packGenerator = async (platform = process.platform) => {
  const [folder, built] = [folderWith(), path.dirname(packageDir)]
  const program = path.join(folder, 'conflux-relay')
  cpSync(process.env.CONFLUX_RELAY, program)
  // A debug build with its symbols takes long to compress.
  if (process.platform === 'linux') await run('strip', [program])
  const pretend = `Object.defineProperty(process, 'platform', { value: '${platform}' })`
  const relay = await run(process.execPath, [
    ...['--import', `data:text/javascript,${pretend}`],
    ...['xtask/pack-relay.mjs', program, '0.0.0', folder, '--local'],
  ])
  const wasm = readdirSync(built).find((name) => name.endsWith('.tgz'))
  const tarballs = [path.join(built, wasm), relay]
  return run(process.execPath, ['xtask/pack-create.mjs', '0.0.0', folder, ...tarballs])
}
const generator = await packGenerator()

/** Returns the project's folder, and the commands that the generator has printed. */
const create = async (share, { tarball = generator, manager = 'npm' } = {}) => {
  const parent = folderWith()
  // npx would otherwise name itself as the package manager.
  const agent = `npm_config_user_agent=${manager}/1`
  const command = `${agent} create-conflux app --framework none --share ${share}`
  const output = await run('npx', ['--package', tarball, '--call', command], { cwd: parent, env })
  return { parent, cwd: path.join(parent, 'app'), commands: output.match(/(?<=^ {2}).+/gm) }
}

for (const [manager, version] of [['npm'], ['pnpm', 12], ['yarn', 1]]) {
  it(`the commands that it prints for ${manager} start the app`, async () => {
    const tools = folderWith()
    if (version) await run('npm', ['install', '--prefix', tools, `${manager}@${version}`])
    const PATH = [path.join(tools, 'node_modules/.bin'), env.PATH].join(path.delimiter)
    const { parent, cwd, commands } = await create('devices', { manager })
    assert.deepEqual(commands, ['cd app', `${manager} install`, `${manager} run dev`])
    await run('sh', ['-c', commands.slice(0, 2).join(' && ')], {
      cwd: parent,
      env: { ...env, PATH },
    }).catch(({ message, stdout }) => assert.fail(message + stdout))
    await serving('dev', { cwd, env: { ...env, PATH }, manager }, (address) =>
      sharesTodos(browser, address, 'devices'),
    )
    assert.deepEqual(asked, [])
  })
}

it('a project gets only the packages that it needs', async () => {
  const { cwd } = await create('tabs')
  assert.match(readdirSync(path.join(cwd, 'vendor')).join(), /^conflux-wasm-[^,]+\.tgz$/)
  assert.doesNotMatch(readFileSync(path.join(cwd, 'README.md'), 'utf8'), /relay/)
})

/** Builds a project's image with an empty npm cache, and starts its server. */
const buildAndStart = async (t, context) => {
  const image = await replayDockerfile(context, { ...env, npm_config_cache: folderWith() })
  for (const folder of [context, image.stages[0]]) rmSync(folder, { recursive: true })
  return Object.assign(await startImage(t, image, env), image)
}

it("the Dockerfile's steps give a server that writes to root's volume, but is not root", async (t) => {
  const { cwd } = await create('devices')
  await addLogin({ cwd })
  const server = await buildAndStart(t, cwd)
  await sharesTodos(browser, (await server.logged(/http:\S+/))[0], 'devices')
  await server.stop('SIGTERM')
  assert.equal(server.child.exitCode, 0)
  const stat = (name) => statSync(path.join(server.stages.at(-1), 'conflux-data', name))
  assert.equal(stat('.').mode & 0o777, 0o700)
  if (canChangeUser) assert.ok(stat('relay.key').uid > 0 && stat('rooms.sqlite').gid > 0)
  assert.doesNotMatch(server.steps.join('\n'), /^VOLUME/m, 'Railway refuses it')
})

it('with a relay for another platform they pass too, and the server says what to do', async (t) => {
  const { cwd } = await create('devices', { tarball: await packGenerator('freebsd') })
  assert.match(readFileSync(path.join(cwd, 'README.md'), 'utf8'), /runs only on the operating/)
  const server = await buildAndStart(t, cwd)
  await server.logged(/This copy was built for freebsd-\w+\. Run `cargo xtask build --relay`/)
})
