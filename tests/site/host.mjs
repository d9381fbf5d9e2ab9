// A plain static host with the website under /conflux/, and a browser.
import { once } from 'node:events'
import path from 'node:path'
import { after } from 'node:test'
import express from 'express'
import { launch } from '../browser/support.mjs'

export const folder = process.env.CONFLUX_WEBSITE

/** `requests` has each path that was requested. */
export const openWebsite = async () => {
  const requests = []
  const log = (request, _, next) => next(void requests.push(request.url))
  const server = express().use(log).use('/conflux', express.static(folder)).listen(0, '127.0.0.1')
  server.on('upgrade', (request, socket) => log(request, socket, () => socket.destroy()))
  await once(server, 'listening')
  const browser = await launch()
  after(async () => {
    await browser.close()
    server.close().closeAllConnections()
  })
  return { url: `http://127.0.0.1:${server.address().port}/conflux/`, browser, requests }
}

export const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true }

/** Saves a screenshot if $CONFLUX_SHOTS names a folder. */
export const shot = (page, name) =>
  process.env.CONFLUX_SHOTS &&
  page.screenshot?.({
    path: path.join(
      process.env.CONFLUX_SHOTS,
      `${process.env.CONFLUX_ENGINE ?? 'chromium'}-${name}.png`,
    ),
  })

export const overflows = (page) =>
  page.evaluate('document.documentElement.scrollWidth > document.documentElement.clientWidth')
