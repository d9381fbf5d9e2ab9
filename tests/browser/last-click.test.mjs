// A page performs and goes away at once. `CONFLUX_ROUNDS=20` repeats each click 20 times.
/* global stored */
import assert from 'node:assert/strict'
import { it } from 'node:test'
import { ROUNDS, openPage, openSite, unlocked } from './support.mjs'

const { site, browser } = await openSite()
const blank = `${site.origin}/blank.html`
const room = (name, token) => ({ channel: { name: 'websocket', url: `${site.origin.replace('http', 'ws')}/ws`, room: name, token } })
const KINDS = {
  elastic: (name) => ({ cluster: name, channel: { name: 'broadcast' } }),
  fixed: (name) => ({ clusterSize: 3, channel: { name: 'broadcast', channel: name }, electionTimeout: { min: 2_000, max: 3_000 } }),
  room,
  offline: (name) => ({ ...room(name), offline: true }),
}

const newContext = async (t) => {
  const context = await browser.newContext()
  t.after(() => context.close())
  return context
}

/** Defines `start()` in a page, which creates `node`. */
const prepare = (page, options) =>
  page.evaluate(async (options) => {
    const { default: conflux } = await import('/conflux-wasm/browser.js')
    if (options.channel.token === 'never') options.channel.token = () => new Promise(() => {})
    globalThis.refused = []
    globalThis.options = options
    globalThis.stored = () => Object.keys(localStorage).filter((key) => key.startsWith('conflux:outbox:')).length
    const slow = (word) => {
      for (const end = performance.now() + 15; performance.now() < end;);
      return word
    }
    globalThis.start = () => {
      const reduce = (state = [], action) => (action ? [...state, action] : state)
      const node = conflux({ ...options, ...(options.clusterSize && { id: crypto.randomUUID() }), methods: { append: (word) => word, slow }, reduce })
      node.on('refused', ({ args, error }) => globalThis.refused.push([error.code, ...args]))
      return (globalThis.node = node)
    }
  }, options)

const open = async (context, options, script = 'start().ready') => {
  const page = await openPage(context, blank)
  await prepare(page, options)
  await page.evaluate(script)
  return page
}

/** Opens a popup, in which one click runs `script` and closes the window. */
const clickAndClose = async (opener, options, before, script) => {
  const [popup] = await Promise.all([opener.waitForEvent('popup'), opener.evaluate(`void window.open('${blank}')`)])
  await popup.waitForURL(blank)
  await prepare(popup, options)
  await popup.evaluate(before)
  await popup.evaluate(`void (onclick = async () => { ${script}; close() })`)
  // The window may be gone before the click is confirmed.
  await Promise.all([popup.waitForEvent('close'), popup.mouse.click(5, 5).catch(() => {})])
}

const expectState = async (page, words) => {
  await page.waitForFunction(`node.getState().length >= ${words.length} && stored() === 0 && node.status().pending === 0`)
  assert.deepEqual(await page.evaluate('node.read().then(() => [node.getState(), refused])'), [words, []])
}

const CLICKS = {
  ready: ['start().ready', "node.perform('append', ['a'])"],
  starting: ['0', "start().perform('append', ['a'])"],
}
for (const [kind, optionsFor] of Object.entries(KINDS)) {
  for (const [when, click] of Object.entries(CLICKS)) {
    for (const isAlone of kind === 'fixed' || kind === 'offline' ? [kind === 'offline'] : [false, true]) {
      it(`${kind}: keeps the only click of a ${when} page${isAlone ? ' that is alone' : ''}`, async (t) => {
        const context = await newContext(t)
        for (let round = 0; round < ROUNDS; round++) {
          const options = optionsFor(`${kind}-${when}-${isAlone}-${round}`)
          const others = kind === 'fixed' ? 'Promise.all([start().ready, start().ready, start().ready])' : 'start().ready'
          const page = await open(context, options, isAlone ? '0' : others)
          await clickAndClose(page, options, ...click)
          if (isAlone) {
            await unlocked(page)
            await page.evaluate('start().ready')
          }
          await expectState(page, ['a'])
          await page.close()
        }
      })
    }
  }
}

