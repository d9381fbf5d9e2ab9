// A page performs and goes away at once. `CONFLUX_ROUNDS=20` repeats each click 20 times.
import assert from 'node:assert/strict'
import { it } from 'node:test'
import {
  KINDS,
  PAUSED,
  append,
  blank,
  clickAndClose,
  expectState,
  leaveUnsent,
  newContext,
  open,
  prepare,
  refusals,
  room,
} from './saving.mjs'
import { ROUNDS, closePage, unlocked } from './support.mjs'

const CLICKS = {
  ready: ['start().ready', "node.perform('append', ['a'])"],
  starting: ['0', "start().perform('append', ['a'])"],
}
for (const [kind, optionsFor] of Object.entries(KINDS)) {
  for (const [when, click] of Object.entries(CLICKS)) {
    for (const isAlone of kind === 'fixed' || kind === 'offline'
      ? [kind === 'offline']
      : [false, true]) {
      it(`${kind}: keeps the only click of a ${when} page${isAlone ? ' that is alone' : ''}`, async (t) => {
        const context = await newContext(t)
        for (let round = 0; round < ROUNDS; round++) {
          const options = optionsFor(`${kind}-${when}-${isAlone}-${round}`)
          const others =
            kind === 'fixed'
              ? 'Promise.all([start().ready, start().ready, start().ready])'
              : 'start().ready'
          const page = await open(context, options, isAlone ? '0' : others)
          await clickAndClose(page, options, ...click)
          if (isAlone) {
            await unlocked(page)
            await page.evaluate('start().ready')
          }
          await expectState(page, ['a'])
          await closePage(page)
        }
      })
    }
  }
}

for (const kind of ['elastic', 'room']) {
  it(`${kind}: sends a keystroke that was held back when the page closes`, async (t) => {
    const options = KINDS[kind]('held')
    const page = await open(await newContext(t), options)
    await clickAndClose(
      page,
      options,
      'start().ready',
      "for (const text of 'abc') await void node.perform('append', [text], { latest: 1 })",
    )
    await expectState(page, ['a', 'c'])
  })
}

it('room: a closing judge finishes methods that take longer than one turn', async (t) => {
  const page = await open(await newContext(t), room('slow'), '0')
  await clickAndClose(
    page,
    room('slow'),
    'start().ready',
    "for (const word of 'abcde') node.perform('slow', [word])",
  )
  await page.evaluate('start().ready')
  await expectState(page, [...'abcde'])
})

it('completes a stored perform once when several pages are open', async (t) => {
  const context = await newContext(t)
  const pages = [await open(context, room('once')), await open(context, room('once'))]
  await leaveUnsent(context, room('once'))
  for (const page of pages) await expectState(page, ['a'])
})

it('completes a stored perform after a lock request has failed', async (t) => {
  const context = await newContext(t)
  const page = await open(context, room('retry'))
  await page.evaluate(
    'void (navigator.locks.request = () => Promise.reject(delete navigator.locks.request))',
  )
  await leaveUnsent(context, room('retry'))
  await expectState(page, ['a'])
})

it('writes nothing to localStorage for performs that commit', async (t) => {
  const page = await open(
    await newContext(t),
    KINDS.room('normal'),
    'globalThis.writes = []; void (Storage.prototype.setItem = (key) => writes.push(key))',
  )
  await page.evaluate("start().perform('append', ['a']).then(() => node.perform('append', ['b']))")
  assert.deepEqual(await page.evaluate("dispatchEvent(new Event('pagehide')); writes"), [])
})

it('reports a stored perform after a minute, or after its timeout', async (t) => {
  const context = await newContext(t)
  const past = (ms) => `const past = Date.now() - ${ms}; Date.now = () => past`
  await leaveUnsent(context, KINDS.room('late'), past(60_000))
  assert.deepEqual(await refusals(await open(context, KINDS.room('late'))), [
    [['NOT_SENT', 'a']],
    [],
  ])
  const page = await open(
    context,
    KINDS.room('timeout'),
    `${past(31_000)}; ${PAUSED}; node.perform('append', ['a'], 30_000, () => {}); ${append('b')}`,
  )
  await closePage(page)
  assert.deepEqual(await refusals(await open(context, KINDS.room('timeout'))), [
    [['NOT_SENT', 'a']],
    ['b'],
  ])
})

