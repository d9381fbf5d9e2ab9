// A page of the previous release is open while its server and relay are upgraded to this build.
import assert from 'node:assert/strict'
import { describe, it } from 'node:test'
import { SETTLED, stopServer, testNewVersion } from '../browser/deployment.mjs'
import { closePage } from '../browser/support.mjs'
import { previous } from './previous.mjs'

const cardsOf = (...ids) => ids.map((id) => ({ id }))
const read = (page) => page.evaluate('node.read().then(() => [cards(), rejected])')

describe('with the same version of the app', () => {
  for (const kind of ['document', 'reducer']) {
    it(`the page of a ${kind} keeps working, beside a new one`, async (t) => {
      const { old, deploy, next } = await stopServer(t, previous, kind, {})
      const server = await deploy(1)
      await old.evaluate(SETTLED)
      const page = await next(1)
      await page.evaluate(`add('new'); ${SETTLED}`)
      await old.waitForFunction('cards().length === 3')
      await old.evaluate(`add('after'); ${SETTLED}`)
      await page.waitForFunction('cards().length === 4')
      const cards = cardsOf('before', 'during', 'new', 'after')
      for (const it of [old, page]) assert.deepEqual(await read(it), [cards, []])
      assert.deepEqual((await server.read('board')).state.cards, cards)
    })

    it(`the stored work of a ${kind} is sent after a reload`, async (t) => {
      const { old, deploy, next } = await stopServer(t, previous, kind, { offline: true })
      await old.evaluate("node[Symbol.for('conflux.context')].journals.stored()")
      await closePage(old)
      const server = await deploy(1)
      const page = await next(1)
      await page.waitForFunction('cards().length > 1 || rejected.length > 0')
      await page.evaluate(SETTLED)
      assert.deepEqual(await read(page), [cardsOf('before', 'during'), []])
      assert.deepEqual((await server.read('board')).state.cards, cardsOf('before', 'during'))
    })
  }
})

describe('with a new version of the app', () => testNewVersion(previous))
