// The recipe for `pm2 reload` in docs/operations.md, with the app of docs/production.md.
import assert from 'node:assert/strict'
import { readFileSync, writeFileSync } from 'node:fs'
import { it } from 'node:test'
import { freePort } from '../node/support.mjs'
import { answers, block, visitor } from '../relay/app-server.mjs'
import { numbers, run } from '../relay/support.mjs'
import { SECRETS, filesOf, reducerApp } from '../relay/template-app.mjs'

const PM2 = `${process.env.CONFLUX_PACKAGING}/node_modules/pm2/bin/pm2`
const BUILD = [
  'node_modules/vite/bin/vite.js',
  'build',
  '--ssr',
  'src/start.ts',
  '--outDir',
  'dist-server',
]

it('pm2 reload deploys changed reducers while a user works', { timeout: 180_000 }, async (t) => {
  const start = (await filesOf('production'))['src/start.ts']
  const cwd = await reducerApp({
    'src/start.ts': start.replace(/const server = .*/, await block('operations', 'waitForData')),
    'ecosystem.config.cjs': await block('operations', 'exec_mode'),
  })
  const PORT = await freePort()
  const env = {
    ...process.env,
    PORT,
    ...SECRETS,
    PM2_HOME: `${cwd}/pm2`,
    // These keep pm2 from asking for its latest version.
    PM2_DISCRETE_MODE: 'true',
    PM2_DISABLE_VERSION_CHECK: 'true',
  }
  const node = (...args) => run(process.execPath, args, { cwd, env })
  const reducerOf = (build) =>
    `(state = [], action) => action ? [...state, [+action.text, ${build}]] : state`
  const build = (number) => {
    writeFileSync(`${cwd}/src/reducer.ts`, `export const reduce = ${reducerOf(number)}`)
    return node(...BUILD)
  }
  t.after(() => node(PM2, 'kill'))
  await build(1)
  await node(PM2, 'start', 'ecosystem.config.cjs')
  const site = `http://127.0.0.1:${PORT}`
  await answers(site)
  const body = new URLSearchParams({ user: 'ann', password: 'ann-secret' })
  const { headers } = await fetch(`${site}/api/login`, { method: 'POST', body, redirect: 'manual' })
  const cookie = headers
    .getSetCookie()
    .map((it) => it.split(';')[0])
    .join('; ')
  const open = (build) =>
    visitor(
      t,
      site,
      cookie,
      { room: 'doc-1' },
      { reduce: new Function(`return ${reducerOf(build)}`)() },
    )

  const page = open(1)
  let count = 0
  const add = () => page.perform('add', [`${++count}`])
  await add()
  for (const number of [2, 3]) {
    await build(number)
    let isDone = false
    const reload = node(PM2, 'reload', 'app').finally(() => (isDone = true))
    while (!isDone) await add()
    await reload
    await add()
  }

  const reloaded = open(3)
  await reloaded.ready
  const state = reloaded.getState()
  assert.deepEqual(
    state.map(([number]) => number),
    numbers(1, count),
  )
  assert.deepEqual([...new Set(state.map(([, build]) => build))], [1, 2, 3])
  const [{ pm2_env: app }] = JSON.parse(await node(PM2, 'jlist'))
  assert.deepEqual([app.restart_time, readFileSync(app.pm_err_log_path, 'utf8')], [2, ''])
})
