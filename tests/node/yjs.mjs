// Helpers for the tests of the Yjs provider.
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import * as Y from 'yjs'
import { imported as conflux, packageDir } from './support.mjs'

export const entry = await import(pathToFileURL(path.join(packageDir, 'yjs.js')))

export const next = (provider, event) => new Promise((resolve) => provider.once(event, resolve))

/** A provider until the end of the test, by default in an in-memory room. */
export const open = (t, options, doc = new Y.Doc()) => {
  const provider = new entry.ConfluxProvider(conflux, doc, {
    channel: { name: 'memory', room: t.name },
    ...options,
  })
  t.after(() => provider.destroy())
  return Object.assign(provider, { text: doc.getText() })
}

/** Waits until these providers have each other's changes, and no compaction is under way. */
export const sync = async (...providers) => {
  const nodes = providers.map(({ node }) => node)
  const applied = () => nodes.map((node) => node.status().lastApplied).join()
  let before
  do {
    await Promise.all(nodes.map((node) => node.ready.then(() => node.settled())))
    before = applied()
    await Promise.all(nodes.map((node) => node.read()))
    // Nothing is pending for a moment between two parts of a compaction.
  } while (before !== applied() || nodes.some((node) => node.status().pending > 0))
}
