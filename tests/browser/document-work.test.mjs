// A document's pending edits: when its component comes back, and when the next version finds them.
/* global board, render, show, warned */
import assert from 'node:assert/strict'
import { randomBytes } from 'node:crypto'
import path from 'node:path'
import { after, describe, it } from 'node:test'
import { buildSync } from 'esbuild'
import WebSocket from 'ws'
import { createShared } from '../node/documents.mjs'
import { imported as conflux, packageDir } from '../node/support.mjs'
import { appServer, siteOf } from '../relay/app-server.mjs'
import { folderWith } from '../relay/support.mjs'
import { hasCachedCopy } from './cached-copy.mjs'
import { startConnection } from './connection.mjs'
import { serve } from './static.mjs'
import { closePage, eventually, launch, openContext, openPage, unlocked } from './support.mjs'

const browser = await launch()
after(() => browser.close())

const contents = `import { StrictMode, Suspense, createElement, useEffect } from 'react'
  import { flushSync } from 'react-dom'
  import { createRoot } from 'react-dom/client'
  import { useDocument, useShared } from './react.js'
  import { createShared } from '/shared.js'
  Object.assign(globalThis, { rejected: [], warned: [], headers: () => ({}) })
  console.warn = (text) => warned.push(text)
  const Note = ({ room, onMount, ...options }) => {
    const onRejected = ({ code }) => rejected.push(code)
    const channel = { url: globalThis.url, headers }
    const create = () => createShared({ room, channel, initial: { text: '' }, onRejected, ...options })
    globalThis.board = useDocument(create, [room])
    return createElement(Field, { note: board, onMount })
  }
  const Field = ({ note, onMount }) => {
    const [value, set] = useShared(note, 'text')
    useEffect(() => void onMount?.(note), [note])
    return createElement('textarea', { value, onChange: ({ target }) => set(target.value) })
  }
  const Suspended = ({ room }) => {
    const channel = { url: globalThis.url, headers }
    globalThis.rendered = useDocument(() => createShared({ room, channel, initial: { text: '' } }))
    throw new Promise(() => {})
  }
  globalThis.render = (props) => {
    const element = createElement(Suspense, null, createElement(Suspended, props))
    flushSync(() => createRoot(document.createElement('div')).render(element))
    return rendered
  }
  const root = createRoot(document.body)
  globalThis.show = (props) =>
    flushSync(() => root.render(createElement(StrictMode, null, createElement(Note, props))))`
const [script] = buildSync({
  stdin: { contents, resolveDir: packageDir },
  bundle: true,
  format: 'esm',
  external: ['/shared.js'],
  write: false,
}).outputFiles

const setUp = async (t) => {
  const origin = await serve(t, packageDir, {
    '/': '<!doctype html><body><script type="module" src="page.js"></script>',
    '/page.js': script.text,
  })
  const data = path.join(folderWith(), 'data')
  let user = 'ann'
  const logIn = (next) => (user = next)
  const deploy = (rules) =>
    appServer(t, {
      methods: undefined,
      reduce: undefined,
      shared: { initial: { text: '' }, ...rules },
      data,
      allowOrigins: [origin],
      authorize: () => ({ sub: user, role: 'write' }),
    })
  let server = await deploy()
  const site = siteOf(await server.listen(0))
  const redeploy = async (rules) => {
    await server.close()
    server = await deploy(rules)
    await server.listen(Number(new URL(site).port))
  }
  /** Another user edits until the relay has only a snapshot for a page that returns. */
  const cutLog = async (rules) => {
    const channel = { url: `${site}/conflux`, WebSocket }
    const other = createShared({ ...rules, conflux, room: 'a', channel })
    await other.ready()
    for (let i = 0; i < 4; i++) {
      other.set('filler', randomBytes(100_000).toString('hex'))
      await other.node.settled()
    }
    await other.close()
    await redeploy(rules)
  }
  const [connection, context] = [await startConnection(t, site), await openContext(t, browser)]
  const open = async () => {
    const page = await openPage(context, origin)
    await eventually(page, 'Boolean(globalThis.show)')
    await page.evaluate((url) => (globalThis.url = url), `${connection.origin}/conflux`)
    return page
  }
  return {
    open,
    connection,
    logIn,
    redeploy,
    cutLog,
    textOf: async (room) => (await server.read(room)).state.text,
  }
}

const textIn = (page) => page.evaluate(() => document.querySelector('textarea').value)
/** Appends text with an input event, which works with the drivers of all engines. */
const type = (page, text) =>
  page.evaluate((text) => {
    const field = document.querySelector('textarea')
    const { set } = Object.getOwnPropertyDescriptor(HTMLTextAreaElement.prototype, 'value')
    set.call(field, field.value + text)
    field.dispatchEvent(new Event('input', { bubbles: true }))
  }, text)
const settled = (page) => page.evaluate('board.ready().then(() => board.node.settled())')

