// The Yjs provider in in-memory rooms. CONFLUX_SEEDS says how many random runs to try.
// tests/packaging/editors.test.mjs has real editors.
import assert from 'node:assert/strict'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import path from 'node:path'
import { it } from 'node:test'
import { setImmediate as turn } from 'node:timers/promises'
import { pathToFileURL } from 'node:url'
import WebSocket from 'ws'
import * as Y from 'yjs'
import { Random } from '../package-sim/random.mjs'
import { listening } from '../relay/app-server.mjs'
import { eventually, relay } from '../relay/support.mjs'
import { warnings } from './stores.mjs'
import { docSnippets, imported as conflux, packageDir } from './support.mjs'
import { entry, next, open, sync } from './yjs.mjs'

const { ConfluxProvider, fromDoc, toDoc, yjsOptions } = entry

const base64 = (bytes) => Buffer.from(bytes).toString('base64')

it('exports exactly these names, and has the events of a provider', async (t) => {
  assert.deepEqual(Object.keys(entry), [
    'ConfluxProvider',
    'fromDoc',
    'prepareUpdate',
    'storeUpdate',
    'toDoc',
    'yjsOptions',
  ])
  const provider = open(t)
  assert.equal(provider.synced, false)
  assert.deepEqual(
    await Promise.all(['status', 'sync', 'synced'].map((event) => next(provider, event))),
    [{ status: 'connected' }, true, true],
  )
  assert.equal(provider.synced, true)
  assert.throws(() => new ConfluxProvider(conflux, {}), { code: 'INVALID_ARGUMENT' })
  for (const edit of [null, 'no base64!', 'AAAA/w==x', { id: '__proto__', index: 0, data: '' }])
    await assert.rejects(provider.node.perform('edit', [edit]), { code: 'INVALID_ARGUMENT' })
})

for (let seed = 1; seed <= Number(process.env.CONFLUX_SEEDS ?? 4); seed++) {
  it(`seed ${seed}: three documents equal a plain merge, after outages, reloads, large updates and compactions`, async (t) => {
    warnings(t)
    const [random, updates, options] = [new Random(seed), [], { maxActionBytes: 40_000 }]
    const join = () => {
      const provider = open(t, options)
      provider.doc.on('update', (update, origin) => origin !== provider && updates.push(update))
      provider.on('rejected', assert.ifError)
      return provider
    }
    const observer = open(t, options)
    await sync(observer)
    const seen = { parts: 0, compactions: 0, skips: 0 }
    observer.node.on('commit', ({ action: { part, compact } = {} }) => {
      if (part) seen.parts++
      if (compact) seen[compact.update ? 'compactions' : 'skips']++
    })
    const pages = [join(), join(), join()]
    for (let step = 0; step < 900; step++) {
      const at = random.below(3)
      const { doc, node, text } = pages[at]
      if (random.chance(1, 30))
        node.simulate({
          paused: false,
          isolated: false,
          ...random.pick([{}, {}, { paused: true }, { isolated: true }]),
        })
      if (random.chance(1, 100)) {
        node.simulate({ paused: false, isolated: false })
        await pages[at].destroy()
        pages[at] = join()
        continue
      }
      const position = random.between(0, text.length)
      if (step % 300 === 150) text.insert(position, 'paste😀'.repeat(5000))
      else if (text.length > 5000 && random.chance(1, 40)) text.delete(100, text.length - 200)
      else if (random.chance(1, 5))
        text.delete(position, Math.min(random.between(1, 5), text.length - position))
      else if (random.chance(1, 10)) doc.getMap('meta').set(random.pick('abc'.split('')), step)
      else
        text.insert(
          position,
          random.pick(['a', 'word ', '\n']),
          random.chance(1, 10) ? { bold: true } : undefined,
        )
      if (random.chance(2, 3)) await turn()
    }
    for (const { node } of pages) node.simulate({ paused: false, isolated: false })
    await sync(observer, ...pages)

    const merged = new Y.Doc()
    Y.applyUpdate(merged, Y.mergeUpdates(updates))
    const content = (doc) => [
      doc.getText().toString().toWellFormed(),
      doc.getMap('meta').toJSON(),
      Y.decodeStateVector(Y.encodeStateVector(doc)),
    ]
    const late = open(t, options)
    await sync(late)
    for (const doc of [...pages, observer, late].map(({ doc }) => doc))
      assert.deepEqual(content(doc), content(merged))
    assert.deepEqual(observer.node.getState().uploads, {})
    assert.ok(seen.parts > 3 && seen.compactions > 0, JSON.stringify(seen))
    t.diagnostic(JSON.stringify(seen))
  })
}

