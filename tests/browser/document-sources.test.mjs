// A document with methods in real pages: its hooks and add-ons, reloads, and taking over saved data.
/* global board, mount, past, shown, rejected */
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { after, describe, it } from 'node:test'
import express from 'express'
import { packageDir } from '../node/support.mjs'
import { appServer, block, siteOf } from '../relay/app-server.mjs'
import { eventually as until } from '../relay/support.mjs'
import { bundlePage } from './bundle-page.mjs'
import { hasCachedCopy } from './cached-copy.mjs'
import { startConnection } from './connection.mjs'
import { closePage, eventually, launch, openContext, openPage, unlocked } from './support.mjs'

const flags = ['OPTIONS_API', 'PROD_DEVTOOLS', 'PROD_HYDRATION_MISMATCH_DETAILS']
const define = Object.fromEntries(flags.map((it) => [`__VUE_${it}__`, 'false']))
const script = await bundlePage('tests/browser/sources/page.js', { define })
const browser = await launch()
after(() => browser.close())

const RULES = `{
  initial: { title: 'New', cards: [], votes: [], notes: [], outbox: [] },
  methodsOnly: ['votes'],
  methods: {
    rename: (title) => ({ title }),
    add(card) { return { cards: [...this.getProvisionalState().cards, card] } },
    vote(id) {
      const [{ votes }, { user }] = [this.getProvisionalState(), this.performer]
      if (votes.filter((it) => it.user === user).length >= 3) return new Error('You have three votes')
      return { votes: [...votes, { id, user }] }
    },
    sent(id) { return { outbox: this.getProvisionalState().outbox.filter((it) => it.id !== id) } },
  },
}`

const setUp = async (t, options) => {
  const server = await appServer(t, {
    methods: undefined,
    reduce: undefined,
    shared: new Function(`return ${RULES}`)(),
    history: '1d',
    files: '1MB',
    authorize: () => ({ sub: 'ann', name: 'Annabel', role: 'write', claims: { history: true } }),
    view: ({ title }) => title.toUpperCase(),
    ...options,
  })
  let engine = Promise.resolve()
  const httpServer = express()
    .get('/', (_, response) =>
      response.send('<!doctype html><script type="module" src="page.js"></script>'),
    )
    .get('/favicon.ico', (_, response) => response.end())
    .get('/page.js', (_, response) => response.type('js').send(script))
    .get('/conflux-wasm/sharedengine.js', (_, __, next) => engine.then(() => next()))
    .use('/conflux-wasm', express.static(packageDir))
    .listen(0, '127.0.0.1')
  server.attach(httpServer)
  await once(httpServer, 'listening')
  t.after(() => httpServer.close().closeAllConnections())
  const connection = await startConnection(t, siteOf(httpServer))
  const context = await openContext(t, browser)
  const visit = async (device = context) => {
    const page = await openPage(device, connection.origin)
    await eventually(page, 'Boolean(globalThis.mount)')
    return page
  }
  const open = async (address) => {
    const page = await visit()
    await page.evaluate(`Object.assign(globalThis, { rejected: [], offers: [] })
      void (globalThis.board = createShared({ ...${RULES}, ...${JSON.stringify(address)},
        onUnshared: ({ data }) => offers.push(data),
        onRejected: ({ message }, { method }) => rejected.push(method + ': ' + message) }))`)
    return page
  }
  /** Returns a function that lets the engine load. */
  const holdEngine = () => {
    let release
    engine = new Promise((resolve) => (release = resolve))
    return release
  }
  return { server, connection, visit, open, holdEngine }
}

const allShow = (page, text) =>
  eventually(page, (text) => shown().length === 4 && shown().every((it) => it === text), text)
const textOfPanel = (page, selector) =>
  page.evaluate(
    (selector) =>
      [...document.querySelector('conflux-devtools').shadowRoot.querySelectorAll(selector)].map(
        (it) => it.textContent,
      ),
    selector,
  )

