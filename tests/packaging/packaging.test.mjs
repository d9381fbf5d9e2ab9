// Tests of the packed package in bundlers, frameworks and package checkers. `$CONFLUX_PACKAGING` is a folder in which
// those tools and the tarball are installed, with the programs of `apps` next to them.
import assert from 'node:assert/strict'
import { execFile, spawn } from 'node:child_process'
import { once } from 'node:events'
import { cp, mkdir, readFile, readdir, writeFile } from 'node:fs/promises'
import http from 'node:http'
import { createRequire } from 'node:module'
import path from 'node:path'
import { after, before, describe, it } from 'node:test'
import { pathToFileURL } from 'node:url'
import { promisify } from 'node:util'
import { launch } from '../browser/support.mjs'
import { HTML, MAIN, STORE } from '../browser/list-page.mjs'
import { freePort, snippets, startRelay } from '../node/support.mjs'

const run = promisify(execFile)
const folder = process.env.CONFLUX_PACKAGING
const installed = path.join(folder, 'node_modules/conflux-wasm')
const require = createRequire(path.join(folder, 'package.json'))
const tool = (name) => import(pathToFileURL(require.resolve(name)).href)
const bin = (name) => path.join(folder, 'node_modules/.bin', name)
const app = (name) => path.join(folder, name)

const TYPES = { '.html': 'text/html', '.js': 'text/javascript', '.wasm': 'application/wasm' }
const POLICY = "default-src 'self'; script-src 'self' 'wasm-unsafe-eval'"
const TRUSTED_TYPES = "require-trusted-types-for 'script'; trusted-types conflux"

/** Starts a file server with a strict Content-Security-Policy. Keeps the names of files that it was asked for and lacks. */
const serve = async (root, policy = POLICY) => {
  const missing = []
  const server = http.createServer(async (request, response) => {
    const name = new URL(request.url, 'http://x').pathname
    // Browsers request this file by themselves.
    if (name === '/favicon.ico') return response.writeHead(204).end()
    try {
      const bytes = await readFile(path.join(root, name))
      response.writeHead(200, { 'content-type': TYPES[path.extname(name)] ?? 'text/plain', 'content-security-policy': policy })
      response.end(bytes)
    } catch {
      missing.push(name)
      response.writeHead(404).end()
    }
  })
  server.listen(0, '127.0.0.1')
  await once(server, 'listening')
  return { origin: `http://127.0.0.1:${server.address().port}`, missing, stop: () => server.close() }
}

let browser
before(async () => {
  browser = await launch()
})
after(() => browser.close())

/**
 * Opens a page in a browser profile of its own, so that it starts with an empty cluster. Returns the page's errors and
 * warnings.
 */
const visit = async (url, look) => {
  const context = await browser.newContext()
  const page = await context.newPage()
  const complaints = []
  page.on('pageerror', (error) => complaints.push(error.message))
  page.on('console', (message) => {
    if (['error', 'warning'].includes(message.type())) complaints.push(`${message.text()} ${message.location().url}`)
  })
  page.on('requestfailed', (request) => complaints.push(`${request.url()} ${request.failure()?.errorText}`))
  await page.goto(url)
  try {
    await look(page, complaints)
  } catch (error) {
    error.message += `\nthe page said: ${complaints.join('\n') || 'nothing'}`
    throw error
  }
  await context.close()
  return complaints
}

/** Waits until the program has performed once and shows its state. */
const works = (page) => page.waitForFunction(() => document.title === 'state 7', undefined, { timeout: 20_000 })

/** Checks that what a build has written works with the strict policy, without errors or warnings. */
const worksIn = async (root, file = 'index.html') => {
  // The app's own worker has no Trusted Types policy.
  const { origin, missing, stop } = await serve(root, file === 'worker.html' ? POLICY : `${POLICY}; ${TRUSTED_TYPES}`)
  const complaints = await visit(`${origin}/${file}`, works)
  stop()
  // Browsers do not say when a SharedWorker's file is missing.
  assert.deepEqual([complaints, missing], [[], []])
}

/** Makes a folder for a build's output, with a page that loads it. */
const output = async (name, script = '<script type="module" src="app.js"></script>') => {
  const root = app(`dist-${name}`)
  await mkdir(root, { recursive: true })
  await writeFile(path.join(root, 'index.html'), `<!doctype html><meta charset="utf-8"><title>${name}</title>${script}`)
  return root
}

