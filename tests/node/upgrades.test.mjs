// A new version of an application opens what the old one has stored, and no node of the old one is
// left. The last actions are in the log only.
import assert from 'node:assert/strict'
import { mkdtemp, rm } from 'node:fs/promises'
import os from 'node:os'
import path from 'node:path'
import { after, describe, it } from 'node:test'
import { imported as conflux, snippets } from './support.mjs'

const root = await mkdtemp(path.join(os.tmpdir(), 'conflux-upgrades-'))
after(() => rm(root, { recursive: true }))
let tests = 0

const methods = {
  add: (text) => ({ type: 'ADD', text }),
  remove: (text) => ({ type: 'REMOVE', text }),
}

/** Stores something with the old version, and opens it with the new one. Returns its node. */
const upgrade = async (old, performs, next) => {
  const place = `upgrades-${++tests}`
  const options = {
    id: 'a',
    clusterSize: 1,
    channel: { name: 'memory', channel: place },
    storage: { name: 'file', path: path.join(root, place) },
    methods,
  }
  const node = conflux({ ...options, ...old })
  for (const perform of performs) await node.perform(...perform)
  // As in a crash, it then closes without saving its state.
  node.simulate({ isolated: true })
  await node.close()
  return conflux({ ...options, version: 2, ...next })
}

/** Lists of texts, as the version 1 has them. */
const texts = (state = [], action) => {
  if (action?.type === 'ADD') return [...state, action.text]
  if (action?.type === 'REMOVE') return state.filter((text) => text !== action.text)
  return state
}

describe('a new version of an application', () => {
  it('reduces the old actions on the state that `migrate` has made', async () => {
    const next = {
      migrate: (state) => ({ title: 'My board', texts: state }),
      reduce: (state = { title: 'My board', texts: [] }, action) =>
        action === null ? state : { ...state, texts: texts(state.texts, action) },
    }
    for (const [performs, expected] of [
      [[['add', ['milk']]], ['milk']],
      [
        [
          ['add', ['milk']],
          ['remove', ['milk']],
        ],
        [],
      ],
      // Nothing changes, and the new reducer fails on the old state.
      [[['remove', ['milk']]], []],
      [[], []],
    ]) {
      const node = await upgrade({ reduce: texts }, performs, next)
      await node.perform('add', ['bread'])
      assert.deepEqual(node.getState(), { title: 'My board', texts: [...expected, 'bread'] })
      await node.close()
    }
  })

  it('does not take an old state for a new one', async () => {
    const seats =
      (seat) =>
      (state = {}, action) =>
        action?.type === 'ADD' ? { ...state, [action.text]: seat(state[action.text]) } : state
    const node = await upgrade(
      { reduce: seats(() => 'taken') },
      [
        ['add', ['A']],
        ['add', ['B']],
      ],
      {
        migrate: (state) =>
          Object.fromEntries(Object.entries(state).map(([seat, who]) => [seat, { who, since: 0 }])),
        reduce: seats(() => ({ who: 'taken', since: 0 })),
      },
    )
    await node.ready
    assert.deepEqual(node.getState(), {
      A: { who: 'taken', since: 0 },
      B: { who: 'taken', since: 0 },
    })
    await node.close()
  })

  it('may have a reducer that knows the old actions on old states only, as earlier releases wanted it', async () => {
    const ignores = (state) => state
    const fails = (_, action) => assert.fail(`${action.type} is unknown`)
    for (const others of [ignores, fails]) {
      const reduce = (state = { texts: [] }, action) => {
        if (action === null) return state
        if (Array.isArray(state)) return texts(state, action)
        return action.type === 'PUT'
          ? { texts: [...state.texts, action.text] }
          : others(state, action)
      }
      const next = {
        reduce,
        migrate: (state) => ({ texts: state }),
        methods: { put: (text) => ({ type: 'PUT', text }) },
      }
      const node = await upgrade(
        { reduce: texts },
        [
          ['add', ['milk']],
          ['add', ['tea']],
        ],
        next,
      )
      await node.perform('put', ['bread'])
      assert.deepEqual(node.getState(), { texts: ['milk', 'tea', 'bread'] })
      await node.close()
    }
  })

  it('converts old actions with `migrateAction`, as docs/reference/reducers.md shows', async () => {
    const { code } = (await snippets('docs/reference/reducers.md')).find(
      ({ name }) => name === 'After a crash',
    )
    const documented = new Function(`return { version: 3, ${code} }`)()
    const reduce = (state = { texts: [] }, action) => {
      assert.ok(
        action === null || (action.type === 'CREATE' && state.texts),
        'the reducer gets only what it knows',
      )
      return action ? { texts: [...state.texts, action.text] } : state
    }
    const next = {
      reduce,
      migrate: (state) => ({ texts: state }),
      methods: { create: (text) => ({ type: 'CREATE', text }) },
    }
    const skip = (_, from) => (from === 1 ? null : assert.fail())
    for (const [options, expected] of [
      [documented, ['milk', 'tea']],
      [{ migrateAction: skip }, ['tea']],
    ]) {
      const node = await upgrade({ reduce: texts }, [['add', ['milk']]], { ...next, ...options })
      await node.perform('create', ['tea'])
      assert.deepEqual(node.getState(), { texts: expected })
      await node.close()
    }
  })

  it('changes nothing if `migrateAction` fails or returns nothing', async () => {
    for (const [migrateAction, message] of [
      [() => assert.fail('unknown'), /unknown/],
      [() => {}, /migrateAction/],
    ]) {
      const node = await upgrade({ reduce: texts }, [['add', ['milk']]], {
        reduce: texts,
        migrate: (state) => state,
        migrateAction,
      })
      await assert.rejects(node.perform('add', ['bread']), { code: 'MIGRATION_FAILED', message })
      await node.close()
    }
  })

  it('changes nothing if its reducer fails on an old action in any case', async () => {
    const reduce = (state = { texts: [] }, action) =>
      action === null ? state : assert.fail('it knows no actions')
    const node = await upgrade({ reduce: texts }, [['add', ['milk']]], {
      reduce,
      migrate: (state) => ({ texts: state }),
    })
    await assert.rejects(node.perform('add', ['bread']), {
      code: 'MIGRATION_FAILED',
      message: /an older action failed.*it knows no actions/,
    })
    await node.close()
  })
})