it('reports a stored perform once if its page ended before it had deleted the previous version', async (t) => {
  const context = await newContext(t)
  const page = await open(
    context,
    KINDS.room('versions'),
    `${PAUSED}; node.perform('append', ['a'], 30_000, () => {})`,
  )
  await page.evaluate(`
    const past = Date.now() - 31_000
    Date.now = () => past
    Storage.prototype.removeItem = () => {}
    dispatchEvent(new Event('pagehide'))
    ${append('b')}
    void (Storage.prototype.setItem = () => {})`)
  const versions = "Object.keys(localStorage).filter((key) => key.includes(':journal:')).length"
  assert.equal(await page.evaluate(versions), 2)
  await closePage(page)
  assert.deepEqual(await refusals(await open(context, KINDS.room('versions'))), [
    [['NOT_SENT', 'a']],
    ['b'],
  ])
})

for (const kind of ['elastic', 'room', 'offline']) {
  it(`${kind}: a stored perform keeps its performId, and goes before the next page's own`, async (t) => {
    const [context, options] = [
      await newContext(t),
      { ...KINDS[kind](`id-${kind}`), optimistic: true },
    ]
    const page = await open(context, options, `${PAUSED}; node.perform('id', [], () => {})`)
    const [id] = await page.evaluate('node.getProvisionalState()')
    assert.match(id, /^[0-9a-f]{16}$/)
    await page.reload()
    await unlocked(page)
    await prepare(page, options)
    await page.evaluate("start().perform('append', ['b'], { latest: 1 })")
    await expectState(page, [id, 'b'])
  })
}

for (const kind of ['elastic', 'room', 'offline']) {
  it(`${kind}: the next page's first state has the stored performs, however slowly it reads them`, async (t) => {
    const [context, options] = [
      await newContext(t),
      { ...KINDS[kind](`first-${kind}`), optimistic: true },
    ]
    await open(context, options, "start().perform('append', ['a'])")
    const page = await open(
      context,
      options,
      `start().ready.then(() => { node.simulate({ paused: true }); ${append('b')} })`,
    )
    // The other page would send it.
    await context
      .pages()[0]
      .evaluate('void (navigator.locks.request = () => new Promise(() => {}))')
    await page.reload()
    await prepare(page, options)
    const first = await page.evaluate(`new Promise((resolve) => {
      const request = navigator.locks.request.bind(navigator.locks)
      navigator.locks.request = async (name, ...rest) => {
        if (/journal|queue/.test(name)) await new Promise((resolve) => setTimeout(resolve, 500))
        return request(name, ...rest)
      }
      start().on('status', ({ hasState }) => hasState && resolve(node.getProvisionalState()))
    })`)
    assert.deepEqual(first, ['a', 'b'])
  })
}

it('room: sends what was pending after a lost connection, and keeps the id of the page that sends it', async (t) => {
  const context = await newContext(t)
  const other = await open(context, room('lost'))
  const id = await other.evaluate('node.status().id')
  await other.evaluate(
    "globalThis.ids = new Set(); void node.on('status', ({ id }) => ids.add(id))",
  )
  const page = await open(
    context,
    room('lost'),
    `start().perform('append', ['a']).then(() => { node.simulate({ isolated: true }); ${append('b')} })`,
  )
  await closePage(page)
  await expectState(other, ['a', 'b'])
  assert.deepEqual(await other.evaluate('[...ids]'), [id])
})

it('stores nothing with `storage: "memory"`', async (t) => {
  const context = await newContext(t)
  await leaveUnsent(context, { ...room('memory'), storage: 'memory' })
  await expectState(await open(context, room('memory')), [])
})

it('sends journals oldest first, and leaves those of a newer version', async (t) => {
  const context = await newContext(t)
  const gone = await open(
    context,
    room('order'),
    'let time = Date.now(); void (Date.now = () => time++)',
  )
  await gone.evaluate(`options.version = 2; ${PAUSED}; ${append('newer')}`)
  for (const word of 'abcd') await gone.evaluate(`options.version = 1; ${PAUSED}; ${append(word)}`)
  await closePage(gone)
  const page = await open(context, room('order'), '0')
  await page.waitForFunction('stored() === 5')
  await page.evaluate('start().settled()')
  await page.waitForFunction('stored() === 1')
  assert.deepEqual(await page.evaluate('node.getState()'), [...'abcd'])
})

