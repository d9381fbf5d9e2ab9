// The scripts of late-engine/scripts.mjs, in rooms in memory.
import assert from 'node:assert/strict'
import path from 'node:path'
import { it } from 'node:test'
import { pathToFileURL } from 'node:url'
import { RULES, play, randomScript } from '../late-engine/scripts.mjs'
import { modulesDir } from '../modules.mjs'
import { pausesOf } from './documents.mjs'
import { imported as conflux } from './support.mjs'

const load = (name) => import(pathToFileURL(path.join(modulesDir, `${name}.js`)).href)
const [{ createHandle }, { connector }, { saveChanges }] = await Promise.all(
  ['create-shared', 'connector', 'save-changes'].map(load),
)
const { CONFLUX_SEED = 1, CONFLUX_SEEDS = 12 } = process.env

let rooms = 0

const playerOf = (t) => {
  const world = { conflux, connector, createHandle, saveChanges, pause: pausesOf(t) }
  return async (script, how) => {
    const room = `late-${++rooms}`
    const as = (sub) => ({ room, channel: { name: 'memory', claims: { sub } } })
    const judge = createHandle({ ...RULES, ...as('judge'), conflux }, async () =>
      connector(conflux),
    )
    t.after(judge.close)
    await judge.ready()
    const outcome = await play(world, as('ann'), script, how)
    assert.deepEqual(outcome.shown, outcome.saved)
    return outcome
  }
}

for (const [name, script, expected] of [
  ['a refused click leaves an earlier one', [['title'], ['refused']], { title: 'm1' }],
  ['two clicks are two undo steps', [['title'], ['name'], ['undo']], { title: 'm1' }],
  ['a form does not overwrite a later edit', [['form'], ['name']], { name: 'm2' }],
  ['an edit overwrites an earlier method', [['rename'], ['title']], { title: 'm2' }],
])
  it(name, async (t) => {
    const play = playerOf(t)
    const late = await play(script, { loadsAfter: script.length, isOnline: true })
    const { title, owner } = late.shown
    assert.deepEqual({ title, name: owner.name }, { title: '', name: 'old', ...expected })
    assert.deepEqual(late, await play(script, { isOnline: true }))
  })

for (const isOnline of [false, true])
  for (let seed = Number(CONFLUX_SEED); seed < +CONFLUX_SEED + +CONFLUX_SEEDS; seed++) {
    const { script, loadsAfter } = randomScript(seed, isOnline)
    it(`seed ${seed}, ${isOnline ? 'online' : 'offline'}`, async (t) => {
      t.diagnostic(`${script.join(' / ')}, loaded after ${loadsAfter}`)
      const play = playerOf(t)
      const loaded = await play(script, { isOnline })
      assert.deepEqual(await play(script, { isOnline, loadsAfter }), loaded)
    })
  }
