// The methods of a document, and the keys that only they may change.
import assert from 'node:assert/strict'
import { describe, it } from 'node:test'
import { z } from 'zod'
import { fingerprint } from '../../www/package/sync/merge/identity.js'
import { add, concurrently, createShared, entry, idsOf, openDocuments } from './documents.mjs'
import { settle, warnings } from './stores.mjs'
import { imported as conflux } from './support.mjs'

const { serverOnly, withArgs } = await entry('methods')

const methods = {
  vote(id, card) {
    const { votes } = this.getProvisionalState()
    const { user } = this.performer
    if (votes.filter((vote) => vote.user === user).length >= 3)
      return new Error('You have three votes')
    return { votes: [...votes, { id, user, card }] }
  },
  add(card) {
    return { cards: [...this.getProvisionalState().cards, card] }
  },
  count() {
    return { title: `${this.getProvisionalState().cards.length} cards` }
  },
  write: (changes) => changes,
}
const retro = { initial: { title: '', cards: [], votes: [] }, methods }
const guarded = { ...retro, methodsOnly: ['votes'] }
const as = (sub, role) => ({ channel: { name: 'memory', claims: { sub }, role } })
const votesOf = (page) => page.get().votes.map(({ id }) => id)
const commitsOf = (page) => {
  const all = []
  page.node.on('commit', ({ action }) => all.push(action))
  return all
}

