// The document recipes of testing.md, life-of-a-change.md, methods.md and the reference, as they
// are written.
import assert from 'node:assert/strict'
import { execFile } from 'node:child_process'
import { it } from 'node:test'
import { promisify } from 'node:util'
import { block, project, toJs } from '../relay/app-server.mjs'
import { concurrently, openDocuments } from './documents.mjs'

/** The body of a recipe, without imports and exports. */
const recipe = async (page, text) =>
  toJs((await block(page, text)).replace(/^import .*|^export /gm, ''))

it('the tests of docs/testing.md pass, and their process ends', async () => {
  const parts = await Promise.all(
    ['// likes.test.ts', "open('bob'"].map((text) => block('testing', text)),
  )
  const cwd = project({ 'likes.test.js': toJs(parts.join('\n')) })
  const env = { ...process.env, NODE_TEST_CONTEXT: undefined }
  const args = ['--test-reporter=tap', 'likes.test.js']
  const { stdout } = await promisify(execFile)(process.execPath, args, { cwd, env })
  assert.match(stdout, /# pass 2\n# fail 0/)
})

it('docs/reference/documents.md folds offline performs with `latest` and `combine`', async (t) => {
  const { ann } = await openDocuments(t, {
    initial: { volume: 0, position: 0 },
    methods: {
      setVolume: (volume) => ({ volume }),
      moveBy(distance) {
        return { position: this.getProvisionalState().position + distance }
      },
    },
  })
  const setVolume = new Function(
    'board',
    'volume',
    await recipe('reference/documents', "latest: 'volume'"),
  )
  const moveBy = new Function('board', 'distance', await recipe('reference/documents', 'combine:'))
  ann.node.simulate({ isolated: true })
  for (let volume = 1; volume <= 1000; volume++) setVolume(ann, volume)
  assert.equal(ann.status().pending, 1)
  for (const distance of [2, 3]) moveBy(ann, distance)
  assert.deepEqual(ann.get(), { volume: 1000, position: 5 })
  ann.node.simulate({ isolated: false })
  await ann.settled()
  assert.deepEqual([ann.getState(), ann.rejected], [{ volume: 1000, position: 5 }, []])
})

it('docs/life-of-a-change.md is right about `optimistic: false` and the size limit', async (t) => {
  const { ann } = await openDocuments(t, {
    initial: { paid: 0, text: '' },
    methods: { pay: (paid) => ({ paid }) },
  })
  const paying = ann.perform('pay', [7], { optimistic: false })
  assert.equal(ann.get().paid, 0)
  await paying
  ann.set('text', 'x'.repeat(6 * 2 ** 20))
  await ann.settled()
  assert.deepEqual([ann.get(), ann.rejected], [{ paid: 7, text: '' }, ['TOO_LARGE']])
})

it('docs/methods.md gives each caller the number of their own ticket', async (t) => {
  const code = `${await recipe('methods', '// tickets.ts')}; return { queue, takeNumber }`
  const run = new Function('createShared', code)
  const { room: _, ...options } = run((options) => options).queue
  const { ann, bob } = await openDocuments(t, options)
  const [asAnn, asBob] = [ann, bob].map((page) => run(() => page))
  assert.deepEqual(await Promise.all([asAnn.takeNumber(), asAnn.takeNumber()]), [1, 2])
  await bob.node.read()
  // Both pages predict 3.
  const numbers = await Promise.all([asAnn.takeNumber(), asBob.takeNumber()])
  assert.deepEqual(numbers.toSorted(), [3, 4])
})

it('docs/reference/merging.md merges concurrent edits of a list', async (t) => {
  const code = `${await recipe('reference/merging', '// shapes.ts')}; return { add, move }`
  const { ann, bob } = await openDocuments(t, { initial: { shapes: [] } })
  const [asAnn, asBob] = [ann, bob].map((page) => new Function('createShared', code)(() => page))
  asAnn.add('a')
  await ann.settled()
  await bob.node.read()
  await concurrently(ann, bob, () => {
    asAnn.add('b')
    asBob.move('a', 5)
  })
  assert.deepEqual(ann.get().shapes, [
    { id: 'a', x: 5 },
    { id: 'b', x: 0 },
  ])
})
