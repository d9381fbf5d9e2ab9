// The manual's search, and its tables on a phone.
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { it } from 'node:test'
import { openPage } from '../browser/support.mjs'
import { PHONE, openWebsite, overflows, shot } from './host.mjs'

const { url, browser } = await openWebsite()

/** What a reader may type to find each guide. */
const TOPICS = {
  angular: ['angular'],
  authentication: ['oidc', 'authentication', 'tokens', 'jwks'],
  backend: ['backend'],
  bundlers: ['webpack', 'vite', 'hot module replacement', 'sveltekit'],
  canvases: ['excalidraw', 'react flow'],
  'collaborative-text': ['text'],
  documents: ['document', 'useShared', 'createShared', 'react', 'vue', 'svelte'],
  'drag-and-drop': ['drag and drop', 'dnd-kit'],
  editors: ['tiptap', 'yjs', 'codemirror', 'lexical'],
  effects: ['side effects', 'timers'],
  errors: ['errors'],
  files: ['images', 'upload'],
  'fixed-clusters': ['redis', 'socket.io'],
  forms: ['forms'],
  guarantees: ['guarantees', 'supported browsers'],
  history: ['history', 'restore a version'],
  'http-api': ['http api'],
  'life-of-a-change': ['optimistic', 'loading', 'offline', 'logout', 'saving'],
  'many-documents': ['invitations'],
  merging: ['merge', 'conflicts', 'counter'],
  methods: ['methods', 'typescript'],
  migrations: ['migration', 'release'],
  nextjs: ['next.js'],
  performance: ['performance', 'latency'],
  presence: ['presence', 'cursors', 'avatars', 'typing indicator'],
  'private-values': ['private'],
  production: ['deploy', 'production'],
  'quick-start': ['install', 'installation', 'getting started'],
  'reducer-features': ['features with a reducer'],
  reducers: ['reducer', 'collections'],
  redux: ['redux'],
  relay: ['relay', 'docker', 'systemd', 'scaling'],
  rooms: ['rooms'],
  security: ['security', 'content security policy'],
  server: ['server', 'express', 'fastify'],
  stores: ['pinia', 'jotai'],
  testing: ['testing', 'devtools', 'vitest'],
  troubleshooting: ['troubleshooting'],
  tutorial: ['tutorial'],
  undo: ['undo', 'redo'],
  zustand: ['zustand'],
}

const open = async (t, name, options) => {
  const context = await browser.newContext(options)
  t.after(() => context.close())
  const page = await openPage(context, `${url}docs/${name}.html`)
  await page.waitForFunction("document.querySelector('#app').__vue_app__ !== undefined")
  return page
}

/** Returns the address of the first result, relative to the docs. */
const search = async (page, query) => {
  if (!(await page.isVisible('#localsearch-input'))) await page.click('#local-search button')
  await page.fill('#localsearch-input', '')
  await page.waitForFunction("!document.querySelector('.result')")
  await page.fill('#localsearch-input', query)
  const result = await page.waitForFunction("document.querySelector('.result')?.href")
  return (await result.jsonValue()).replace(`${url}docs/`, '')
}

it("finds each error code's row first", async (t) => {
  const page = await open(t, 'quick-start')
  const codes = new Set(readFileSync('docs/errors.md', 'utf8').match(/(?<=`)[A-Z][A-Z_]+(?=`)/g))
  assert.ok(codes.size > 60)
  for (const code of codes)
    assert.match(await search(page, code), new RegExp(`^errors.html#${code}(-\\d)?$`))
  for (const query of ['room_deleted', 'conflux: the room was deleted (ROOM_DELETED)'])
    assert.equal(await search(page, query), 'errors.html#ROOM_DELETED')
})

it("ranks a topic's own guide first", async (t) => {
  const page = await open(t, 'quick-start')
  const wrong = []
  for (const [guide, queries] of Object.entries(TOPICS)) {
    for (const query of queries) {
      const first = await search(page, query)
      if (!first.startsWith(`${guide}.html`)) wrong.push(`${query}: ${first}`)
    }
  }
  assert.deepEqual(wrong, [])
})

it("leads to an error's row on a phone, where its text has the whole width", async (t) => {
  const page = await open(t, 'undo', PHONE)
  await search(page, 'STORAGE_CORRUPT')
  await shot(page, 'search-code')
  await page.tap('.result')
  const cell = await page.waitForSelector('td:has(#STORAGE_CORRUPT) + td')
  await page.waitForFunction((cell) => cell.getBoundingClientRect().bottom < innerHeight / 2, cell)
  await shot(page, 'errors-phone')
  const { width, y } = await cell.boundingBox()
  assert.ok(width > 300 && y > 100, `${width} px wide, at ${y}`)
  assert.equal(await overflows(page), false)
})
