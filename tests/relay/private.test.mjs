// Sealed values, their keys and private views, with `createServer` and a real relay.
import assert from 'node:assert/strict'
import { existsSync, readFileSync, readdirSync, statSync } from 'node:fs'
import path from 'node:path'
import { describe, it } from 'node:test'
import WebSocket from 'ws'
import { readFlow } from '../browser/wiretap.mjs'
import { freePort, imported as conflux, useNodeEnv } from '../node/support.mjs'
import { methods, recordView, reduce, view } from '../private-app.mjs'
import { appServer, entry, listening, visitor } from './app-server.mjs'
import { importRecipe, openRecipe, recipeFiles, serveDocument } from './document-recipes.mjs'
import { eventually, folderWith, join, program, relay, run, secret as key } from './support.mjs'

const { connectServer } = await entry('backend.js')
const { runEffects } = await entry('effects.js')
const { serveRooms, signToken } = await entry('server.js')
const { watchView } = await entry('view.js')

const [OLD, NEW] = ['old', 'new'].map((name) => `the ${name} key, which only these tests use`)
const app = { methods, reduce, view, sealKeys: [OLD] }
const user = (t, site, sub, options) => visitor(t, site, sub, {}, { reduce, ...options })
const codesOf = ({ errors }) => errors.map(({ code }) => code).filter((code) => code !== 'RELAY')

/** `restart` replaces the server by one with other options, on the same port and folder. */
const restartable = async (t) => {
  const [port, data] = [await freePort(), path.join(folderWith(), 'data')]
  let server
  const restart = async (options) => {
    await server?.close()
    server = await appServer(t, { ...app, data, ...options })
    await server.listen(port)
    return server
  }
  return { site: `http://127.0.0.1:${port}`, data, restart }
}

/** A user whose `marks()` are the words such as `A-MARK` in all that their socket has received. */
const eavesdropper = (t, site, sub) => {
  let received = ''
  class Socket extends WebSocket {
    constructor(url) {
      super(url)
      const read = readFlow((block) => (received += block))
      this.on('message', (data, isBinary) => {
        received += Buffer.from(data)
        if (isBinary) read(Buffer.from(data))
      })
    }
  }
  const marks = () => [...new Set(received.match(/(SEALED|PUBLIC|FIRST|SECOND)-MARK/g))]
  return Object.assign(visitor(t, site, sub, { WebSocket: Socket }, { reduce }), { marks })
}

const postView = async (site, token, room = 'r') => {
  const headers = token ? { authorization: `Bearer ${token}` } : {}
  const url = `${site}/conflux/api/rooms/-/view?name=${room}`
  const response = await fetch(url, { method: 'POST', headers })
  return { response, status: response.status, text: await response.text() }
}