it('keeps a click if the core crashes while the page closes, as after an abort in Firefox', async (t) => {
  const context = await newContext(t)
  const isFirefox = "void Object.defineProperty(navigator, 'userAgent', { value: 'Firefox' })"
  const gone = await open(context, room('aborted'), isFirefox)
  await gone.evaluate(`addEventListener('pagehide', () => {
      node[Symbol.for('conflux.context')].instance.cause = 'aborted'
    })
    ${PAUSED}; ${append('a')}
    void dispatchEvent(new Event('beforeunload'))`)
  await gone.reload()
  await expectState(await open(context, room('aborted')), ['a'])
})

it('also if its journal opens between `beforeunload` and the crash', async (t) => {
  const context = await newContext(t)
  const isFirefox = "void Object.defineProperty(navigator, 'userAgent', { value: 'Firefox' })"
  const gone = await open(context, room('opening'), isFirefox)
  await gone.evaluate(`${PAUSED}; ${append('a')}
    dispatchEvent(new Event('beforeunload'))
    const { journals, instance } = node[Symbol.for('conflux.context')]
    journals.opened.then(() => {
      instance.cause = 'aborted'
      dispatchEvent(new Event('pagehide'))
    })`)
  await gone.reload()
  await expectState(await open(context, room('opening')), ['a'])
})

it('a journal that comes back after it was sent runs nothing twice', async (t) => {
  const context = await newContext(t)
  await leaveUnsent(context, room('stale'))
  const page = await open(context, room('stale'), '0')
  await page.waitForFunction('stored() === 1')
  await page.evaluate('globalThis.saved = { ...localStorage }; start().ready')
  await expectState(page, ['a'])
  await page.evaluate(
    'node.close().then(() => { Object.assign(localStorage, saved); return start().settled() })',
  )
  await expectState(page, ['a'])
})

it('elastic: a page that performs on load and then renders for long goes on working', async (t) => {
  const [context, options] = [await newContext(t), KINDS.elastic('slow')]
  await open(context, options)
  const page = await open(
    context,
    options,
    `(async () => {
    const first = start().perform('append', ['a'])
    await null
    for (const end = performance.now() + 1000; performance.now() < end;);
    await first
    await node.perform('append', ['b'])
  })()`,
  )
  await expectState(page, ['a', 'b'])
})

const [FREEZE, RESUME] = ['freeze', 'resume'].map(
  (type) => `document.dispatchEvent(new Event('${type}'))`,
)
const suspend = async (context, options) => {
  const page = await open(context, options, "start().perform('append', ['a'])")
  await page.evaluate(`(async () => {
    node.simulate({ isolated: true })
    globalThis.outcome = node.perform('append', ['b']).catch((error) => error.code)
    await node[Symbol.for('conflux.context')].journals.stored()
    ${FREEZE}
  })()`)
  await unlocked(page, 'conflux:queue')
  return [page, await page.evaluate('node.status().id')]
}
const resume = (page) =>
  page.evaluate(
    `${RESUME}; node.simulate({ isolated: false }); Promise.all([outcome, node.perform('append', ['c'])])`,
  )

for (const kind of ['room', 'offline']) {
  it(`${kind}: a page that comes back goes on with its own journal`, async (t) => {
    const [page, id] = await suspend(await newContext(t), KINDS[kind](`back-${kind}`))
    await page.evaluate('node.simulate({ isolated: false })')
    assert.deepEqual(
      [await resume(page), await page.evaluate('node.status().id')],
      [['b', 'c'], id],
    )
    await expectState(page, [...'abc'])
  })

  it(`${kind}: a page whose journal another one has sent goes on as a new guest`, async (t) => {
    const [context, options] = [await newContext(t), KINDS[kind](`taken-${kind}`)]
    const [page, id] = await suspend(context, options)
    // The isolated page is still the judge.
    await page.evaluate('node.simulate({ paused: true })')
    await expectState(await open(context, options), ['a', 'b'])
    await page.waitForFunction('stored() === 0')
    await page.evaluate('node.simulate({ paused: false })')
    assert.deepEqual(await resume(page), ['b', 'c'])
    assert.notEqual(await page.evaluate('node.status().id'), id)
    await expectState(page, [...'abc'])
  })
}

it('room: a page that comes back resolves what another one has committed, also while that one still has the journal', async (t) => {
  const [context, options] = [await newContext(t), room('still-taken')]
  const [page] = await suspend(context, options)
  await page.evaluate('node.simulate({ paused: true })')
  const other = await open(
    context,
    options,
    `
    const request = navigator.locks.request.bind(navigator.locks)
    const keep = (granted) => (lock) => Promise.resolve(granted(lock)).then(() => new Promise(() => {}))
    navigator.locks.request = (name, options, granted) => request(name, options, name.startsWith('conflux:journal:') ? keep(granted) : granted)
    Storage.prototype.removeItem = () => {}
    start().ready`,
  )
  await other.waitForFunction('node.getState().length === 2')
  await page.evaluate('node.simulate({ paused: false })')
  assert.deepEqual(await resume(page), ['b', 'c'])
})