describe('a method', () => {
  it('is rejected once for all the performs that `latest` has replaced', async (t) => {
    const reported = []
    const { ann } = await openDocuments(t, {
      ...retro,
      methods: {
        rename(title) {
          return this.optimistic ? { title } : new Error('Taken')
        },
      },
      onRejected: (error, { args }) => reported.push(...args),
    })
    const rename = (title) => ann.perform('rename', [title], { latest: 'title' })
    ann.node.simulate({ isolated: true })
    const renames = ['a', 'ab', 'abc'].map(rename)
    ann.node.simulate({ isolated: false })
    for (const renaming of renames) await assert.rejects(renaming, /Taken/)
    await assert.rejects(rename('later'), /Taken/)
    await ann.settled()
    assert.deepEqual(reported, ['abc', 'later'])
  })

  it('shows at once, and is committed as a change that a page without it shows', async (t) => {
    const { ann, open } = await openDocuments(t, retro)
    const other = await open({ methods: undefined })
    const [commits, before] = [commitsOf(other), ann.getState()]
    const votes = [{ id: 'a', user: ann.status().user, card: 'x' }]
    const voting = ann.perform('vote', ['a', 'x'])
    assert.deepEqual([ann.get().votes, ann.status().pending], [votes, 1])
    assert.equal(ann.getProvisionalState(), ann.get())
    assert.equal(ann.getState(), before)
    assert.equal((await voting).method, 'vote')
    assert.deepEqual(ann.getState(), { ...retro.initial, votes })
    await settle(other)
    assert.deepEqual(other.get().votes, votes)
    assert.deepEqual([commits[0].type, commits[0].method], ['@@conflux/change', 'vote'])
  })

  it('that only the judge has is shown when its perform resolves', async (t) => {
    const { open } = await openDocuments(t, retro)
    const page = await open({ methods: undefined })
    await page.perform('add', [{ id: 'a' }])
    assert.deepEqual(idsOf(page), ['a'])
    await assert.rejects(page.perform('nothing'), { code: 'UNKNOWN_METHOD' })
  })

  it('commits nothing if it returns nothing, the same values or an Error', async (t) => {
    const { ann } = await openDocuments(t, retro)
    const commits = commitsOf(ann)
    for (const result of [null, {}, { title: '', cards: [] }])
      assert.equal(await ann.perform('write', [result]), undefined)
    const outcomes = await Promise.allSettled([...'abcd'].map((id) => ann.perform('vote', [id])))
    assert.equal(outcomes[3].reason.message, 'You have three votes')
    assert.deepEqual([commits.length, votesOf(ann)], [3, [...'abc']])
  })

  it('is rolled back and reported when the judge has a newer state', async (t) => {
    const { open } = await openDocuments(t, retro)
    const seen = []
    const onRejected = ({ message }, change) => seen.push([message, change, votesOf(laptop)])
    const phone = await open(as('ann'))
    const laptop = await open({ ...as('ann', 'write'), onRejected })
    await concurrently(phone, laptop, () => {
      for (const id of 'abc') phone.perform('vote', [id])
      laptop.perform('vote', ['d'])
      assert.deepEqual(votesOf(laptop), ['d'])
    })
    assert.deepEqual(seen, [['You have three votes', { method: 'vote', args: ['d'] }, [...'abc']]])
  })

  for (const when of ['before', 'after']) {
    it(`keeps its order with set, ${when} the engine has loaded`, async (t) => {
      const { bob, create } = await openDocuments(t, retro)
      const ann = create()
      if (when === 'after') await ann.ready()
      add(ann, 'a')
      const card = { id: 'b' }
      const performs = [ann.perform('add', [card]), ann.perform('count')]
      card.id = 'changed later'
      add(ann, 'c')
      if (when === 'before')
        assert.deepEqual([ann.node, ann.status().pending, idsOf(ann)], [undefined, 4, ['a', 'c']])
      await ann.loaded()
      assert.deepEqual([idsOf(ann), ann.get().title], [[...'abc'], '2 cards'])
      await Promise.all([...performs, ann.settled()])
      await settle(bob)
      assert.deepEqual([idsOf(bob), bob.get().title, ann.rejected], [[...'abc'], '2 cards', []])
    })
  }

  it('leaves early edits of an item without an id in order', async (t) => {
    const ann = (await openDocuments(t, retro)).create()
    ann.set('cards', [{ n: 1 }])
    ann.perform('count')
    ann.set('cards', ([card]) => [{ ...card, n: 2 }])
    await ann.settled()
    assert.deepEqual([ann.getState().cards, ann.rejected], [[{ n: 2 }], []])
  })

  it('lets an offline set edit the item that it has added', async (t) => {
    const { ann, bob } = await openDocuments(t, retro)
    await concurrently(bob, ann, () => {
      add(bob, 'first')
      for (const card of [{ id: 'a' }, { text: 'no id' }]) ann.perform('add', [card])
      ann.set('cards', (cards) => cards.map((card) => ({ ...card, done: true })))
    })
    const cards = [{ id: 'first' }, { id: 'a', done: true }, { text: 'no id', done: true }]
    assert.deepEqual([ann.get().cards, bob.get().cards, ann.rejected], [cards, cards, []])
  })

  it('merges with a concurrent edit of an item that it moves', async (t) => {
    const { ann, bob } = await openDocuments(t, {
      ...retro,
      initial: { todo: [{ id: 'a', text: '' }], done: [] },
    })
    await concurrently(ann, bob, () => {
      ann.perform('write', [{ todo: [], done: ann.get().todo }])
      bob.set('todo', ([card]) => [{ ...card, text: 'typed' }])
    })
    assert.deepEqual(ann.get(), { todo: [], done: [{ id: 'a', text: 'typed' }] })
  })

  it('is not an undo step', async (t) => {
    const { ann } = await openDocuments(t, retro)
    ann.set('title', 'Plan')
    await ann.perform('add', [{ id: 'a' }])
    await ann.undo()
    assert.deepEqual([ann.get().title, idsOf(ann), ann.status().canUndo], ['', ['a'], false])
  })

  it('has dates, maps and sets, and gets the default for undefined', async (t) => {
    const { ann, bob } = await openDocuments(t, {
      initial: { due: new Date(0), tags: new Set(['a']), title: 'Untitled' },
      merge: { due: { kind: 'date' }, tags: { kind: 'set' } },
      methods: {
        postpone(tag) {
          const { due, tags } = this.getProvisionalState()
          assert.throws(() => tags.add(tag), /This Set is read-only/)
          return { due: new Date(+due + 1000), tags: new Set(tags).add(tag), title: undefined }
        },
      },
    })
    ann.set('title', 'Plan')
    for (const tag of 'bc') await ann.perform('postpone', [tag])
    await settle(bob)
    const state = { due: new Date(2000), tags: new Set('abc'), title: 'Untitled' }
    assert.deepEqual([bob.get(), bob.getState()], [state, state])
    assert.deepEqual(ann.options.initial.tags, new Set('a'))
  })

  it('stores only the new part of a growing text', async (t) => {
    const { ann } = await openDocuments(t, retro)
    await ann.perform('write', [{ title: 'x'.repeat(5000) }])
    const change = await ann.perform('write', [{ title: `${'x'.repeat(5000)} more` }])
    assert.ok(JSON.stringify(change).length < 250)
    assert.equal(ann.getState().title.length, 5005)
  })

  it('takes the options and the callback of a node, and withArgs and serverOnly', async (t) => {
    const { ann, open } = await openDocuments(t, {
      ...retro,
      methods: {
        rename: withArgs([z.string().max(4).default('None')], (title) => ({ title })),
        clear: serverOnly(() => ({ title: '' })),
      },
    })
    const renaming = ann.perform('rename', ['Plan'], { optimistic: false })
    assert.equal(ann.get().title, '')
    await renaming
    await assert.rejects(ann.perform('rename', ['Too long']), { code: 'INVALID_ARGUMENT' })
    const error = await new Promise((resolve) => ann.perform('rename', [undefined], resolve))
    assert.deepEqual([error, ann.get().title], [null, 'None'])
    await assert.rejects(ann.perform('clear'), { code: 'FORBIDDEN' })
    const server = await open(as('server', 'judge'))
    await server.perform('clear')
    assert.equal(server.get().title, '')
    ann.node.simulate({ isolated: true })
    await assert.rejects(ann.perform('rename', ['Late'], 1), { code: 'TIMEOUT' })
    await ann.node.close()
  })

  it('is replaced or added by hot reloading', async (t) => {
    const options = { conflux, room: 'hot methods', channel: { name: 'memory' }, ...retro }
    const first = createShared({ ...options, methods: { name: () => ({ title: 'old' }) } })
    t.after(first.close)
    const node = await first.loaded()
    createShared({ ...options, methods: { name: () => ({ title: 'new' }) } }).close()
    await first.perform('name')
    assert.deepEqual([first.get().title, first.node], ['new', node])
    createShared(options).close()
    await first.perform('add', [{ id: 'a' }])
    assert.deepEqual(idsOf(first), ['a'])
  })
})