describe('a server', () => {
  it('seals in methods, `seed` and effects, and carries values through `migrate`', async (t) => {
    const { site, restart } = await restartable(t)
    const sent = []
    await restart({
      seed: ({ seal }) => ({ notes: { ann: seal('seeded', 'note/ann') }, shown: null }),
      onOpen: ({ node }) =>
        runEffects(node, {
          outbox: ({ mail }) => (mail ? [{ id: 1 }] : []),
          run: () => sent.push(node.unseal(node.getState().notes.ann, 'note/ann')),
          done: 'sent',
        }),
      methods: { ...methods, sent: () => ({ mail: false }) },
    })
    const ann = user(t, site, 'ann')
    await recordView(watchView, ann).shows('seeded')
    await ann.perform('hide', ['mine'])
    await ann.perform('set', [{ mail: true }])
    await eventually(() => ann.getState().mail === false)
    assert.deepEqual(sent, ['mine'])
    await ann.close()
    const next = { version: 2, migrate: (state) => ({ ...state, isMigrated: true }) }
    await restart(next)
    await recordView(watchView, user(t, site, 'ann', next)).shows('mine')
  })

  it('tells only `onError` why a value does not open', async (t) => {
    const server = await listening(t, app)
    const [ann, bob] = [user(t, server.site, 'ann'), user(t, server.site, 'bob')]
    await ann.perform('hide', ['mine'])
    const stolen = [ann.getState().notes.ann, 'note/bob']
    await assert.rejects(bob.perform('unseal', stolen), /failed on the server/)
    await eventually(() => server.errors.length > 0)
    assert.match(server.errors[0].message, /not sealed for the place "note\/bob" in the room "r"/)
  })

  it("sends a method's arguments to no other user", async (t) => {
    const { site } = await listening(t, app)
    const bob = eavesdropper(t, site, 'bob')
    await bob.ready
    const ann = user(t, site, 'ann')
    await ann.perform('hide', ['SEALED-MARK'])
    await ann.perform('set', [{ shown: 'PUBLIC-MARK' }])
    await bob.read()
    assert.deepEqual(bob.marks(), ['PUBLIC-MARK'])
  })

  it("sends a method's error message only to its caller", async (t) => {
    const refuse = (reason) => Object.assign(new Error(reason), { code: 'NO' })
    const server = await listening(t, { ...app, methods: { ...methods, refuse } })
    const bob = eavesdropper(t, server.site, 'bob')
    await bob.ready
    const ann = user(t, server.site, 'ann')
    const callers = [(...call) => ann.perform(...call), (...call) => server.perform('r', ...call)]
    for (const perform of [...callers, ...callers]) {
      // The entry of the last call records that the others were rejected.
      const [first, second] = await Promise.allSettled([
        perform('refuse', ['FIRST-MARK']),
        perform('refuse', ['SECOND-MARK']),
        perform('set', [{ shown: 'PUBLIC-MARK' }]),
      ])
      assert.deepEqual(
        [first, second].map(({ reason }) => `${reason.code} ${reason.message}`),
        ['NO FIRST-MARK', 'NO SECOND-MARK'],
      )
    }
    const later = eavesdropper(t, server.site, 'cy')
    await Promise.all([bob.read(), later.read()])
    assert.deepEqual([bob.marks(), later.marks()], [['PUBLIC-MARK'], ['PUBLIC-MARK']])
  })

  it('opens a value in the stored format', async (t) => {
    const server = await appServer(t, app)
    const sealed =
      'sealed:1:fc55eb54:HZQOMLye7gIEhgWAgP2nQ9o5nxWxCPQYlmPwZQ4aesF1Oky3mraxPo6ds_U8_rLd_0XN0rnpkEO7p5Xcf3eP5UbXiwFK3Mlilb4zh3ClkeOFyqZcKjw5w1JqJyg'
    assert.deepEqual(await server.perform('r', 'unseal', [sealed, 'a']), { shown: { vote: 8 } })
  })

  it('of `serveRooms` seals, while pages that judge get a clear error', async (t) => {
    const cwd = folderWith({ key })
    const { url } = await relay(t, ['--auth-key', 'key'], { cwd })
    const options = { url, key, rooms: '*', WebSocket, methods, reduce, sealKeys: [OLD] }
    assert.throws(() => serveRooms({ ...options, view }), /no option `view`/)
    const service = serveRooms(options)
    t.after(() => service.close())
    const token = signToken({ key, sub: 'ann', role: 'write', room: 'r' })
    const ann = join(t, { url }, { token }, { reduce })
    await ann.perform('hide', [1])
    assert.deepEqual(await ann.perform('reveal', ['ann']), { shown: 1 })
    await service.close()

    const page = join(t, await relay(t), {}, { methods, reduce })
    await assert.rejects(page.perform('seal', [1, 'a']), { code: 'UNSUPPORTED' })
    const emitted = new Promise((resolve) => page.on('error', resolve))
    recordView(watchView, page)
    assert.match((await emitted).message, /a view needs createServer/)
  })
})

