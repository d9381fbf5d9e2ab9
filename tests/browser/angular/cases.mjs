// The tests of `conflux-wasm/angular`, and of documents under zone.js, for one version of Angular.
import assert from 'node:assert/strict'
import path from 'node:path'
import { it } from 'node:test'
import { packageDir } from '../../node/support.mjs'
import { appServer, siteOf } from '../../relay/app-server.mjs'
import { bundlePage } from '../bundle-page.mjs'
import { serve } from '../static.mjs'
import { eventually, openContext, openPage } from '../support.mjs'
import { rules } from './rules.js'

const PACKAGES = ['core', 'common', 'compiler', 'forms', 'platform-browser'].map(
  (it) => `@angular/${it}`,
)

const bundle = (folder, hasZone, page = 'page.js') =>
  bundlePage(undefined, {
    entryPoints: undefined,
    stdin: {
      contents: `${hasZone ? "import 'zone.js'" : ''}; export * from './${page}'`,
      resolveDir: import.meta.dirname,
    },
    // esbuild looks an alias up in the working directory.
    absWorkingDir: path.resolve(folder),
    alias: {
      'conflux-wasm': packageDir,
      ...Object.fromEntries([...PACKAGES, 'zone.js'].map((name) => [name, name])),
    },
    // As in Angular's build, because zone.js cannot follow a native `await`.
    supported: { 'async-await': !hasZone },
    logLevel: 'error',
  })

/** Starts a room server. `user` opens a browser profile with one of the apps in page.js. */
const openSite = async (t, browser, script, major) => {
  const origin = await serve(t, packageDir, { '/app.js': await script })
  const server = await appServer(t, {
    methods: undefined,
    reduce: undefined,
    shared: rules,
    history: '1d',
    allowOrigins: [origin],
    authorize: () => ({ sub: 'guest', role: 'write', claims: { history: true } }),
  })
  const http = await server.listen(0, '127.0.0.1')
  const sockets = []
  http.on('upgrade', (_request, socket) => sockets.push(socket))
  const user = async (app, room, context) => {
    context ??= await openContext(t, browser)
    const page = await openPage(context, `${origin}/?url=${siteOf(http)}/conflux`)
    page.on('console', (it) => assert.doesNotMatch(it.text(), /NG0\d+/))
    await page.evaluate((room) => (globalThis.serviceRoom = room), room)
    await page.evaluate("import('/app.js').then((all) => void Object.assign(globalThis, all))")
    assert.equal(await page.evaluate('core.VERSION.major'), major)
    await page.evaluate(`start('${app}')`)
    return page
  }
  return { user, sockets }
}

const shows = (page, selector, text) =>
  page.locator(selector).getByText(text, { exact: true }).waitFor()

const isStable = async (page) => {
  assert.deepEqual(await page.evaluate('timers'), [])
  await page.evaluate('app.whenStable()')
}

const signals = async ({ user }) => {
  const [ann, bob] = [await user('WithSignals'), await user('WithSignals')]
  await ann.evaluate("inZone(() => board.title.set('one'))")
  await shows(bob, 'h1', 'a: one')
  await bob.evaluate("inZone(() => board.board().presence.set({ name: 'Bob' }))")
  await shows(ann, 'p', 'Bob')
  await isStable(ann)

  // Another input opens another document, and closes the last one.
  await bob.evaluate("first = board.board(), inZone(() => root.room.set('b'))")
  await shows(bob, 'h1', 'b:')
  await eventually(bob, '!first.node')
  await eventually(ann, 'board.names().length === 0')
  await bob.evaluate("inZone(() => board.title.update((title) => title + 'two'))")
  await ann.evaluate("inZone(() => root.room.set('b'))")
  await shows(ann, 'h1', 'b: two')

  // The component's last edit is still sent.
  await bob.evaluate("inZone(() => (board.title.set('last'), root.room.set(''), app.tick()))")
  await shows(ann, 'h1', 'b: last')
  await eventually(bob, '!board.board().node')
  await isStable(bob)
}

const history = async ({ user }) => {
  const ann = await user('WithSignals')
  await ann.evaluate("board.title.set('old'), board.board().settled()")
  await ann.evaluate('openHistory(board.board()).then(board.past.set)')
  await ann.evaluate("board.board().set('title', 'new'), board.board().settled()")
  assert.equal(await ann.evaluate("board.title.set('ignored'), board.title()"), 'old')
  await shows(ann, 'h1', 'a: old')
  await ann.evaluate('board.past().range().then(({ last }) => board.past().goTo(last.index))')
  await shows(ann, 'h1', 'a: new')
}

