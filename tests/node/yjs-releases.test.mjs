// The Yjs provider in one room with that of each release that has one.
import assert from 'node:assert/strict'
import path from 'node:path'
import { it } from 'node:test'
import { pathToFileURL } from 'node:url'
import { build } from 'esbuild'
import WebSocket from 'ws'
import * as Y from 'yjs'
import { eventually, folderWith, relay } from '../relay/support.mjs'
import { release } from '../releases.mjs'
import { warnings } from './stores.mjs'
import { next, open, sync } from './yjs.mjs'

/** The release's entry, with this repository's copy of Yjs. */
const importReleased = async (packageDir) => {
  const outfile = path.join(folderWith(), 'yjs.mjs')
  const here = ({ path }) => ({ path: import.meta.resolve(path), external: true })
  const peers = { name: 'peers', setup: (it) => it.onResolve({ filter: /^y(js$|-)/ }, here) }
  const entryPoints = [path.join(packageDir, 'yjs.js')]
  await build({ entryPoints, outfile, bundle: true, format: 'esm', plugins: [peers] })
  return import(pathToFileURL(outfile).href)
}

for (const { name, skip, conflux, packageDir } of ['d5a1734', '4dcc88e', '802b3c9', '430e2c1'].map(
  release,
))
  for (const judge of ['released', 'current']) {
    it(`shares a document with ${name}, while the ${judge} page judges`, { skip }, async (t) => {
      warnings(t)
      const [{ ConfluxProvider }, { url }] = [
        await importReleased(packageDir),
        await relay(t, ['--memory']),
      ]
      const channel = { name: 'websocket', url, room: 'doc', WebSocket }
      const options = { channel, maxActionBytes: 20_000 }
      const initialContent = (doc) => doc.getText().insert(0, 'first')
      const openers = {
        released: () => new ConfluxProvider(conflux, new Y.Doc(), options),
        current: () => open(t, { ...options, initialContent }),
      }
      const pages = {}
      for (const which of new Set([judge, 'released', 'current'])) {
        const provider = (pages[which] = openers[which]())
        t.after(() => provider.destroy())
        provider.on('rejected', assert.ifError)
        provider.node.on('divergence', assert.fail)
        await next(provider, 'synced')
      }
      const { released, current } = pages
      const images = current.doc.getMap('images')
      images.set('kept', 'x'.repeat(50_000))
      for (let round = 0; round < 3; round++) {
        images.set('tried', 'y'.repeat(100_000))
        await sync(current)
        images.delete('tried')
        released.doc.getText().insert(0, '.')
        await sync(released, current)
      }
      await eventually(() => `${current.text}` === '...first')
      assert.deepEqual(released.node.getState(), current.node.getState())
      assert.deepEqual(released.doc.getMap('images').toJSON(), images.toJSON())
      const isCompact = JSON.stringify(current.node.getState()).length < 100_000
      const compacts = judge === 'current' || name !== 'd5a1734'
      assert.deepEqual([pages[judge].node.status().role, isCompact], ['judge', compacts])
    })
  }
