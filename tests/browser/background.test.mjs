// `conflux-wasm/background` and `settled()`: finishing, listing and sending the work of documents
// that are no longer open.
/* global background, conflux, create, leave, line, read, reduce, url */
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { VISIBLE, openPage, openSite } from './support.mjs'

const { site, browser } = await openSite()
const context = await browser.newContext(VISIBLE)
const openTab = async () => {
  const tab = await openPage(context, `${site.origin}/blank.html`)
  await tab.evaluate(async () => {
    const model = {
      methods: { add: (word) => (word === 'bad' ? new Error('a bad word') : word) },
      reduce: (words = [], word) => (word ? [...words, word] : words),
    }
    /** While the line is down, sockets go to a path that the relay refuses. */
    class Socket extends WebSocket {
      constructor(address) {
        super(line.isDown ? address.replace('/ws?', '/nothing?') : address)
      }
    }
    Object.assign(globalThis, model, {
      conflux: (await import('/conflux-wasm/browser.js')).default,
      background: await import('/conflux-wasm/background.js'),
      url: `ws://${location.host}/ws`,
      line: { isDown: false },
      create: (room, more) =>
        conflux({
          channel: { name: 'websocket', url, room, WebSocket: Socket },
          optimistic: true,
          ...model,
          ...more,
        }),
      /** Leaves one stored queue per word. */
      async leave(room, offline, ...words) {
        line.isDown = true
        const nodes = words.map(() => create(room, { offline }))
        await Promise.all(nodes.map((node) => node.settled()))
        nodes.forEach((node, i) => node.perform('add', [words[i]], () => {}))
        await Promise.all(nodes.map((node) => background.closeInBackground(node, { timeout: 0 })))
        line.isDown = false
      },
      async read(room) {
        const node = create(room)
        await node.ready
        await node.settled()
        await node.close()
        return node.getState()
      },
    })
  })
  return tab
}
const page = await openTab()

it('going back to a document offline shows its last state, also after a change of judge', async () => {
  assert.deepEqual(
    await page.evaluate(async () => {
      const judge = create('copied', { storage: 'memory' })
      await judge.perform('add', ['a'])
      const node = create('copied', { offline: 'eve' })
      await node.perform('add', ['b'])
      // Writes the first record of the copy.
      dispatchEvent(new Event('beforeunload'))
      await judge.close()
      await node.perform('add', ['c'])
      node.simulate({ isolated: true })
      node.perform('add', ['d'], () => {})
      background.closeInBackground(node)
      line.isDown = true
      // So slow that each stored action is replayed in a task of its own.
      const slowReduce = (words, word) => {
        for (const end = performance.now() + 20; performance.now() < end;);
        return reduce(words, word)
      }
      const next = create('copied', { offline: 'eve', reduce: slowReduce })
      while (!next.status().hasState) await new Promise((resolve) => setTimeout(resolve, 5))
      const state = next.getState()
      line.isDown = false
      await next.destroy()
      return state
    }),
    ['a', 'b', 'c'],
  )
})

it('settled() waits for accepted and rejected performs, and close() still does not', async () => {
  assert.deepEqual(
    await page.evaluate(async () => {
      const node = create('settled')
      const codes = []
      const add = (word) => node.perform('add', [word], (error) => codes.push(error?.code ?? 'ok'))
      for (const word of ['a', 'bad']) add(word)
      await node.settled()
      add('b')
      await Promise.all([node.settled(), node.close()])
      return codes
    }),
    ['ok', 'METHOD_FAILED', 'CLOSED'],
  )
})

it('an own commit event can be cloned, and has its promise', async () => {
  assert.deepEqual(
    await page.evaluate(async () => {
      const node = create('clone')
      await node.ready
      const committed = new Promise((resolve) => node.on('commit', resolve))
      const promise = node.perform('add', ['a'])
      const commit = await committed
      await node.close()
      return [structuredClone(commit).action, commit.perform === promise]
    }),
    ['a', true],
  )
})

