// The last release's own tests of the public API, run against the current package and relay.
import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { cp, readFile, rm, writeFile } from 'node:fs/promises'
import path from 'node:path'
import { text } from 'node:stream/consumers'
import { it } from 'node:test'
import { RELEASES } from '../releases.mjs'
import { REWORDED } from './reworded.mjs'

const { name, skip, source } = RELEASES.at(-1)

/**
 * Its other files test single modules, the package's layout, the relay's operation or the website.
 */
const FILES = {
  node: [
    'api',
    'applied',
    'backend',
    'bindings',
    'collection',
    'effects',
    'enhancer',
    'enhancer-drag',
    'frameworks',
    'guide',
    'has-state',
    'instant-undo',
    'latest',
    'local-migration',
    'memory-room',
    'mutation',
    'optimistic',
    'parity',
    'pending',
    'presence',
    'redux-page',
    'replicated-store',
    'rooms',
    'store-writes',
    'sync',
    'text',
    'undo',
    'upgrades',
    'yjs',
    'zustand',
  ],
  browser: [
    'background',
    'bindings',
    'history',
    'offline',
    'rooms',
    'stored-migrations',
    'sync',
    'users',
  ],
}

/**
 * The names of the tests that have failed, without the suites around them, and how many have
 * passed.
 */
const resultsOf = (tap) => ({
  failed: [...tap.matchAll(/^ *not ok \d+ - (.*)\n([^]*?)^ *\.\.\.$/gm)]
    .filter(([, , details]) => !/subtestsFailed/.test(details))
    .map(([, name]) => name),
  passed: Number(/^# pass (\d+)/m.exec(tap)?.[1]),
})

const patch = async (name, pattern, replacement) => {
  const file = path.join(source, `tests/${name}.test.mjs`)
  await writeFile(file, (await readFile(file, 'utf8')).replace(pattern, replacement))
}

const reword = async (file) => {
  let code = await readFile(file, 'utf8')
  for (const [before, after] of REWORDED) code = code.replaceAll(before, () => after)
  await writeFile(file, code)
}

it(`passes the API tests of ${name}`, { skip }, async (t) => {
  const files = Object.entries(FILES).flatMap(([folder, names]) =>
    names.map((file) => `tests/${folder}/${file}.test.mjs`),
  )
  // This test expects a seeded room without waiting for the service, and then hangs.
  await patch('node/yjs', /=> code, backend\)$/m, '$&; await service.ready')
  // This one lists all methods of a node, so it must know the added ones.
  await patch('node/api', "'ready', 'settled'", "'ready', 'reconnect', 'settled'")
  await patch('node/api', /(?<!'broadcast', )'close', 'constructor'/, "'broadcast', $&")
  // The same for its events.
  await patch('node/api', 'presence, provisional', 'presence, broadcast, provisional')
  // This one is a size budget. The current one is in the same file of this repository.
  await patch('node/redux-page', /bytes < [\d_]+/, 'bytes < 27_000')
  // This one expects frozen copies in a production build, which now saves their cost.
  await patch('node/mutation', "['production', ", '[undefined, ')
  // This one makes the method of IndexedDB fail with which that release writes its records.
  await patch('browser/offline', /\bput\b/g, 'add')
  for (const file of files) await reword(path.join(source, file))
  // The package must find the same copy of React as the release's tests.
  const copy = path.join(source, 'target/npm/conflux-wasm')
  await rm(copy, { recursive: true, force: true })
  await cp(process.env.CONFLUX_PACKAGE, copy, { recursive: true })
  const env = {
    ...process.env,
    CONFLUX_PACKAGE: copy,
    NODE_PATH: path.join(source, 'node_modules'),
    NODE_TEST_CONTEXT: undefined,
  }
  const runner = spawn(
    process.execPath,
    ['--test', '--test-reporter=tap', '--test-concurrency=2', ...files],
    { cwd: source, env, signal: t.signal },
  )
  const [tap] = await Promise.all([text(runner.stdout), once(runner, 'close')])
  const { failed, passed } = resultsOf(tap)
  t.diagnostic(`${passed} passed`)
  assert.deepEqual(failed, [], tap.match(/^ *not ok [^]*?^ *\.\.\.$/gm)?.join('\n'))
  assert.ok(passed > 300, `only ${passed} tests have run`)
})