for (const kind of ['elastic', 'room']) {
  it(`${kind}: sends a keystroke that was held back when the page closes`, async (t) => {
    const options = KINDS[kind]('held')
    const page = await open(await newContext(t), options)
    await clickAndClose(page, options, 'start().ready', "for (const text of 'abc') await void node.perform('append', [text], { latest: 1 })")
    await expectState(page, ['a', 'c'])
  })
}

it('room: a closing judge finishes methods that take longer than one turn', async (t) => {
  const page = await open(await newContext(t), room('slow'), '0')
  await clickAndClose(page, room('slow'), 'start().ready', "for (const word of 'abcde') node.perform('slow', [word])")
  await page.evaluate('start().ready')
  await expectState(page, [...'abcde'])
})

/** Leaves a stored perform behind, from a page that never gets to send. */
const leaveUnsent = async (context, options, before = '') => {
  const page = await open(context, options, `${before}; start().simulate({ paused: true }); void node.perform('append', ['a'], { latest: 1 })`)
  await page.close()
}
const refusals = async (page) => {
  await page.waitForFunction('refused.length > 0')
  return page.evaluate('node.read().then(() => [refused, node.getState(), stored()])')
}

it('completes a stored perform once when several pages are open', async (t) => {
  const context = await newContext(t)
  const pages = [await open(context, room('once')), await open(context, room('once'))]
  await leaveUnsent(context, room('once'))
  for (const page of pages) await expectState(page, ['a'])
})

it('completes a stored perform after a lock request has failed', async (t) => {
  const context = await newContext(t)
  const page = await open(context, room('retry'))
  await page.evaluate('void (navigator.locks.request = () => Promise.reject(delete navigator.locks.request))')
  await leaveUnsent(context, room('retry'))
  await expectState(page, ['a'])
})

it('deletes the stored copy before the page itself sends', async (t) => {
  const page = await open(await newContext(t), room('itself'), '0')
  const counts = await page.evaluate(async () => {
    const done = globalThis.start().perform('append', ['a'])
    await null
    const before = stored()
    return new Promise((resolve) => globalThis.node.on('provisional', (state) => state.length > 0 && resolve([before, stored()]))).finally(() => done)
  })
  assert.deepEqual(counts, [1, 0])
})

it('refuses a stored perform after a minute, or when the field has a newer value', async (t) => {
  const context = await newContext(t)
  await leaveUnsent(context, room('late'), 'const past = Date.now() - 60_000; Date.now = () => past')
  assert.deepEqual(await refusals(await open(context, room('late'))), [[['NOT_SENT', 'a']], [], 0])
  await leaveUnsent(context, room('newer'))
  const page = await open(context, room('newer'), "start().perform('append', ['b'], { latest: 1 })")
  assert.deepEqual(await refusals(page), [[['NOT_SENT', 'a']], ['b'], 0])
})

it('leaves a stored perform to its own user', async (t) => {
  const context = await newContext(t)
  const as = (sub) => room('users', `e30.${Buffer.from(JSON.stringify({ sub })).toString('base64url')}.x`)
  await leaveUnsent(context, as('ann'))
  await leaveUnsent(context, room('users', 'never'))
  assert.deepEqual(await refusals(await open(context, as('bob'))), [[['NOT_SENT']], [], 1])
  await expectState(await open(context, as('ann')), ['a'])
})

it('deletes stored performs on destroy() and logout()', async (t) => {
  const context = await newContext(t)
  for (const script of ['start().destroy()', "import('/conflux-wasm/background.js').then(({ logout }) => logout())"]) {
    await leaveUnsent(context, room('logout'))
    const page = await open(context, room('logout'), script)
    assert.equal(await page.evaluate('stored()'), 0)
  }
})

