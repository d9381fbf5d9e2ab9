// Performs that an older version of the app has stored, and an undo that outlives its page.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { openPage, openSite, unlocked } from './support.mjs'

const { site, browser } = await openSite()

/**
 * Opens a page whose `start()` creates this version's node. Version 2 renames `add`, and drops
 * `ping`.
 */
const open = async (context, room, version, offline) => {
  const page = await openPage(context, `${site.origin}/blank.html`)
  await unlocked(page)
  await page.evaluate(
    async ([room, version, offline]) => {
      const [{ default: conflux }, { createUndo }, { withArgs }] = await Promise.all([
        import('/conflux-wasm/browser.js'),
        import('/conflux-wasm/undo.js'),
        import('/conflux-wasm/methods.js'),
      ])
      const add = (text) => ({ text })
      const anything = { '~standard': { validate: (value) => ({ value }) } }
      const show = withArgs([anything, anything], (a, b) => add(`${a} ${b}`))
      const migratePerform = (name, args, from) => {
        if (name === 'show') return [name, args]
        const [text] = args
        if (text === 'bad') throw new Error('cannot convert')
        return name === 'ping' ? null : ['create', [{ text: `${text} from ${from}` }]]
      }
      const app =
        version === 1
          ? { methods: { add, ping: add, remove: (text) => ({ text, isRemoval: true }) } }
          : { methods: { create: (item) => item }, migrate: (state) => state, migratePerform }
      const reduce = (state = [], action) =>
        !action
          ? state
          : action.isRemoval
            ? state.filter((text) => text !== action.text)
            : [...state, action.text]
      const refused = (window.refused = [])
      window.start = () => {
        const node = conflux({
          channel: { name: 'websocket', url: `ws://${location.host}/ws`, room },
          optimistic: true,
          version,
          offline,
          reduce,
          ...app,
          methods: { ...app.methods, show },
        })
        node.on('rejected', ({ args, error }) => refused.push([error.code, ...args]))
        node.on('error', () => {})
        window.undo = createUndo(node, { invert: ({ text }) => ['remove', [text]] })
        return (window.node = node)
      }
    },
    [room, version, offline],
  )
  return page
}

const newContext = async (t) => {
  const context = await browser.newContext()
  t.after(() => context.close())
  return context
}

/** Runs a script without a connection, and closes the page once its performs are stored. */
const leave = async (page, script) => {
  await page.evaluate(
    `start().simulate({ isolated: true }); node.on('rejected', () => {}); ${script}; null`,
  )
  await page.evaluate("node[Symbol.for('conflux.context')].journals.stored()")
  await page.close()
}
const OLD_WORK =
  "for (const call of [['add', ['a']], ['ping', ['x']], ['add', ['bad']], ['add', ['b']]]) node.perform(...call)"

for (const [where, offline] of [
  ['an offline queue', true],
  ['a page that could not send', false],
]) {
  it(`migratePerform converts, drops or reports the performs of ${where}`, async (t) => {
    const context = await newContext(t)
    await leave(await open(context, where, 1, offline), OLD_WORK)
    const page = await open(context, where, 2, offline)
    await page.evaluate('void start()')
    await page.waitForFunction('node.getState().length === 2 && node.status().pending === 0')
    assert.deepEqual(await page.evaluate('[node.getState(), refused]'), [
      ['a from 1', 'b from 1'],
      [['MIGRATION_FAILED', 'bad']],
    ])
  })
}

it('a stored `undefined` argument reaches its schema, with and without a migration', async (t) => {
  for (const version of [1, 2]) {
    const [context, room] = [await newContext(t), `undefined-${version}`]
    await leave(await open(context, room, 1, true), "node.perform('show', [undefined, null])")
    const page = await open(context, room, version, true)
    await page.evaluate('void start()')
    await page.waitForFunction('node.getState().length > 0')
    assert.deepEqual(await page.evaluate('node.getState()'), ['undefined null'])
  }
})

it('a queue is migrated once, even if an old page opens in between', async (t) => {
  const context = await newContext(t)
  for (const [version, script] of [
    [1, "void node.perform('add', ['a'])"],
    [2, ''],
    [1, ''],
    [2, ''],
  ])
    await leave(await open(context, 'once', version, true), script)
  const page = await open(context, 'once', 2, true)
  await page.evaluate('start().settled()')
  await page.waitForFunction('node.getState().length > 0')
  assert.deepEqual(await page.evaluate('node.getState()'), ['a from 1'])
})

it('an offline undo is stored with the perform that it undoes', async (t) => {
  const context = await newContext(t)
  await leave(
    await open(context, 'undo', 1, true),
    "undo.perform('add', ['kept']); undo.perform('add', ['undone']); void undo.undo()",
  )
  const page = await open(context, 'undo', 1, true)
  await page.evaluate('start().settled()')
  assert.deepEqual(await page.evaluate('node.getState()'), ['kept'])
})
