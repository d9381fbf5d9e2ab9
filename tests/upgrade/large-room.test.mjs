// A room's snapshot has its first size, which sets the limit of a room that began above `maxStateBytes`.
import assert from 'node:assert/strict'
import path from 'node:path'
import { it } from 'node:test'
import { pathToFileURL } from 'node:url'
import { authorize } from '../relay/app-server.mjs'
import { serve, text, visit } from '../relay/filling.mjs'
import { shared } from '../relay/heavy-changes.mjs'
import { folderWith } from '../relay/support.mjs'
import { previous } from './previous.mjs'

it('an upgrade gives a room that began above the limit no more space, and no less', async (t) => {
  const { createServer } = await import(pathToFileURL(path.join(previous.packageDir, 'server.js')))
  const item = (id, length) => ({ id, content: 'x'.repeat(length) })
  const options = { data: path.join(folderWith(), 'data'), maxStateBytes: 1e6 }
  const methods = {
    add() {
      return { other: [...this.getState().other, item('added', 300_000)] }
    },
  }
  const seed = () => ({ other: [item('first', 2e6)] })
  const old = await createServer({ ...options, shared: { ...shared, methods }, authorize, seed })
  t.after(() => old.close())
  await old.perform('r', 'add', [])
  await old.close()

  const ann = await visit(t, await serve(t, options))
  assert.match((await ann.fill(text(50_000))).message, /the room is full/)
  assert.ok(ann.bytes() > 2.44e6 && ann.bytes() < 2.51e6, `${ann.bytes()} bytes`)
})