const PAUSED = 'start().simulate({ paused: true })'
const append = (word) => `node.perform('append', ['${word}'], () => {})`
const HIDE = "dispatchEvent(new Event('pagehide'))"

it('does not store performs again after a logout', async (t) => {
  const page = await open(await newContext(t), room('again'), "import('/conflux-wasm/background.js').then((it) => void (globalThis.logout = it.logout))")
  for (const script of ['logout()', 'await 0; logout()', 'await 0; localStorage.clear()']) {
    assert.equal(await page.evaluate(`(async () => { ${PAUSED}; ${append('a')}; ${script}; ${HIDE}; return stored() })()`), 0, script)
  }
  await page.evaluate('node.simulate({ paused: false })')
  await expectState(page, ['a'])
})

it('keeps a record under its first user', async (t) => {
  const page = await open(await newContext(t), room('pinned'), '0')
  const { user, performs } = await page.evaluate(`(async () => {
    let sub = 'ann'
    options.channel.token = () => new Promise(() => {})
    start()[Symbol.for('conflux.context')].outbox.token = () => 'e30.' + btoa(JSON.stringify({ sub }))
    await ${append('a')}
    sub = 'bob'
    await ${append('b')}
    ${HIDE}
    return JSON.parse(Object.values(localStorage)[0])
  })()`)
  assert.deepEqual([user, performs.map(({ json }) => json)], ['ann', ['["a"]']])
})

it('completes records oldest first, and leaves those of a newer version', async (t) => {
  const context = await newContext(t)
  const gone = await open(context, room('order'), 'let time = Date.now(); void (Date.now = () => time++)')
  await gone.evaluate(`options.version = 2; ${PAUSED}; ${append('newer')}`)
  for (const word of 'abcd') await gone.evaluate(`options.version = 1; ${PAUSED}; ${append(word)}`)
  await gone.close()
  const page = await open(context, room('order'), 'Promise.all([start().ready, start().ready])')
  await page.waitForFunction('node.getState().length >= 4')
  assert.deepEqual(await page.evaluate('[node.getState(), stored()]'), [[...'abcd'], 1])
})

it('refuses a stored value when a third page has sent a newer one', async (t) => {
  const context = await newContext(t)
  const old = await open(context, room('third'), `${PAUSED}; void node.perform('append', ['a'], { latest: 1 })`)
  const page = await open(context, room('third'), "start().perform('append', ['b'], { latest: 1 }).then(() => node.close()).then(() => start().ready)")
  await old.close()
  assert.deepEqual(await refusals(page), [[['NOT_SENT', 'a']], ['b'], 0])
})

/** From now on, the page sees no other page's changes to localStorage. */
const STALE = `Object.defineProperty(globalThis, 'localStorage', { value: Object.setPrototypeOf({ ...localStorage }, {
  getItem(key) { return this[key] ?? null }, setItem(key, value) { this[key] = value }, removeItem(key) { delete this[key] }, key() {} }) }) && 0`
const replaceLock = (script) => `
  const request = navigator.locks.request.bind(navigator.locks)
  navigator.locks.request = (name, ...rest) => name.includes('outbox') ? ${script} : request(name, ...rest)`
/** Scripts for before the perform, and for after the takeover. */
const LOCKS = {
  denied: [replaceLock("Promise.reject(new Error('no lock'))"), '0'],
  late: [replaceLock('new Promise(() => (globalThis.grant = rest[1]))'), 'void grant()'],
  lost: [replaceLock('rest[1]()'), "dispatchEvent(new PageTransitionEvent('pagehide', { persisted: true }))"],
}
for (const [kind, lock] of [['room', 'denied'], ['room', 'late'], ['elastic', 'lost']]) {
  it(`${kind}: a page with a ${lock} lock and stale storage does not repeat what another page has completed`, async (t) => {
    const [context, options] = [await newContext(t), KINDS[kind](lock)]
    const page = await open(context, options)
    const suspended = await open(context, options, `${LOCKS[lock][0]}
      ${PAUSED}; globalThis.outcome = node.perform('append', ['a']).catch((error) => error.code); queueMicrotask(() => ${STALE})`)
    await expectState(page, ['a'])
    await suspended.evaluate(LOCKS[lock][1])
    assert.equal(await suspended.evaluate('node.simulate({ paused: false }); outcome'), 'OUTCOME_UNKNOWN')
    await suspended.evaluate("node.close().then(() => start().perform('append', ['b']))")
    await expectState(page, ['a', 'b'])
  })
}

