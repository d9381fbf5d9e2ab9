// Publishes a release to Verdaccio, and installs it from there with each package manager.
import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { chmodSync, cpSync, readFileSync, readdirSync, writeFileSync } from 'node:fs'
import http from 'node:http'
import path from 'node:path'
import { json } from 'node:stream/consumers'
import { it } from 'node:test'
import { PLATFORMS, manifestOf, packageOf } from '../../xtask/pack-relay.mjs'
import { freePort } from '../node/support.mjs'
import { folderWith, run, start } from '../relay/support.mjs'

const release = process.env.CONFLUX_RELEASE
const [, version] = /^conflux-wasm-(\d\S*)\.tgz$/m.exec(readdirSync(release).join('\n'))
const OTHERS = ['conflux-relay', 'conflux-wasm', 'create-conflux']

/** The path of a tool's folder of programs, installed outside the repository. */
const install = async (...specs) => {
  const cwd = folderWith({ 'package.json': '{}' })
  await run('npm', ['install', '--silent', ...specs], { cwd })
  return path.join(cwd, 'node_modules/.bin')
}
const verdaccio = path.join(await install('verdaccio@6'), 'verdaccio')
const upstream = await run('npm', ['config', 'get', 'registry'])

/**
 * Verdaccio behind a proxy that can refuse or hide a package, and ask for a one-time password.
 * `events` has each upload, and the end of each delay. `trusted` has the trusted publishers.
 */