it("each framework's hooks take a document before its engine, and useShared its history", async (t) => {
  const { open, holdEngine, connection } = await setUp(t)
  const release = holdEngine()
  const page = await open({ room: 'r' })
  await page.evaluate(() => {
    mount(board)
    board.presence.update({ editing: 'a' })
    board.perform('rename', ['One'])
  })
  await allShow(page, 'New New New - -')
  release()
  await allShow(page, 'One One One ONE a')
  connection.set('down')
  await page.evaluate(() => void board.perform('rename', ['Two']))
  await allShow(page, 'Two Two One ONE a')
  connection.set('up')
  await page.evaluate('board.node.reconnect()')
  await allShow(page, 'Two Two Two TWO a')

  await page.evaluate(async () => {
    const { openHistory } = await import('/conflux-wasm/history.js')
    mount(board, (globalThis.past = await openHistory(board)))
  })
  await allShow(page, 'Two Two Two TWO a')
  await page.evaluate(async () => {
    await past.goTo((await past.entries())[0].index)
    past.set('title', 'Edited')
    await board.settled()
  })
  await allShow(page, 'One Two Two TWO a')
})

it('the devtools name the user, and each change by its method or paths', async (t) => {
  const { open, holdEngine } = await setUp(t)
  const release = holdEngine()
  const page = await open({ room: 'r' })
  await page.evaluate(async () => {
    const { devtools } = await import('/conflux-wasm/devtools.js')
    document.body.append(devtools(board))
  })
  await until(async () => `${await textOfPanel(page, '.state')}` === 'not open')
  assert.equal((await textOfPanel(page, '.data li'))[0], 'title "New"')
  release()
  await page.evaluate(async () => {
    await board.ready()
    await board.perform('add', [{ id: 'a', text: '' }])
    board.set({ title: 'Plan', cards: [{ id: 'a', text: 'Hello' }] })
    await board.settled()
    await board.undo()
  })
  const rows = ['undo cards.a.text, title', 'set title, cards.a.text', 'add cards']
  await until(async () => `${(await textOfPanel(page, 'summary code')).slice(0, 3)}` === `${rows}`)
  assert.deepEqual(await textOfPanel(page, '.who b'), ['Annabel'])
  await page.evaluate(() => {
    const { shadowRoot } = document.querySelector('conflux-devtools')
    for (const row of shadowRoot.querySelectorAll('.log details')) row.open = true
  })
  await until(async () => (await textOfPanel(page, 'pre')).length >= 3)
  assert.equal(
    (await textOfPanel(page, 'pre'))[1],
    'cards[0].text: "" → "Hello"\ntitle: "New" → "Plan"\n',
  )
  assert.doesNotMatch(`${await textOfPanel(page, 'section')}`, /\bdoc\b|@@conflux/)
})

it('the devtools say why the user has no access, or the engine cannot load', async (t) => {
  const { visit } = await setUp(t, { authorize: () => null })
  const errorsWith = async (prepare) => {
    const page = await visit()
    await prepare?.(page)
    await page.evaluate(async () => {
      addEventListener('error', (event) => event.preventDefault(), { capture: true })
      const { devtools } = await import('/conflux-wasm/devtools.js')
      document.body.append(devtools(globalThis.createShared({ room: 'r' })))
    })
    await until(async () => (await textOfPanel(page, '.errors li')).length > 0)
    return `${await textOfPanel(page, '.errors li')}`
  }
  const withoutEngine = (page) =>
    page.evaluate(() => {
      for (const name of ['compile', 'compileStreaming', 'instantiate', 'instantiateStreaming'])
        WebAssembly[name] = () => Promise.reject(new Error('WebAssembly is disabled'))
    })
  assert.match(await errorsWith(withoutEngine), /^CANNOT_LOAD /)
  assert.match(await errorsWith(), /^No access The user must log in/)
})

