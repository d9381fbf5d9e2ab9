// The simulator of saving finds the faults that earlier releases had.
import assert from 'node:assert/strict'
import { beforeEach, it } from 'node:test'
import { apply, bundle } from './bundle.mjs'
import { MISTAKES } from './saving/mistakes.mjs'
import { SavingWorld } from './saving/world.mjs'

// A page dies by throwing, which can reject a promise. The simulator tells those from real errors,
// and the test runner cannot.
beforeEach(() => process.removeAllListeners('unhandledRejection'))

for (const mistake of MISTAKES) {
  it(`finds ${mistake.name}: ${mistake.why}`, async (t) => {
    const script = await bundle(apply(mistake), 'saving/app.js')
    for (let seed = 1; seed <= 500; seed++) {
      const { failure } = await new SavingWorld(script, {
        seed,
        conditions: mistake.conditions,
      }).run()
      if (!failure) continue
      assert.match(failure, mistake.failure)
      return t.diagnostic(`seed ${seed}: ${failure}`)
    }
    assert.fail('no seed finds it')
  })
}

const FOUND = {
  58: "a page's first state lacked the performs that its predecessor had sent before their session was open",
  953: "an older version of a deleted room's journal was sent to the next room",
  1519: "a journal that began as its page left lacked the room's epoch, so its work reached the next room",
  1622: 'a page that comes back at once skipped an older journal whose lock it had not released yet',
  1777: 'a scan loaded a journal again while it was being deleted',
  3991: "a log's header lacked the room's epoch, so its work reached the next room",
  4702: "a page deleted a deleted room's journal that it only followed, so nobody reported it",
  4772: 'a page stopped following a journal that its view of localStorage had lacked for a moment',
  4961: 'a page that learned of a logout before it knew its user saved work that nobody owned',
  5029: 'a tab that was blocked while it started never adopted the nodes of the tabs that had come and gone',
  5174: "a page deleted a newer version of a deleted room's journal than the one that it reported",
  6130: 'a page sent a younger journal before the newer version of one that it had taken',
  7190: '`close()` waited for a download, so a page that closed meanwhile had neither stored nor rejected its performs',
  8326: 'a page that stalled while it listed the journals found a younger one without the older',
  9219: 'a stalled page acknowledged a perform with the outcome of the one that it had replaced',
  10853: 'a token that arrived during a scan made newer journals overtake older ones',
  11623: "an expired journal was deleted in another user's page, although its owner was known",
  13635: 'a page whose write had failed deleted its log before it told the app',
  14400:
    'a scan that a token had interrupted still held the lock of the oldest journal when the next one began',
  15176: 'a closing node gave an older journal back, and then sent its own performs',
  15693: 'a page that left before it had deleted its failed log saved only a part of its performs',
  17372:
    'a page with an old version of a journal waited for an outcome that the newer version had acknowledged',
}

for (const [seed, fault] of Object.entries(FOUND)) {
  it(`passes seed ${seed}: ${fault}`, async () => {
    const { failure } = await new SavingWorld(await bundle(undefined, 'saving/app.js'), {
      seed: Number(seed),
    }).run()
    assert.equal(failure, undefined)
  })
}

it("reports a deleted room's perform that has replaced the one that this page has loaded", async () => {
  const conditions = { isRoom: true, offline: true, users: 'none', wipes: 'room' }
  const script = await bundle(undefined, 'saving/app.js')
  const { failure } = await new SavingWorld(script, { seed: 25, conditions }).run()
  assert.equal(failure, undefined)
})
