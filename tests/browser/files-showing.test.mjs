// What `show` displays while a file is missing, cached or withdrawn, and copies of files that only the
// browser has. `CONFLUX_ENGINE` selects the browser.
import assert from 'node:assert/strict'
import { describe, it } from 'node:test'
import { block } from '../relay/app-server.mjs'
import { call, judgeToken, sign } from '../relay/backend.mjs'
import { add, device, goOffline, goOnline, saved, sizeOf, startRelay } from './files.mjs'
import { closePage, eventually } from './support.mjs'

const addImages = (page, count) =>
  page.evaluate(
    `Promise.all(Array.from({ length: ${count} }, (_, i) => png(i + 1, 5).then((it) => files.add(it))))`,
  )
const show = (page, images) => page.evaluate((images) => globalThis.showAll(images), images)
/** Waits until the elements are like this: `ready`, `loading`, `loading missing` or `failed`. */
const looks = (page, expected) => eventually(page, `String(looks()) === '${expected}'`)
const onFile = (server, method, { id }, more) =>
  call(server, `${method} /api/rooms/{room}/files/{id}`, {
    token: judgeToken(),
    room: 'r',
    id,
    ...more,
  })

it('a file whose upload has not begun is marked as missing, and shows when it arrives', async (t) => {
  const server = await startRelay(t)
  const [ann, bob] = [await device(t, server, 'ann'), await device(t, server, 'bob')]
  const [author, page] = [await ann.open(), await bob.open()]
  await saved(author)
  await goOffline(ann, author)
  const [first, second] = await addImages(author, 2)
  await page.evaluate(
    (css) => {
      document.head.appendChild(document.createElement('style')).textContent = css
    },
    await block('files', 'data-missing', 'css'),
  )
  await show(page, [first, first, second])
  await looks(page, ['loading missing', 'loading missing', 'loading missing'])
  const style = 'getComputedStyle(document.images[0]).outlineStyle + document.images[0].offsetWidth'
  assert.equal(await page.evaluate(style), 'dashed128')
  await onFile(server, 'PUT', first, { headers: { 'Upload-Length': first.size } })
  await looks(page, ['loading', 'loading', 'loading missing'])
  await page.evaluate('holdRequests(/^(?!states)/)')
  await goOnline(ann, author)
  await looks(page, ['loading', 'loading', 'loading'])
  await page.evaluate('releaseRequests()')
  await looks(page, ['ready', 'ready', 'ready'])
})

it('an image that cannot be decoded has failed, and a text file keeps its encoding', async (t) => {
  const page = await (await device(t)).open()
  const [good] = await addImages(page, 1)
  const broken = await add(page, 1, 1000)
  await show(page, [broken, { ...broken, type: 'image/svg+xml' }, good])
  await looks(page, ['failed', 'failed', 'ready'])
  const text = await page.evaluate(async () => {
    const { files } = globalThis
    const file = await files.add(new Blob(['Grüße'], { type: 'text/plain;charset=utf-8' }))
    const frame = document.createElement('iframe')
    frame.src = URL.createObjectURL(await files.get(file))
    await new Promise((resolve) => (document.body.appendChild(frame).onload = resolve))
    return frame.contentDocument.body.textContent
  })
  assert.equal(text, 'Grüße')
})