describe('a mistake', () => {
  const mistakes = {
    list: () => [],
    date: () => ({ cards: [{ at: new Date() }] }),
    later: async () => ({ title: 'late' }),
    assign() {
      const state = this.getProvisionalState()
      state.cards = [1]
      return state
    },
    push() {
      const { cards } = this.getProvisionalState()
      cards.push({ id: 'a' })
      return { cards }
    },
  }

  it('in a method rejects, and changes nothing', async (t) => {
    const initial = { cards: [] }
    const { ann } = await openDocuments(t, { initial, methods: mistakes })
    await assert.rejects(
      ann.perform('list'),
      /must return the keys that change, and returned a list/,
    )
    await assert.rejects(ann.perform('date'), {
      code: 'NOT_JSON',
      message: /^`cards\.0\.at` is a Date/,
    })
    await assert.rejects(ann.perform('later'), { code: 'ASYNC_METHOD' })
    await assert.rejects(ann.perform('assign'), /read only/)
    await assert.rejects(ann.perform('push'), /not extensible/)
    assert.deepEqual([ann.get(), initial], [{ cards: [] }, { cards: [] }])
  })

  it('in the options is named, and rejects the performs that wait', async (t) => {
    t.mock.method(console, 'error', () => {})
    const { create } = await openDocuments(t, retro)
    for (const [options, message] of [
      [{ methods: { dispatch() {} } }, /`dispatch`: rename/],
      [{ methods: { vote: 5 } }, /`methods.vote` must be a function/],
      [{ methodsOnly: 'votes' }, /must be a list of top-level keys/],
      [{ methodsOnly: ['cards.*.votes'] }, /list only top-level keys/],
      [{ methodsOnly: ['vote'] }, /`methodsOnly` has `vote`.*did you mean `votes`/],
    ]) {
      const page = create(options)
      for (let i = 0; i < 2; i++)
        await assert.rejects(page.perform('vote'), { code: 'INVALID_OPTIONS', message })
      await page.settled()
      assert.equal(page.status().pending, 0)
    }
  })

  it('such as a perform after close, or on a server, rejects', async (t) => {
    const { ann } = await openDocuments(t, retro)
    await ann.close()
    await assert.rejects(ann.perform('count'), { code: 'CLOSED' })
    const rendered = createShared({ name: 'retro', ...retro })
    await assert.rejects(rendered.perform('count'), { code: 'UNSUPPORTED' })
    assert.deepEqual([rendered.getState(), await rendered.settled()], [retro.initial, undefined])
  })
})

