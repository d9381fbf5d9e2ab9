// A page tells its judge which rules it expects. Both builds must read each other's marks.
import assert from 'node:assert/strict'
import path from 'node:path'
import { it } from 'node:test'
import { pathToFileURL } from 'node:url'
import WebSocket from 'ws'
import { imported, packageDir, reduce, startRelay } from '../node/support.mjs'
import { listening, methods } from '../relay/app-server.mjs'
import { previous } from './previous.mjs'

const current = { name: 'current', packageDir, conflux: imported }
const rules = {
  initial: { title: '', calls: [] },
  methodsOnly: ['calls'],
  methods: { call: (...args) => ({ calls: [args] }) },
  validate: (_change, _state, _performer, next) => next.title !== 'bad' || 'Not that title',
}

for (const builds of [
  [previous, current],
  [current, previous],
]) {
  /** A judge of the first build, and a page of the second. */
  const openRoom = async (t, ofJudge) => {
    const relay = await startRelay({ args: ['--memory'] })
    const channel = { name: 'websocket', url: `ws://${relay.address}/ws`, WebSocket }
    const [pages, rejected] = [[], []]
    t.after(() => Promise.all(pages.map((it) => it.close())).then(() => relay.stop()))
    const onRejected = ({ message }) => rejected.push(message)
    for (const [i, { packageDir, conflux }] of builds.entries()) {
      const { createShared } = await import(pathToFileURL(path.join(packageDir, 'sharednode.js')))
      const options = { ...rules, ...(i === 0 && ofJudge) }
      pages.push(createShared({ ...options, conflux, room: 'rules', channel, onRejected }))
      await pages.at(-1).ready()
    }
    const [judge, page] = pages
    assert.equal(judge.node.status().role, 'judge')
    return { judge, page, rejected }
  }

  it(`the ${builds[0].name} release judges a page with rules of the other`, async (t) => {
    const { judge, page, rejected } = await openRoom(t)
    page.set('title', 'Plan')
    await page.perform('call', ['a', undefined])
    page.set('title', 'bad')
    await page.settled()
    await judge.node.read()
    const state = { title: 'Plan', calls: [['a', null]] }
    assert.deepEqual([judge.get(), page.get(), rejected], [state, state, ['Not that title']])
  })

  it(`a judge of the ${builds[0].name} release that lacks a page's rule rejects its edit`, async (t) => {
    const { page, rejected } = await openRoom(t, { validate: undefined })
    page.set('title', 'Plan')
    await page.settled()
    assert.match(`${rejected}`, /the page has `validate`, but the server has none/)
  })
}

it("the previous release gets a rejection's code and message, although the log lacks the message", async (t) => {
  const refuse = () => Object.assign(new Error('Not that'), { code: 'NO' })
  const { site } = await listening(t, { methods: { ...methods, refuse } })
  const channel = { room: 'r', url: `${site}/conflux`, headers: { cookie: 'ann' }, WebSocket }
  const [page, errors] = [previous.conflux({ channel, methods: {}, reduce }), []]
  t.after(() => page.close())
  page.on('error', (error) => errors.push(error))
  for (const value of ['a', 'b']) {
    const calls = [page.perform('refuse', []), page.perform('append', [value])]
    const [refused, appended] = await Promise.allSettled(calls)
    const { code, message } = refused.reason
    assert.deepEqual([code, message, appended.value], ['NO', 'Not that', value])
  }
  assert.deepEqual([page.getState(), errors], [['a', 'b'], []])
})