const withoutComponent = async ({ user }) => {
  const page = await user('WithSignals')
  const run = (code) => page.evaluate(`(async () => { ${code} })()`)
  const first = await run(`
    // The room has no such value, so it rejects the edit.
    const first = { index: 0, state: { likes: 7 } }
    const likes = sharedSignal(withFirstView(openRoom('c', () => {}), first), 'likes')
    return [likes(), likes.update((n) => n + 1), likes()]`)
  assert.deepEqual(first, [7, undefined, 8])

  const seenByListener = await run(`
    const shared = openRoom('f')
    const [title, seen] = [sharedSignal(shared, 'title'), []]
    shared.subscribe(() => seen.push(title()))
    for (const letter of 'ab') title.set(title() + letter)
    return seen.at(-1)`)
  assert.equal(seenByListener, 'ab')

  // A service's document opens without a render, and one that is first read too late stays closed.
  const lifetimes = await run(`
    const injector = core.createEnvironmentInjector([], app.injector)
    const [early, late] = ['d', 'e'].map((room) =>
      core.runInInjectionContext(injector, () => injectDocument(() => openRoom(room))))
    const opened = early().ready()
    injector.destroy()
    const codes = [opened, late().ready()].map((it) => it.then(() => 'open', ({ code }) => code))
    return Promise.all(codes)`)
  assert.deepEqual(lifetimes, ['CLOSED', 'CLOSED'])

  for (const [code, message] of [
    ["sharedSignal({}, 'title')()", /sharedSignal.*createShared/],
    ["sharedSignal(() => undefined, 'title').set('')", /sharedSignal.*createShared/],
    ['sharedSignal(board.board)', /sharedSignal.*a key/],
    ['core.runInInjectionContext(app.injector, () => injectDocument(() => 1))()', /injectDocument/],
  ])
    await assert.rejects(run(code), message)
}

const service = async ({ user, sockets }, room) => {
  const ann = await user('WithFields', room)
  const bob = await user('WithFields', room, room ? undefined : ann.context())
  // zone.js does not patch the ports between tabs, so only the page that acts renders there.
  const rendering = room ? [ann, bob] : [ann]
  for (const [code, text] of [
    ['root.board.ready()', '0'],
    ["root.board.set('title', 'one')", 'one 0'],
    ["root.board.perform('like')", 'one 1'],
    ["root.board.presence.set({ name: 'Ann' })", 'one 1'],
    ['root.board.undo()', '1'],
    ['root.board.node.reconnect()', '1'],
  ]) {
    await ann.evaluate(`inZone(() => ${code})`)
    for (const page of rendering) await shows(page, 'h1', text)
    await isStable(ann)
  }
  await ann.evaluate("inZone(() => root.board.set('title', 1n))")
  await shows(ann, 'p', 'NOT_JSON')
  for (const socket of sockets.splice(0)) socket.destroy()
  await ann.evaluate("inZone(() => root.board.set('title', 'back'))")
  await eventually(bob, "root.state.title === 'back'")
  for (const page of rendering) await shows(page, 'h1', 'back 1')
  for (const page of [ann, bob]) await isStable(page)
}

/** `folder` has Angular in its `node_modules`. */
export const testAngular = (major, browser, folder) => {
  const scripts = { with: bundle(folder, true), without: bundle(folder, false) }
  const test = (zone, title, run) =>
    it(`Angular ${major} ${zone} zone.js: ${title}`, async (t) =>
      run(await openSite(t, browser, scripts[zone], major)))

  for (const zone of ['with', 'without'])
    test(zone, "signals follow a component's document, which closes with it", signals)
  test('without', 'a signal shows a history, and ignores writes', history)
  test('without', 'first views, listeners, lifetimes and bad arguments', withoutComponent)
  for (const room of ['a', undefined]) {
    const title = `a service's document ${room ? 'in a room' : 'of tabs'} leaves the app stable`
    test('with', `${title}, and its listeners render`, (site) => service(site, room))
  }
}

export const testSignalForms = (browser, folder) =>
  it('a Signal Form edits a frozen list, and keeps the focus when another tab edits it', async (t) => {
    const script = await bundle(folder, false, 'signal-form.js')
    const origin = await serve(t, packageDir, { '/app.js': script })
    const context = await openContext(t, browser)
    const [bob, ann] = [await openPage(context, origin), await openPage(context, origin)]
    for (const page of [bob, ann]) {
      page.on('console', (it) => assert.doesNotMatch(it.text(), /NG0\d+|TypeError/))
      await page.evaluate("import('/app.js').then((app) => app.started).then(() => board.ready())")
    }
    await bob.evaluate("notes.set([{ id: 'a', text: 'Buy' }])")
    await ann.click('input')
    for (const [text, edit] of [
      [' oat', '([note]) => [{ ...note, done: true }]'],
      [' milk', "([note]) => [{ ...note, done: false }, { id: 'b', text: '' }]"],
    ]) {
      await ann.keyboard.type(text)
      await ann.evaluate('board.settled()')
      await bob.evaluate(`board.node.read().then(() => notes.update(${edit}))`)
      await bob.evaluate('board.settled()')
      await ann.evaluate('board.node.read().then(() => new Promise(requestAnimationFrame))')
    }
    await ann.keyboard.type(' today')
    await bob.waitForFunction("notes()[0].text === 'Buy oat milk today'")

    const added =
      "((note) => (notes.update((all) => [...all, note]), notes().indexOf(note)))({ id: 'c', text: '' })"
    assert.equal(await ann.evaluate(added), 2)
    for (const mutation of ['notes()[0].done = true', 'notes().pop()'])
      await assert.rejects(ann.evaluate(`(() => { 'use strict'; ${mutation} })()`), /TypeError/)
  })
