// A compaction in steps, where a step is lost or a page is absent.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import * as Y from 'yjs'
import { toBase64 } from '../../www/package/addons/yjs/base64.js'
import { stepsOf } from '../../www/package/addons/yjs/compaction-steps.js'
import * as stored from '../../www/package/addons/yjs/stored.js'

const { NO_CHANGE, load, logOf, storeUpdate, toDoc, updatesAfter } = stored

/** A text whose edits go into `room.log`. `compact` leaves out the step with the number `lost`. */
const openText = (isInShared) => {
  const [doc, room] = [new Y.Doc(), { log: logOf('') }]
  const store = (change) => (room.log = storeUpdate(room.log, change))
  doc.on('update', (update) => store({ update: toBase64(update) }))
  const compact = (lost) => {
    const job = { id: 'job', maxBytes: 20_000, isInShared, log: room.log, now: 0 }
    let count = 0
    for (const step of stepsOf(job)) if (count++ !== lost) job.log = store(step)
    store({ update: NO_CHANGE, compact: { count: 0, expired: Object.keys(room.log.uploads) } })
    return count
  }
  return { text: doc.getText(), room, compact }
}

for (const isInShared of [false, true]) {
  const where = isInShared ? 'in a document' : 'with a reducer'

  it(`${where}, nothing is lost if any one step is rejected`, () => {
    for (let lost = 0, steps = 1; lost < steps; lost++) {
      const { text, room, compact } = openText(isInShared)
      text.insert(0, 'a'.repeat(30_000))
      for (const letter of 'bcdefg') text.insert(0, letter.repeat(3000))
      text.delete(10_000, 20_000)
      text.insert(5, 'hello')
      steps = Math.max(steps, compact(lost))
      assert.ok(`${toDoc(room.log).getText()}` === `${text}`, `step ${lost} of ${steps}`)
    }
  })

  it(`${where}, a page that was absent during edits and their compaction gets them`, () => {
    const { text, room, compact } = openText(isInShared)
    for (let i = 0; i < 21; i++) text.insert(0, 'b'.repeat(1000))
    text.delete(0, 300)
    compact()
    const [seen, page] = [room.log, toDoc(room.log)]
    text.insert(0, 'new words')
    text.delete(9, 600)
    text.insert(0, '!')
    compact()
    load(updatesAfter(seen, room.log) ?? room.log.updates, page)
    assert.ok(`${page.getText()}` === `${text}`)
  })
}