it('offline: a page without its lock sends what nobody has taken', async (t) => {
  await expectState(await open(await newContext(t), KINDS.offline('untaken'), `${LOCKS.denied[0]}; start().perform('append', ['a'])`), ['a'])
})

/** Shortens the interval at which a page polls the records. */
const IMPATIENT = 'const delay = setTimeout; globalThis.setTimeout = (task, ms) => delay(task, ms === 250 ? 0 : ms)'

for (const [lock, script] of [['with', ''], ['without', LOCKS.denied[0]]]) {
  it(`a page with stale storage does not repeat what the owner has sent ${lock} its lock`, async (t) => {
    const context = await newContext(t)
    const owner = await open(context, room(lock), `${script}; ${PAUSED}; void (globalThis.outcome = node.perform('append', ['a']))`)
    const page = await open(context, room(lock), '0')
    await page.waitForFunction('stored() === 1')
    await page.evaluate(STALE)
    await owner.evaluate('node.simulate({ paused: false }); outcome')
    await page.evaluate(`${IMPATIENT}; start().ready`)
    assert.deepEqual(await refusals(page), [[['OUTCOME_UNKNOWN', 'a']], ['a'], 0])
  })
}

it('a page that freezes while recovering blocks nobody, and repeats nothing when it resumes', async (t) => {
  const context = await newContext(t)
  await leaveUnsent(context, room('frozen'))
  const freeze = replaceLock('request(name, rest[0], (lock) => new Promise(() => (globalThis.resume = () => rest[1](lock))))')
  const frozen = await open(context, room('frozen'), `${freeze}; start().ready`)
  await frozen.waitForFunction('Boolean(globalThis.resume)')
  await frozen.evaluate(`navigator.locks.request = () => new Promise(() => {}); ${STALE}`)
  const page = await open(context, room('frozen'), `${IMPATIENT}; start().ready`)
  await expectState(page, ['a'])
  await frozen.evaluate('resume()')
  await expectState(page, ['a'])
})

it('a node that closes while it claims a stored perform leaves it to the next one', async (t) => {
  const context = await newContext(t)
  await leaveUnsent(context, room('handed'))
  const page = await open(context, room('handed'), `new Promise((resolve) => {
    const { count } = IDBObjectStore.prototype
    IDBObjectStore.prototype.count = function (key) {
      IDBObjectStore.prototype.count = count
      resolve(node.close())
      return this.count(key)
    }
    start()
  })`)
  await page.evaluate('start().ready')
  await page.waitForFunction('refused.length + node.getState().length > 0')
  assert.deepEqual(await page.evaluate('refused'), [])
  await expectState(page, ['a'])
})

/** Opens a window while the first request for each lock is on its way. Chromium then rejects that request. */
const POPUPS = `
  const [request, seen] = [navigator.locks.request.bind(navigator.locks), new Set()]
  navigator.locks.request = (name, ...rest) => {
    const result = request(name, ...rest)
    if (seen.size < seen.add(name).size) window.open('${blank}')?.close()
    return result
  }
  globalThis.errors = []
  start().on('error', ({ code }) => errors.push(code))`

it('elastic: a node starts without an error while the page opens windows', async (t) => {
  const page = await open(await newContext(t), KINDS.elastic('popups'), `${POPUPS}; node.perform('append', ['a'])`)
  assert.deepEqual(await page.evaluate('[node.getState(), errors]'), [['a'], []])
})