describe('a cached image', () => {
  /** Bob has seen these images, and has closed the page. */
  const cached = async (t, count) => {
    const server = await startRelay(t)
    const bob = await device(t, server, 'bob')
    const page = await bob.open()
    const images = await addImages(page, count)
    await saved(page)
    await closePage(page)
    return { server, bob, images }
  }
  const all = (images, state) => images.map(() => state)

  it('shows before the server answers, and is withdrawn if it was removed', async (t) => {
    const { server, bob, images } = await cached(t, 40)
    await onFile(server, 'DELETE', images[0])
    const page = await bob.open()
    await saved(page)
    await page.evaluate('holdRequests()')
    await show(page, images)
    await looks(page, all(images, 'ready'))
    await page.evaluate('releaseRequests()')
    await looks(page, ['failed', ...all(images.slice(1), 'ready')])
    const requests = await page.evaluate('requests')
    // The first image asks at once, and the others share the next request.
    assert.match(String(requests.filter((it) => it !== images[0].id)), /^states(,states)?$/)
    assert.equal((await page.evaluate('stored()')).length, 39)
  })

  it('is checked alone if the request for all states fails', async (t) => {
    const { server, bob, images } = await cached(t, 2)
    await onFile(server, 'DELETE', images[0])
    const page = await bob.open()
    await page.evaluate(() => {
      const { fetch } = globalThis
      globalThis.fetch = (url, init) => fetch(String(url).replace('/states', '/unknown'), init)
    })
    await show(page, images)
    await looks(page, ['failed', 'ready'])
  })

  /** Opens a page that shows the image while its token is on its way. */
  const reopen = async (bob, images) => {
    const page = await bob.blank()
    await page.evaluate(
      'void (tokenDelay = new Promise((...both) => ([giveToken, denyToken] = both)))',
    )
    await page.evaluate(`void start({ url: '${bob.url}', room: 'r' })`)
    await show(page, images)
    await looks(page, ['ready'])
    return page
  }
  const useToken = (page, claims) =>
    page.evaluate(
      `document.cookie = 'token=${sign({ sub: 'bob', roomPrefix: '', ...claims })}'; giveToken()`,
    )

  for (const [who, deny] of Object.entries({
    'the relay': (page) => useToken(page, { roomPrefix: 'other' }),
    "the app's server": (page) => page.evaluate('denyToken({ status: 403 })'),
  }))
    it(`is withdrawn if ${who} denies access, until the user has it again`, async (t) => {
      const { bob, images } = await cached(t, 1)
      const page = await reopen(bob, images)
      await deny(page)
      await looks(page, ['loading'])
      assert.deepEqual(await page.evaluate('stored()'), [])
      await useToken(page)
      await page.evaluate('tokenDelay = undefined; node.reconnect()')
      await looks(page, ['ready'])
    })

  it('stays if the token has only expired', async (t) => {
    const { bob, images } = await cached(t, 1)
    const page = await reopen(bob, images)
    await page.evaluate('holdRequests(); releaseRequests()')
    await useToken(page, { exp: Date.now() / 1000 - 3600 })
    await eventually(page, "String(statuses) === '401,401'")
    await useToken(page)
    await page.evaluate('node.reconnect()')
    // It is checked with a request for one byte, and not downloaded again.
    await eventually(page, 'statuses.at(-1) === 206')
    assert.deepEqual(await page.evaluate('Promise.all([looks(), stored()])'), [
      ['ready'],
      ['cached'],
    ])
  })
})

it('a gallery that is larger than the cache keeps within the limit', async (t) => {
  const server = await startRelay(t)
  const author = await (await device(t, server, 'ann')).open()
  const files = await author.evaluate(
    'Promise.all(Array.from({ length: 60 }, (_, i) => files.add(photo(i, 1000))))',
  )
  await saved(author)
  const page = await (await device(t, server, 'bob')).open({ options: { maxCacheBytes: 25_000 } })
  const count = async () => (await page.evaluate('stored()')).length
  await page.evaluate(
    (files) => Promise.all(files.map((it) => globalThis.sizeOf(it))),
    files.slice(20),
  )
  for (const file of files.slice(0, 20)) {
    await sizeOf(page, file)
    const kept = await count()
    assert.ok(kept >= 22 && kept <= 25, `${kept} files`)
  }
})