const FILL = (storage) =>
  `for (let size = 1 << 23, key = 0; size > 0; ) try { ${storage}.setItem(key++, 'x'.repeat(size)) } catch { size >>= 1 }`

it('offline: a full localStorage and sessionStorage lose nothing', async (t) => {
  const [context, options] = [await newContext(t), KINDS.offline('full')]
  const page = await open(
    context,
    options,
    `${FILL('localStorage')}; ${FILL('sessionStorage')}; start().simulate({ isolated: true }); ${append('a')}`,
  )
  assert.deepEqual(
    await page.evaluate(
      "node[Symbol.for('conflux.context')].journals.stored().then((isStored) => [isStored, errors])",
    ),
    [true, []],
  )
  await closePage(page)
  await expectState(await open(context, options, 'start().settled()'), ['a'])
})

it('room: reports a full localStorage when the page leaves, and goes on if it comes back', async (t) => {
  const page = await open(
    await newContext(t),
    room('quota'),
    `${FILL('localStorage')}; ${PAUSED}; ${append('a')}; ${FREEZE}`,
  )
  assert.deepEqual(await page.evaluate('errors'), ['STORAGE_FAILED'])
  await page.evaluate(`${RESUME}; node.simulate({ paused: false })`)
  await expectState(page, ['a'])
})

/**
 * Opens a window while the first request for each lock is on its way. Chromium then rejects that
 * request.
 */
const POPUPS = `
  const [request, seen] = [navigator.locks.request.bind(navigator.locks), new Set()]
  navigator.locks.request = (name, ...rest) => {
    const result = request(name, ...rest)
    if (seen.size < seen.add(name).size) window.open('${blank}')?.close()
    return result
  }
  start()`

it('elastic: a node starts without an error while the page opens windows', async (t) => {
  const page = await open(
    await newContext(t),
    KINDS.elastic('popups'),
    `${POPUPS}; node.perform('append', ['a'])`,
  )
  assert.deepEqual(await page.evaluate('[node.getState(), errors]'), [['a'], []])
})

it("offline: the queue and the room's copy are stored while the page opens windows", async (t) => {
  const [context, options] = [await newContext(t), KINDS.offline('popups')]
  const page = await open(context, options, `${POPUPS}; node.perform('append', ['a'])`)
  await page.evaluate(`node.simulate({ isolated: true }); ${append('b')}`)
  assert.equal(await page.evaluate("node[Symbol.for('conflux.context')].journals.stored()"), true)
  await page.evaluate('node.close()')
  const next = await open(context, options, 'start().simulate({ isolated: true })')
  await next.waitForFunction("node.getState().join() === 'a'")
  await next.evaluate('node.simulate({ isolated: false })')
  await expectState(next, ['a', 'b'])
})

it('stores offline typing as one perform, in order with the others', async (t) => {
  const options = KINDS.offline('typing')
  const page = await open(await newContext(t), options, "start().perform('append', ['first'])")
  await page.evaluate('node.simulate({ isolated: true })')
  const pending = await page.evaluate(async () => {
    globalThis.node.perform('append', ['second'])
    for (let i = 1; i <= 100; i++)
      await void globalThis.node.perform('append', [i], { latest: 'text' })
    return globalThis.node.status().pending
  })
  assert.equal(pending, 2)
  await page.reload()
  await prepare(page, options)
  await page.evaluate('start().ready')
  await expectState(page, ['first', 'second', 100])
})

it('room: keeps a click made while the first state of a new room is not committed', async (t) => {
  const context = await newContext(t)
  const page = await open(context, room('founding'), '0')
  assert.equal(
    await page.evaluate(`(async () => {
    start().simulate({ latency: 100 })
    while (node.status().commitIndex < 1) await new Promise((resolve) => setTimeout(resolve))
    node.perform('append', ['a'], () => {})
    await null
    node.simulate({ paused: true })
    return node.status().hasState
  })()`),
    false,
  )
  await closePage(page)
  await expectState(await open(context, room('founding')), ['a'])
})

