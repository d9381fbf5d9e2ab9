// The panel for developers, on a DOM that is written in JavaScript (happy-dom), and the slow line
// that it can simulate.
import assert from 'node:assert/strict'
import path from 'node:path'
import { after, before, describe, it } from 'node:test'
import { pathToFileURL } from 'node:url'
import { Window } from 'happy-dom'
import { modulesDir } from '../modules.mjs'
import { openDocuments } from './documents.mjs'
import { closeAll, cluster, imported as conflux, leaderOf, packageDir, until } from './support.mjs'

const window = new Window()
for (const name of ['document', 'HTMLElement', 'customElements']) globalThis[name] = window[name]
globalThis.requestAnimationFrame = setImmediate
const module = (name, folder = packageDir) =>
  import(pathToFileURL(path.join(folder, `${name}.js`)).href)
const { changes, devtools } = await module('devtools')
const { Delay } = await module('delay', modulesDir)
const frame = () => new Promise((resolve) => setImmediate(() => setImmediate(resolve)))

it('changes() names what differs between two states', () => {
  const same = { deep: 1 }
  const before = { same, count: 1, list: ['a', 'b'], gone: true, kind: [] }
  const now = { same, count: 2, list: ['a', 'c', 'd'], kind: {} }
  assert.deepEqual(
    [...changes(before, now)],
    [
      ['count', 1, 2],
      ['list[1]', 'b', 'c'],
      ['list[2]', undefined, 'd'],
      ['gone', true, undefined],
      ['kind', [], {}],
    ],
  )
  assert.deepEqual([...changes({ a: { b: 1 } }, { a: { b: 1 } })], [])
  assert.deepEqual([...changes(1, 2)], [['state', 1, 2]])
})

describe('devtools', () => {
  let nodes, node, leader, panel
  before(async () => {
    nodes = cluster(conflux, 3)
    leader = await leaderOf(nodes)
    node = nodes.find((other) => other !== leader)
    await node.ready
    panel = devtools(node)
    document.body.append(panel)
  })
  after(() => closeAll(nodes))
  const text = (selector) =>
    [...panel.shadowRoot.querySelectorAll(selector)].map((element) => element.textContent)

  it('shows who takes part, and each action with what it has changed', async () => {
    await frame()
    assert.deepEqual(
      text('.who b'),
      nodes.map((one) => one.status().id),
    )
    assert.equal(text('.who span').filter((doing) => doing === 'leader').length, 1)
    assert.deepEqual(text('.log li'), ['No actions yet.'])
    await node.perform('append', ['<b>milk</b>'])
    await leader.perform('append', ['tea'])
    await node.read()
    await frame()
    assert.deepEqual(text('summary code'), ['"tea"', '"<b>milk</b>"'])
    assert.deepEqual(text('summary span:last-child'), [leader.status().id, 'you'])
    const entry = panel.shadowRoot.querySelectorAll('details')[1]
    entry.ontoggle()
    assert.equal(entry.querySelector('pre').textContent, '[0]: "<b>milk</b>"\n')
  })

  it('shows a user whose name is no text by their id', async () => {
    const { id } = leader.status()
    leader.presence.set({ name: { toString: 1 } })
    await new Promise((resolve) => node.on('presence', resolve))
    await leader.perform('append', ['eggs'])
    await node.read()
    await frame()
    assert.equal(text('.log summary span')[1], id)
  })

  it('cuts the node off and connects it again', async () => {
    const button = [...panel.shadowRoot.querySelectorAll('button')].find(
      ({ textContent }) => textContent === 'Offline',
    )
    button.onclick()
    assert.equal(node.status().isolated, true)
    const waits = node.perform('append', ['later'])
    await frame()
    assert.deepEqual([text('.state'), text('.state + p')], [['offline'], ['1 pending']])
    button.onclick()
    await waits
    await frame()
    assert.deepEqual([text('.state'), text('.state + p')], [['member'], ['']])
  })

  it('lets go of the node when it is removed', async () => {
    panel.remove()
    await node.perform('append', ['unseen'])
    await frame()
    assert.equal(text('summary code')[0], '"later"')
  })

  it('replaces the overlay of a closed node, as after a hot reload', async () => {
    const [old, other, current] = [node, leader, leader].map((node) => devtools(node))
    document.body.append(old, other)
    await node.close()
    document.body.append(current)
    assert.deepEqual(
      [old, other, current].map(({ isConnected }) => isConnected),
      [false, true, true],
    )
    for (const panel of [other, current]) panel.remove()
  })
})