it("offline: the queue and the room's copy are stored while the page opens windows", async (t) => {
  const [context, options] = [await newContext(t), KINDS.offline('popups')]
  const page = await open(context, options, `${POPUPS}; node.perform('append', ['a'])`)
  await page.evaluate(`node.simulate({ isolated: true }); ${append('b')}`)
  assert.equal(await page.evaluate("node[Symbol.for('conflux.context')].offline.then((queue) => queue.stored())"), true)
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
    for (let i = 1; i <= 100; i++) await void globalThis.node.perform('append', [i], { latest: 'text' })
    return globalThis.node.status().pending
  })
  assert.equal(pending, 2)
  await page.reload()
  await prepare(page, options)
  await page.evaluate('start().ready')
  await expectState(page, ['first', 'second', 100])
})

const released = process.env.CONFLUX_RELEASED_PACKAGE
it('a tab of an earlier release sends a queue with replaced performs', { skip: !released && 'CONFLUX_RELEASED_PACKAGE is not set' }, async (t) => {
  const [context, options] = [await newContext(t), KINDS.offline('earlier')]
  const page = await open(context, options, "start().perform('append', ['first'])")
  await page.evaluate(`(async () => {
    node.simulate({ isolated: true })
    for (let i = 1; i <= 100; i++) await void node.perform('append', [i], { latest: 'text' }).catch(() => {})
    ${append('last')}
    await (await node[Symbol.for('conflux.context')].offline).stored()
    await node.close()
  })()`)
  await context.route('**/conflux-wasm/*', (route) => route.fulfill({ path: `${released}/${route.request().url().split('/').pop()}` }))
  const old = await open(context, options)
  assert.equal(await old.evaluate('typeof node.settled'), 'undefined')
  await expectState(old, ['first', 100, 'last'])
})

it('room: keeps a click made while the first state of a new room is not committed', async (t) => {
  const context = await newContext(t)
  const page = await open(context, room('founding'), '0')
  assert.deepEqual(await page.evaluate(`(async () => {
    start().simulate({ latency: 100 })
    await node.ready
    while (node.status().commitIndex < 1) await new Promise((resolve) => setTimeout(resolve))
    node.perform('append', ['a'], () => {})
    await null
    node.simulate({ paused: true })
    return [node.status().hasState, stored()]
  })()`), [false, 1])
  await page.close()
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
  await page.close()
  await expectState(await open(context, options, `${upgrade}; start().ready`), ['a'])
})

it("offline: shows the room's copy only together with the queued performs", async (t) => {
  const [context, options] = [await newContext(t), { ...KINDS.offline('together'), optimistic: true }]
  const page = await open(context, options, "start().perform('append', ['a'])")
  await page.evaluate(`(async () => {
    node.simulate({ isolated: true })
    node.perform('append', ['b'], () => {})
    await (await node[Symbol.for('conflux.context')].offline).stored()
    await node.close()
  })()`)
  // A write transaction blocks the queue until the copy could have been read three times.
  const first = await page.evaluate(async () => {
    const done = (request) => new Promise((resolve) => (request.onsuccess = () => resolve(request.result)))
    const names = (await indexedDB.databases()).map(({ name }) => name)
    const [queue, copy] = await Promise.all(['queue', 'room'].map((kind) => done(indexedDB.open(names.find((name) => name.startsWith(`conflux:${kind}:`))))))
    const store = queue.transaction('records', 'readwrite').objectStore('records')
    let reads = 0
    const hold = () => reads < 3 && (store.count().onsuccess = hold)
    hold()
    const node = globalThis.start()
    const shown = new Promise((resolve) => node.on('provisional', (state) => state.includes('a') && resolve(state)))
    for (; reads < 3; reads++) await done(copy.transaction('records').objectStore('records').getAll())
    return shown
  })
  assert.deepEqual(first, ['a', 'b'])
})

