// Tests of the channel `websocket` by itself: the core decides, and the network and the time are
// made up.
import assert from 'node:assert/strict'
import { createRequire } from 'node:module'
import path from 'node:path'
import { afterEach, beforeEach, describe, it } from 'node:test'
import { pathToFileURL } from 'node:url'
import { packageDir } from './support.mjs'
import { modulesDir } from '../modules.mjs'

const { websocket } = await import(pathToFileURL(path.join(modulesDir, 'websocket.js')).href)
const { CoreNode } = createRequire(import.meta.url)(path.join(packageDir, 'conflux.cjs'))

const names = ['setTimeout', 'clearTimeout', 'WebSocket', 'fetch']
const real = Object.fromEntries(['setImmediate', ...names].map((name) => [name, globalThis[name]]))
const { random } = Math
const turn = () => new Promise((resolve) => real.setImmediate(resolve))
const frame = (...numbers) => Uint8Array.from(numbers)
const text = (data) => (typeof data === 'string' ? data : [...data])

let now, timers, sockets
beforeEach(() => {
  ;[now, timers, sockets] = [1_000, new Map(), []]
  let last = 0
  Math.random = () => 0.5
  performance.now = () => now
  globalThis.setTimeout = (callback, ms = 0) =>
    timers.set(++last, { callback, at: now + ms }) && last
  globalThis.clearTimeout = (id) => timers.delete(id)
  globalThis.fetch = async () => ({ status: 404, text: async () => '' })
})
afterEach(() => {
  Math.random = random
  delete performance.now
  for (const name of names) globalThis[name] = real[name]
})

/** Time passes, and timers fire; `late` only after all that time, as on a computer that slept. */
const pass = async (ms, late = false) => {
  const end = now + ms
  if (late) now = end
  for (;;) {
    const [id, next] = [...timers].sort(([, a], [, b]) => a.at - b.at)[0] ?? []
    if (!next || next.at > end) break
    now = Math.max(now, next.at)
    timers.delete(id)
    next.callback()
    await turn()
  }
  now = end
}

/** A socket that does what the test says. */
class Socket {
  readyState = 0
  bufferedAmount = 0
  sent = []

  constructor(address) {
    if (!address.startsWith('ws://')) throw new SyntaxError('no address')
    Object.assign(this, { address, since: now })
    sockets.push(this)
  }

  send(data) {
    this.sent.push(text(data))
  }

  close() {
    this.readyState = 3
    this.isClosed = true
  }

  open() {
    this.readyState = 1
    this.onopen?.()
    return this
  }

  say(data) {
    this.onmessage?.({ data: typeof data === 'string' ? data : Uint8Array.from(data).buffer })
    return this
  }

  fall(code = 1006, reason = '', error = {}) {
    const before = this.readyState
    this.readyState = before && 3
    this.onerror?.(error)
    this.readyState = 3
    this.onclose?.({ code, reason })
  }
}

const NOTICE = '{"max":1000000}'

const start = ({ isRoom = false, platform = {}, ...more } = {}) => {
  const own = { received: [], changes: 0, reports: [], ends: [], limits: [] }
  const report = (code, message, isEnd) => (isEnd ? own.ends : own.reports).push([code, message])
  const ignored = ['admitted', 'epoch', 'greeted', 'lost', 'refused', 'secret', 'turnedAway']
  const core = {
    ...Object.fromEntries(ignored.map((name) => [name, () => {}])),
    connection: (hasTokens) => CoreNode.connection(hasTokens),
    token: () => true,
    limit: (max) => own.limits.push(max),
    access: (access) => (own.access = access),
  }
  own.channel = websocket(
    { url: 'ws://relay/ws', WebSocket: Socket, ...more },
    platform,
    report,
    isRoom,
    core,
  )
  own.channel.connect(
    isRoom ? '' : 'me & you',
    (data) => own.received.push([...data]),
    () => own.changes++,
    'a room',
  )
  return own
}

/** What a socket was told besides frames for others, that is questions. */
const questions = (socket) => socket.sent.filter((message) => message === '{}').length