describe('the user', () => {
  const observing = (seen) => ({
    validate: (_change, _state, { user }) => Boolean(seen.add(`validate ${user}`)),
    methods: {
      clear: serverOnly(() => ({ title: '' })),
      whoami() {
        seen.add(`method ${this.performer.user}`)
        return { title: this.performer.id }
      },
    },
  })

  it('is the sub in a method, in validate and in the page', async (t) => {
    const seen = new Set()
    const { open } = await openDocuments(t, { ...retro, ...observing(seen) })
    const ann = await open(as(7))
    add(ann, 'a')
    await ann.perform('whoami')
    assert.deepEqual([...seen].sort(), ['method 7', 'validate 7'])
    assert.deepEqual([ann.status().user, ann.get().title], ['7', ann.node.status().id])
  })

  it('is the same for all nodes of a cluster', async (t) => {
    const seen = new Set()
    const common = { conflux, name: 'one user', channel: { name: 'memory' }, members: ['a', 'b'] }
    const pages = ['a', 'b'].map((id) =>
      createShared({ ...common, ...retro, ...observing(seen), id }),
    )
    for (const page of pages) {
      t.after(page.close)
      add(page, 'a')
      await page.perform('whoami')
      assert.deepEqual([page.status().user, page.status().access], ['anonymous', 'write'])
    }
    assert.deepEqual([...seen].sort(), ['method anonymous', 'validate anonymous'])
    for (const page of pages) await assert.rejects(page.perform('clear'), { code: 'FORBIDDEN' })
  })
})

describe('a key in methodsOnly', () => {
  const change = (fields) => [{ type: '@@conflux/change', label: 'vote', edits: [], ...fields }]
  const vote = { id: 'd', user: 'ann' }
  const path = ['doc', 'votes']

  it('rejects a set', async (t) => {
    const { ann } = await openDocuments(t, guarded)
    ann.set({ title: 'Plan', votes: [vote] })
    await ann.settled()
    assert.deepEqual(
      [ann.get(), ann.messages],
      [retro.initial, ['only a method can change `votes`']],
    )
  })

  for (const stored of ['', 'abc']) {
    it(`with ${stored.length} votes is safe from hand-written changes`, async (t) => {
      const { open, bob } = await openDocuments(t, guarded)
      const ann = await open({ ...as('ann'), methodsOnly: undefined })
      for (const id of stored) await ann.perform('vote', [id])
      ann.set('cards', [vote])
      const all = [...ann.get().votes, vote]
      const defaults = [{ path, value: [] }]
      for (const fields of [
        { edits: [{ op: 'add', path, items: [['d', vote]] }], defaults },
        { edits: [{ op: 'add', path, items: [['d', vote]] }], defaults, method: 'vote' },
        { edits: [{ op: 'set', path, value: all }] },
        { edits: [{ op: 'set', path, value: all, isDefault: true }] },
        { edits: [{ op: 'set', path: ['doc'], value: { votes: all } }] },
        { edits: [{ op: 'set', path: ['doc'], value: { votes: all }, isNew: true }] },
        {
          edits: [
            { op: 'set', path: ['doc', { id: 'x' }, 'votes'], value: all },
            { op: 'set', path, value: all },
          ],
        },
        { edits: [{ op: 'move', path: ['doc', 'cards', ['d']], to: path }], defaults },
        { edits: [{ op: 'set', path, value: all }], label: '@@conflux/undo' },
      ]) {
        const sent = JSON.parse(JSON.stringify(change(fields)))
        await assert.rejects(ann.node.perform('dispatch', sent), /only a method can change `votes`/)
      }
      const patch = {
        type: '@@conflux/change',
        label: 'x',
        changes: { doc: { value: { votes: all } } },
      }
      await assert.rejects(ann.node.perform('dispatch', [patch]), /needs a `label` and `edits`/)
      await ann.node.perform('dispatch', change({ defaults: [{ path, value: all }] }))
      await settle(bob)
      assert.deepEqual(votesOf(bob), [...stored])
    })
  }

  // The judge used to check these edits in another order than the reducer applies them.
  for (const guard of [
    guarded,
    { validate: (_change, _state, _user, next) => next.votes.length < 2 },
  ]) {
    it(`or under validate is checked as it is committed: ${Object.keys(guard)}`, async (t) => {
      const { ann } = await openDocuments(t, { ...retro, ...guard })
      await ann.perform('vote', ['c'])
      const edits = [
        { op: 'add', path, items: [['d', { id: 'd', user: 1 }]], after: 'c' },
        { op: 'add', path, items: [['d', vote]], after: 'c', before: 'd' },
        { op: 'set', path: [...path, ['d']], expects: fingerprint(vote) },
      ]
      await assert.rejects(ann.node.perform('dispatch', change({ edits })), { code: 'REJECTED' })
    })
  }

  it('keeps the order of its keys', async (t) => {
    const { ann } = await openDocuments(t, guarded)
    await ann.perform('write', [{ votes: { bob: 1, ann: 1 } }])
    const edits = [null, { ann: 1, bob: 1 }].map((value) => ({ op: 'set', path, value }))
    await assert.rejects(ann.node.perform('dispatch', change({ edits })), { code: 'REJECTED' })
  })

  it('gets what a method returns, although a page has taken the key of its new item', async (t) => {
    const { ann, bob } = await openDocuments(t, guarded)
    await bob.perform('vote', ['a'])
    await settle(ann)
    await concurrently(bob, ann, async () => {
      // With an id that repeats, the item gets a generated key.
      let key
      ann.perform('vote', ['a'], { onPredict: ({ action }) => ([[key]] = action.edits[0].items) })
      const items = [[key, bob.get().votes[0]]]
      const edits = [
        { op: 'set', path: [...path, ['a']] },
        { op: 'add', path, items },
      ]
      await bob.node.perform('dispatch', change({ edits }))
    })
    const users = [bob, ann].map((page) => page.status().user)
    assert.deepEqual(
      bob.get().votes.map(({ user }) => user),
      users,
    )
  })

  it("has the judge's default, and no page can name a method", async (t) => {
    const { open, bob } = await openDocuments(t, guarded)
    const ann = await open({ initial: { ...retro.initial, votes: [vote] } })
    await ann.perform('vote', ['a'])
    const edits = [{ op: 'set', path: ['doc', 'title'], value: 'Plan' }]
    const committed = await ann.node.perform('dispatch', change({ edits, method: 'vote' }))
    await settle(bob)
    assert.deepEqual([votesOf(ann), votesOf(bob), committed.method], [['a'], ['a'], undefined])
  })
})

