// Devices for the tests of files: a browser profile, a user, and a link to the relay.
import { readFile } from 'node:fs/promises'
import { cpSync } from 'node:fs'
import path from 'node:path'
import { after } from 'node:test'
import { limitedLink } from '../network.mjs'
import { packageDir } from '../node/support.mjs'
import { sign } from '../relay/backend.mjs'
import { FILES } from '../relay/files.mjs'
import { folderWith, relay, secret } from '../relay/support.mjs'
import { serve } from './static.mjs'
import { eventually, launch, openContext, openPage } from './support.mjs'

export const site = folderWith({
  'blank.html': '<!doctype html><body>',
  'page.js': await readFile(new URL('files-page.js', import.meta.url)),
})
cpSync(packageDir, path.join(site, 'conflux-wasm'), { recursive: true })
/** The ids of the files whose refusal a page has reported to `/report`. */
export const reported = new Set()
export const origin = await serve({ after }, site, {
  '/report': (_, { url }) => (reported.add(url.split('?')[1]), ''),
})
export const browser = await launch()
after(() => browser.close())

export const startRelay = (t, args = [], options = {}) =>
  relay(t, ['--judges', 'all', '--auth-key', 'key', '--allow-origin', origin, ...FILES, ...args], {
    cwd: folderWith({ key: secret }),
    ...options,
  })

export const load = (page) => page.evaluate("import('/page.js').then(() => {})").then(() => page)

/** A browser profile. Without a `server`, its pages are a cluster of tabs. */
export const device = async (t, server, user, limits) => {
  const context = await openContext(t, browser)
  const link = server && (await limitedLink(server.port, limits))
  t.after(() => link?.stop())
  const url = link && `ws://127.0.0.1:${link.port}/ws`
  const self = {
    link,
    url,
    user,
    role: 'write',
    async blank() {
      const page = await load(await openPage(context, origin))
      const token = sign({ roomPrefix: '', sub: self.user, role: self.role })
      await page.evaluate((token) => void (document.cookie = `token=${token}`), token)
      return page
    },
    async open(options) {
      const page = await self.blank()
      await page.evaluate((options) => void globalThis.start(options), {
        url,
        room: 'r',
        ...options,
      })
      return page
    },
  }
  return self
}

export const add = (page, seed, size) => page.evaluate(`files.add(photo(${seed}, ${size}))`)
export const sizeOf = (page, file, timeout) =>
  page.evaluate(`sizeOf(${JSON.stringify(file)}, ${timeout})`)

export const saved = (page) =>
  eventually(page, 'node.status().connected && node.status().pending === 0')
export const goOffline = async ({ link }, page) => {
  link.set({ isDown: true })
  link.cut()
  await eventually(page, '!node.status().connected')
}
export const goOnline = async ({ link }, page) => {
  link.set({ isDown: false })
  await page.evaluate('node.reconnect()')
}
