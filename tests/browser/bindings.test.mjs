// What React, Vue, Svelte, Solid and react-redux expect of a store: every row runs with every
// library, in a browser.
import assert from 'node:assert/strict'
import { createHmac } from 'node:crypto'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import os from 'node:os'
import path from 'node:path'
import { after, describe, it } from 'node:test'
import { startRelay } from '../node/support.mjs'
import { FRAMEWORKS } from '../oldest-frameworks.mjs'
import { bundlePage } from './bundle-page.mjs'
import { openPage, openSite } from './support.mjs'

const LIBRARIES = ['react', 'vue', 'svelte', 'solid', 'redux']

const script = await bundlePage('tests/browser/bindings/page.js')
const { site, browser } = await openSite()
const page = await openPage(await browser.newContext(), `${site.origin}/blank.html`)
const errors = []
page.on('console', (message) => message.type() === 'error' && errors.push(message.text()))
await page.addScriptTag({ type: 'module', content: script })
await page.waitForFunction('globalThis.reset')

const KEY = 'a key that only this test uses for its tokens'
const folder = await mkdtemp(path.join(os.tmpdir(), 'conflux-key-'))
await writeFile(path.join(folder, 'key'), KEY)
const guarded = await startRelay({
  args: [
    '--memory',
    '--allow-origin',
    site.origin,
    '--judges',
    'all',
    '--auth-key',
    path.join(folder, 'key'),
  ],
})
after(() => guarded.stop().then(() => rm(folder, { recursive: true })))
const channelFor = (room, role) => {
  const parts = [
    { alg: 'HS256' },
    { room, role, sub: role, exp: Math.floor(Date.now() / 1000) + 600 },
  ]
  const text = parts
    .map((part) => Buffer.from(JSON.stringify(part)).toString('base64url'))
    .join('.')
  const token = `${text}.${createHmac('sha256', KEY).update(text).digest('base64url')}`
  return JSON.stringify({
    name: 'websocket',
    url: `ws://127.0.0.1:${guarded.port}/ws`,
    room,
    token,
  })
}

const run = (code) => page.evaluate(code)
const until = (code) => page.waitForFunction(code)
const shows = (text) => until(`document.querySelector('output')?.textContent === '${text}'`)
/** Before Vue 3.4, a `computed` reruns its readers even if its value is the same. */
const selections = (library) =>
  run(library === 'vue' && FRAMEWORKS.vue ? '[...new Set(app.selections)]' : 'app.selections')
const isIn = (room) => until(`app.seen.at(-1)?.nodeRoom === '${room}'`)
const openEditor = async (faults, timeout, storage) => {
  await run(`app.editor(${timeout}, ${JSON.stringify(storage)})`)
  await isIn('a')
  await run("app.set({ note: 'of a' })")
  await run(`app.first = app.node; app.first.simulate(${JSON.stringify(faults)})`)
}
/** One click saves the field on blur and opens the other room. */
const editAndLeave = async (text, room) => {
  await page.fill('input', text)
  await page.click('button')
  await isIn(room)
}
const firstCloses = () => until("app.first.status().phase === 'closed'")
const giveUpEdit = async (library, storage) => {
  await openEditor({ isolated: true }, 50, storage)
  // A store's time limit is fixed, so its timer is shortened.
  if (library === 'redux')
    await run(
      'app.timer = setTimeout.bind(window); void (setTimeout = (f, ms, ...rest) => app.timer(f, ms === 10000 ? 50 : ms, ...rest))',
    )
  await editAndLeave('edit', 'b')
  await run('void (setTimeout = app.timer ?? setTimeout)')
  await firstCloses()
}
const typeInTheMiddle = async () => {
  await run('app.node.simulate({ latency: 25 })')
  await page.fill('input', 'Dear ,')
  await page.keyboard.press('ArrowLeft')
  await page.keyboard.type('Miss Smith', { delay: 10 })
  await run('app.node.settled()')
  assert.deepEqual(await page.$eval('input', (input) => [input.value, input.selectionStart]), [
    'Dear Miss Smith,',
    15,
  ])
}

/** What a library's server renders for `link`. */
const renderLink = (library, note) => {
  const html = `<a href="#${note}" class="${note}">${note}</a>`
  // The attribute that Svelte does not repair is `src`.
  const svelte = `<!--[-->${html.replace('</a>', `<img alt="" src="data:,${note}"></a>`)}<!--]-->`
  return { svelte, solid: html.replace('<a', '<a data-hk="0"') }[library] ?? html
}