describe('coming back to a document during an outage', () => {
  /** Leaves the note `a` with a pending edit. */
  const leave = async (t, options) => {
    const { open, connection, logIn, textOf } = await setUp(t)
    const page = await open()
    await page.evaluate((it) => show({ room: 'a', ...it }), options)
    await settled(page)
    await type(page, 'saved')
    await settled(page)
    connection.set('down')
    await eventually(page, () => !board.status().connected)
    await type(page, ' one')
    await page.evaluate('globalThis.first = { board, node: board.node }, null')
    await page.evaluate((it) => show({ room: 'b', ...it }), options)
    await page.evaluate('board.loaded().then(() => {})')
    const reconnect = async () => {
      connection.set('up')
      await page.evaluate('first.node.reconnect(), board.node.reconnect()')
      await settled(page)
    }
    return { page, reconnect, logIn, textOf }
  }

  for (const options of [{}, { offline: 'ann' }]) {
    it(`shows its pending edits: ${JSON.stringify(options)}`, async (t) => {
      const { page, reconnect, textOf } = await leave(t, options)
      await page.evaluate((it) => show({ room: 'a', ...it }), options)
      await eventually(page, () => board.status().hasState)
      assert.equal(await textIn(page), 'saved one')
      await type(page, ' two')
      await reconnect()
      assert.deepEqual([await textOf('a'), await page.evaluate('rejected')], ['saved one two', []])

      // Without pending edits, the node closes.
      await page.evaluate((it) => show({ room: 'b', ...it }), options)
      await eventually(page, "first.node.status().phase === 'closed'")
    })
  }

  it('lets an effect edit them before the document has been opened', async (t) => {
    const { page, reconnect, textOf } = await leave(t)
    await page.evaluate(() => {
      const onMount = (note) => note.set('text', (text) => text.replace(/!?$/, '!'))
      show({ room: 'a', onMount })
    })
    await reconnect()
    assert.deepEqual([await textOf('a'), await page.evaluate('rejected')], ['saved one!', []])
  })

  it('closes the node again if the component that has edited never mounts', async (t) => {
    const { page, reconnect, textOf } = await leave(t)
    await page.evaluate(() => render({ room: 'a' }).set('text', (text) => `${text}!`))
    await reconnect()
    await eventually(page, "first.node.status().phase === 'closed'")
    assert.equal(await textOf('a'), 'saved one!')
  })

  for (const [name, script] of Object.entries({
    'other headers': 'void (globalThis.headers = () => ({}))',
    'a logout': "import('/background.js').then(({ logout }) => logout())",
    'a logout in another tab': `localStorage['conflux:login'] = '{"id":"later"}'`,
    '`close()`': 'first.board.close()',
  })) {
    it(`opens another connection after ${name}`, async (t) => {
      const { page, logIn } = await leave(t)
      await page.evaluate(script)
      // Ann's next login would rightly get the edit that her logout has stored.
      logIn('bob')
      await page.evaluate(() => show({ room: 'a' }))
      assert.equal(await page.evaluate('board.loaded().then((it) => it === first.node)'), false)
      assert.doesNotMatch(await textIn(page), /one/)
    })
  }
})

describe('an unsent edit of an older version', () => {
  const migrate = ({ text }) => ({ text: text?.toUpperCase() })
  const rewrite = `(name, args) => [name, JSON.parse(JSON.stringify(args).replace('unsent', 'own'))]`
  const deleteCopy = async () => {
    for (const { name } of await indexedDB.databases())
      if (/^conflux(:room:|-files)/.test(name))
        await new Promise((resolve) => (indexedDB.deleteDatabase(name).onsuccess = resolve))
  }
  for (const [name, { options = '', isLeftOpen, prepare, text, codes = [] }] of Object.entries({
    'is converted with `migrate`': { text: 'SAVED UNSENT' },
    'also if its page has seen the migrated room, whose log has been cut': {
      isLeftOpen: true,
      text: 'SAVED UNSENT',
    },
    'also if `migratePerform` leaves it as it is': {
      options: 'migratePerform: (name, args) => [name, args]',
      text: 'SAVED UNSENT',
    },
    'is what `migratePerform` makes of it': {
      options: `migratePerform: ${rewrite}`,
      text: 'saved own',
    },
    'is dropped if `migratePerform` says so': {
      options: 'migratePerform: () => null',
      text: 'SAVED',
    },
    'is handed back if the old state is gone': {
      prepare: deleteCopy,
      text: 'SAVED',
      codes: ['MIGRATION_FAILED'],
    },
  })) {
    it(name, async (t) => {
      const { open, redeploy, cutLog, textOf } = await setUp(t)
      const old = await open()
      await old.evaluate(() => show({ room: 'a', offline: 'ann' }))
      await settled(old)
      await type(old, 'saved')
      await settled(old)
      await hasCachedCopy(old)
      await old.evaluate('board.node.simulate({ isolated: true })')
      await type(old, ' unsent')
      await redeploy({ version: 2, migrate })
      if (isLeftOpen) {
        await cutLog({ version: 2, migrate })
        await old.evaluate('board.node.simulate({ isolated: false }), board.node.reconnect()')
        await eventually(old, () => board.node.status().phase === 'outdated')
      }
      await old.evaluate('board.node.close()')
      await closePage(old)
      const page = await open()
      await unlocked(page)
      if (prepare) await page.evaluate(prepare)
      const rules = `version: 2, migrate: ${migrate}, ${options}`
      await page.evaluate(`show({ room: 'a', offline: 'ann', ${rules} })`)
      await settled(page)
      assert.deepEqual([await textOf('a'), await page.evaluate('rejected')], [text, codes])
      assert.deepEqual(await page.evaluate(() => warned), [])
    })
  }
})