const emitted = async (root) => (await readdir(root, { recursive: true })).filter((file) => file.endsWith('.wasm'))

describe('Vite', () => {
  const config = (more) => ({ root: app('vite'), configFile: false, logLevel: 'warn', ...more })

  it('works on the development server', async () => {
    const { createServer } = await tool('vite')
    const server = await createServer(config({ server: { port: 0, host: '127.0.0.1' }, cacheDir: app('vite/.cache') }))
    await server.listen()
    const { port } = server.httpServer.address()
    await visit(`http://127.0.0.1:${port}/`, works)
    await visit(`http://127.0.0.1:${port}/worker.html`, works)
    await server.close()
  })

  it('builds a page and a worker that work', async (t) => {
    // The development server has set this for the whole process, and Vite's build follows it.
    process.env.NODE_ENV = 'production'
    t.after(() => (process.env.NODE_ENV = 'development'))
    const { build } = await tool('vite')
    const input = ['index.html', 'worker.html'].map((name) => path.join(app('vite'), name))
    const outDir = app('dist-vite')
    await build(config({ build: { outDir, emptyOutDir: true, rollupOptions: { input } }, worker: { format: 'es' } }))
    assert.equal((await emitted(outDir)).length >= 1, true)
    await worksIn(outDir)
    await worksIn(outDir, 'worker.html')
  })
})

describe('webpack', () => {
  it('builds a page and a worker that work', async () => {
    const { default: webpack } = await tool('webpack')
    const root = await output('webpack')
    const stats = await promisify(webpack)({
      mode: 'production',
      context: folder,
      entry: { app: app('app.js'), page: app('page.js') },
      output: { path: root, filename: '[name].js' },
      performance: { hints: false },
    })
    const { errors, warnings } = stats.toJson({ all: false, errors: true, warnings: true })
    assert.deepEqual([...errors, ...warnings].map(({ message }) => message), [])
    await worksIn(root)
    await writeFile(path.join(root, 'worker.html'), '<!doctype html><title>worker</title><script src="page.js"></script>')
    await worksIn(root, 'worker.html')
  })
})