it('an open page says that it is outdated, without an error', async (t) => {
  warnings(t)
  const { ann, open } = await openDocuments(t, retro)
  const told = new Promise((resolve) => ann.subscribe(() => ann.status().outdated && resolve()))
  await open({ version: 2 })
  await told
  assert.equal(ann.status().error, null)
})

it('settled() waits until a conflict or a value that is not JSON is reported', async (t) => {
  const { ann, create } = await openDocuments(t, retro)
  await ann.perform('write', [{ title: 'Stored' }])
  const late = create()
  assert.equal(late.set('title', 'Early'), undefined)
  await late.settled()
  late.set('title', NaN)
  await late.settled()
  assert.deepEqual(late.rejected, [
    ['SYNC_CONFLICT', [{ path: ['title'], value: 'Early' }]],
    'NOT_JSON',
  ])
})

it('settled() also waits for what is sent after close()', async (t) => {
  const { ann } = await openDocuments(t, retro)
  const { node } = ann
  node.simulate({ isolated: true })
  add(ann, 'a')
  ann.close()
  await new Promise((resolve) => ann.subscribe(() => ann.node ?? resolve()))
  const settling = ann.settled()
  node.simulate({ isolated: false })
  await settling
  assert.deepEqual(node.getState().doc.cards, [{ id: 'a' }])
})

it("a memory room's view gets the app's state, and replaces one that a server has rendered", async (t) => {
  const [{ useConflux, useView, withFirstView }, { watchView }] = await Promise.all(
    ['vue', 'view'].map(entry),
  )
  const { ann, create } = await openDocuments(t, { ...retro, view: ({ title }) => `${title}!` })
  await ann.perform('write', [{ title: 'Plan' }])
  const page = create()
  const source = withFirstView(page, { state: { title: 'Old' }, index: 1, view: 'Old!' })
  const titleOf = ({ title }) => title
  const refs = [useConflux(source, titleOf), useView(source, titleOf)]
  const shown = () => refs.map(({ value }) => value)
  assert.deepEqual(shown(), ['Old', 'Old!'])
  await new Promise((resolve) => t.after(watchView(page, titleOf, resolve)))
  await page.ready()
  assert.deepEqual(shown(), ['Plan', 'Plan!'])
})