describe('what a node of a cluster says', () => {
  it('asks the relay for its room under its id, also if the address has a query already', () => {
    Math.random = () => 1
    start()
    start({ url: 'ws://relay/ws?key=1' })
    const who = 'room=a%20room&id=me%20%26%20you&client=1000000000000000&notices=1'
    assert.deepEqual(
      sockets.map(({ address }) => address),
      [`ws://relay/ws?${who}`, `ws://relay/ws?key=1&${who}`],
    )
    assert.equal(sockets[0].binaryType, 'arraybuffer')
  })

  it('says when it comes back', async () => {
    start()
    sockets[0].open().fall()
    await pass(1_000)
    assert.doesNotMatch(sockets[0].address, /back/)
    assert.match(sockets[1].address, /&back=1$/)
  })

  it('uses the class of the platform if none is given, and throws if there is none, or if the address is wrong', () => {
    globalThis.WebSocket = Socket
    start({ WebSocket: undefined })
    assert.equal(sockets.length, 1)
    globalThis.WebSocket = undefined
    assert.throws(() => start({ WebSocket: undefined }), {
      code: 'UNSUPPORTED',
      message: /channel\.WebSocket/,
    })
    assert.throws(() => start({ url: 'nonsense' }), { name: 'SyntaxError' })
    assert.equal(sockets.length, 1)
  })

  it('puts frames into envelopes while it is open, and drops them while it is not or is too slow', () => {
    const { channel } = start()
    const [socket] = sockets
    channel.send('b', frame(1))
    assert.equal(channel.connected, false)
    socket.open()
    assert.equal(channel.connected, true)
    channel.send('bé', frame(7, 8))
    channel.broadcast(frame(9))
    for (const [bufferedAmount, byte] of [
      [(8 << 20) - 1, 2],
      [8 << 20, 3],
      [undefined, 4],
    ]) {
      socket.bufferedAmount = bufferedAmount
      channel.send('c', frame(byte))
    }
    assert.deepEqual(socket.sent, [
      [3, 98, 195, 169, 7, 8],
      [0, 9],
      [1, 99, 2],
      [1, 99, 4],
    ])
  })

  it('passes on what arrives, until it is disconnected', () => {
    const own = start()
    sockets[0].open().say([1, 2]).say('no notice')
    own.channel.disconnect()
    sockets[0].say([3])
    assert.deepEqual([own.received, sockets[0].isClosed, timers.size], [[[1, 2], []], true, 0])
  })

  it('sends and takes large messages in pieces once a relay without flow control has greeted it', () => {
    const own = start({ isRoom: true })
    const large = Uint8Array.from({ length: 150_000 }, (_, at) => at)
    const [socket] = sockets
    socket.open()
    own.channel.send('', large)
    assert.equal(socket.sent.at(-1).length, 150_000)
    socket.say(NOTICE)
    assert.deepEqual(own.limits, [1_000_000])
    own.channel.send('', large)
    const [count, ...pieces] = socket.sent.slice(2)
    assert.deepEqual(
      [count, pieces.map(({ length }) => length)],
      ['{"pieces":3}', [65_536, 65_536, 18_928]],
    )
    assert.deepEqual(pieces.flat(), [...large])
    socket.say('{"pieces":2}').say([1, 2]).say([3]).say([4, 5])
    assert.deepEqual(own.received, [
      [1, 2, 3],
      [4, 5],
    ])
  })
})