describe('files.copy', () => {
  const copy = (page, file, from = 'r') =>
    page.evaluate(
      `files.copy(${JSON.stringify(file)}, { from: '${from}' }).catch(({ code }) => code)`,
    )

  /** Ann's browser is offline, and has a cached and an unsent file of the room `r`. */
  const leaveFiles = async (t) => {
    const server = await startRelay(t)
    const ann = await device(t, server, 'ann')
    const first = await ann.open()
    const cached = await add(first, 1, 1000)
    await saved(first)
    await goOffline(ann, first)
    const unsent = await add(first, 2, 2000)
    await closePage(first)
    return { server, ann, cached, unsent }
  }

  it("takes the user's unsent and cached files offline, and sends them after a reload", async (t) => {
    const { server, ann, cached, unsent } = await leaveFiles(t)
    const second = await ann.open({ room: 'second' })
    for (const file of [cached, unsent]) assert.deepEqual(await copy(second, file), file)
    assert.equal(await second.evaluate('node.status().pending'), 2)
    await closePage(second)
    ann.link.set({ isDown: false })
    await ann.open({ room: 'second' })
    const bob = await (await device(t, server, 'bob')).open({ room: 'second' })
    assert.deepEqual([await sizeOf(bob, cached), await sizeOf(bob, unsent)], [1000, 2000])
  })

  /** Bob has added a file to the room `r`, and Ann has another room open. */
  const uncached = async (t) => {
    const server = await startRelay(t)
    const [ann, bob] = [await device(t, server, 'ann'), await device(t, server, 'bob')]
    const author = await bob.open()
    const file = await add(author, 1, 100_000)
    const page = await ann.open({ room: 'second' })
    await Promise.all([saved(author), saved(page)])
    const begin = async (file) => {
      await page.evaluate(
        `void (copied = files.copy(${JSON.stringify(file)}, { from: 'r' }).catch(({ code }) => code))`,
      )
      await eventually(page, `files.uploads().some(({ id }) => id === '${file.id}')`)
    }
    const arrives = async () =>
      assert.equal(await sizeOf(await bob.open({ room: 'second' }), file), 100_000)
    return { ann, page, file, begin, arrives }
  }

  it('goes on downloading when its node closes', async (t) => {
    const { page, file, begin, arrives } = await uncached(t)
    await page.evaluate('holdRequests()')
    await begin(file)
    assert.deepEqual(
      await page.evaluate('node.close().then(async () => [await copied, pendingInBackground()])'),
      ['CLOSED', 1],
    )
    await page.evaluate('releaseRequests()')
    await arrives()
    await eventually(page, 'pendingInBackground() === 0')
  })

  it('downloads after a reload, and then reports a failure as `rejected`', async (t) => {
    const { ann, page, file, begin, arrives } = await uncached(t)
    const [early, late] = ['0', '1'].map((digit) => ({ ...file, id: digit.repeat(64) }))
    assert.equal(await copy(page, early), 'NOT_FOUND')
    await saved(page)
    assert.deepEqual(await page.evaluate('told'), [])
    await goOffline(ann, page)
    for (const it of [file, late]) await begin(it)
    await closePage(page)
    const next = await ann.open({ room: 'second' })
    await eventually(next, 'node.status().pending === 2')
    await goOnline(ann, next)
    await arrives()
    await saved(next)
    assert.deepEqual(await next.evaluate('told'), [['files.add', late.id, 'NOT_FOUND']])
    assert.equal((await next.evaluate('stored()')).includes('unsent'), false)
  })

  it('does not lose the same file that the user adds meanwhile', async (t) => {
    const { ann, page, begin } = await uncached(t)
    const file = await add(await (await device(t)).open(), 2, 1000)
    await goOffline(ann, page)
    await begin(file)
    await add(page, 2, 1000)
    await goOnline(ann, page)
    await saved(page)
    assert.deepEqual(await page.evaluate('Promise.all([copied, told])'), [file, []])
  })

  it('shows its author the image before it is uploaded', async (t) => {
    const ann = await device(t, await startRelay(t), 'ann')
    const [image] = await addImages(await ann.open(), 1)
    const page = await ann.open({ room: 'second' })
    await saved(page)
    // The request for the image fails only after the copy, and nothing else is ever answered.
    await page.evaluate(() => {
      const { fetch } = globalThis
      const released = new Promise((resolve) => (globalThis.release = resolve))
      globalThis.fetch = async (url, init) => {
        if (init.method) return new Promise(() => {})
        const response = await fetch(url, init)
        globalThis.hasAsked = true
        return released.then(() => response)
      }
    })
    await show(page, [image])
    await eventually(page, 'globalThis.hasAsked')
    await copy(page, image)
    await page.evaluate('release()')
    await looks(page, ['ready'])
  })

  it('takes no files that another user has left in the browser', async (t) => {
    const { ann: shared, cached, unsent } = await leaveFiles(t)
    shared.link.set({ isDown: false })
    const bobs = await shared.blank()
    await bobs.evaluate(`document.cookie = 'token=${sign({ sub: 'bob', room: 'second' })}'`)
    await bobs.evaluate(`start({ url: '${shared.url}', room: 'second' }).ready`)
    assert.deepEqual(await bobs.evaluate('stored()'), ['cached', 'unsent'])
    for (const file of [cached, unsent]) assert.equal(await copy(bobs, file), 'FORBIDDEN')
  })

  it('works between clusters of tabs', async (t) => {
    const { open } = await device(t)
    const [first, second] = [await open(), await open({ room: 'second' })]
    const file = await add(first, 1, 1000)
    assert.deepEqual(
      [await copy(second, file, 'typo'), await copy(second, file)],
      ['NOT_FOUND', file],
    )
    await first.evaluate('node.ready.then(() => node.destroy())')
    assert.equal(await sizeOf(second, file), 1000)
  })

  it('between clusters of tabs, every tab can use the reference at once', async (t) => {
    const { open } = await device(t)
    const file = await add(await open(), 1, 20e6)
    const [page, other] = [await open({ room: 'second' }), await open({ room: 'second' })]
    await other.evaluate(`void (size = new Promise((resolve) => {
      new BroadcastChannel('test').onmessage = ({ data }) => resolve(sizeOf(data))
    }))`)
    const size = await page.evaluate((file) => {
      globalThis.files.copy(file, { from: 'r' })
      new BroadcastChannel('test').postMessage(file)
      return globalThis.sizeOf(file)
    }, file)
    assert.deepEqual([size, await other.evaluate('size')], [20e6, 20e6])
  })
})
