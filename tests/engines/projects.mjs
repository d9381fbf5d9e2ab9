// Installs and runs the projects in this folder, which have their own versions of their tools.
import assert from 'node:assert/strict'
import { cpSync, mkdirSync, readFileSync, symlinkSync } from 'node:fs'
import { cp, readFile, readdir, rm, writeFile } from 'node:fs/promises'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { freePort, packageDir } from '../node/support.mjs'
import { eventually, program, run, start } from '../relay/support.mjs'

export const COMMAND = 'node_modules/conflux-wasm/cli.js'

/** Installs a copy of the package. Its dependencies go inside, as a project may have other versions. */
export const copyPackage = (project) => {
  const folder = path.join(project, 'node_modules/conflux-wasm')
  cpSync(packageDir, folder, { recursive: true })
  const { dependencies } = JSON.parse(readFileSync(path.join(folder, 'package.json'), 'utf8'))
  for (const name of Object.keys(dependencies).map((it) => `node_modules/${it}`)) {
    mkdirSync(path.dirname(path.join(folder, name)), { recursive: true })
    symlinkSync(path.resolve(name), path.join(folder, name), 'junction')
  }
}

/** Copies a project beside the build, installs its tools and the package, and returns its folder. */
export const install = async (name) => {
  const folder = path.resolve(packageDir, '../..', name)
  const inside = (name) => path.join(folder, name)
  const written = (await readdir(folder).catch(() => [])).filter((it) => it !== 'node_modules')
  // Vite's caches have the previous build of the package.
  const outdated = ['conflux-wasm', '.vite', '.cache'].map((it) => `node_modules/${it}`)
  for (const it of [...written, ...outdated]) await rm(inside(it), { recursive: true, force: true })
  await cp(new URL(name, import.meta.url), folder, { recursive: true })
  const args = [
    '--yes',
    'pnpm@12',
    'install',
    '--frozen-lockfile',
    '--ignore-scripts',
    '--config.node-linker=hoisted',
  ]
  await run('npx', args, { cwd: folder, env: { ...process.env, CI: '1' } })
  copyPackage(folder)
  // Svelte's Vite plugin bundles every listed package that has `svelte` as a peer dependency, unless
  // it is told not to.
  const manifest = JSON.parse(await readFile(inside('package.json'), 'utf8'))
  const dependencies = { ...manifest.dependencies, 'conflux-wasm': '*' }
  await writeFile(inside('package.json'), JSON.stringify({ ...manifest, dependencies }))
  return folder
}

const LOGGER = fileURLToPath(new URL('log-addresses.cjs', import.meta.url))

/**
 * Runs a script as a server until the test ends. `site` is its address, and `hosts()` has every host
 * on which it has listened.
 */
export const startServer = async (t, cwd, args, { port } = {}) => {
  port ??= await freePort()
  const server = start(t, process.execPath, [...args, '--host', '127.0.0.1', '--port', port], {
    cwd,
    env: {
      ...process.env,
      CONFLUX_RELAY: program,
      // Nuxt also looks for free ports on this host.
      HOST: '127.0.0.1',
      PORT: port,
      NO_COLOR: '1',
      NODE_OPTIONS: `--require ${JSON.stringify(LOGGER)}`,
    },
  })
  const site = `http://127.0.0.1:${port}`
  const isUp = async () => {
    assert.ok(!server.hasExited, server.log)
    const response = await fetch(site).catch(() => {})
    await response?.text()
    // Nuxt answers with 503 while it builds.
    return response && response.status !== 503
  }
  await eventually(isUp, () => server.log)
  const hosts = () => [...new Set(server.log.match(/(?<=bound to host )\S+/g))]
  return Object.assign(server, { site, port, hosts })
}

/** A browser profile until the test ends. `warnings` has those about Conflux or hydration. */
export const newProfile = async (t, browser) => {
  const context = await browser.newContext()
  t.after(() => context.close())
  const warnings = []
  context.on('console', (it) => /^conflux|hydration/i.test(it.text()) && warnings.push(it.text()))
  return Object.assign(context, { warnings })
}

/** Opens a page that sets `globalThis.board` once it is interactive, and waits for the stored data. */
export const openBoard = async (context, address) => {
  const page = await context.newPage()
  // When Vite finds a new dependency, it fails pending imports and reloads the page. So an error
  // counts only if the document does not open.
  const errors = []
  page.on('pageerror', (error) => errors.push(error.message))
  await page.goto(address, { waitUntil: 'commit' })
  await page.waitForFunction('globalThis.board?.status().hasState').catch((cause) => {
    throw new Error(`the document did not open: ${errors.join('; ')}`, { cause })
  })
  return page
}

/** Clicks the button for likes in one tab, and expects this count in another. */
export const likeBetweenTabs = async (context, address, count = 1) => {
  const tabs = [await openBoard(context, address), await openBoard(context, address)]
  await tabs[0].getByText(`${count - 1} likes`).click()
  await tabs[1].getByText(`${count} likes`).waitFor()
  for (const tab of tabs) {
    await tab.evaluate('board.close()')
    await tab.close()
  }
  assert.deepEqual(context.warnings, [])
}

/** Replaces a text in a file until the test ends. */
export const edit = async (t, file, from, to) => {
  const original = await readFile(file, 'utf8')
  t.after(() => writeFile(file, original))
  await writeFile(file, original.replace(from, to))
}