describe('hot reload, as docs/reference/bundlers.md shows it', () => {
  const files = async () => {
    const recipes = await snippets('docs/reference/bundlers.md')
    const recipe = (name) => recipes.find((one) => one.name === name).code
    const room = `import conflux from 'conflux-wasm'\n${recipe('Hot module replacement with a reducer')}`
    return {
      page: `<!doctype html>${HTML}`,
      store: STORE,
      room,
      fixed: room.replace(/channel: .*/, "id: 'a', clusterSize: 1, channel: { name: 'broadcast', channel: 'board' },"),
      main: MAIN + recipe('Hot module replacement with a reducer, 2') + 'globalThis.node = node',
    }
  }
  /** The documented room, on a relay that runs until the test ends. */
  const onRelay = async (t, code) => {
    const relay = await startRelay({ args: ['--memory', '--allow-origin', '*'] })
    t.after(() => relay.stop())
    return code.replace('{ room:', `{ name: 'websocket', url: 'ws://${relay.address}/ws', room:`)
  }
  /** The module after an edit of its method. */
  const edited = (code, n) => code.replace("'ADD', text }", `'ADD', text: text + ${n} }`)

  /** Edits the method five times. Checks that the page uses each new method, without a reload, and has one node. */
  const editFiveTimes = async (page, edit, expected) => {
    let reloads = 0
    page.on('load', () => reloads++)
    await page.waitForFunction(() => globalThis.node)
    for (let n = 1; n <= 5; n++) {
      const former = await page.evaluateHandle(() => globalThis.node)
      await edit(n)
      await page.waitForFunction((former) => globalThis.node !== former && former.status().phase === 'closed', former)
      await page.evaluate(() => globalThis.node.perform('add', ['milk']))
      assert.deepEqual(await page.evaluate(() => globalThis.node.getState()), expected(n))
      await page.waitForFunction(() => globalThis.node.status().members.length <= 1)
    }
    assert.equal(reloads, 0)
  }
  const all = (n) => Array.from({ length: n }, (_, i) => `milk${i + 1}`)
  const last = (n) => [`milk${n}`]

  /** Edits one of these files while Vite serves them. Returns what the page has written to the console. */
  const inVite = async (name, files, changing, expected) => {
    const { createServer } = await tool('vite')
    const root = app(`hot-${name}`)
    await mkdir(root, { recursive: true })
    files['favicon.ico'] = ''
    for (const file in files) await writeFile(path.join(root, file), files[file])
    // The test itself tells Vite of each edit, because file watchers ignore an edit that follows another one at once.
    const server = { port: 0, host: '127.0.0.1', watch: null }
    const cacheDir = path.join(root, '.cache')
    const vite = await createServer({ root, configFile: false, logLevel: 'warn', server, cacheDir })
    await vite.listen()
    const file = path.join(root, changing)
    const edit = async (n) => {
      await writeFile(file, edited(files[changing], n))
      vite.watcher.emit('change', file)
    }
    const notes = []
    const look = async (page) => {
      page.on('console', (message) => message.type() === 'info' && notes.push(message.text()))
      await editFiveTimes(page, edit, expected)
    }
    const { port } = vite.httpServer.address()
    const complaints = await visit(`http://127.0.0.1:${port}/`, look).finally(() => vite.close())
    assert.deepEqual(complaints, [])
    return notes
  }

  it('in Vite, the next node of an elastic cluster takes the place of the last one and keeps the state', async () => {
    const { page, store, main } = await files()
    const notes = await inVite('elastic', { 'index.html': page, 'main.js': main, 'store.js': store }, 'store.js', all)
    assert.equal(notes.length, 5)
    for (const note of notes) assert.match(note, /has opened `board` again/)
  })

  it('in Vite, `hot` closes the previous node of a room', async (t) => {
    const { page, room, main } = await files()
    assert.deepEqual(await inVite('room', { 'index.html': page, 'main.js': main, 'store.js': await onRelay(t, room) }, 'store.js', all), [])
  })

  it('in Vite, `hot` closes the previous node of a fixed cluster', async () => {
    const { page, fixed, main } = await files()
    const notes = await inVite('fixed', { 'index.html': page, 'main.js': main, 'store.js': fixed }, 'store.js', last)
    assert.deepEqual(notes, [])
  })

  it('in Vite, `dispose` can close the node, if the module accepts its own edits', async () => {
    const { page, store, fixed, main } = await files()
    const dispose = 'import.meta.hot?.dispose(() => node.close())'
    const own = main.replace("import { node } from './store.js'", '')
    for (const [name, code, expected] of [['elastic', store, all], ['fixed', fixed, last]]) {
      const module = `${code}\n${own}\n${dispose}`
      const notes = await inVite(`dispose-${name}`, { 'index.html': page, 'main.js': module }, 'main.js', expected)
      assert.deepEqual(notes, [])
    }
  })

  for (const kind of ['store', 'room']) it(`in webpack, the next node replaces the previous one and keeps the state: ${kind}`, async (t) => {
    const { default: webpack } = await tool('webpack')
    const { page, main, [kind]: code } = await files()
    const store = (await onRelay(t, code)).replace('import.meta.hot', 'import.meta.webpackHot')
    const [from, root] = [app(`hot-webpack-${kind}`), app(`dist-hot-${kind}`)]
    const write = (file, code) => writeFile(path.join(from, file), code)
    await mkdir(from, { recursive: true })
    await write('store.js', store)
    // Without a development server, the page itself has to ask for updates.
    const check = 'globalThis.update = () => import.meta.webpackHot.check(true)'
    await write('main.js', `${main.replace('import.meta.hot', 'import.meta.webpackHot')}\n${check}`)
    const compiler = webpack({
      mode: 'development',
      devtool: false,
      context: from,
      entry: { main: './main.js' },
      output: { path: root },
      recordsPath: path.join(from, 'records.json'),
      plugins: [new webpack.HotModuleReplacementPlugin()],
    })
    const build = async () => assert.equal((await promisify(compiler.run.bind(compiler))()).hasErrors(), false)
    await build()
    await writeFile(path.join(root, 'index.html'), page)
    const { origin, stop } = await serve(root, `${POLICY}; connect-src 'self' ws://127.0.0.1:*`)
    const look = (page) => {
      const edit = async (n) => {
        await write('store.js', edited(store, n))
        await build()
        await page.evaluate(() => globalThis.update())
      }
      return editFiveTimes(page, edit, all)
    }
    const complaints = await visit(`${origin}/index.html`, look).finally(stop)
    assert.deepEqual(complaints, [])
  })
})