it('keeps the state and the actions in proportion to the document', async (t) => {
  const provider = open(t)
  const [random, sizes] = [new Random(1), []]
  provider.node.on('commit', ({ action }) => action && sizes.push(JSON.stringify(action).length))
  for (let key = 1; key <= 4000; key++) {
    provider.text.insert(random.between(0, provider.text.length), 'x')
    await provider.node.settled()
    if (key > 1000 && key % 100 === 0)
      assert.ok(
        JSON.stringify(provider.node.getState()).length <
          2 * Y.encodeStateAsUpdate(provider.doc).length,
        `key ${key}`,
      )
  }
  assert.ok(sizes.reduce((sum, size) => sum + size) / sizes.length < 250)
})

it('goes on without compacting a document that is larger than an action, and tries again only as it grows', async (t) => {
  warnings(t)
  const [provider, attempts] = [open(t, { maxActionBytes: 10_000 }), []]
  provider.node.on('commit', ({ action }) => action?.compact && attempts.push(action.compact.count))
  provider.text.insert(0, 'x'.repeat(12_000))
  for (let key = 0; key < 600; key++) {
    provider.text.insert(0, 'y')
    await provider.node.settled()
  }
  assert.ok(
    attempts.length > 0 && attempts.length < 5 && attempts.every((count) => count === 0),
    `${attempts}`,
  )
  assert.equal(toDoc(provider.node.getState()).getText().length, 12_600)
})

it('stops after a change that is too large, and sends the later typing once that is undone', async (t) => {
  const [ann, bob] = [open(t), open(t)]
  await sync(ann, bob)
  const history = new Y.UndoManager(ann.text, { trackedOrigins: new Set(['paste']) })
  ann.text.insert(0, 'before')
  ann.doc.transact(() => ann.text.insert(6, 'x'.repeat(13_000_000)), 'paste')
  ann.text.insert(ann.text.length, ' and after')
  assert.equal((await next(ann, 'rejected')).code, 'TOO_LARGE')
  await sync(ann, bob)
  assert.deepEqual([bob.text.toString(), ann.error.code], ['before', 'TOO_LARGE'])
  assert.equal(ann.error.applied, 'no')
  history.undo()
  ann.retry()
  ann.text.insert(0, '> ')
  await sync(ann, bob)
  assert.deepEqual([bob.text.toString(), ann.error], ['> before and after', null])
})

it('stores nothing that builds on a rejected update', async (t) => {
  const { edit } = yjsOptions().methods
  let calls = 0
  const methods = {
    edit(update) {
      return !this.optimistic && ++calls === 2 ? new Error('not now') : edit.call(this, update)
    },
  }
  const ann = open(t, { methods })
  ann.text.insert(0, 'move me, ')
  await sync(ann)
  // Too large to be merged with the next one.
  ann.text.insert(9, 'y'.repeat(3000))
  ann.doc.transact(() => {
    ann.text.delete(0, 9)
    ann.text.insert(3000, ', move me')
  })
  await next(ann, 'rejected')
  await sync(ann)
  assert.equal(toDoc(ann.node.getState()).getText().toString(), 'move me, ')
})