const startRegistry = async (t) => {
  const port = await freePort()
  const config = `{ storage: storage, max_body_size: 100mb, packages: { '**': { access: $all, publish: $all } }, log: { type: stdout, level: warn } }`
  await start(t, verdaccio, ['--config', 'config.yaml', '--listen', `127.0.0.1:${port}`], {
    cwd: folderWith({ 'config.yaml': config }),
  }).logged(/http address/)
  const registry = { events: [], trusted: {}, refused: undefined, hidden: undefined, looks: 0 }
  const proxy = http.createServer((request, response) => {
    const name = decodeURIComponent(request.url.slice(1))
    // The packages' dependencies.
    if (request.method === 'GET' && !/conflux|^-\//.test(name))
      return response.writeHead(307, { location: upstream + request.url.slice(1) }).end()
    if (registry.otp && request.method !== 'GET' && request.headers['npm-otp'] !== registry.otp)
      return response.writeHead(401, { 'www-authenticate': 'OTP' }).end('{}')
    const [, trusting] = /^-\/package\/(.*)\/trust$/.exec(name) ?? []
    if (trusting) {
      return json(request).then((publishers) => {
        registry.trusted[trusting] = publishers
        response.writeHead(201).end(JSON.stringify(publishers))
      })
    }
    if (request.method === 'PUT' && name === registry.refused)
      return response.writeHead(403).end('{"error": "spam"}')
    if (request.method === 'PUT') registry.events.push(name)
    else if (name === registry.hidden) {
      if (--registry.looks > 0) return response.writeHead(404).end('{}')
      registry.events.push(`${name} is visible`)
      registry.hidden = undefined
    }
    const { authorization: _, ...headers } = request.headers
    return request.pipe(
      http.request(
        { host: '127.0.0.1', port, path: request.url, method: request.method, headers },
        (answer) => answer.pipe(response.writeHead(answer.statusCode, answer.headers)),
      ),
    )
  })
  await once(proxy.listen(0, '127.0.0.1'), 'listening')
  t.after(() => proxy.close().closeAllConnections())
  const url = `http://127.0.0.1:${proxy.address().port}/`
  const home = folderWith({ npmrc: `${url.slice('http:'.length)}:_authToken=test\n` })
  const env = {
    ...process.env,
    NODE_PATH: '',
    npm_config_registry: url,
    npm_config_userconfig: path.join(home, 'npmrc'),
    npm_config_cache: path.join(home, 'cache'),
    npm_config_update_notifier: 'false',
  }
  return Object.assign(registry, {
    url,
    env,
    publish: (folder, version, cwd) =>
      run(process.execPath, ['xtask/publish.mjs', folder, version], { cwd, env }),
    tags: async (name) => (await (await fetch(url + name)).json())['dist-tags'],
  })
}

/** A folder of tarballs that have only these manifests. */
const pack = async (manifests, folder = folderWith()) => {
  for (const [i, manifest] of manifests.entries()) {
    await run('tar', ['-czf', path.join(folder, `${i}.tgz`), 'package'], {
      cwd: folderWith({ 'package/package.json': JSON.stringify(manifest) }),
    })
  }
  return folder
}
const emptyRelease = (version) =>
  pack([
    ...PLATFORMS.map((platform) => manifestOf(version, platform)),
    ...OTHERS.map((name) => ({ name, version })),
  ])

it('publishes in order, continues after a failure, and waits for a delayed package', async (t) => {
  const [registry, folder, platforms] = [
    await startRegistry(t),
    await emptyRelease('1.0.0'),
    PLATFORMS.map(packageOf),
  ]
  await assert.rejects(registry.publish(folder, '1.0.1'), /lacks version 1.0.1/)
  registry.refused = platforms[4]
  await assert.rejects(registry.publish(folder, '1.0.0'), /403/)
  assert.deepEqual(registry.events.splice(0), platforms.slice(0, 4))
  Object.assign(registry, { refused: undefined, hidden: platforms[0], looks: 6 })
  await registry.publish(folder, '1.0.0')
  // It cannot know that the hidden package exists, and tries it again.
  assert.deepEqual(
    [...new Set(registry.events)],
    [platforms[0], ...platforms.slice(4), `${platforms[0]} is visible`, ...OTHERS],
  )
})

/** Runs a command in a terminal, and types the password whenever npm asks for it. */
const inTerminal = async (command, otp, options) => {
  const terminal = spawn(
    'script',
    ['--quiet', '--return', '--command', command, '/dev/null'],
    options,
  )
  let [output, prompts] = ['', 0]
  terminal.stdout.on('data', (text) => {
    output += text
    if (output.split('requires a one-time password').length - 1 === prompts) return
    prompts++
    terminal.stdin.write(`${otp}\r`)
  })
  const [status] = await once(terminal, 'close')
  assert.equal(status, 0, output)
}
const withTerminal = { skip: process.platform !== 'linux' && 'it needs `script` of util-linux' }

/** A checkout that has only the release scripts, and this in the `[package]` of its Cargo.toml. */
const checkoutWith = (settings) => {
  const cwd = folderWith({
    'Cargo.toml': `[package]\nname = "conflux-wasm"\n${settings}`,
    'src/lib.rs': '',
    'conflux-relay': '#!/bin/sh\necho scoped\n',
  })
  const scripts = ['npm', 'project', 'pack-relay', 'packages', 'publish', 'trust']
  for (const file of [...scripts.map((name) => `xtask/${name}.mjs`), 'relay/npm', 'LICENSE'])
    cpSync(file, path.join(cwd, file), { recursive: true })
  chmodSync(path.join(cwd, 'conflux-relay'), 0o755)
  return cwd
}

it('a publication by hand asks for the second factor', withTerminal, async (t) => {
  const [registry, folder] = [await startRegistry(t), await emptyRelease('1.0.0')]
  registry.otp = '123456'
  await assert.rejects(registry.publish(folder, '1.0.0'), /EOTP/)
  await inTerminal(`node xtask/publish.mjs ${folder} 1.0.0`, registry.otp, { env: registry.env })
  assert.deepEqual(registry.events, [...PLATFORMS.map(packageOf), ...OTHERS])
})

it('allows the release workflow to publish each package', withTerminal, async (t) => {
  const registry = await startRegistry(t)
  registry.otp = '123456'
  const PATH = [await install('npm@12'), process.env.PATH].join(path.delimiter)
  const cwd = checkoutWith('repository = "https://github.com/owner/conflux"\n')
  await inTerminal('node xtask/trust.mjs', registry.otp, { cwd, env: { ...registry.env, PATH } })
  assert.deepEqual(Object.keys(registry.trusted), [...PLATFORMS.map(packageOf), ...OTHERS])
  const claims = { repository: 'owner/conflux', workflow_ref: { file: 'release.yml' } }
  for (const publishers of Object.values(registry.trusted))
    assert.deepEqual(publishers, [{ type: 'github', claims, permissions: ['createPackage'] }])
})

it('tags prereleases and backports', async (t) => {
  const registry = await startRegistry(t)
  for (const version of ['1.10.0', '2.0.0-rc.1', '1.9.1'])
    await registry.publish(await emptyRelease(version), version)
  for (const name of [packageOf(PLATFORMS[0]), ...OTHERS])
    assert.deepEqual(await registry.tags(name), {
      latest: '1.10.0',
      next: '2.0.0-rc.1',
      'release-1.9': '1.9.1',
    })
})

it('takes the platform packages’ scope and every repository from Cargo.toml', async (t) => {
  const [registry, folder, here] = [
    await startRegistry(t),
    folderWith(),
    `${process.platform}-${process.arch}`,
  ]
  const cwd = checkoutWith(
    'repository = "https://example.org/owner/conflux"\n[package.metadata.npm]\nscope = "owner"\n',
  )
  await run(process.execPath, ['xtask/pack-relay.mjs', 'conflux-relay', '1.0.0', folder], { cwd })
  const others = PLATFORMS.filter((platform) => platform !== here).map((platform) => ({
    ...manifestOf('1.0.0', platform),
    name: `@owner/conflux-relay-${platform}`,
  }))
  await pack(
    [...others, ...['conflux-wasm', 'create-conflux'].map((name) => ({ name, version: '1.0.0' }))],
    folder,
  )
  await registry.publish(folder, '1.0.0', cwd)
  const options = { cwd: folderWith({ 'package.json': '{}' }), env: registry.env }
  await run('npm', ['install', 'conflux-relay'], options)
  assert.equal(await run('node_modules/.bin/conflux-relay', [], options), 'scoped')
  assert.equal(
    await run('npm', ['view', `@owner/conflux-relay-${here}`, 'repository.url'], options),
    'git+https://example.org/owner/conflux.git',
  )
})

it('the published packages install and run', async (t) => {
  const registry = await startRegistry(t)
  const folder = await pack(
    PLATFORMS.filter((platform) => platform !== `${process.platform}-${process.arch}`).map(
      (platform) => manifestOf(version, platform),
    ),
  )
  cpSync(release, folder, { recursive: true })
  await registry.publish(folder, version)
  const [, example] = /```js\n(import [\s\S]*?)```/.exec(
    readFileSync('docs/fixed-clusters.md', 'utf8'),
  )
  for (const spec of ['npm@11', 'npm@12', 'pnpm@10', 'pnpm@12', 'yarn@1', 'bun@1']) {
    await t.test(`with ${spec}`, async () => {
      const [tools, cwd] = [
        await install(spec),
        folderWith({ 'package.json': '{"private": true}', '.npmrc': `registry=${registry.url}` }),
      ]
      const env = {
        ...registry.env,
        PATH: [tools, process.env.PATH].join(path.delimiter),
        YARN_REGISTRY: registry.url,
        YARN_CACHE_FOLDER: folderWith(),
        BUN_INSTALL_CACHE_DIR: folderWith(),
      }
      await run(spec.split('@')[0], ['add', 'conflux-wasm', 'conflux-relay'], { cwd, env })
      writeFileSync(path.join(cwd, 'example.mjs'), example)
      assert.match(await run(process.execPath, ['example.mjs'], { cwd, env }), /^c sees a b c$/m)
      assert.equal(
        await run('node_modules/.bin/conflux-relay', ['--version'], { cwd, env }),
        `conflux-relay ${version}`,
      )
      if (!spec.startsWith('npm')) return
      // The README's way before the packages are published.
      await run('npm', ['install', path.join(release, `conflux-wasm-${version}.tgz`)], { cwd, env })
      assert.match(await run(process.execPath, ['example.mjs'], { cwd, env }), /^c sees a b c$/m)
    })
  }
})