describe('esbuild', () => {
  const build = async (options) => {
    const esbuild = await tool('esbuild')
    const { errors, warnings } = await esbuild.build({ bundle: true, minify: true, logLevel: 'silent', absWorkingDir: folder, ...options })
    return [...errors, ...warnings].map(({ text }) => text)
  }

  it('builds a module that works with the three files copied next to it', async () => {
    const root = await output('esbuild')
    assert.deepEqual(await build({ entryPoints: [app('app.js')], outdir: root, format: 'esm' }), [])
    for (const name of ['conflux_bg.wasm', 'timer.js', 'ports.js']) await cp(path.join(installed, name), path.join(root, name))
    await worksIn(root)
  })

  it('builds the inline entry as a plain script that needs no other file', async () => {
    const root = await output('inline', '<script src="inline.js" defer></script>')
    const options = { entryPoints: [app('inline.js')], outdir: root, format: 'iife', logOverride: { 'empty-import-meta': 'silent' } }
    assert.deepEqual(await build(options), [])
    assert.deepEqual(await emitted(root), [])
    await worksIn(root)
  })

  it('builds the slim entry, which loads the WebAssembly module that the program gives it', async () => {
    const root = await output('slim', '<script type="module" src="slim.js"></script>')
    assert.deepEqual(await build({ entryPoints: [app('slim.js')], outdir: root, format: 'esm' }), [])
    for (const name of ['timer.js', 'ports.js']) await cp(path.join(installed, name), path.join(root, name))
    await cp(path.join(installed, 'conflux_bg.wasm'), path.join(root, 'core.wasm'))
    await worksIn(root)
  })
})

describe('Rollup', () => {
  it('builds a module that works with the three files copied next to it', async () => {
    const { rollup } = await tool('rollup')
    const { nodeResolve } = await tool('@rollup/plugin-node-resolve')
    const warnings = []
    const bundle = await rollup({
      input: app('app.js'),
      plugins: [nodeResolve({ browser: true })],
      onwarn: (warning) => warnings.push(warning.message),
    })
    const root = await output('rollup')
    await bundle.write({ dir: root, format: 'es' })
    await bundle.close()
    assert.deepEqual(warnings, [])
    for (const name of ['conflux_bg.wasm', 'timer.js', 'ports.js']) await cp(path.join(installed, name), path.join(root, name))
    await worksIn(root)
  })
})

describe('Bun', () => {
  // pnpm does not run the install script that links the binary.
  const bun = async (...args) => {
    const [platform] = await readdir(app('node_modules/@oven'))
    return run(app(`node_modules/@oven/${platform}/bin/bun`), args, { cwd: folder, env: { ...process.env, DO_NOT_TRACK: '1' } })
  }

  it('builds a module that works with the three files copied next to it', async () => {
    const root = await output('bun')
    await bun('build', 'app.js', '--minify', '--outdir', root)
    for (const name of ['conflux_bg.wasm', 'timer.js', 'ports.js']) await cp(path.join(installed, name), path.join(root, name))
    await worksIn(root)
  })

  it('runs a node', async () => {
    const { stdout } = await bun('--eval', `
      import conflux from 'conflux-wasm'
      const node = conflux({ id: 'a', clusterSize: 1, channel: { name: 'memory' }, methods: { add: (n) => n }, reduce: (sum = 0, n) => sum + n })
      await node.perform('add', [7])
      await node.close()
      // Only this channel needs a socket class and an AbortController.
      await conflux({ channel: { name: 'websocket', url: 'ws://127.0.0.1:${await freePort()}/ws', room: 'r' }, methods: {}, reduce: () => 0 }).close()
      console.log('state ' + node.getState())`)
    assert.equal(stdout, 'state 7\n')
  })
})

describe('workerd', () => {
  for (const condition of ['workerd', 'edge-light']) {
    it(`renders the initial state with the condition ${condition}, and runs a node with the slim entry`, async () => {
      const { build } = await tool('esbuild')
      const outdir = app(`dist-${condition}`)
      const conditions = [condition, 'worker', 'browser']
      await build({ entryPoints: [app('edge.js')], outdir, bundle: true, format: 'esm', conditions, loader: { '.wasm': 'copy' }, assetNames: 'core' })
      await writeFile(path.join(outdir, 'config.capnp'), `
        using Workerd = import "/workerd/workerd.capnp";
        const config :Workerd.Config = (services = [(name = "main", worker = (
          compatibilityDate = "2025-09-01",
          modules = [(name = "edge.js", esModule = embed "edge.js"), (name = "core.wasm", wasm = embed "core.wasm")],
        ))]);`)
      const { stdout, stderr } = await run(bin('workerd'), ['test', 'config.capnp'], { cwd: outdir })
      assert.match(stdout + stderr, /rendered 1, fixed UNSUPPORTED, slim 8/)
    })
  }
})

