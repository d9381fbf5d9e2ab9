// A `Y.Doc` cannot be emptied, so its provider stops when its user leaves, and sends it for nobody else.
import assert from 'node:assert/strict'
import { after, it } from 'node:test'
import { buildSync } from 'esbuild'
import { packageDir } from '../node/support.mjs'
import { appServer, siteOf } from '../relay/app-server.mjs'
import { hasCachedCopy } from './cached-copy.mjs'
import { startConnection } from './connection.mjs'
import { createGate } from './gated-site.mjs'
import { serve } from './static.mjs'
import { closePage, launch, openContext, openPage } from './support.mjs'

const browser = await launch()
after(() => browser.close())

const contents = `export * as Y from 'yjs'; export * from '${packageDir}/yjs.js'`
const [{ text: editor }] = buildSync({
  stdin: { contents, resolveDir: import.meta.dirname },
  nodePaths: ['node_modules'],
  bundle: true,
  format: 'esm',
  write: false,
}).outputFiles
const { yjsOptions } = await import(`data:text/javascript,${encodeURIComponent(editor)}`)

const pageFor = (url) => `<!doctype html><script type="module">
  import conflux from '/browser.js'
  import { logout } from '/background.js'
  import { ConfluxProvider, Y } from '/editor.js'
  const options = { channel: { url: '${url}', room: 'article' }, connect: !location.search }
  const provider = new ConfluxProvider(conflux, new Y.Doc(), options)
  const told = []
  provider.on('rejected', ({ code }) => told.push(code))
  Object.assign(globalThis, { logout, provider, told, text: provider.doc.getText() })
</script>`

const SAVED = 'provider.node.settled().then(() => provider.node.read())'
const RETRY = 'try { provider.retry() } catch ({ code }) { code }'
const type = async (page, word) => {
  await page.evaluate(`text.insert(text.length, '${word}')`)
  await page.evaluate("provider.node[Symbol.for('conflux.context')].journals.stored()")
}

/** Ann has saved `a`. Bob may write too, and Eve has no access. */
const setUp = async (t) => {
  const session = { user: 'ann' }
  const origin = await serve(t, packageDir, {
    '/': () => pageFor(`${connection.origin}/conflux`),
    '/editor.js': editor,
  })
  const server = await appServer(t, {
    ...yjsOptions(),
    allowOrigins: [origin],
    async authorize() {
      await session.gate
      const sub = session.user
      return sub && { sub, role: sub === 'eve' ? undefined : 'write' }
    },
  })
  const connection = await startConnection(t, siteOf(await server.listen(0, '127.0.0.1')))
  const context = await openContext(t, browser)
  const open = async (query = '', where = context) => {
    const page = await openPage(where, `${origin}/${query}`)
    await page.waitForFunction('globalThis.provider')
    return page
  }
  const page = await open()
  await page.waitForFunction('provider.synced')
  await type(page, 'a')
  await page.evaluate(SAVED)
  await hasCachedCopy(page)
  const typeOffline = async (word) => {
    connection.set('down')
    await page.waitForFunction('!provider.wsconnected')
    await type(page, word)
  }
  const logIn = async (user, where = page) => {
    session.user = user
    connection.set('up')
    await where.evaluate('provider.node.reconnect()')
  }
  /** What a new browser reads. */
  const saved = async () => {
    const other = await open('', await openContext(t, browser))
    await other.waitForFunction('provider.synced')
    return other.evaluate('text.toString()')
  }
  return { session, connection, page, open, typeOffline, logIn, saved }
}

it("after a logout, the next user cannot send the editor's unsent text", async (t) => {
  const { page, typeOffline, logIn, saved } = await setUp(t)
  await typeOffline('b')
  await page.evaluate('logout()')
  await page.waitForFunction('told.length > 0')
  await logIn('bob')
  await page.waitForFunction('provider.wsconnected && provider.synced')
  await type(page, 'c')
  assert.deepEqual(await page.evaluate('told'), ['UNAUTHORIZED'])
  assert.equal(await page.evaluate(RETRY), 'UNAUTHORIZED')
  await page.evaluate(SAVED)
  assert.equal(await saved(), 'a')
})

it('after a 401, the provider goes on by itself when its user is back', async (t) => {
  const { page, typeOffline, logIn, saved } = await setUp(t)
  await typeOffline('b')
  await logIn(undefined)
  await page.waitForFunction("provider.error?.code === 'UNAUTHORIZED'")
  await type(page, 'c')
  await logIn('ann')
  await page.waitForFunction('provider.error === null')
  await page.evaluate(SAVED)
  assert.equal(await saved(), 'abc')
})

for (const [user, hasWork, told] of [
  ['bob', false, []],
  ['bob', true, ['UNAUTHORIZED']],
  ['eve', false, ['UNAUTHORIZED']],
])
  it(`${user} opens an editor that shows Ann's ${hasWork ? 'work' : 'copy'}`, async (t) => {
    const { session, connection, page, open, typeOffline } = await setUp(t)
    if (hasWork) await typeOffline('b')
    await closePage(page)
    session.user = user
    connection.set('up')
    session.gate = createGate()
    const next = await open()
    await next.waitForFunction(`text.toString() === '${hasWork ? 'ab' : 'a'}'`)
    session.gate.open()
    await next.waitForFunction('provider.synced || told.length > 0')
    assert.deepEqual(await next.evaluate('told'), told)
  })

it("what is typed before `connect()` is not the next user's", async (t) => {
  const { session, page, open, saved } = await setUp(t)
  await closePage(page)
  const waiting = await open('?later')
  await type(waiting, 'b')
  session.user = 'bob'
  await waiting.evaluate('provider.connect()')
  await waiting.waitForFunction('provider.wsconnected')
  await waiting.evaluate(SAVED)
  assert.equal(await saved(), 'a')
})
