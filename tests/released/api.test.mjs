// The last release's own tests of the public API, run against the current package and relay.
import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { cp, readFile, rm, writeFile } from 'node:fs/promises'
import path from 'node:path'
import { text } from 'node:stream/consumers'
import { it } from 'node:test'
import { release } from '../releases.mjs'

const { name, skip, source } = release('65ffa68')

/**
 * Its other files test single modules, the package's layout, the relay's operation or the website.
 */
const FILES = {
  node: [
    'api',
    'backend',
    'bindings',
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
    'text',
    'undo',
    'upgrades',
    'zustand',
  ],
  browser: ['background', 'bindings', 'offline', 'rooms', 'stored-migrations'],
}

/** The tests that are skipped, and why. */
const EXCEPTIONS = {
  'a tab that is loaded again goes on with what it has done itself, whatever others have left':
    "a page now shows and sends all of its user's stored work, not only its own tab's",
  'a page that closes before anything has arrived leaves it to the next one, and reports no refusal':
    "for the same reason, the `pending === 1` that it waits for lasts only until the second page's work is read",
  'each way to share a store adds less than 4 KB to a bundle':
    'the budget for these entries is now 10 KB',
  'does not compare every item of a large collection, unless an action has replaced it':
    'it counts the reads of a shortcut that judged a collection by one item; every item is compared now',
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

/**
 * Edits the release's cached file, because Node.js 20 cannot skip tests by name. Messages may
 * change, and one word of them has.
 */
const skipExceptions = async (file) => {
  const code = await readFile(file, 'utf8')
  await writeFile(
    file,
    Object.keys(EXCEPTIONS).reduce(
      (code, name) => code.replace(`it('${name}'`, `it.skip('${name}'`),
      code.replace(/(?<=\/|\\\) )wants /g, 'expects '),
    ),
  )
}

it(`passes the API tests of ${name}`, { skip }, async (t) => {
  const files = Object.entries(FILES).flatMap(([folder, names]) =>
    names.map((file) => `tests/${folder}/${file}.test.mjs`),
  )
  for (const file of files) await skipExceptions(path.join(source, file))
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
  t.diagnostic(`${passed} passed, ${Object.keys(EXCEPTIONS).length} exceptions`)
  assert.deepEqual(failed, [], tap.match(/^ *not ok [^]*?^ *\.\.\.$/gm)?.join('\n'))
  assert.ok(passed > 300, `only ${passed} tests have run`)
})