it('offline performs and edits of their items survive a reload, and a rejection is reported', async (t) => {
  const { server, open, connection } = await setUp(t)
  const first = await open({ room: 'r', offline: true })
  await first.evaluate(() => board.perform('vote', ['a']).then(() => {}))
  await hasCachedCopy(first)
  connection.set('down')
  await eventually(first, '!board.status().connected')
  await first.evaluate(() => {
    board.perform('add', [{ id: 'card' }])
    board.set('cards', ([card]) => [{ ...card, text: 'Typed' }])
    for (const id of 'bc') board.perform('vote', [id])
    return board.node.close()
  })
  assert.deepEqual(await first.evaluate('rejected'), [])
  await closePage(first)
  await server.perform('r', 'vote', ['phone'], { as: { sub: 'ann' } })

  const page = await open({ room: 'r', offline: true })
  await eventually(page, 'board.get().votes.length === 3')
  const cards = [{ id: 'card', text: 'Typed' }]
  assert.deepEqual(
    await page.evaluate(
      '[board.status().user, board.get().votes.map((it) => it.user), board.get().cards]',
    ),
    ['ann', ['ann', 'ann', 'ann'], cards],
  )
  connection.set('up')
  await page.evaluate('board.node.reconnect(), board.settled()')
  const { state } = await server.read('r')
  assert.deepEqual([state.cards, state.votes.map(({ id }) => id)], [cards, ['a', 'phone', 'b']])
  assert.deepEqual(await page.evaluate('rejected'), ['vote: You have three votes'])
})

it('a refused upload goes to onRejected', async (t) => {
  const page = await (await setUp(t)).open({ room: 'r' })
  await page.evaluate(async () => {
    const { openFiles } = await import('/conflux-wasm/files.js')
    await openFiles(board).add(new Blob([new Uint8Array(2 ** 21)]))
  })
  await eventually(page, () => /^files.add: a file was not uploaded/.test(rejected[0]))
})

it('tabs are one user, and have effects, files and a timeline', async (t) => {
  const { open, holdEngine } = await setUp(t)
  const release = holdEngine()
  const pages = [await open({ name: 'tabs' }), await open({ name: 'tabs' })]
  for (const page of pages) {
    await page.evaluate(async () => {
      const [{ runEffects }, { openFiles }, { recordHistory }] = await Promise.all(
        ['effects', 'files', 'history'].map((name) => import(`/conflux-wasm/${name}.js`)),
      )
      globalThis.ran = []
      recordHistory(board)
      runEffects(board, {
        outbox: ({ outbox }) => outbox,
        run: ({ id }) => globalThis.ran.push(id),
        done: 'sent',
      })
      const svg = '<svg xmlns="http://www.w3.org/2000/svg" width="1" height="1"/>'
      const files = openFiles(board)
      files
        .add(new Blob([svg], { type: 'image/svg+xml' }))
        .then((file) => files.show(document.body.appendChild(new Image()), file))
      for (let i = 0; i < 2; i++) board.perform('vote', [`${Math.random()}`])
    })
  }
  release()
  const fromAll = (source) => Promise.all(pages.map((page) => page.evaluate(source)))
  await fromAll('board.settled()')
  assert.deepEqual((await fromAll('rejected')).flat(), ['vote: You have three votes'])
  await pages[0].evaluate(() => (board.set('outbox', [{ id: 'mail' }]), board.settled()))
  for (const page of pages) {
    await eventually(page, "document.querySelector('img')?.dataset.state === 'ready'")
    await eventually(page, 'board.getState().outbox.length === 0')
  }
  assert.deepEqual((await fromAll('ran')).flat(), ['mail'])

  await pages[0].evaluate(async () => {
    const { timeline } = await import('/conflux-wasm/history.js')
    const element = timeline(board, { onRestore: () => (globalThis.restored = past.getState()) })
    globalThis.past = await document.body.appendChild(element).history
  })
  await eventually(pages[0], async () => (await past.entries()).at(-1)?.action.method === 'sent')
  await eventually(pages[0], () => {
    const { shadowRoot } = document.querySelector('conflux-timeline')
    if (shadowRoot.querySelector('li')) shadowRoot.querySelector('.now button').click()
    return globalThis.restored?.votes.length === 3
  })
})