const ROWS = {
  async 'an inline selector with an equality function triggers effects only for a different selection'(
    library,
  ) {
    await run('app.field()')
    await shows('0:')
    await run("app.set({ title: 'unrelated' })")
    await shows('0:unrelated')
    await run("app.set({ note: 'second' })")
    await until("app.selections.includes('second')")
    assert.deepEqual(await selections(library), ['first', 'second'])
  },
  async 'a transition ends with the state that changed during it'(library) {
    await run('app.field()')
    await shows('0:')
    await run("app.transition(); app.set({ title: 'one' }).then(() => app.set({ title: 'two' }))")
    await shows('1:two')
    assert.deepEqual(
      [await page.inputValue('input'), await selections(library)],
      ['two', ['first']],
    )
  },
  async "late hydration keeps the server's element and updates its text, class and href"(library) {
    await run(`app.link('${renderLink(library, 'first')}')`)
    await until("app.served.textContent === 'late'")
    assert.deepEqual(await run('[app.served.isConnected, app.served.className, app.served.hash]'), [
      true,
      'late',
      '#late',
    ])
    assert.doesNotMatch(await run('app.served.outerHTML'), /first/)
  },
  async 'a bound field drops a rejected character'() {
    await run('app.field()')
    await page.fill('input', 'hi')
    for (const key of '!!') {
      await page.keyboard.type(key)
      await until("document.querySelector('input').value === 'hi'")
    }
  },
  async 'a bound field drops it during an outage too, and keeps the other characters'() {
    await run('app.field().then(() => app.node.simulate({ isolated: true }))')
    await page.fill('input', 'hi')
    await page.keyboard.type('?')
    await until("document.querySelector('input').value === 'hi'")
    await page.keyboard.type(' you')
    await shows('0:hi you')
  },
  async 'a bound field drops what a read-only user types'(library) {
    await run(
      `app.create({ channel: ${channelFor(library, 'write')} }).then(() => app.set({ title: 'hi' }))`,
    )
    await run(`app.field(${channelFor(library, 'read')})`)
    await shows('0:hi')
    await page.fill('input', 'mine')
    await until("document.querySelector('input').value === 'hi'")
  },
  async 'a bound field keeps characters and caret in place on a slow connection'() {
    await run('app.field()')
    await typeInTheMiddle()
  },
  async 'switching documents delivers the edit saved on blur, and never pairs the new key with the old node'() {
    await openEditor({ latency: 40 })
    await editAndLeave('edit', 'b')
    await firstCloses()
    assert.deepEqual(await run("app.saved('a')"), ['edit'])
    const isMixed = ({ room, nodeRoom = room, note }) =>
      nodeRoom !== room || (room === 'b' && note === 'of a')
    assert.deepEqual([(await run('app.seen')).filter(isMixed), await run('app.lost')], [[], []])
  },
  async 'going back during an outage keeps the order'() {
    await openEditor({ isolated: true })
    await editAndLeave('one', 'b')
    await editAndLeave('elsewhere', 'a')
    await editAndLeave('two', 'b')
    assert.deepEqual(await run("app.saved('b')"), ['elsewhere'])
    await run('app.first.simulate({ isolated: false })')
    assert.deepEqual([await run("app.saved('a')"), await run('app.lost')], [['one', 'two'], []])
  },
  async 'an edit that the old node gives up is reported'(library) {
    await giveUpEdit(library, 'memory')
    assert.deepEqual(await run('app.lost'), ['edit'])
  },
  async 'or, if it is stored, sent when its room is opened again'(library) {
    await giveUpEdit(library)
    await run("app.go('a')")
    await isIn('a')
    await run('app.node.ready.then(() => app.node.settled())')
    assert.deepEqual([await run("app.saved('a')"), await run('app.lost')], [['edit'], []])
  },
  async 'logout closes background nodes, and those that are left afterwards'() {
    await openEditor({ isolated: true }, undefined, 'memory')
    await editAndLeave('one', 'b')
    await run(
      "app.node.simulate({ isolated: true }); import('/conflux-wasm/background.js').then(({ logout }) => logout())",
    )
    assert.deepEqual(await run('[app.first.status().phase, app.lost]'), ['closed', ['one']])
    await editAndLeave('two', 'a')
    await page.waitForFunction('app.lost.length === 2', null, { timeout: 9000 }) // Below every time limit.
    assert.deepEqual(await run('app.lost'), ['one', 'two'])
  },
}

let cells = 0
const cell = (library, test) => async () => {
  await run(`reset('${library}', 'cell-${++cells}')`)
  errors.length = 0
  await test(library)
  assert.deepEqual(errors, [])
}

for (const [row, test] of Object.entries(ROWS)) {
  describe(row, () => {
    for (const library of LIBRARIES) it(library, cell(library, test))
  })
}

describe('components show a history as they show a node', () => {
  for (const library of LIBRARIES.filter((it) => it !== 'redux')) {
    it(
      library,
      cell(library, async () => {
        await run("app.past(['one', 'two'])")
        await shows('0:two')
        await run('app.history.entries().then(([{ index }]) => app.history.goTo(index))')
        await shows('0:one')
      }),
    )
  }
})

describe('a first view hydrates, and stays until the node has the state', () => {
  for (const library of LIBRARIES.filter((name) => name !== 'redux')) {
    it(
      library,
      cell(library, async () => {
        await run(`app.firstView('${renderLink(library, 'seeded')}', { note: 'seeded' })`)
        await run('new Promise((painted) => requestAnimationFrame(() => setTimeout(painted)))')
        assert.equal(await run('app.served.textContent'), 'seeded')
        await run('app.admit()')
        await until("app.served.isConnected && app.served.hash === '#late'")
      }),
    )
  }
})

it(
  'useStatus does not turn a React transition into a blocking render',
  cell('react', async () => {
    assert.equal(await run('app.slowTransition()'), 1)
  }),
)