const KINDS = {
  'a room': {},
  'an elastic cluster': { cluster: 'back', channel: { name: 'broadcast' } },
  'a fixed cluster with storage': { id: 'a', clusterSize: 1, channel: { name: 'memory' } },
}
for (const [kind, options] of Object.entries(KINDS)) {
  it(`going straight back to ${kind} keeps the order, also of chained performs`, async () => {
    assert.deepEqual(
      await page.evaluate(async (options) => {
        let bytes
        const [append, replace] = [
          (more) => void (bytes = Uint8Array.of(...(bytes ?? []), ...more)),
          (all) => void (bytes = all.slice()),
        ]
        if (options.id) options.storage = { name: 'custom', read: () => bytes, append, replace }
        const old = create('back', options)
        old.perform('add', ['a']).then(() => old.perform('add', ['b']))
        background.closeInBackground(old)
        const node = create('back', options)
        await node.perform('add', ['c'])
        await node.close()
        return node.getState()
      }, options),
      ['a', 'b', 'c'],
    )
  })
}

it('a background node finishes after the relay restarts', async () => {
  await page.evaluate("(globalThis.node = create('restart')).ready")
  await site.restart('SIGKILL', () =>
    page.evaluate("node.perform('add', ['a'], () => {}); void background.closeInBackground(node)"),
  )
  assert.deepEqual(await page.evaluate("read('restart')"), ['a'])
})

it('going back while offline takes over the stored queue', async () => {
  await page.evaluate(() => {
    line.isDown = true
    for (const word of 'abc') {
      globalThis.node = create('takeover', { offline: 'tom' })
      globalThis.node.perform('add', [word], () => {})
      if (word !== 'c') background.closeInBackground(globalThis.node, { timeout: Infinity })
    }
  })
  await page.waitForFunction("node.getProvisionalState().join('') === 'abc'")
  await page.evaluate('line.isDown = false; background.closeInBackground(node)')
  assert.deepEqual(await page.evaluate("read('takeover')"), ['a', 'b', 'c'])
})

it("listUnsent() and sendUnsent() take one user's queues, and nobody else's", async () => {
  const queues = [
    ['one', 'ann', 'a', 'b', 'bad'],
    ['doc:2', 'ann', 'c'],
    ['one', 'bob', 'x'],
    ['one', true, 'y'],
    ['one', 'org:ann', 'z'],
  ]
  for (const queue of queues) await page.evaluate((queue) => leave(...queue), queue)
  assert.deepEqual(
    await page.evaluate(async () => {
      const [owner, alerts] = [{ url, user: 'ann' }, []]
      const unsent = await background.listUnsent(conflux, owner)
      const remaining = await background.sendUnsent(conflux, {
        ...owner,
        open(room) {
          const node = create(room, { offline: 'ann', optimistic: false })
          node.on('rejected', ({ error }) => alerts.push(`${room}: ${error.message}`))
          return node
        },
      })
      return [unsent, remaining, alerts, (await read('one')).toSorted(), await read('doc:2')]
    }),
    [
      [
        { room: 'doc:2', pending: 1 },
        { room: 'one', pending: 3 },
      ],
      [],
      ['one: a bad word'],
      // The reader has no name, so it sends the work that has none.
      ['a', 'b', 'y'],
      ['c'],
    ],
  )
  for (const settings of [
    'user: true',
    'url: 1',
    'open: 1',
    'timeout: -1',
    'open: (room) => create(room, { storage: "memory" })',
  ]) {
    const call = `background.sendUnsent(conflux, { url, user: 'bob', open: (room) => create(room, { offline: 'bob' }), ${settings} })`
    assert.equal(
      await page.evaluate(`${call}.catch((error) => error.code)`),
      'INVALID_ARGUMENT',
      settings,
    )
  }
  for (const user of ['bob', 'org:ann']) {
    assert.deepEqual(
      await page.evaluate((user) => background.listUnsent(conflux, { url, user }), user),
      [{ room: 'one', pending: 1 }],
    )
  }
  assert.equal(await page.evaluate(async () => (await read('one')).length), 3)
})

