// The state on which a page shows its pending work.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { CONNECTING } from '../../www/package/common/connecting.js'
import { chooseBase } from '../../www/package/sync/replica/base.js'

const older = { hasState: true, phase: 'forming', lastApplied: 4, reason: CONNECTING, pending: 0 }
const offline = { ...older, reason: 'the connection failed' }
const rendered = { source: 'rendered', index: 5 }
const edited = { ...rendered, isEdited: true }
const fetched = { source: 'fetched', index: 5 }

for (const [name, interim, node, expected] of [
  ['without a node', { source: 'defaults' }, undefined, 'defaults'],
  ['with an empty node', { source: 'kept' }, { ...offline, hasState: false }, 'kept'],
  ['with only a cached copy', { source: 'defaults' }, older, 'cached'],
  ['once the node has caught up', edited, { ...older, phase: 'member' }, 'live'],
  ['with a copy as new as the view', edited, { ...older, lastApplied: 5 }, 'cached'],
  ['with an older copy', rendered, older, 'rendered'],
  ['with an older copy and pending work', rendered, { ...older, pending: 1 }, 'cached'],
  ['offline', rendered, offline, 'cached'],
  ['offline, after an edit', edited, { ...offline, pending: 1 }, 'rendered'],
  ['offline, after an undo', { ...edited, isIncomplete: true }, offline, 'cached'],
  ['offline, with a fetched view', fetched, offline, 'fetched'],
  ['offline, with stored work', fetched, { ...offline, hasStoredWork: true }, 'cached'],
  ['connecting, with stored work', fetched, { ...older, hasStoredWork: true }, 'fetched'],
])
  it(`${name}, the base is ${expected}`, () => assert.equal(chooseBase(interim, node), expected))
