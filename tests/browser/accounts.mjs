// Pages of users with tokens, whose network the test switches.
/* global conflux, errors, node, start */
import assert from 'node:assert/strict'
import { relayWithTokens, sign } from '../node/tokens.mjs'
import { closePage, openContext, openPage, openSite } from './support.mjs'

export const { site, browser } = await openSite()
export const url = await relayWithTokens('--allow-origin', site.origin)

export const newContext = (t) => openContext(t, browser)

/**
 * Opens a page whose `start(room)` creates `node`. The token is in a cookie, and the network is
 * down while `down` is in one.
 */
export const open = async (context, offline) => {
  const page = await openPage(context, `${site.origin}/blank.html`)
  await page.evaluate(
    async ([url, offline]) => {
      const cookie = (name) => new RegExp(`${name}=([^;]+)`).exec(document.cookie)?.[1]
      const sockets = []
      class Socket extends WebSocket {
        constructor(address) {
          sockets.push(super(cookie('down') ? address.replace('/ws?', '/nothing?') : address))
        }
      }
      const methods = {
        add(word) {
          return this.optimistic ? word : `${this.performer.claims.sub}:${word}`
        },
      }
      Object.assign(globalThis, {
        conflux: (await import('/conflux-wasm/browser.js')).default,
        background: await import('/conflux-wasm/background.js'),
        errors: [],
        url,
        cut: () => sockets.forEach((socket) => socket.close()),
        start(room, more) {
          const channel = {
            name: 'websocket',
            url,
            room,
            token: async () => cookie('token'),
            WebSocket: Socket,
          }
          const reduce = (state = [], word) => (word ? [...state, word] : state)
          globalThis.node = conflux({
            channel,
            offline: offline === 'named' ? cookie('user') : offline,
            optimistic: true,
            methods,
            reduce,
            ...more,
          })
          node.on('error', ({ code }) => errors.push(code))
          return node
        },
      })
    },
    [url, offline],
  )
  return page
}

export const setCookies = (context, cookies) =>
  context.addCookies(
    Object.entries(cookies).map(([name, value]) => ({ name, value, url: site.origin })),
  )
export const logIn = async (context, user, claims = { roomPrefix: '' }) =>
  setCookies(context, { user, token: await sign({ sub: user, role: 'judge', ...claims }) })
export const logOut = (page) => page.evaluate('background.logout()')
export const setNetwork = (context, isUp) => setCookies(context, { down: isUp ? '' : '1' })
export const stored = (page) =>
  page.evaluate("node[Symbol.for('conflux.context')].journals.stored()")

/** Ann commits one word, and adds another without a connection. */
export const workOffline = async (context, offline, room) => {
  await logIn(context, 'ann')
  const page = await open(context, offline)
  await page.evaluate((room) => start(room).perform('add', ['saved']), room)
  await setNetwork(context, false)
  await page.evaluate('cut()')
  await page.waitForFunction('!node.status().connected')
  await page.evaluate(
    "void (globalThis.outcome = node.perform('add', ['unsent']).catch((error) => error.code))",
  )
  await stored(page)
  return page
}

/**
 * Opens the room in a new page, and returns its state once everything that the page may send is
 * there.
 */
export const visit = async (context, offline, room) => {
  const page = await open(context, offline)
  const state = await page.evaluate(async (room) => {
    await start(room).ready
    await node.settled()
    await node.close()
    return node.getState()
  }, room)
  await closePage(page)
  return state
}

/** Ann leaves a cached copy of a room. Returns a page that shows it without a connection. */
export const cache = async (context, room) => {
  await logIn(context, 'ann')
  const page = await open(context, false)
  await page.evaluate(
    (room) =>
      start(room)
        .perform('add', ['private'])
        .then(() => node.close()),
    room,
  )
  await setNetwork(context, false)
  await page.evaluate((room) => void start(room), room)
  await page.waitForFunction('node.getState().length === 1')
  return page
}

export const change = async (method, room) => {
  const headers = { authorization: `Bearer ${await sign({ sub: 'server', role: 'judge', room })}` }
  assert.equal(
    (await fetch(new URL(`/api/rooms/${room}`, url.replace('ws', 'http')), { method, headers }))
      .status,
    200,
  )
}