describe("the guide's load", async () => {
  const recipe = (await block('documents', '// notes.js'))
    .replace(/^import .*/m, '')
    .replace('export const board', 'globalThis.board')
    .replace('board.load(', 'return board.load(')
  /** Runs the recipe. The user's `answer` may never come. Resolves with the number of questions. */
  const start = async (visit, device, { saved, answer }) => {
    const page = await visit(device)
    await unlocked(page)
    const code =
      answer === undefined ? recipe.replace('add() : discard()', '0 : Promise.resolve()') : recipe
    const asked = await page.evaluate(`(async () => {
      let asked = 0
      const confirm = () => (asked++, ${answer})
      if (${Boolean(saved)}) localStorage.board = JSON.stringify({ notes: [...'${saved}'].map((id) => ({ id })) })
      await (() => { ${code} })()
      await board.settled()
      return asked
    })()`)
    const isKept = await page.evaluate("'board' in localStorage")
    await page.evaluate('board.close()')
    await closePage(page)
    return { asked, isKept }
  }

  it('keeps the data of a second device until its user decides, and never adds it twice', async (t) => {
    const { server, visit } = await setUp(t)
    const [phone, laptop] = [await openContext(t, browser), await openContext(t, browser)]
    const notes = async () => (await server.read('notes')).state.notes.map(({ id }) => id).join('')
    assert.deepEqual(await start(visit, phone, { saved: 'a' }), { asked: 0, isKept: false })
    assert.deepEqual(await start(visit, laptop, { saved: 'bc' }), { asked: 1, isKept: true })
    // The app has overwritten its own copy with the shared data.
    assert.deepEqual(await start(visit, laptop, { saved: 'a' }), { asked: 1, isKept: true })
    assert.equal(await notes(), 'a')
    assert.equal((await start(visit, laptop, { answer: true })).asked, 1)
    assert.equal(await notes(), 'abc')
    assert.deepEqual(await start(visit, laptop, { saved: 'bc', answer: true }), {
      asked: 0,
      isKept: false,
    })
    assert.equal(await notes(), 'abc')
  })

  it('resumes a large load in the next page, without the parts that are committed', async (t) => {
    const { server, open, visit } = await setUp(t)
    const first = await open({ room: 'r' })
    await first.evaluate(async () => {
      await board.ready()
      const notes = Array.from({ length: 600 }, (_, id) => ({ id, text: 'x'.repeat(30_000) }))
      const node = board.node
      node.on('commit', () => node.simulate({ isolated: true }))
      board.load({ notes }).catch(() => {})
    })
    await eventually(first, () => board.getState().notes.length > 0 && board.status().pending > 0)
    // Wait until storage has the progress.
    await eventually(first, async () => {
      const opening = indexedDB.open('conflux:stores')
      await new Promise((resolve) => (opening.onsuccess = resolve))
      const [name] = opening.result.objectStoreNames
      const reading = opening.result.transaction(name).objectStore(name).getAll()
      await new Promise((resolve) => (reading.onsuccess = resolve))
      opening.result.close()
      return reading.result.some(({ copies }) => copies?.some(({ sent }) => sent?.notes))
    })
    await closePage(first)

    const second = await visit()
    const committed = await second.evaluate(async () => {
      let onUnshared
      const offer = new Promise((resolve) => (onUnshared = resolve))
      const board = globalThis.createShared({ room: 'r', initial: { notes: [] }, onUnshared })
      const { add } = await offer
      const committed = board.getState().notes.length
      board.set('notes', (notes) => notes.slice(1))
      await add()
      return committed
    })
    assert.ok(committed > 0 && committed < 600, `${committed}`)
    assert.deepEqual(
      (await server.read('r')).state.notes.map(({ id }) => id),
      Array.from({ length: 599 }, (_, i) => i + 1),
    )
  })

  it('offers no key that is shared already, after a reload or in a tab that was open', async (t) => {
    const { open } = await setUp(t)
    const saved = { title: 'Mine', notes: [{ id: 'a' }] }
    const load = (page) => page.evaluate((saved) => board.load(saved), saved)
    const [first, second] = [await open({ room: 'r' }), await open({ room: 'r' })]
    await second.evaluate('board.ready()')
    await first.evaluate(() => board.perform('rename', ['Shared']).then(() => {}))
    assert.equal(await load(first), false)
    await first.evaluate(() => (board.set('notes', []), board.settled()))
    assert.equal(await load(second), false)
    const later = await open({ room: 'r' })
    assert.equal(await load(later), false)
    assert.deepEqual(
      await Promise.all([first, second, later].map((page) => page.evaluate('offers'))),
      [[{ title: 'Mine' }], [], [{ title: 'Mine' }]],
    )
  })
})