it('elastic: keeps a click made while an outdated tab leads', async (t) => {
  const [context, options] = [await newContext(t), KINDS.elastic('outdated')]
  const upgrade = 'Object.assign(options, { version: 2, migrate: (state) => state })'
  const old = await open(context, options)
  await open(context, options, `${upgrade}; start().ready.then(() => node.close())`)
  await old.waitForFunction("node.status().role === 'leader'")
  const page = await open(context, options, upgrade)
  const leader = await page.evaluate(`start().ready.then(async () => {
    node.perform('append', ['a'], () => {})
    await null
    node.simulate({ paused: true })
    return node.status().leaderId
  })`)
  assert.equal(leader, await old.evaluate('node.status().id'))
  await closePage(page)
  await expectState(await open(context, options, `${upgrade}; start().ready`), ['a'])
})

it("offline: shows the room's copy only together with the queued performs", async (t) => {
  const [context, options] = [
    await newContext(t),
    { ...KINDS.offline('together'), optimistic: true },
  ]
  const page = await open(context, options, "start().perform('append', ['a'])")
  await page.evaluate(`(async () => {
    node.simulate({ isolated: true })
    node.perform('append', ['b'], () => {})
    await node[Symbol.for('conflux.context')].journals.stored()
    await node.close()
  })()`)
  // A write transaction blocks the queue until the copy could have been read three times.
  const first = await page.evaluate(async () => {
    const done = (request) =>
      new Promise((resolve) => (request.onsuccess = () => resolve(request.result)))
    const names = (await indexedDB.databases()).map(({ name }) => name)
    const [queue, copy] = await Promise.all(
      ['queue', 'room'].map((kind) =>
        done(indexedDB.open(names.find((name) => name.startsWith(`conflux:${kind}:`)))),
      ),
    )
    const store = queue.transaction('records', 'readwrite').objectStore('records')
    let reads = 0
    const hold = () => reads < 3 && (store.count().onsuccess = hold)
    hold()
    const node = globalThis.start()
    const shown = new Promise((resolve) =>
      node.on('provisional', (state) => state.includes('a') && resolve(state)),
    )
    for (; reads < 3; reads++)
      await done(copy.transaction('records').objectStore('records').getAll())
    return shown
  })
  assert.deepEqual(first, ['a', 'b'])
})

/**
 * From now on, whatever the page sends stays in its socket's buffer. `sent` resolves at the next
 * message.
 */
const STALL = 'globalThis.sent = new Promise((resolve) => (WebSocket.prototype.send = resolve))'

it("room: sends a click that waits behind the judge's snapshot after an update", async (t) => {
  const context = await newContext(t)
  const page = await open(
    context,
    room('upload'),
    "start().perform('append', ['x'.repeat(1e6)]).then(() => node.close())",
  )
  await page.evaluate(`new Promise((resolve) => {
    Object.assign(options, { version: 2, migrate: (state) => state })
    const { send } = WebSocket.prototype
    WebSocket.prototype.send = function (data) {
      // The first large message after the migration is a chunk of the snapshot. Chunks start at
      // 2 KB, and on a busy machine they stay small.
      if (data.length > 2_000 && isReady) resolve(void (${STALL}))
      else send.call(this, data)
    }
    let isReady = false
    start().ready.then(() => (isReady = true))
  }).then(() => void node.perform('append', ['a']))`)
  await page.goto(`${blank}?left`)
  await prepare(page, room('upload'))
  await page.evaluate(
    'Object.assign(options, { version: 2, migrate: (state) => state }); start().ready',
  )
  await page.waitForFunction('node.getState().length === 2 && stored() === 0')
  assert.deepEqual(await page.evaluate('[node.getState()[1], refused]'), ['a', []])
})

it('room: sends a click whose message never left its page, also if the next page closes too', async (t) => {
  const context = await newContext(t)
  const page = await open(
    context,
    room('twice'),
    `start().ready.then(() => { ${STALL}; ${append('a')}; return sent })`,
  )
  await page.goto(`${blank}?left`)
  await prepare(page, room('twice'))
  await page.evaluate(`new Promise((resolve) => {
    const { send } = WebSocket.prototype
    WebSocket.prototype.send = function (data) {
      // Nobody judges once the page has the journal's secret.
      if (String(data).includes('secret') && globalThis.hasEntered) resolve()
      else send.call(this, data)
      globalThis.hasEntered = true
    }
    start()
  })`)
  await page.goto(`${blank}?again`)
  await expectState(await open(context, room('twice')), ['a'])
})