/** From now on, whatever the page sends stays in its socket's buffer. `sent` resolves at the next message. */
const STALL = 'globalThis.sent = new Promise((resolve) => (WebSocket.prototype.send = resolve))'
const UNKNOWN = [['OUTCOME_UNKNOWN', 'a']]

it("room: reports a click that waits behind the judge's snapshot after an update", async (t) => {
  const context = await newContext(t)
  const page = await open(context, room('upload'), "start().perform('append', ['x'.repeat(1e6)]).then(() => node.close())")
  await page.evaluate(`new Promise((resolve) => {
    Object.assign(options, { version: 2, migrate: (state) => state })
    const { send } = WebSocket.prototype
    WebSocket.prototype.send = function (data) {
      // The first large message after the migration is a chunk of the snapshot.
      if (data.length > 60_000 && isReady) resolve(void (${STALL}))
      else send.call(this, data)
    }
    let isReady = false
    start().ready.then(() => (isReady = true))
  }).then(() => void node.perform('append', ['a']))`)
  await page.goto(`${blank}?left`)
  await prepare(page, room('upload'))
  await page.evaluate('Object.assign(options, { version: 2, migrate: (state) => state }); start().ready')
  const [refused, state] = await refusals(page)
  assert.deepEqual([refused, state.length], [UNKNOWN, 1])
})

/** Opens a ready page with a stored perform, which it sends once it is no longer paused. */
const openStored = (context, options) => open(context, options, "start().ready.then(() => { node.simulate({ paused: true }); node.perform('append', ['a']) })")

it('room: reports a stored click that the page begins to send just before it leaves', async (t) => {
  const context = await newContext(t)
  const other = await open(context, room('begins'))
  const page = await openStored(context, room('begins'))
  await page.evaluate(`${STALL}; node.simulate({ paused: false }); sent`)
  await page.goto(`${blank}?left`)
  assert.deepEqual(await refusals(other), [UNKNOWN, [], 0])
})

it('room: keeps a stored click that becomes sendable while the page leaves', async (t) => {
  const context = await newContext(t)
  const other = await open(context, room('leaves'))
  const page = await openStored(context, room('leaves'))
  await page.evaluate(`${STALL}; addEventListener('pagehide', () => node.simulate({ paused: false }))`)
  await page.goto(`${blank}?left`)
  await expectState(other, ['a'])
})

it('room: sends a stored click after a cancelled navigation', async (t) => {
  const page = await openStored(await newContext(t), room('stays'))
  await page.evaluate("dispatchEvent(new Event('beforeunload')); node.simulate({ paused: false })")
  await expectState(page, ['a'])
})

it('room: reports a stored click when the page that completes it closes too', async (t) => {
  const context = await newContext(t)
  await leaveUnsent(context, room('twice'))
  const page = await open(context, room('twice'), `new Promise((resolve) => {
    const { perform } = start()
    node.perform = (...args) => {
      ${STALL}
      resolve()
      return perform.apply(node, args)
    }
  })`)
  await page.goto(`${blank}?left`)
  assert.deepEqual(await refusals(await open(context, room('twice'))), [UNKNOWN, [], 0])
})

for (const [when, before, count] of [['', '', 2], [' after a long turn', "node.perform('slow', ['b']); await null", 3]]) {
  it(`room: a page that leaves${when} records its large perform, and removes the record when it comes back`, async (t) => {
    const page = await open(await newContext(t), room(`returns${count}`), "start().perform('append', ['a'])")
    assert.deepEqual(await page.evaluate(`(async () => {
      ${before}
      const done = node.perform('append', ['x'.repeat(100_000)])
      await null
      const counts = ['pagehide', 'pageshow'].map((type) => dispatchEvent(new PageTransitionEvent(type, { persisted: true })) && stored())
      await done
      return [counts, node.getState().length, refused]
    })()`), [[1, 0], count, []])
  })
}