describe('a plain page', () => {
  const plain = async (name) => {
    const root = await output(name, '<script type="module" src="main.js"></script>')
    await cp(installed, path.join(root, 'conflux-wasm'), { recursive: true })
    await cp(app('run.js'), path.join(root, 'run.js'))
    const program = await readFile(app('app.js'), 'utf8')
    await writeFile(path.join(root, 'main.js'), program.replace("'conflux-wasm'", "'./conflux-wasm/browser.js'"))
    return root
  }

  it('works from a static server, with a strict policy', async () => worksIn(await plain('plain')))

  it('needs wasm-unsafe-eval in the policy', async () => {
    const { origin, stop } = await serve(await plain('policy'), "script-src 'self'")
    await visit(`${origin}/index.html`, async (page, complaints) => {
      if (complaints.length === 0) await page.waitForEvent('pageerror')
      assert.match(complaints.join(), /wasm-unsafe-eval|unsafe-eval/)
    })
    stop()
  })
})

describe('Next.js', () => {
  it('renders on the server, and works in the browser', async () => {
    const cwd = app('next')
    const env = { ...process.env, NODE_ENV: 'production', NEXT_TELEMETRY_DISABLED: '1' }
    await run(bin('next'), ['build'], { cwd, env, timeout: 300_000 }).catch((error) => assert.fail(`${error.stdout}${error.stderr}`))
    const port = await freePort()
    const server = spawn(process.execPath, [path.join(folder, 'node_modules/next/dist/bin/next'), 'start', '-p', String(port), '-H', '127.0.0.1'], { cwd, env, stdio: ['ignore', 'pipe', 'inherit'] })
    for await (const chunk of server.stdout) if (String(chunk).includes('Ready')) break
    const html = await (await fetch(`http://127.0.0.1:${port}/`)).text()
    assert.match(html, /no node yet/)
    // Next.js moves the package into its bundle. A node on the server then fails with an error that says what to do.
    const { code, message } = await (await fetch(`http://127.0.0.1:${port}/node`)).json()
    assert.match(`${code} ${message}`, /^CANNOT_LOAD .*serverExternalPackages/)
    const shows = (page) => page.waitForFunction(() => document.querySelector('p').textContent === 'state 7', undefined, { timeout: 20_000 })
    const complaints = await visit(`http://127.0.0.1:${port}/`, shows)
    assert.match(await (await fetch(`http://127.0.0.1:${port}/shared`)).text(), /from initial/)
    complaints.push(...await visit(`http://127.0.0.1:${port}/shared`, (page) => page.waitForSelector('[part~=own]')))
    server.kill()
    await once(server, 'exit')
    assert.deepEqual(complaints.filter((text) => !text.includes('404')), [])
  })
})

describe('package checkers', () => {
  it('publint reports nothing', async () => {
    const { publint } = await tool('publint')
    const { messages } = await publint({ pkgDir: installed, strict: true, pack: 'npm' })
    assert.deepEqual(messages, [])
  })

  it('attw reports nothing', async () => {
    const npm = path.dirname(process.env.CONFLUX_PACKAGE)
    const tarball = path.join(npm, (await readdir(npm)).find((name) => name.endsWith('.tgz')))
    const attw = (...args) => run(bin('attw'), [tarball, '--format', 'ascii', '--no-color', ...args]).catch((error) => assert.fail(error.stdout))
    await attw('--entrypoints', '.', 'shared', 'react', 'redux', 'zustand', 'background', 'server', 'backend', 'undo', 'text', 'yjs', 'effects', 'methods', 'view', 'files', 'socket.io', '--profile', 'node16')
    // These entries are for browsers and bundlers only.
    await attw('--entrypoints', 'inline', 'slim', 'vue', 'svelte', 'solid', 'devtools', '--profile', 'esm-only')
  })
})