describe('a connection', () => {
  it('that falls silent is noticed after 10 to 15 s, and there is another one', async () => {
    const own = start()
    sockets[0].open().say(NOTICE)
    await pass(9_000)
    assert.equal(questions(sockets[0]), 1)
    sockets[0].say(NOTICE)
    await pass(9_000)
    assert.deepEqual([questions(sockets[0]), own.channel.connected], [2, true])
    await pass(5_000)
    assert.ok(sockets[0].isClosed && sockets.length === 2)
    const silence = sockets[1].since - 10_000
    assert.ok(silence >= 10_000 && silence <= 15_000, `${silence}`)
    assert.equal(own.channel.reason, 'the connection timed out')
  })

  it('is noticed sooner when something that was said has no answer', async () => {
    const { channel } = start()
    sockets[0].open().say(NOTICE)
    channel.broadcast(frame(1))
    await pass(4_100)
    assert.equal(questions(sockets[0]), 1)
    await pass(4_000)
    assert.ok(sockets[0].isClosed)
  })

  it('is not dropped while something large is still being sent', async () => {
    start()
    const socket = sockets[0].open().say(NOTICE)
    for (let left = 40; left > 0; left--) {
      socket.bufferedAmount = left
      await pass(2_000)
    }
    assert.ok(!socket.isClosed)
  })

  it('is asked at once when the page or the network is back, and has 2 s for its answer', async () => {
    let back
    start({ platform: { onReturn: (callback) => (back = callback) && (() => {}) } })
    sockets[0].open().say(NOTICE)
    back()
    assert.equal(questions(sockets[0]), 1)
    await pass(1_900)
    assert.ok(!sockets[0].isClosed)
    await pass(200)
    assert.ok(sockets[0].isClosed)
    // And whoever waits for the next attempt waits no longer.
    const { length } = sockets
    back()
    assert.equal(sockets.length, length + 1)
  })

  it('is asked once more after a sleep, because what has arrived meanwhile was not read yet', async () => {
    start()
    sockets[0].open().say(NOTICE)
    await pass(8_100)
    await pass(3_600_000, true)
    assert.deepEqual([questions(sockets[0]), sockets[0].isClosed], [2, undefined])
    sockets[0].say(NOTICE)
    await pass(3_600_000, true)
    await pass(60_000, true)
    assert.ok(
      sockets[0].isClosed,
      'a hidden page, whose timers are always late, notices it as well',
    )
  })

  it('that does not come about is given up after 10 s', async () => {
    start()
    await pass(9_900)
    assert.equal(sockets.length, 1)
    await pass(600)
    assert.ok(sockets[0].isClosed && sockets.length === 2)
  })

  it('is tried again after pauses that grow until one was of use, whatever was said there', async () => {
    start()
    const attempts = async (ms) => {
      const before = sockets.length
      for (let i = 0; i < ms / 100; i++) {
        if (sockets.at(-1).readyState === 0) sockets.at(-1).open().say('hello').fall(1000)
        await pass(100)
      }
      return sockets.length - before
    }
    const first = await attempts(20_000)
    assert.ok(first >= 7 && first <= 16, `${first} attempts in 20 s`)
    while (sockets.at(-1).readyState !== 0) await pass(100)
    sockets.at(-1).open().say(NOTICE)
    await pass(5_000)
    sockets.at(-1).fall()
    await pass(400)
    assert.equal(sockets.at(-1).readyState, 0, 'it is tried again at once')
  })

  it('is tried again although no `close` event follows the error', async () => {
    const { channel } = start()
    sockets[0].onerror({ message: 'refused' })
    sockets[0].onclose?.({ code: 1006, reason: '' })
    await pass(400)
    assert.equal(sockets.length, 2, 'once')
    sockets[1].open()
    assert.ok(channel.connected)
  })

  it('is never tried again when another client has taken the id', async () => {
    const own = start()
    sockets[0].open().fall(4409, 'replaced')
    await pass(60_000)
    assert.deepEqual(
      [own.reports, own.ends.length, sockets.length, own.channel.connected],
      [[], 1, 1, false],
    )
    assert.equal(own.ends[0][0], 'DUPLICATE_ID')
    assert.match(
      own.ends[0][1],
      /another node with the id `me & you` .* give every node an id of its own/,
    )
  })
})

