// The default data folders: the mode alone chooses one, and no rooms seem to vanish.
import assert from 'node:assert/strict'
import { existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { it } from 'node:test'
import { project, visitor } from './app-server.mjs'
import { FILES, SERVER, launch } from './command.mjs'
import { eventually, program, run } from './support.mjs'

const MARK = '.single-mode'
const create = () => {
  const cwd = project({ ...FILES, 'server.ts': SERVER.replace(', data }', ' }') })
  return { cwd, inside: path.join(cwd, 'conflux-data') }
}

/** Runs a command, adds these items to a room, and returns all that it has, or the failure. */
const visit = async (t, cwd, command, ...items) => {
  const server = launch(t, cwd, [command, '--port', '0'])
  await eventually(() => server.hasExited || /listening/.test(server.log))
  if (server.hasExited) return { failure: server.log }
  const [, folder] = /the data folder is (.*), because/.exec(server.log) ?? []
  const ann = items.length > 0 ? visitor(t, /http:\S+\d/.exec(server.log)[0], 'ann') : undefined
  for (const item of items) await ann.perform('add', [item])
  await ann?.close()
  await server.stop()
  return { folder, items: ann?.getState().join(' ').replaceAll('old ', '') }
}
/** Leaves a folder as 0.6.0 has written it. */
const age = (folder) => rmSync(path.join(folder, MARK))

for (const order of [
  ['dev', 'start'],
  ['start', 'dev'],
]) {
  it(`each command has its own rooms, after ${order.join(' and ')}`, async (t) => {
    const { cwd, inside } = create()
    mkdirSync(inside)
    for (const command of order)
      assert.equal((await visit(t, cwd, command, command)).items, command)
    for (const command of order)
      assert.equal((await visit(t, cwd, command, 'again')).items, `${command} again`)
    assert.match(await run(program, ['room', 'list'], { cwd }), /\tr$/)
  })
}

it("production stops if only 0.6.0's other folder has rooms, and both ways out work", async (t) => {
  const { cwd, inside } = create()
  // Neither an empty database nor an empty volume counts as rooms.
  const { folder } = await visit(t, cwd, 'dev')
  age(folder)
  assert.equal((await visit(t, cwd, 'start')).failure, undefined)
  assert.equal((await visit(t, cwd, 'dev', 'a')).items, 'a')
  const { failure } = await visit(t, cwd, 'start')
  assert.ok(failure.includes(`${inside} has no rooms, but ${folder} has some`), failure)
  assert.equal((await visit(t, cwd, 'dev', 'b')).items, 'a b')

  writeFileSync(/the empty file (.*)/.exec(failure)[1], '')
  assert.equal((await visit(t, cwd, 'start')).failure, undefined)
  age(folder)
  rmSync(inside, { recursive: true })
  renameSync(folder, inside)
  assert.equal((await visit(t, cwd, 'start', 'c')).items, 'a b c')
})

it('production starts if both folders have rooms', async (t) => {
  const { cwd } = create()
  await visit(t, cwd, 'start', 'a')
  age((await visit(t, cwd, 'dev', 'other')).folder)
  assert.equal((await visit(t, cwd, 'start', 'b')).items, 'a b')
})

it("development copies the rooms of 0.6.0's conflux-data once, with their seal key", async (t) => {
  const { cwd, inside } = create()
  age((await visit(t, cwd, 'dev')).folder)
  await visit(t, cwd, 'start', 'a')
  age(inside)
  writeFileSync(path.join(inside, 'seal.key'), 'k'.repeat(64))
  const { items, folder } = await visit(t, cwd, 'dev', 'b')
  assert.equal(items, 'a b')
  assert.equal(readFileSync(path.join(folder, 'seal.key'), 'utf8'), 'k'.repeat(64))
  assert.equal((await visit(t, cwd, 'start', 'c')).items, 'a c')
  assert.equal((await visit(t, cwd, 'dev', 'd')).items, 'a b d')
  rmSync(folder, { recursive: true })
  assert.equal((await visit(t, cwd, 'dev', 'e')).items, 'e')
})

it('production needs no home folder', async (t) => {
  const withoutHome = `import os from 'node:os'
    os.homedir = () => { throw new Error('ENOENT') }
    process.getBuiltinModule('module').syncBuiltinESMExports()`
  const NODE_OPTIONS = `--import=data:text/javascript,${encodeURIComponent(withoutHome)}`
  const server = launch(t, create().cwd, ['start', '--port', '0'], {
    NODE_OPTIONS,
    XDG_STATE_HOME: '',
  })
  await eventually(() => server.hasExited || /listening/.test(server.log))
  assert.match(server.log, /listening/)
})

it('createServer goes by NODE_ENV, and does not guess whether conflux-data is meant', async () => {
  const { cwd, inside } = create()
  const code = `import { createServer } from 'conflux-wasm/server'
    import { methods, reduce } from './app.js'
    const server = await createServer({ methods, reduce, authorize() {} })
    await server.perform('r', 'add', ['a'])
    console.log('items:', (await server.read('r')).state.length)
    await server.close()`
  const count = async (NODE_ENV) => {
    const options = { cwd, env: { ...process.env, NODE_ENV } }
    const output = await run(process.execPath, ['--input-type=module', '--eval', code], options)
    return Number(/items: (\d+)/.exec(output)[1])
  }
  assert.deepEqual([await count(undefined), await count('development')], [1, 2])
  assert.ok(!existsSync(inside))
  mkdirSync(inside)
  await assert.rejects(count(undefined), /unclear whether to use .*conflux-data\. Set NODE_ENV/)
  assert.deepEqual([await count('production'), await count('development')], [1, 3])
})
