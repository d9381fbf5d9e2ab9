// Serves apps with Tiptap and CodeMirror to devices with a slow link, and reads their editors.
import assert from 'node:assert/strict'
import { once } from 'node:events'
import http from 'node:http'
import { createRequire } from 'node:module'
import { connect, createServer } from 'node:net'
import path from 'node:path'
import { pipeline } from 'node:stream'
import { after } from 'node:test'
import { pathToFileURL } from 'node:url'
import { launch } from '../browser/support.mjs'
import { freePort } from '../node/support.mjs'
import { load, openProfile, waitFor } from './pages.mjs'

export const folder = process.env.CONFLUX_PACKAGING
const vite = await import(
  pathToFileURL(createRequire(path.join(folder, 'package.json')).resolve('vite')).href
)
const browser = await launch()
after(() => browser.close())

/** A TCP proxy that delays each direction by 100 ms, and refuses connections while `isDown`. */
const slowLink = async (t, port) => {
  const sockets = new Set()
  const link = {
    isDown: false,
    delay: 100,
    cut: () => sockets.forEach((socket) => socket.destroy()),
  }
  const server = createServer((page) => {
    if (link.isDown) return page.destroy()
    const relay = connect(port, '127.0.0.1')
    for (const [from, to] of [
      [page, relay],
      [relay, page],
    ]) {
      sockets.add(from.setNoDelay())
      from.on('data', (data) => setTimeout(() => to.write(data), link.delay))
      from.on('close', () => setTimeout(() => to.destroy(), link.delay))
      from.on('error', () => {})
    }
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  t.after(() => {
    link.cut()
    server.close()
  })
  return Object.assign(link, { port: server.address().port })
}

/**
 * A site's address for one device. The routes of `createServer` go through the link, and the pages
 * do not, as if a service worker had them.
 */
export const throughLink = async (t, port, link) => {
  const server = http.createServer((request, response) => {
    const { url: path, method, headers } = request
    const target = { host: '127.0.0.1', port: path.startsWith('/conflux/') ? link.port : port }
    const forwarded = http.request({ ...target, path, method, headers }, (answer) =>
      answer.pipe(response.writeHead(answer.statusCode, answer.headers)),
    )
    request.pipe(forwarded).on('error', () => response.destroy())
  })
  server.on('upgrade', ({ url, headers }, page) => {
    const lines = Object.entries(headers).map(([name, value]) => `${name}: ${value}\r\n`)
    const site = connect(link.port, '127.0.0.1').setNoDelay()
    site.write(`GET ${url} HTTP/1.1\r\n${lines.join('')}\r\n`)
    pipeline(page, site, page, () => {})
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  t.after(() => server.close().closeAllConnections())
  return `http://127.0.0.1:${server.address().port}`
}

/** Builds an app with Vite, and serves the build. Returns its port. */
export const preview = async (t, config) => {
  const [options, port] = [{ logLevel: 'error', ...config }, await freePort()]
  await vite.build(options)
  const server = await vite.preview({
    ...options,
    preview: { host: '127.0.0.1', port, strictPort: true },
  })
  t.after(() => server.close())
  return port
}

export const newProfile = (t, options) =>
  openProfile(t, browser, { viewport: { width: 1100, height: 720 }, ...options })

/** Opens a page on a device of its own, whose slow link leads to this port. */
export const openDevice = async (t, port, addressOf, options) => {
  const [{ firstPage }, link] = [await newProfile(t, options), await slowLink(t, port)]
  return Object.assign(await load(await firstPage(), await addressOf(link)), { link })
}

export const [TEXT, CODE] = ['.tiptap', '.cm-content']

/** Waits until an editor has these lines. The names of carets do not count. */
export const expectLines = async (pages, editor, expected) => {
  const read = ([editor, expected]) => {
    const copy = document.querySelector(editor).cloneNode(true)
    copy
      .querySelectorAll('.collaboration-carets__caret, .cm-ySelectionCaret')
      .forEach((caret) => caret.remove())
    const lines = [...copy.querySelectorAll('p, h2, .cm-line')].map((line) => line.textContent)
    return expected ? String(lines) === String(expected) : lines
  }
  for (const page of pages) {
    await waitFor(page, editor)
    await page
      .waitForFunction(read, [editor, expected], { timeout: 30_000, polling: 50 })
      .catch(() => {})
    assert.deepEqual(await page.evaluate(read, [editor]), expected)
  }
}
/** Not with keys, because ProseMirror ignores a move to the start just after it gets the focus. */
export const moveTo = (page, place) =>
  page.evaluate(
    ([selector, place]) => {
      const { editor } = document.querySelector(selector)
      editor.view.focus()
      editor.commands.focus(place)
    },
    [TEXT, place],
  )