describe('keys', () => {
  it('rotate without a rewrite, and a missing one destroys nothing', async (t) => {
    const { site, restart } = await restartable(t)
    await restart()
    const [ann, bob] = [user(t, site, 'ann'), user(t, site, 'bob')]
    const seen = recordView(watchView, ann)
    await ann.perform('hide', ['early'])
    await seen.shows('early')
    const { ann: sealed } = ann.getState().notes

    await restart({ sealKeys: [` ${NEW}\n`, OLD] })
    await bob.perform('hide', ['late'])
    assert.deepEqual(await bob.perform('reveal', ['ann']), { shown: 'early' })

    const server = await restart({ sealKeys: [NEW] })
    const message = new RegExp(`the key ${sealed.split(':')[2]}.*\`sealKeys\``)
    assert.deepEqual(await bob.perform('reveal', ['bob']), { shown: 'late' })
    await assert.rejects(bob.perform('reveal', ['ann']), { code: 'MISSING_KEY', message })
    assert.ok(await eventually(() => server.errors.some((it) => it.code === 'MISSING_KEY')))
    await seen.shows(undefined)
    assert.deepEqual(codesOf(ann), ['MISSING_KEY'])
    await assert.rejects(server.read('r', { as: { sub: 'ann' } }), { code: 'MISSING_KEY' })

    await restart({ sealKeys: [NEW, OLD] })
    await seen.shows('early')
    assert.equal(ann.getState().notes.ann, sealed)
  })

  it('are checked at the start, and never quoted', async (t) => {
    for (const sealKeys of [OLD, [], ['too short'], [OLD, undefined], [key]]) {
      await assert.rejects(appServer(t, { ...app, key, sealKeys }), ({ code, message }) => {
        assert.doesNotMatch(message, /only these|too short|8f2c/)
        return code === 'INVALID_OPTIONS' && message.includes('sealKeys')
      })
    }
  })

  it('need no set-up in development, and are never made up elsewhere', async (t) => {
    useNodeEnv(t, 'development')
    const { data, restart } = await restartable(t)
    const file = path.join(data, 'seal.key')
    const seal = (server) => server.perform('r', 'seal', [1, 'a'])
    let server = await restart({ sealKeys: undefined })
    assert.ok(!existsSync(file))
    const { shown } = await seal(server)
    if (process.platform !== 'win32') assert.equal(statSync(file).mode & 0o777, 0o600)
    const backup = path.join(folderWith(), 'backup')
    await run(program, ['backup', backup, '--data', data])
    assert.deepEqual(
      readdirSync(backup).filter((name) => !name.startsWith('rooms.')),
      [],
    )
    for (const sealKeys of [undefined, [NEW, readFileSync(file, 'utf8')]]) {
      server = await restart({ sealKeys })
      assert.deepEqual(await server.perform('r', 'unseal', [shown, 'a']), { shown: 1 })
    }

    const cwd = folderWith({ key })
    const { url } = await relay(t, ['--auth-key', 'key'], { cwd })
    const remote = await appServer(t, { methods, reduce, url, key })
    await assert.rejects(seal(remote), { code: 'MISSING_KEY' })
    await remote.close()
    for (const mode of ['production', 'staging', undefined]) {
      process.env.NODE_ENV = mode
      await assert.rejects(restart({ sealKeys: undefined }), /`sealKeys` is undefined/)
      await assert.rejects(seal(await appServer(t, { methods, reduce })), { code: 'MISSING_KEY' })
    }
  })
})

