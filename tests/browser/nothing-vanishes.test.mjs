// The checker in tests/checker, with users in a browser.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { format } from '../checker/board.mjs'
import { check, checkSeeds } from '../checker/check.mjs'
import { USERS } from '../checker/steps.mjs'
import { startWorld } from './checker-users.mjs'

it('what users write is saved or handed back, also through reloads, crashes and releases', async (t) => {
  await checkSeeds(t, await startWorld(t), { turns: 20 })
})

it('an old page that reconnects first leaves its edits for the next page to convert', async (t) => {
  const steps = [
    { user: 'ann', do: 'type', card: 'first', at: 0, text: 'a' },
    // The page has sent these edits once, so it sends them again without waiting for IndexedDB.
    { user: 'ann', do: 'link', to: 'stalled' },
    { user: 'ann', do: 'type', card: 'first', at: 1, text: 'b' },
    { user: 'ann', do: 'add', id: 'new', text: 'c', column: 'todo', at: 1 },
    ...USERS.map((user) => ({ user, do: 'link', to: 'down' })),
    { do: 'release', changes: ['renameText'] },
    { user: 'ann', do: 'link', to: 'up' },
    { user: 'ann', do: 'reload' },
  ]
  const { commits } = await check(await startWorld(t), () => steps, 'fixed steps')
  assert.equal(format(commits.at(-1).state), 'todo[first:ab123,new:c] done[second:456]')
})
