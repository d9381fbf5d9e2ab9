// The retro board of docs/methods.md on its server, and what a document says of its access.
import assert from 'node:assert/strict'
import path from 'node:path'
import { describe, it } from 'node:test'
import { pathToFileURL } from 'node:url'
import WebSocket from 'ws'
import { createShared, entry } from '../node/documents.mjs'
import { imported as conflux, useNodeEnv } from '../node/support.mjs'
import { block, listening, project, toJs } from './app-server.mjs'
import { eventually, folderWith, run, secret } from './support.mjs'

const [{ connectServer }, { openFiles }, { openHistory }, { watchView }] = await Promise.all(
  ['backend', 'files', 'history', 'view'].map(entry),
)

const files = {
  'permissions.js': `export const authorize = ({ headers: { cookie: sub } }) =>
    ({ sub, role: 'write', claims: { history: true, moderator: sub === 'ann' } })`,
}
for (const name of ['voting', 'cards', 'retro', 'retro-server'])
  files[`${name}.js`] = toJs(await block('methods', `// ${name}.ts`))
files['retro-test.js'] = toJs(await block('reference/documents', '// retro-test.ts'))
const cwd = project(files)
const load = (name) => import(pathToFileURL(path.join(cwd, name)).href)
const [{ board: voting }, { rules }, { default: options }] = await Promise.all(
  ['voting.js', 'retro.js', 'retro-server.js'].map(load),
)

const serve = (t, more) => listening(t, { methods: undefined, reduce: undefined, ...more })
const visit = (t, { site }, cookie, more) => {
  const rejected = []
  const page = createShared({
    conflux,
    room: 'retro-1',
    channel: { url: `${site}/conflux`, headers: { cookie }, WebSocket },
    onRejected: ({ message }) => rejected.push(message),
    ...rules,
    ...more,
  })
  t.after(page.close)
  return Object.assign(page, { rejected })
}
const NO_RULES = { methods: {}, methodsOnly: [], validate: undefined, merge: undefined }
const textsOf = ({ cards }) => cards.map(({ text }) => text)

describe('the guide', () => {
  it('counts three votes for each user, also if a page has other rules', async (t) => {
    const server = await serve(t, { shared: voting })
    const page = visit(t, server, 'ann', { ...NO_RULES, initial: { votes: [] } })
    await Promise.allSettled([...'abcd'].map((id) => page.perform('vote', [id, 'card'])))
    page.set('votes', (votes) => [...votes, { id: 'e', user: 'ann' }])
    await page.settled()
    assert.deepEqual(page.rejected, ['You have three votes', 'only a method can change `votes`'])
    await server.perform('retro-1', 'vote', ['f', 'card'], { as: { sub: 'bob' } })
    const { votes } = (await server.read('retro-1')).state
    assert.deepEqual(
      votes.map(({ user }) => user),
      ['ann', 'ann', 'ann', 'bob'],
    )
  })

  it('adds methods to a room that has data, and lets a moderator restore it', async (t) => {
    const data = path.join(folderWith(), 'data')
    const before = await serve(t, { shared: { merge: rules.merge }, data, history: '30d' })
    const old = visit(t, before, 'bob', { ...NO_RULES, merge: rules.merge })
    old.set('cards', [{ id: 'a', author: 'bob', text: 'Stored' }])
    await old.settled()
    await Promise.all([old.close(), before.close()])

    const server = await serve(t, { ...options, data, key: secret, allowBackend: true })
    const [ann, bob] = ['ann', 'bob'].map((user) => visit(t, server, user))
    const backend = connectServer({ url: `${server.site}/conflux`, key: secret, shared: rules })
    assert.equal((await backend.perform('retro-1', 'post', ['b', 'Hello'])).method, 'post')
    await assert.rejects(bob.perform('post', ['c', 'Fake']), { code: 'FORBIDDEN' })
    await ann.ready()
    ann.set('cards', (cards) => cards.slice(1))
    await ann.settled()
    assert.deepEqual(ann.rejected, ['Only its author may edit a card'])

    const history = await openHistory(visit(t, server, 'cy'))
    const entries = await history.entries()
    assert.deepEqual(
      entries.map(({ action }) => action.method),
      [undefined, 'post'],
    )
    await history.goTo(entries[0].index)
    const { cards } = history.getState()
    await assert.rejects(bob.perform('restore', [cards]), /Only a moderator/)
    await ann.perform('restore', [cards])
    assert.deepEqual(textsOf((await backend.read('retro-1')).state), ['Stored'])
    assert.deepEqual(server.errors, [])
  })

  it('rejects a card of the wrong shape', async (t) => {
    const ann = visit(t, await serve(t, options), 'ann')
    ann.set('cards', [{ id: 'a', author: 'ann', text: {} }])
    await ann.settled()
    assert.deepEqual(ann.rejected, ['These are not cards'])
  })

  it('ends a timer while nobody is there', async (t) => {
    const mirrored = []
    const mirror = ({ state }) => void mirrored.push(state.timer)
    const server = await serve(t, { ...options, idleTimeout: 0, mirror })
    const ann = visit(t, server, 'ann')
    await ann.perform('startTimer', [1.5])
    await ann.close()
    await eventually(() => mirrored.at(-1) === null)
    assert.deepEqual(server.errors, [])
  })

  it('seals a value, and shows it only to its user', async (t) => {
    useNodeEnv(t, 'development')
    const initial = { ...rules.initial, moods: {} }
    const server = await serve(t, {
      shared: { ...rules, initial, methods: { setMood() {} } },
      methods: {
        setMood(mood) {
          const { user } = this.performer
          return { moods: { [user]: this.seal(mood, `mood/${user}`) } }
        },
      },
      view: ({ moods }, { sub }, { unseal }) =>
        moods[sub] ? unseal(moods[sub], `mood/${sub}`) : null,
    })
    const [ann, bob] = ['ann', 'bob'].map((user) => visit(t, server, user, { initial }))
    const views = new Map()
    for (const page of [ann, bob])
      t.after(
        watchView(
          page,
          ({ moods }, { sub }) => moods[sub],
          (view) => views.set(page, view),
        ),
      )
    for (const mood of [4, 5]) {
      await ann.perform('setMood', [mood])
      await eventually(() => views.get(ann) === mood && views.get(bob) === null)
    }
    assert.match(ann.get().moods.ann, /^sealed:/)
  })

  it('tests a document', async () => {
    assert.equal(await run(process.execPath, ['retro-test.js'], { cwd }), '')
  })
})

