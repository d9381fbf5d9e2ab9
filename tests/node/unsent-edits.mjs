// Converts the unsent changes of an older version. Only browsers store such changes, so this hands
// them over as a journal does. tests/browser/document-migrations.test.mjs has the whole way.
import { randomUUID } from 'node:crypto'
import { createShared } from './documents.mjs'
import { openStore, settle, warnings } from './stores.mjs'
import { imported as conflux } from './support.mjs'

const contextOf = ({ node }) => node[Symbol.for('conflux.context')]

/**
 * Version 1 stores `data`, and then makes `edits` without a connection. Version 2 migrates the room,
 * and sends what it has converted them to. `unseen` and `meanwhile` are another user's edits before
 * and after the migration. `unsaved` is one that the page has seen, but its stored state lacks.
 * With `isSavedLate`, that state has `unseen`.
 */
export const release = async (t, options) => {
  const { data, edits, unsaved, unseen, isSavedLate, meanwhile, v1, v2, library } = options
  warnings(t)
  const room = randomUUID()
  const open = async (options) => {
    const channel = { name: 'memory', room, claims: { sub: randomUUID() } }
    const page = library
      ? openStore(t, library, options.initial, { ...options, initial: undefined, channel })
      : createShared({ conflux, room, channel, ...options })
    if (!library) t.after(page.close)
    await settle({ node: page.node ?? (await page.loaded()) })
    return page
  }
  const [judge, old] = [await open(v1 ?? {}), await open(v1 ?? {})]
  if (data) judge.set(() => data)
  await settle(judge, old)
  const saved = { version: 1, json: JSON.stringify(old.node.getState()), actions: [] }
  if (unsaved) judge.set(unsaved)
  await settle(judge, old)
  old.node.simulate({ isolated: true })
  for (const edit of edits) await (edit.run ? edit.run(old) : old.set(edit))
  await undefined
  const unsent = [...contextOf(old).tickets.performs.values()].map(({ args }) => args[0])
  await old.node.close()
  if (unseen) judge.set(unseen)
  await settle(judge)
  if (isSavedLate) saved.json = JSON.stringify(judge.node.getState())

  const page = await open({ version: 2, ...v2 })
  if (meanwhile) page.set(meanwhile)
  await settle(page)
  const before = page.get()
  const { migrateChanges = async () => unsent.map(() => ({})) } = contextOf(page).machine.hooks
  const results = await migrateChanges(saved, unsent).catch((error) =>
    unsent.map(() => ({ error })),
  )
  const dropped = []
  for (const [i, { change = unsent[i], error }] of results.entries())
    if (!error) dropped.push(...((await page.node.perform('dispatch', [change]))?.dropped ?? []))
  await settle(page)
  const errors = results.flatMap(({ error }) => error?.message ?? [])
  return {
    before,
    after: page.get(),
    errors,
    dropped,
    results,
    unsent,
    stored: page.node.getState(),
  }
}