it('sends what a document had before, and nothing if the room has it', async (t) => {
  const doc = new Y.Doc()
  doc.getText().insert(0, 'local and gone')
  doc.getText().delete(5, 9)
  const ann = open(t, {}, doc)
  ann.text.insert(5, ' work')
  await next(ann, 'synced')
  await sync(ann)
  const state = ann.node.getState()
  const bob = open(t, {}, toDoc(fromDoc(doc)))
  await next(bob, 'synced')
  await sync(bob, ann)
  assert.deepEqual([toDoc(state).getText().toString(), ann.node.getState()], ['local work', state])
})

it('shares awareness, beside the app’s own presence, and removes who has left', async (t) => {
  const [ann, bob] = [open(t), open(t)]
  const names = () => [...bob.awareness.getStates().values()].flatMap(({ user }) => user ?? [])
  const until = async (expected) => {
    while (`${names()}` !== expected)
      await new Promise((resolve) => bob.awareness.once('change', resolve))
  }
  ann.node.presence.update({ page: 1 })
  ann.awareness.setLocalStateField('user', 'Ann')
  await until('Ann')
  assert.equal(bob.node.presence.all().find(({ isOwn }) => !isOwn).value.page, 1)
  const cy = open(t)
  cy.awareness.setLocalStateField('user', 'Cy')
  await until('Ann,Cy')
  await cy.node.close()
  await until('Ann')
  await ann.destroy()
  await until('')
})

it('opens a room whose reducer merged all updates into one string', async (t) => {
  const server = await relay(t, ['--memory'])
  const channel = { name: 'websocket', url: server.url, room: 'old', WebSocket }
  const reduce = (saved = '', action) =>
    action
      ? base64(
          Y.mergeUpdates(
            [saved, action.update].filter(Boolean).map((text) => Buffer.from(text, 'base64')),
          ),
        )
      : saved
  const [old, doc] = [
    conflux({ channel, methods: { edit: (update) => ({ update }) }, reduce }),
    new Y.Doc(),
  ]
  doc.on('update', (update) => old.perform('edit', [base64(update)]))
  // Enough for a snapshot, and for actions after it.
  for (let i = 0; i < 30; i++) {
    doc.getText().insert(0, 'old '.repeat(i < 10 ? 50_000 / 4 : 1))
    await old.settled()
  }
  assert.ok(old.status().snapshotIndex > 0)
  await old.close()
  const ann = open(t, { channel })
  await next(ann, 'synced')
  ann.text.insert(0, 'new ')
  await sync(ann)
  assert.equal(toDoc(ann.node.getState()).getText().toString(), `new ${doc.getText()}`)
})

const inMemory = (code) =>
  code
    .replace('{ room:', "{ name: 'memory', room:")
    .replace(/cluster: ('\w+'),\s+channel: .*/, "channel: { name: 'memory', room: $1 },")

/** Imports an example of docs/editors.md, or of the pages that continue it. */
const example = async (t, heading, change, backend = '') => {
  const folder = await mkdtemp(path.join(packageDir, '../yjs-'))
  t.after(() => rm(folder, { recursive: true }))
  const blocks = await docSnippets(['editors', 'reference/text', 'reducer-features'], 'jsx')
  const { code } = blocks.find(({ name }) => name === heading)
  const here = change(code).replace(
    /'conflux-wasm\/?(\w*)'/g,
    (_, name) => `'${pathToFileURL(path.join(packageDir, `${name || 'node'}.js`))}'`,
  )
  await writeFile(path.join(folder, 'backend.js'), backend)
  await writeFile(path.join(folder, 'package.json'), '{"type": "module"}')
  await writeFile(path.join(folder, 'example.js'), here)
  return import(pathToFileURL(path.join(folder, 'example.js')))
}