it('a logout in another tab stops sending, and keeps the queues', async () => {
  await page.evaluate(async () => {
    for (const room of ['p', 'q']) await leave(room, 'eve', 'a')
    line.isDown = true
    globalThis.sending = background.sendUnsent(conflux, {
      url,
      user: 'eve',
      timeout: Infinity,
      open: (room) => create(room, { offline: 'eve' }),
    })
  })
  await page.waitForFunction('background.pendingInBackground() === 1')
  await (await openTab()).evaluate('background.logout()')
  assert.deepEqual(await page.evaluate('sending'), [
    { room: 'p', pending: 1 },
    { room: 'q', pending: 1 },
  ])
})

it("another user's node stops the previous user's background nodes", async () => {
  assert.deepEqual(
    await page.evaluate(async () => {
      line.isDown = true
      const old = create('hers', { offline: 'kim' })
      old.perform('add', ['a'], () => {})
      const closed = background.closeInBackground(old, { timeout: Infinity })
      const node = create('his', { offline: 'lee' })
      await closed
      await node.close()
      return background.listUnsent(conflux, { url, user: 'kim' })
    }),
    [{ room: 'hers', pending: 1 }],
  )
})

for (const [failure, method] of [
  ['a write', 'put'],
  ['the scan', 'getAllKeys'],
]) {
  it(`after ${failure} has failed, a background node reports its performs, and does not yield`, async () => {
    assert.deepEqual(
      await page.evaluate(async (method) => {
        const [original, { reportError }] = [IDBObjectStore.prototype[method], globalThis]
        globalThis.reportError = () => {}
        IDBObjectStore.prototype[method] = () => {
          throw new DOMException('full', 'QuotaExceededError')
        }
        const options = { offline: 'una', storage: 'memory' }
        const refused = []
        const abandon = (words, timeout) => {
          const node = create(method, options)
          node.on('error', () => {})
          node.on('rejected', ({ args, error }) => refused.push(error.code, ...args))
          for (const word of words) node.perform('add', [word])
          return background.closeInBackground(node, { timeout })
        }
        line.isDown = true
        await abandon(['a', 'z'], 0)
        line.isDown = false
        await Promise.all([abandon(['b']), abandon(['c'])])
        IDBObjectStore.prototype[method] = original
        globalThis.reportError = reportError
        return [refused, await read(method)]
      }, method),
      [
        ['OUTCOME_UNKNOWN', 'a', 'OUTCOME_UNKNOWN', 'z'],
        ['b', 'c'],
      ],
    )
  })
}

it('a member of a fixed cluster does not wait for another member in the background', async () => {
  assert.deepEqual(
    await page.evaluate(async () => {
      const member = (id) =>
        create('', { id, clusterSize: 3, channel: { name: 'memory', channel: 'members' } })
      const old = member('a')
      const done = old.perform('add', ['a']).catch((error) => error.code)
      background.closeInBackground(old)
      const nodes = [...'abc'].map(member)
      return done.finally(() => Promise.all(nodes.map((node) => node.close())))
    }),
    'a',
  )
})

it('invalid options leave the offline queue unlocked', async () => {
  assert.deepEqual(
    await page.evaluate(async () => {
      await leave('invalid', 'ivy', 'a')
      const isRejected = await Promise.resolve()
        .then(() => create('invalid', { offline: 'ivy', version: -1 }))
        .then(
          () => false,
          () => true,
        )
      await background.closeInBackground(create('invalid', { offline: 'ivy' }))
      return [isRejected, await read('invalid')]
    }),
    [true, ['a']],
  )
})
