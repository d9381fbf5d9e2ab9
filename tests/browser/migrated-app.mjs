// An app with three versions, its server, and pages that leave work unsent across its releases.
/* global board */
import path from 'node:path'
import WebSocket from 'ws'
import { createShared } from '../node/documents.mjs'
import { imported as conflux, packageDir } from '../node/support.mjs'
import { appServer, siteOf } from '../relay/app-server.mjs'
import { folderWith } from '../relay/support.mjs'
import { hasCachedCopy } from './cached-copy.mjs'
import { startConnection } from './connection.mjs'
import { serve } from './static.mjs'
import { eventually, openContext, openPage } from './support.mjs'

/** Each version has another name for a card's text. It runs in pages too. */
export const appOf = (version) => {
  const field = ['text', 'body', 'title'][version - 1]
  const rename = ({ id, text, body }) => ({ id, [field]: text ?? body })
  return {
    version,
    initial: { cards: [] },
    merge: { [`cards.*.${field}`]: { kind: 'text' } },
    migrate: ({ cards = [] }) => ({ cards: cards.map(rename) }),
    methods: {
      add(text) {
        const card = { id: this.performId, [field]: text }
        return { cards: [...this.getProvisionalState().cards, card] }
      },
    },
  }
}

const append = (board, index, text) =>
  board.set('cards', (cards) => {
    const [, field] = Object.keys(cards[index])
    return cards.with(index, { ...cards[index], [field]: cards[index][field] + text })
  })

const PAGE = `<!doctype html><script type="module">
  import { createShared } from '/shared.js'
  globalThis.told = []
  globalThis.append = (...args) => (${append})(board, ...args)
  globalThis.start = (version, options) => {
    const onRejected = ({ code }, { dropped }) => told.push([code, dropped])
    globalThis.board = createShared({ ...(${appOf})(version), room: 'a', offline: true, onRejected, ...options })
    return board.loaded().then(() => {})
  }
</script>`

export const setUp = async (t, browser) => {
  /** A test can set `respond` to answer the request for the code that converts unsent edits. */
  const converter = {}
  const routes = { '/': PAGE, '/sharedmigration.js': (response) => converter.respond?.(response) }
  const [origin, data] = [await serve(t, packageDir, routes), folderWith()]
  let server, rules
  const deploy = async (version, changes, port = 0) => {
    rules = { ...appOf(version), ...changes }
    server = await appServer(t, {
      methods: undefined,
      reduce: undefined,
      shared: rules,
      data: path.join(data, 'data'),
      allowOrigins: [origin],
      authorize: () => ({ sub: 'ann', role: 'write' }),
    })
    return siteOf(await server.listen(port))
  }
  const site = await deploy(1)
  const [connection, context] = [await startConnection(t, site), await openContext(t, browser)]
  const asBob = async (edit) => {
    const channel = { url: `${site}/conflux`, WebSocket }
    const bob = createShared({ ...rules, conflux, room: 'a', channel })
    await bob.ready()
    edit(bob)
    await bob.settled()
    await bob.close()
  }
  await asBob((bob) => bob.set('cards', [{ id: 'a', text: 'Buy' }]))
  const open = async (version, options = '', prepare) => {
    const page = await openPage(context, origin)
    await eventually(page, 'Boolean(globalThis.start)')
    await prepare?.(page)
    await page.evaluate(
      `start(${version}, { channel: { url: '${connection.origin}/conflux' }, ${options} })`,
    )
    await eventually(page, 'board.status().hasState')
    return page
  }
  return {
    open,
    asBob,
    connection,
    converter,
    /** A page of version 1 that has lost its connection. */
    async openOffline() {
      const page = await open(1)
      await page.evaluate('board.ready()')
      await hasCachedCopy(page)
      connection.set('down')
      await eventually(page, '!board.status().connected')
      return page
    },
    async release(version, changes) {
      await server.close()
      await deploy(version, changes, Number(new URL(site).port))
      await server.read('a')
    },
    /** The cards without their ids. */
    cards: async () => (await server.read('a')).state.cards.map(({ id: _, ...card }) => card),
  }
}

/** Runs each step in a task of its own, and waits until the browser has stored the result. */
export const work = async (page, ...steps) => {
  for (const step of steps) await page.evaluate(`void (${step})`)
  await page.evaluate(async () => {
    const { journals } = board.node[Symbol.for('conflux.context')]
    await journals.stored()
    await journals.set.recovery.keptStates.written
  })
}
export const finish = (page) => page.evaluate('board.ready().then(board.settled).then(() => told)')
export const MILK = "append(0, ' milk')"

/** A page's `migrate` that throws for the edit `MILK`. */
export const FAILS = `migrate: (old) => {
    if (old.cards[0].text !== 'Buy') throw new Error('too long')
    return (${appOf})(2).migrate(old)
  }`
