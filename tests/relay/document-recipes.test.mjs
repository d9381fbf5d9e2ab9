// The documents of docs/effects.md, files.md and history.md, with a real `createServer`.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { block, entry } from './app-server.mjs'
import { importRecipe, load, openRecipe, recipeFiles, serveDocument } from './document-recipes.mjs'
import { eventually } from './support.mjs'

const [{ runEffects }, { openFiles }, { openHistory }] = await Promise.all(
  ['effects.js', 'files.js', 'history.js'].map(entry),
)
const AsyncFunction = (async () => {}).constructor

it('docs/effects.md posts an announcement again after a failure, and plays a sound', async (t) => {
  const files = await recipeFiles('effects', ['team', 'team-server'])
  const posts = (globalThis.posts = [])
  files['announce.js'] = `export async function postToChat(text, { idempotencyKey }) {
    if (posts.push([text, idempotencyKey]) === 1) throw new Error('the chat is down')
  }`
  const server = await serveDocument(t, (await importRecipe(files, 'team-server.js')).default)
  const listen = new AsyncFunction('board', 'ding', await block('effects', 'ding.play'))
  const heard = []
  const open = async (user) => {
    const { board } = await openRecipe(t, files, 'team.js', { site: server.site, user })
    await listen(board, { play: () => heard.push(user) })
    return board
  }
  const [ann, bob] = [await open('ann'), await open('bob')]

  await assert.rejects(ann.perform('sent', ['a']), { code: 'FORBIDDEN' })
  await ann.perform('announce', ['Lunch'])
  await eventually(() => heard.length > 0 && bob.getState().outbox.length === 0)
  const [[, key]] = posts
  assert.ok(key)
  assert.deepEqual(posts, [
    ['Lunch', key],
    ['Lunch', key],
  ])
  assert.deepEqual(heard, ['bob'])
  assert.match(server.errors[0].message, /the chat is down/)
})

it('docs/effects.md counts down, and ends the round without users', async (t) => {
  const files = await recipeFiles('effects', ['round'])
  const start = new Function('runEffects', 'document', await block('effects', "done: 'timeUp'"))
  let hasEnded = false
  const { site } = await serveDocument(t, {
    shared: (await importRecipe(files, 'round.js')).board,
    onOpen: ({ document }) => start(runEffects, document),
    onPerform: ({ method, error }) => (hasEnded ||= method === 'timeUp' && !error),
  })
  const { board, secondsLeft } = await openRecipe(t, files, 'round.js', { site, user: 'ann' })
  await board.perform('start', [300])
  assert.match(`${secondsLeft()}`, /^(30[01]|2\d\d)$/)
  await assert.rejects(board.perform('timeUp', [board.get().timer.id]), { code: 'FORBIDDEN' })
  await assert.rejects(board.perform('start', [-1]), { code: 'INVALID_ARGUMENT' })
  await board.perform('cancel')
  assert.equal(secondsLeft(), null)

  await board.perform('start', [1])
  await board.close()
  await eventually(() => hasEnded)
  const bob = await openRecipe(t, files, 'round.js', { site, user: 'bob' })
  await eventually(() => bob.secondsLeft() === null)
})

it('docs/files.md accepts the reference of an image, and nothing else', async (t) => {
  const files = await recipeFiles('files', ['photos', 'photos-server'])
  const { site } = await serveDocument(t, (await importRecipe(files, 'photos-server.js')).default)
  const alerts = []
  globalThis.alert = (message) => alerts.push(message)
  t.after(() => delete globalThis.alert)
  const { board } = await openRecipe(t, files, 'photos.js', { site, user: 'ann' })
  const image = await openFiles(board).add(new Blob(['pixels'], { type: 'image/png' }))
  const references = [image, null, { ...image, id: 'a' }, { ...image, type: 'text/html' }]
  for (const [i, image] of references.entries()) {
    board.set('photos', (photos) => [...photos, { id: `photo-${i}`, image }])
    await board.settled()
  }
  assert.deepEqual(board.get().photos, [{ id: 'photo-0', image }])
  assert.deepEqual([...new Set(alerts)], ['Choose an image'])
})

it('docs/history.md lists the changes, and only the server forgets them', async (t) => {
  const files = await recipeFiles('history', ['planner', 'activity'])
  let onOpen
  const opened = new Promise((resolve) => (onOpen = resolve))
  const { site } = await serveDocument(t, {
    shared: {
      initial: (await importRecipe(files, 'planner.js')).board.get(),
      methods: { clear: () => ({ cards: [] }) },
    },
    authorize: () => ({ sub: 'ann', name: 'Ann', role: 'write', claims: { history: true } }),
    history: '30d',
    onOpen,
  })
  const { board, cwd } = await openRecipe(t, files, 'planner.js', { site, user: 'ann' })
  board.set('cards', [{ id: 'secret' }])
  await board.perform('clear')

  const log = t.mock.method(console, 'log', () => {})
  await load(cwd, 'activity.js')
  log.mock.restore()
  const lines = log.mock.calls.map((call) => call.arguments)
  assert.deepEqual(lines.pop(), [[]], 'an hour ago')
  assert.deepEqual(
    lines.map((line) => line.slice(1).join(' ')),
    ['Ann edit', 'Ann clear'],
  )

  const history = await openHistory(board)
  const { index } = (await history.entries()).at(-1)
  await assert.rejects(history.forget(index), { code: 'FORBIDDEN' })
  const onServer = await openHistory((await opened).document)
  const { useShared } = await entry('vue.js')
  for (const [key, value] of Object.entries(onServer.get()))
    assert.equal(JSON.stringify(useShared(onServer, key).value), JSON.stringify(value))
  await onServer.forget(index)
  assert.doesNotMatch(JSON.stringify(await history.entries()), /"id":"secret"/)
  assert.equal((await history.entries()).length, 1)
})