describe('devtools of a document', () => {
  const show = (t, source, options) => {
    const panel = document.body.appendChild(devtools(source, options))
    t.after(() => panel.remove())
    const all = (selector) => [...panel.shadowRoot.querySelectorAll(selector)]
    const text = async (selector) => {
      await frame()
      return all(selector).map((it) => it.textContent)
    }
    return { panel, all, text }
  }

  it("shows the app's data, pending changes and users first, as text", async (t) => {
    const { ann, bob } = await openDocuments(t, {
      initial: { title: '', cards: [], due: new Date(0) },
      merge: { title: { kind: 'text' }, due: { kind: 'date' } },
      methods: { rename: (title) => ({ title }) },
    })
    const { all, text } = show(t, ann)
    bob.presence.set({ name: '<img>' })
    await new Promise((resolve) => ann.node.on('presence', resolve))
    assert.deepEqual(await text('.who b'), [ann.status().user, '<img>'])
    ann.node.simulate({ isolated: true })
    ann.set('cards', [{ id: 'a' }])
    const renaming = ann.perform('rename', ['<img>'])
    assert.deepEqual(await text('h3'), [
      ...['Errors', 'Data', 'Pending changes', 'Users'],
      ...['Simulate', 'Saved changes'],
    ])
    assert.equal(all('.errors')[0].hidden, true)
    assert.deepEqual(await text('.data div, .data summary'), [
      'title "<img>"',
      'cards (1) [{"id":"a"}]',
      '0 {"id":"a"}',
      'due "1970-01-01T00:00:00.000Z"',
    ])
    assert.deepEqual(await text('.pending li'), ['set cards', 'rename "<img>"'])
    assert.deepEqual(all('img'), [])
    ann.node.simulate({ isolated: false })
    await renaming
    assert.deepEqual(await text('.state, .pending li'), ['connected'])
    assert.doesNotMatch(`${await text('section')}`, /node|judge|member|leader|dispatch|\bdoc\b/i)
  })

  it('shows rejections, also those that the app catches', async (t) => {
    const { open } = await openDocuments(t, { methods: { fail: () => new Error('<b>no') } })
    const page = await open({ onRejected: undefined })
    const { text } = show(t, page)
    t.mock.method(console, 'error', () => {})
    await page.perform('fail').catch(() => {})
    assert.deepEqual(await text('.errors li'), ['METHOD_FAILED <b>no'])
    page.set('size', NaN)
    await page.settled()
    assert.deepEqual(await text('.errors b'), ['NOT_JSON', 'METHOD_FAILED'])
  })

  it('shows the data, the edits and the error of a document that cannot open', async (t) => {
    t.mock.method(console, 'error', () => {})
    const { create } = await openDocuments(t, { initial: { title: 'New' } })
    const page = create({ mrege: {} })
    page.set('title', 'Mine')
    const { text } = show(t, page)
    await assert.rejects(page.loaded())
    assert.match(`${await text('.errors li')}`, /^INVALID_OPTIONS .* did you mean `merge`/)
    assert.deepEqual(await text('.state, .data li, .pending li'), [
      'not open',
      'title "Mine"',
      '1 waiting title',
    ])
  })

  it('draws only a part of a large document, and nothing while it is closed', async (t) => {
    const { ann } = await openDocuments(t)
    const rows = Object.fromEntries(Array.from({ length: 5000 }, (_, i) => [`r${i}`, { i }]))
    ann.set({ rows, text: 'x'.repeat(200_000) })
    const { panel, all, text } = show(t, ann, { open: false })
    await ann.settled()
    assert.deepEqual(await text('.data li'), [])
    panel.hidden = false
    assert.ok(`${await text('section')}`.length < 1500)
    const [details] = all('.data details')
    details.open = true
    details.ontoggle()
    all('.data button')[0].onclick()
    ann.update(({ rows }) => void (rows.r39.i = -1))
    assert.deepEqual((await text('.data ul ul summary')).slice(38), [
      'r38 {"i":38}',
      'r39 {"i":-1}',
    ])
  })
})

it('a slow line keeps the order, also when it becomes fast again', async (test) => {
  test.mock.timers.enable({ apis: ['setTimeout'] })
  let now = 0
  test.mock.method(performance, 'now', () => now)
  const pass = (ms) => {
    now += ms
    test.mock.timers.tick(ms)
  }
  const line = new Delay()
  const heard = []
  const send = (name) => line.pass(() => heard.push(name))
  send('at once')
  assert.deepEqual(heard, ['at once'])
  line.ms = 100
  send('a')
  pass(60)
  line.ms = 0
  send('b')
  assert.deepEqual(heard, ['at once'])
  pass(40)
  assert.deepEqual(heard, ['at once', 'a', 'b'])
  send('c')
  assert.deepEqual(heard.at(-1), 'c')
})

it('a cluster works on slow lines', async () => {
  const nodes = cluster(conflux, 3, {
    heartbeatInterval: 50,
    electionTimeout: { min: 1000, max: 1500 },
  })
  await Promise.all(nodes.map((node) => node.ready))
  for (const node of nodes) node.simulate({ latency: 20 })
  await Promise.all(nodes.map((node, i) => node.perform('append', [i])))
  await until(nodes, () => nodes.every((node) => node.getState().length === 3))
  await closeAll(nodes)
})