it('a view asks again for what its selector names, and that of the node for any change', async (t) => {
  const requests = { ann: 0, bob: 0 }
  const initial = { moderator: 'ann', other: 0 }
  const view = ({ moderator }, { sub }) => (requests[sub]++, moderator)
  const server = await serve(t, { shared: { initial }, view })
  const plain = { ...NO_RULES, initial }
  const [ann, bob] = ['ann', 'bob'].map((user) => visit(t, server, user, plain))
  const [views, inputs] = [[], new Set()]
  const select = (state) => (inputs.add(`${Object.keys(state)}`), state.moderator)
  for (const [i, source] of [ann, await bob.loaded()].entries())
    t.after(watchView(source, select, (view) => (views[i] = view)))
  await eventually(() => `${views}` === 'ann,ann')
  const before = { ...requests }
  ann.set('other', 1)
  await eventually(() => requests.bob > before.bob && ann.status().pending === 0)
  ann.set('moderator', 'bob')
  await eventually(() => `${views}` === 'bob,bob')
  assert.equal(requests.ann, before.ann + 1)
  assert.deepEqual([...inputs].sort(), ['doc,@@conflux', 'moderator,other'])
})

it("a server's method replaces the document's, and a bug in it is reported", async (t) => {
  const shared = { initial: { title: '' }, methods: { name: () => ({ title: 'Guess' }), bug() {} } }
  const methods = { name: () => ({ title: 'Secret' }), bug: () => ({ title: NaN }) }
  const server = await serve(t, { shared, methods })
  const page = visit(t, server, 'ann', { ...NO_RULES, ...shared })
  await page.ready()
  const naming = page.perform('name')
  assert.equal(page.get().title, 'Guess')
  await naming
  assert.equal(page.get().title, 'Secret')
  await assert.rejects(page.perform('bug'), /failed on the server/)
  await eventually(() => server.errors.length > 0)
  assert.match(server.errors[0].message, /threw: `title` is NaN/)
})

it('files take a document before its engine has loaded', async (t) => {
  const server = await serve(t, { shared: rules, files: '1MB' })
  const [ann, bob] = ['ann', 'bob'].map((user) => visit(t, server, user))
  const own = openFiles(ann)
  assert.deepEqual([ann.node, own.uploads(), openFiles(ann)], [undefined, [], own])
  const sizes = new Set()
  own.subscribe(() => sizes.add(own.uploads().length))
  const file = await own.add(new Blob(['photo']))
  assert.equal(await (await openFiles(bob).get(file)).text(), 'photo')
  assert.deepEqual([...sizes].sort(), [0, 1])
})

it('the status says who the user is, what they may do, and that a page is outdated', async (t) => {
  t.mock.method(console, 'warn', () => {})
  const roles = { ann: 'write', bob: 'read', old: 'write' }
  const authorize = ({ headers: { cookie: sub } }) => ({ sub, role: roles[sub] })
  const server = await serve(t, { shared: { ...rules, version: 2 }, authorize })
  const pages = ['ann', 'bob', 'eve', 'old'].map((user) =>
    visit(t, server, user, { version: user === 'old' ? 1 : 2 }),
  )
  const seen = new Map()
  const note = (page) => {
    const { user, access, outdated, error } = page.status()
    seen.set(page, `${user} ${access} ${outdated} ${outdated ? null : error}`)
  }
  for (const page of pages) page.subscribe(() => note(page))
  pages.forEach(note)
  const shows = (...all) =>
    eventually(
      () => `${[...seen.values()]}` === `${all}`,
      () => `${[...seen.values()]}`,
    )
  await shows(...Array(4).fill('null null false null'))
  const [reader, old] = ['bob read false null', 'old write true null']
  await shows('ann write false null', reader, 'null denied false null', old)

  Object.assign(roles, { ann: undefined, eve: 'write' })
  await server.fetch('/api/revocations', { method: 'POST', body: JSON.stringify({ sub: 'ann' }) })
  pages[2].node.reconnect()
  await shows('null denied false null', reader, 'eve write false null', old)
})

it('the status says that a fixed token is denied', async (t) => {
  t.mock.method(console, 'warn', () => {})
  const server = await serve(t, { shared: rules })
  const token = await server.token('another room', { sub: 'ann', role: 'write' })
  const page = visit(t, server, 'ann', {
    channel: { url: `${server.site}/conflux`, token, WebSocket },
  })
  await assert.rejects(page.ready(), { code: 'FORBIDDEN' })
  await eventually(() => page.status().access === 'denied')
})