describe('the user learns', () => {
  it('why a connection was closed, once, unless the line broke or somebody went away', async () => {
    const { reports } = start()
    const codes = [1000, 1001, 1002, 1005, 1006, 1008, 1009, 1011, 1012, 1013, 3999, 4400, 4400]
    for (const code of codes) {
      sockets
        .at(-1)
        .open()
        .fall(code, code === 1013 ? '' : `why ${code}`)
      await pass(6_000)
    }
    const told = reports.filter(([, message]) => message.startsWith('the relay closed'))
    const why = (code) => (code === 1013 ? 'it gave no reason' : `why ${code}`)
    assert.deepEqual(
      told,
      [1002, 1008, 1009, 1011, 1013, 3999, 4400].map((code) => [
        'RELAY',
        `the relay closed the connection: ${why(code)} (${code})`,
      ]),
    )
  })

  it('each reason once per outage, which lasts until a connection has worked for 5 s', async () => {
    const { reports } = start({ isRoom: true })
    const attempt = async (code, ms, message = [1, 2]) => {
      const socket = sockets.at(-1).open().say(NOTICE).say(message)
      await pass(ms)
      socket.fall(code, 'why')
      await pass(5_000)
    }
    for (const code of [4500, 4503, 1013, 4500, 4503, 1013]) await attempt(code, 100)
    await attempt(4500, 6_000, NOTICE)
    assert.equal(reports.length, 3)
    await attempt(4500, 6_000)
    assert.equal(reports.length, 4)
  })

  /** What is reported in 40 s if a server answers plain requests so. */
  const explained = async (answer) => {
    const asked = []
    globalThis.fetch = async (url, { mode, credentials }) => {
      asked.push([url.replace(/&client.*/, ''), mode, credentials])
      return answer(mode)
    }
    const { reports } = start()
    for (let i = 0; i < 40; i++) {
      if (sockets.at(-1).readyState === 0) sockets.at(-1).fall(1006, '', { message: 'no' })
      await pass(1_000)
      if (i < 9) assert.deepEqual(reports, [], 'short outages are nobody’s business')
    }
    assert.equal(reports.length, 1, 'once an outage')
    assert.equal(reports[0][0], 'RELAY')
    assert.deepEqual(asked[0], ['http://relay/ws?room=a%20room&id=me%20%26%20you', 'cors', 'omit'])
    return reports[0][1]
  }

  it('after 10 s why there is no connection, which pages must ask the server', async () => {
    const relay = (text, ok) => () => ({
      ok,
      status: ok ? 200 : 403,
      text: async () => `conflux-relay: ${text}\n`,
    })
    const nobody = () => {
      throw new TypeError('failed')
    }
    assert.match(
      await explained(relay('start it with --allow-origin', false)),
      /^the relay at ws:\/\/relay\/ws cannot be reached \(the connection failed or was lost: no; start it with --allow-origin\); /,
    )
    assert.match(await explained(relay('', true)), /the server responds with status 200/)
    assert.match(
      await explained(relay('all is well', true)),
      /does its proxy forward WebSocket upgrades\?/,
    )
    assert.match(
      await explained(() => ({ status: 502, text: async () => '<html>' })),
      /the server responds with status 502/,
    )
    assert.match(
      await explained((mode) => (mode === 'cors' ? nobody() : {})),
      /a server responds, but this page cannot read the response/,
    )
    assert.match(await explained(nobody), /no server responds at that URL/)
  })

  it('that a server accepts connections and says nothing', async () => {
    globalThis.fetch = async () => ({ status: 200, text: async () => 'hello' })
    const { reports } = start({ isRoom: true })
    for (let i = 0; i < 30; i++) {
      if (sockets.at(-1).readyState === 0) sockets.at(-1).open()
      await pass(1_000)
    }
    assert.deepEqual(reports.length, 1)
    assert.match(reports[0][1], /the server responds with status 200/)
  })
})