it('docs: a method refuses edits to a locked article, which are sent once it is unlocked', async (t) => {
  const { doc, node, provider } = await example(t, 'A document inside your own state', inMemory)
  t.after(() => provider.destroy().then(() => node.close()))
  doc.getText().insert(0, 'Draft')
  await node.perform('lock', [true])
  doc.getText().insert(5, ' two')
  assert.equal((await next(provider, 'rejected')).message, 'This article is locked.')
  await node.perform('lock', [false])
  provider.retry()
  await node.settled()
  assert.equal(toDoc(node.getState().body).getText().toString(), 'Draft two')
})

it('docs: a server judges, seeds and mirrors a document', async (t) => {
  const backend = `
    export const authorize = ({ headers }) => ({ sub: headers.cookie, role: 'write' })
    export const search = { index: (room, index, text) => globalThis.mirrored(text) }`
  const mirrored = new Promise(
    (resolve) => (globalThis.mirrored = (text) => text.endsWith('!') && resolve(text)),
  )
  const { default: options } = await example(t, 'On a server', (code) => code, backend)
  const { site } = await listening(t, { ...options, debounce: 10 })
  const ann = open(t, {
    channel: { room: 'doc-1', url: `${site}/conflux`, headers: { cookie: 'ann' }, WebSocket },
  })
  await next(ann, 'synced')
  ann.doc.getText('code').insert(13, '!')
  assert.equal(await mirrored, '// Start here!')
  await ann.destroy()
})

it('stops if an update that it has previewed is not stored, also when nobody reports the rejection', async (t) => {
  const edit = function (update) {
    return this.optimistic ? { update } : new Error('refused')
  }
  const options = yjsOptions({ channel: { name: 'memory', room: t.name }, methods: { edit } })
  const [judge, earlier] = [conflux(options), new Y.Doc()]
  t.after(() => judge.close())
  await judge.ready
  const node = conflux(options)
  t.after(() => node.close())
  const provider = new ConfluxProvider(node, new Y.Doc())
  t.after(() => provider.destroy())
  // Like a closed page's perform that another tab sends.
  earlier.getText().insert(0, 'lost')
  node.perform('edit', [base64(Y.encodeStateAsUpdate(earlier))], { optimistic: true }, () => {})
  assert.equal((await next(provider, 'rejected')).code, 'OUTCOME_UNKNOWN')
  assert.equal(provider.error.applied, 'unknown')
  assert.equal(provider.doc.getText().toString(), 'lost')
})

it('reports once that the content of a subdocument without a provider is not saved', async (t) => {
  const [ann, errors] = [open(t), []]
  ann.on('rejected', ({ code, message }) => errors.push([code, /subdocument/.test(message)]))
  const page = ann.doc.getMap('pages').set('one', new Y.Doc())
  await sync(ann)
  assert.deepEqual(errors, [])
  for (const text of 'ab') {
    page.getText().insert(0, text)
    await sync(ann)
  }
  assert.deepEqual(errors, [['NOT_SENT', true]])
})

it('docs: each subdocument has its own room', async (t) => {
  const warned = warnings(t)
  const { shareSubdocuments } = await example(t, 'Subdocuments and old versions', inMemory)
  const [ann, bob] = [open(t), open(t)]
  for (const { doc } of [ann, bob]) {
    shareSubdocuments(doc)
    t.after(() => doc.destroy())
  }
  ann.doc.getMap('pages').set('one', new Y.Doc()).getText().insert(0, 'inside')
  await sync(ann, bob)
  const page = bob.doc.getMap('pages').get('one')
  page.load()
  await eventually(() => page.getText().toString() === 'inside')
  assert.deepEqual(warned, [])
})

it('docs: a new document gets its initial content', async (t) => {
  const { provider } = await example(t, 'Initial content', inMemory)
  t.after(() => provider.destroy())
  await provider.doc.whenSynced
  assert.equal(provider.doc.getText('code').toString(), '// Start here')
})