describe('a view', () => {
  it("needs a token that is valid for the room, and shows only that user's values", async (t) => {
    const server = await listening(t, { key, rooms: { r: app, plain: { methods, reduce } } })
    await server.perform('r', 'hide', ['mine'], { as: { sub: 'ann' } })
    const sign = (options) => signToken({ key, sub: 'ann', role: 'read', room: 'r', ...options })
    const own = await postView(server.site, sign())
    assert.equal(JSON.parse(own.text).view, 'mine')
    assert.equal(own.response.headers.get('cache-control'), 'no-store')
    assert.equal(JSON.parse((await postView(server.site, sign({ sub: 'bob' }))).text).view, null)
    const revoked = sign()
    await server.fetch('/api/revocations', { method: 'POST', body: '{"sub":"ann"}' })
    const tokens = [undefined, 'a.b.c', sign({ key: NEW }), revoked, sign({ room: 'plain' })]
    const answers = await Promise.all(tokens.map((token) => postView(server.site, token)))
    assert.deepEqual(
      answers.map(({ status }) => status),
      [401, 401, 401, 401, 403],
    )
    assert.equal((await postView(server.site, sign({ room: 'plain' }), 'plain')).status, 404)
  })

  it('stays during a restart, and asks neither for tokens nor after unrelated changes', async (t) => {
    const { site, restart } = await restartable(t)
    const calls = []
    const counting = {
      view: (...args) => (calls.push('view'), view(...args)),
      authorize: ({ headers }) => (calls.push('token'), { sub: headers.cookie, role: 'write' }),
    }
    await restart(counting)
    const ann = user(t, site, 'ann')
    const { values, shows } = recordView(watchView, ann)
    await shows(null)
    for (let shown = 0; shown < 50; shown++) await ann.perform('set', [{ shown }])
    await ann.perform('hide', ['mine'])
    await shows('mine')
    assert.deepEqual(calls, ['token', 'view', 'view'])
    await restart({ view: (...args) => [view(...args)] })
    await shows(['mine'])
    assert.deepEqual([values, codesOf(ann)], [[null, 'mine', ['mine']], []])
  })

  it('is requested again after a failed request', async (t) => {
    const server = await listening(t, app)
    const failures = [
      () => Promise.reject(new Error('reset')),
      () => new Response('', { status: 502 }),
    ]
    class Socket extends WebSocket {
      static fetch = (...args) => (failures.shift() ?? fetch)(...args)
    }
    const ann = visitor(t, server.site, 'ann', { WebSocket: Socket }, { reduce })
    await recordView(watchView, ann).shows(null)
    assert.deepEqual([failures, ann.errors], [[], []])
  })

  it('ends with a revocation, and follows the next token', async (t) => {
    let current = { sub: 'ann', role: 'write' }
    const whoami = (state, { sub, claims }) => [sub, claims]
    const server = await listening(t, { ...app, view: whoami, authorize: () => current })
    const revoke = () => server.fetch('/api/revocations', { method: 'POST', body: '{"sub":"ann"}' })
    const node = user(t, server.site)
    const { values, shows } = recordView(watchView, node)
    await shows(['ann', {}])
    current = undefined
    await revoke()
    await shows(undefined)
    current = { sub: 'ann', role: 'read', claims: { team: 2 } }
    node.reconnect()
    await shows(['ann', { team: 2 }])
    current = { sub: 'bob', role: 'write' }
    node.reconnect()
    await shows(['bob', {}])
    assert.deepEqual(values.slice(-2), [undefined, ['bob', {}]])
  })

  it('follows a renewed token, and ignores a bad one and heartbeats', async (t) => {
    const counts = []
    const showCount = (state, { claims }) => (counts.push(claims.count), claims.count)
    const server = await listening(t, { ...app, key, view: showCount })
    const sign = (count) =>
      signToken({ key, sub: 'ann', role: 'write', room: 'r', claims: { count } })
    const tokens = [sign(1), '<html>', sign(2)]
    let socket
    class Socket extends WebSocket {
      constructor(url) {
        super(url)
        socket = this
      }
    }
    const channel = { token: () => tokens.shift(), WebSocket: Socket }
    const node = visitor(t, server.site, null, channel, { reduce })
    const { values, shows } = recordView(watchView, node)
    await shows(1)
    // The relay would ask for these only after minutes.
    for (const left of [1, 0]) {
      socket.onmessage({ data: '{"renew":true}' })
      await eventually(() => tokens.length === left)
    }
    await shows(2)
    const greeted = new Promise((resolve) =>
      socket.on('message', (data) => `${data}`.includes('"access"') && resolve()),
    )
    socket.send('{}')
    await greeted
    await node.perform('hide', [1])
    await eventually(() => counts.length >= 3)
    assert.deepEqual([values, counts, node.errors], [[1, 2], [1, 2, 2], []])
  })

  it("stays while the app's token function cannot reach its server, but not if it refuses", async (t) => {
    const server = await listening(t, app)
    let failure
    const token = () =>
      failure ? Promise.reject(failure) : server.token('r', { sub: 'ann', role: 'write' })
    const node = visitor(t, server.site, null, { token }, { reduce })
    const { values, shows } = recordView(watchView, node)
    await shows(null)
    failure = new TypeError('Failed to fetch')
    node.reconnect()
    await eventually(() => codesOf(node).includes('UNAUTHORIZED'))
    assert.deepEqual(values, [null])
    failure = new Error('logged out')
    node.reconnect()
    await shows(undefined)
  })

  it("that fails is retried, and does not show the app's message", async (t) => {
    let calls = 0
    const failing = async () => (++calls > 2 ? 'fine' : assert.fail('the wolf is Bob'))
    const server = await listening(t, { ...app, view: failing })
    const ann = user(t, server.site, 'ann')
    await recordView(watchView, ann).shows('fine')
    assert.deepEqual(codesOf(ann), ['HOOK_FAILED'])
    assert.doesNotMatch(ann.errors[0].message, /wolf/)
    assert.match(server.errors[0].message, /`view` failed: the wolf is Bob/)
  })

  it('is read by a backend, also in a new room, and by a server that is not the judge', async (t) => {
    const { url } = await relay(t, ['--auth-key', 'key'], {
      cwd: folderWith({ key }),
    })
    const seed = ({ seal }) => ({ notes: { ann: seal('seeded', 'note/ann') }, shown: null })
    const options = { ...app, url, key, seed, allowBackend: true }
    const servers = [await listening(t, options), await listening(t, options)]
    const clients = servers.map(({ site }) => connectServer({ url: `${site}/conflux`, key }))
    for (const rooms of [...clients, ...servers]) {
      const read = (as) => rooms.read('r/ü?', { as })
      assert.equal((await read({ sub: 'ann' })).view, 'seeded')
      assert.equal((await read({ sub: 'bob' })).view, null)
      assert.deepEqual(Object.keys(await read(undefined)), ['state', 'index', 'version'])
    }
    await Promise.all(servers.map((server) => server.close()))
  })
})