describe('a room whose tokens come from a function', () => {
  const enter = async (token) => {
    const own = start({ isRoom: true, token })
    await turn()
    return own
  }
  const shown = (socket) => JSON.parse(socket.sent[0]).token

  it('asks it before it connects, however long that takes', async () => {
    let answer
    await enter(() => new Promise((resolve) => (answer = resolve)))
    await pass(30_000)
    assert.equal(sockets.length, 0)
    answer('a.b.c')
    await turn()
    assert.equal(shown(sockets[0].open()), 'a.b.c')
    const left = await enter(() => new Promise(() => {}))
    sockets[0].onclose = null
    left.channel.disconnect()
    assert.ok(
      [...timers.values()].every(({ at }) => at < now + 15_000),
      'nothing keeps a process from ending',
    )
  })

  it('counts a minute without an answer as an outage, and asks again', async () => {
    let asked = 0
    const own = await enter(() => (asked++ === 1 ? new Promise(() => {}) : 'a.b.c'))
    sockets[0].open().say('{"max":1000000,"access":"write"}').fall()
    await pass(65_000)
    assert.deepEqual(
      [asked, sockets.length, own.access, own.reports.map(([code]) => code)],
      [3, 2, 'write', ['RELAY']],
    )
    assert.match(own.reports[0][1], /the request for a token timed out/)
  })

  it('keeps the role after a revocation, until a token from a later second is refused', async () => {
    const own = await enter(() => 'a.b.c')
    sockets[0].open().say('{"max":1000000,"access":"write"}').fall(4401, 'revoked')
    const revokedAt = now
    const seen = new Set()
    while (own.access) {
      const count = sockets.length
      while (sockets.length === count) await pass(10)
      sockets.at(-1).open().fall(4401, 'revoked')
      seen.add(`${sockets.at(-1).since - revokedAt < 1_000 ? 'same' : 'later'} ${own.access}`)
    }
    assert.deepEqual([...seen], ['same write', 'later null'])
  })

  it('takes nothing else for a token, says so once, and asks again after pauses that grow to minutes', async () => {
    const answers = [
      '<!doctype html><title>502',
      'a.b.c\n',
      { token: 'a.b.c' },
      new Error('offline'),
    ]
    const asked = []
    const { reports, ends } = await enter(async () => {
      const answer = answers[asked.length % answers.length]
      asked.push(now)
      if (answer instanceof Error) throw answer
      return answer
    })
    await pass(30 * 60_000)
    const pauses = asked.slice(1).map((at, index) => at - asked[index])
    pauses.forEach((pause, index) => {
      const most = Math.min(1_000 * 2 ** index, 300_000)
      assert.ok(pause >= most / 8 && pause <= most, `${pauses}`)
    })
    assert.deepEqual([sockets.length, ends, reports.length, pauses.length > 12], [0, [], 1, true])
    assert.equal(reports[0][0], 'UNAUTHORIZED')
    assert.match(
      reports[0][1],
      /^`channel.token` did not provide a token: it returned "<!doctype html><title>502"; /,
    )
  })

  for (const [close, code] of [
    [4401, 'UNAUTHORIZED'],
    [4403, 'FORBIDDEN'],
    [4419, 'UNAUTHORIZED'],
  ]) {
    it(`retries a token that is refused with ${close} after growing pauses, and reports it once`, async () => {
      const asked = []
      const own = await enter(() => asked.push(now) && 'cached')
      sockets[0].open().say('{"max":1000000,"access":"write"}')
      if (close === 4419) {
        sockets[0].fall(close, 'expired')
        await turn()
        assert.deepEqual([own.access, own.reports], ['write', []], 'one expiry is routine')
        sockets[1].open()
      }
      while (sockets.length < 9) {
        const [count, refusedAt] = [sockets.length, now]
        sockets.at(-1).fall(close, 'no')
        while (sockets.length === count) await pass(1_000)
        const [pause, most] = [asked.at(-1) - refusedAt, 1_000 * 2 ** (count - 1)]
        assert.ok(pause >= most / 8 && pause <= most, `${pause} ms after ${count} refusals`)
        assert.equal(shown(sockets.at(-1).open()), 'cached')
      }
      assert.deepEqual(
        [own.access, own.ends, own.reports.map(([code]) => code)],
        [null, [], [code]],
      )
    })
  }

  it('goes on with another token after a refusal', async () => {
    let token = 'old'
    const { reports, ends, channel } = await enter(() => token)
    sockets[0].open().fall(4401, 'wrong')
    assert.deepEqual(
      [sockets.length, ends, reports.map(([code]) => code)],
      [1, [], ['UNAUTHORIZED']],
    )
    token = 'new'
    while (sockets.length < 2) await pass(1_000)
    sockets[1].open().say(NOTICE)
    assert.ok(channel.connected)
    // It expires: the next one is asked for at once, and nobody need know.
    token = 'newer'
    sockets[1].fall(4419, 'expired')
    await turn()
    assert.deepEqual([sockets.length, reports.length], [3, 1])
  })

  it('ends the node if the token is a text and is refused', async () => {
    const { ends } = start({ isRoom: true, token: 'old' })
    sockets[0].open().fall(4401, 'wrong')
    await pass(60_000)
    assert.deepEqual(
      [sockets.length, ends],
      [1, [['UNAUTHORIZED', 'the relay denied access to the room: wrong']]],
    )
  })
})
