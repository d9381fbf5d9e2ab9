// A service's `Mirror`, with a stub for its node.
import assert from 'node:assert/strict'
import path from 'node:path'
import { it } from 'node:test'
import { pathToFileURL } from 'node:url'
import { modulesDir } from '../modules.mjs'

const { Mirror } = await import(pathToFileURL(path.join(modulesDir, 'mirror.js')).href)

it('a room is not mirrored while it has an action that subscribers have yet to hear of', async () => {
  let state = ['a']
  const status = { role: 'judge', phase: 'member', hasState: true }
  const node = { subscribe() {}, on() {}, status: () => status, getState: () => state }
  const mirror = new Mirror(
    { mirror() {}, hello: {}, hookTimeout: 60_000, report: assert.ifError },
    'doc',
    node,
  )
  await mirror.flush()
  assert.equal(mirror.isCurrent, true)
  state = ['a', 'b']
  assert.equal(mirror.isCurrent, false)
})
