// The previous release had no limit on a room's state.
import assert from 'node:assert/strict'
import path from 'node:path'
import { it } from 'node:test'
import { pathToFileURL } from 'node:url'
import { authorize } from '../relay/app-server.mjs'
import { serve, text, visit } from '../relay/filling.mjs'
import { folderWith, numbers } from '../relay/support.mjs'
import { previous } from './previous.mjs'

it('a room that is above the limit at the upgrade keeps space to work in, but a bounded one', async (t) => {
  const data = path.join(folderWith(), 'data')
  const { createServer } = await import(pathToFileURL(path.join(previous.packageDir, 'server.js')))
  const methods = {
    add(id) {
      return { other: [...this.getProvisionalState().other, { id, content: 'x'.repeat(1e6) }] }
    },
  }
  const merge = { tags: { kind: 'keyed' }, text: { kind: 'text' } }
  const shared = { initial: { other: [] }, merge, methods }
  const old = await createServer({ shared, authorize, data })
  t.after(() => old.close())
  for (const id of numbers(1, 36)) await old.perform('r', 'add', [id])
  await old.close()

  const counts = []
  for (const _ of numbers(1, 3)) {
    const server = await serve(t, { data })
    const ann = await visit(t, server)
    assert.match((await ann.fill(text(700_000))).message, /the room is full/)
    counts.push(ann.page.get().other.length)
    await ann.page.close()
    await server.close()
  }
  assert.ok(counts[0] >= 36 + 12 && counts[1] < 36 + 30 && counts[2] === counts[1], `${counts}`)
})