describe('docs/private-values.md', async () => {
  const files = await recipeFiles('private-values', ['poker', 'poker-server'])
  const { default: options } = await importRecipe(files, 'poker-server.js')

  it('plays planning poker', async (t) => {
    const { site } = await serveDocument(t, { ...options, sealKeys: [OLD] })
    const open = async (user) => (await openRecipe(t, files, 'poker.js', { site, user })).board
    const [ann, bob] = [await open('ann'), await open('bob')]
    const { shows } = recordView(watchView, ann, (state, { sub }) => state.votes[sub])
    await Promise.all([ann.perform('vote', [8]), bob.perform('vote', [3])])
    await shows(8)
    await bob.perform('reveal')
    assert.deepEqual(bob.get().result, { ann: 8, bob: 3 })
    await assert.rejects(ann.perform('vote', [3]), /before the reveal/)
    await bob.perform('next')
    await shows(null)
    assert.deepEqual(bob.get(), { round: 2, votes: {}, result: null })
  })

  it('seals and views in a memory room, with a document and with a reducer', async (t) => {
    const { createShared } = await entry('sharednode.js')
    const openDocument = (channel) =>
      createShared({ conflux, room: 'poker', channel, ...options.shared, view: options.view })
    const openNode = (channel) =>
      conflux({ methods, reduce, view, channel: { room: 'notes', ...channel } })
    for (const [open, method] of [
      [openDocument, 'vote'],
      [openNode, 'hide'],
    ]) {
      const server = open({ name: 'memory', role: 'judge' })
      const ann = open({ name: 'memory', claims: { sub: 'ann' } })
      t.after(() => Promise.all([server.close(), ann.close()]))
      await ann.perform(method, [8])
      await recordView(watchView, ann, (state) => state).shows(8)
    }
  })
})
