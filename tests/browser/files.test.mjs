// Files in real pages. `CONFLUX_ENGINE` selects the browser.
import assert from 'node:assert/strict'
import { describe, it } from 'node:test'
import { call, judgeToken } from '../relay/backend.mjs'
import { FILES } from '../relay/files.mjs'
import { eventually as until, relay } from '../relay/support.mjs'
import {
  add,
  device,
  goOffline,
  goOnline,
  load,
  saved,
  site,
  sizeOf,
  startRelay,
} from './files.mjs'
import { closePage, eventually, openInsecure } from './support.mjs'

const stores = (page, kinds) => eventually(page, `stored().then((it) => String(it) === '${kinds}')`)
/** Ann's page has been in the room, and has added a file without a connection. */
const addOffline = async (t, server, options) => {
  const ann = await device(t, server, 'ann')
  const page = await ann.open(options)
  await page.evaluate('node.ready')
  await goOffline(ann, page)
  return { ann, page, file: await add(page, 1, 300_000) }
}
const statusOf = async (server, { id }) => {
  const request = { token: server.hasKey && judgeToken(), room: 'r', id }
  return (await call(server, 'GET /api/rooms/{room}/files/{id}', request)).status
}

describe('between tabs', () => {
  it('files outlive the tabs, until they are removed or the cluster is destroyed', async (t) => {
    const { open } = await device(t)
    const [one, other] = [await open(), await open()]
    const [kept, removed] = [await add(one, 1, 3e6), await add(one, 2, 10)]
    assert.deepEqual([await sizeOf(other, kept), await one.evaluate('files.uploads()')], [3e6, []])
    await other.evaluate((file) => globalThis.files.remove(file), removed)
    for (const page of [one, other]) await closePage(page)
    const [later, elsewhere] = [await open(), await open({ room: 'other' })]
    await add(elsewhere, 3, 10)
    assert.deepEqual(
      [await sizeOf(later, kept), await sizeOf(later, removed), await sizeOf(elsewhere, kept)],
      [3e6, 'NOT_FOUND', 'NOT_FOUND'],
    )
    await later.evaluate('node.ready.then(() => node.destroy())')
    assert.deepEqual(await later.evaluate('stored()'), ['tabs'])
  })

  it('`show` displays and releases an image, and no URL of a file runs a script', async (t) => {
    const page = await (await device(t)).open()
    const result = await page.evaluate(async () => {
      const { files, png } = globalThis
      const loaded = (element) => new Promise((resolve) => (element.onload = resolve))
      const shown = async (blob) => {
        const image = document.body.appendChild(new Image())
        const release = files.show(image, await files.add(blob))
        const before = image.dataset.state
        await loaded(image)
        return { image, release, view: [before, image.dataset.state, image.naturalWidth] }
      }
      const script = '<script>try { localStorage.ran = 1 } catch {}</script>'
      const svg = `<svg xmlns="http://www.w3.org/2000/svg" width="7" height="7">${script}</svg>`
      const [photo, drawing] = [
        await shown(await png(5, 5)),
        await shown(new Blob([svg], { type: 'image/svg+xml' })),
      ]
      /** Opens a URL as a document, and returns whether its script has reached this origin. */
      const runs = async (src) => {
        const frame = Object.assign(document.createElement('iframe'), { src })
        await loaded(document.body.appendChild(frame))
        const ran = 'ran' in localStorage
        localStorage.removeItem('ran')
        return ran
      }
      const html = new Blob([`<!doctype html>${script}`], { type: 'text/html' })
      const file = await files.add(html)
      const ran = [await runs(URL.createObjectURL(html)), await runs(drawing.image.src)]
      ran.push(await runs(URL.createObjectURL(await files.get({ ...file, type: 'text/plain' }))))
      const url = photo.image.src
      photo.release()
      const isReleased = await fetch(url).then(
        () => false,
        () => !photo.image.hasAttribute('src'),
      )
      files.show(photo.image, { ...file, id: '0'.repeat(64) })
      globalThis.missing = photo.image
      return [photo.view, drawing.view, ran, (await files.get(file)).type, isReleased]
    })
    assert.deepEqual(result, [
      ['loading', 'ready', 5],
      ['loading', 'ready', 7],
      [true, false, false],
      'application/octet-stream',
      true,
    ])
    await eventually(page, "missing.dataset.state === 'failed'")
  })
})

describe('in a room', () => {
  it('a file that is added offline shows at once, is unsaved, and is sent after a reload', async (t) => {
    const server = await startRelay(t)
    const { ann, page, file } = await addOffline(t, server)
    assert.deepEqual(await page.evaluate('[node.status().pending, files.uploads()]'), [
      1,
      [{ ...file, sent: 0 }],
    ])
    const bob = await (await device(t, server, 'bob')).open()
    await bob.evaluate(`void (globalThis.size = sizeOf(${JSON.stringify(file)}))`)
    await closePage(page)
    const next = await ann.open()
    await eventually(next, 'node.status().pending === 1')
    assert.equal(await sizeOf(next, file), 300_000)
    await goOnline(ann, next)
    assert.equal(await bob.evaluate('size'), 300_000)
    await saved(next)
    await goOffline(ann, next)
    assert.deepEqual(
      [await sizeOf(next, file), await next.evaluate('stored()')],
      [300_000, ['cached']],
    )
  })

  it('an upload goes on when its node closes', async (t) => {
    const server = await startRelay(t)
    const { ann, page, file } = await addOffline(t, server)
    await page.evaluate('node.close()')
    assert.equal(await page.evaluate('pendingInBackground()'), 1)
    ann.link.set({ isDown: false })
    await eventually(page, 'pendingInBackground() === 0')
    assert.equal(await statusOf(server, file), 200)
  })

  it('`sendUnsent` sends the files of a room that is not open', async (t) => {
    const server = await startRelay(t)
    const { ann, page, file } = await addOffline(t, server, { offline: 'ann' })
    await closePage(page)
    ann.link.set({ isDown: false })
    const counts = await (
      await ann.blank()
    ).evaluate(async (url) => {
      const { conflux, listUnsent, sendUnsent, start } = globalThis
      const open = (room) => start({ url, room, offline: 'ann' })
      return [
        await listUnsent(conflux, { url, user: 'bob' }),
        await listUnsent(conflux, { url, user: 'ann' }),
        await sendUnsent(conflux, { url, user: 'ann', open }),
      ]
    }, ann.url)
    assert.deepEqual(
      [counts, await statusOf(server, file)],
      [[[], [{ room: 'r', pending: 1 }], []], 200],
    )
  })

  for (const offline of [false, true])
    it(`a logout deletes downloads, and unsent files wait for their owner (offline: ${offline})`, async (t) => {
      const server = await startRelay(t)
      const ann = await device(t, server, 'ann')
      const page = await ann.open({ offline })
      await add(page, 2, 10)
      await saved(page)
      await goOffline(ann, page)
      const file = await add(page, 1, 300_000)
      await stores(page, ['cached', 'unsent'])
      await page.evaluate('logout().then(() => localStorage.clear())')
      assert.deepEqual(await page.evaluate('stored()'), ['unsent'])
      await closePage(page)
      ann.link.set({ isDown: false })

      ann.user = 'bob'
      const bobs = await ann.open({ offline })
      await add(bobs, 3, 10)
      await saved(bobs)
      assert.deepEqual(
        [await sizeOf(bobs, file, 500), await statusOf(server, file)],
        ['TimeoutError', 404],
      )
      await bobs.evaluate('node.destroy().then(logout)')
      assert.deepEqual(await bobs.evaluate('stored()'), ['unsent'])
      await closePage(bobs)

      ann.user = 'ann'
      await ann.open({ offline })
      await until(async () => (await statusOf(server, file)) === 200)
    })

  it("`destroy()` deletes the user's unsent files, also without `openFiles`", async (t) => {
    const server = await startRelay(t)
    const { ann, page } = await addOffline(t, server)
    await closePage(page)
    const next = await ann.blank()
    await next.evaluate((url) => {
      const channel = { name: 'websocket', url, room: 'r', token: document.cookie.slice(6) }
      return globalThis.conflux({ channel, methods: {}, reduce: () => [] }).destroy()
    }, ann.url)
    assert.deepEqual(await next.evaluate('stored()'), [])
  })

  it('a file that is added before the first token belongs to that token, not to the last user', async (t) => {
    const server = await startRelay(t)
    const shared = await device(t, server, 'ann')
    await (await shared.open()).evaluate('node.ready.then(() => node.close())')
    shared.user = 'bob'
    const page = await shared.blank()
    await page.evaluate('void (tokenDelay = new Promise((resolve) => (giveToken = resolve)))')
    await page.evaluate(`void start({ url: '${shared.url}', room: 'r' })`)
    const file = await add(page, 1, 1000)
    await page.evaluate('giveToken()')
    await saved(page)
    assert.deepEqual(
      [await statusOf(server, file), await page.evaluate('stored()')],
      [200, ['cached']],
    )
  })

  it('a resumed upload does not undo a removal, and an `add` after `remove` does', async (t) => {
    const server = await startRelay(t)
    const { ann, page, file } = await addOffline(t, server)
    await closePage(page)
    await call(server, 'DELETE /api/rooms/{room}/files/{id}', {
      token: judgeToken(),
      room: 'r',
      id: file.id,
    })
    ann.link.set({ isDown: false })
    ann.role = 'judge'
    const next = await ann.open()
    await eventually(next, 'told.length > 0')
    assert.deepEqual(
      [await next.evaluate('told'), await statusOf(server, file)],
      [[['files.add', file.id, 'NOT_FOUND']], 410],
    )
    await add(next, 1, 300_000)
    await saved(next)
    await goOffline(ann, next)
    await next.evaluate(`void (removed = files.remove(${JSON.stringify(file)}))`)
    await add(next, 1, 300_000)
    await goOnline(ann, next)
    await next.evaluate('removed')
    await saved(next)
    assert.equal(await statusOf(server, file), 200)
  })

  it('a refusal is reported once, and the author keeps the file', async (t) => {
    const server = await startRelay(t, ['--max-room-files', '1000'])
    const { ann, page, file } = await addOffline(t, server)
    await goOnline(ann, page)
    await saved(page)
    assert.deepEqual(await page.evaluate('told'), [['files.add', file.id, 'QUOTA_EXCEEDED']])
    assert.deepEqual(
      [await sizeOf(page, file), await page.evaluate('stored()')],
      [300_000, ['cached']],
    )
  })

  it('an unsent file of a deleted room is reported, and does not reach the new one', async (t) => {
    const server = await startRelay(t)
    const { ann, page, file } = await addOffline(t, server)
    await closePage(page)
    for (const method of ['DELETE', 'PUT'])
      await call(server, `${method} /api/rooms/{room}`, { token: judgeToken(), room: 'r' })
    await (await (await device(t, server, 'bob')).open()).evaluate('node.ready')
    ann.link.set({ isDown: false })
    const next = await ann.open()
    await eventually(next, 'told.length > 0')
    assert.deepEqual(await next.evaluate('told'), [['files.add', file.id, 'ROOM_DELETED']])
    await stores(next, [])
    assert.equal(await statusOf(server, file), 404)
  })

  it('downloads are on demand, once, and cached within a limit', async (t) => {
    const server = await startRelay(t)
    const author = await (await device(t, server, 'ann')).open()
    const files = []
    for (const seed of [1, 2, 3]) files.push(await add(author, seed, 400_000))
    for (const file of files)
      await author.evaluate((file) => globalThis.node.perform('place', [file]), file)
    await saved(author)
    const bob = await device(t, server, 'bob')
    const page = await bob.open({ options: { maxCacheBytes: 1e6 } })
    await page.evaluate('node.ready')
    assert.ok(bob.link.bytes.down < 10_000)
    await page.evaluate('Promise.all([0, 0, 0].map((at) => sizeOf(node.getState()[at])))')
    for (const at of [1, 0, 2]) await sizeOf(page, files[at])
    assert.ok(bob.link.bytes.down < 1_250_000, `${bob.link.bytes.down} bytes`)
    await goOffline(bob, page)
    const sizes = [
      await sizeOf(page, files[0]),
      await sizeOf(page, files[1], 500),
      await sizeOf(page, files[2]),
    ]
    assert.deepEqual(sizes, [400_000, 'TimeoutError', 400_000])
    const removal = { token: judgeToken(), room: 'r', id: files[0].id }
    await call(server, 'DELETE /api/rooms/{room}/files/{id}', removal)
    await goOnline(bob, page)
    await stores(page, ['cached'])
    assert.equal(await sizeOf(page, files[0]), 'NOT_FOUND')
  })

  it('if IndexedDB cannot store a file, `add` waits for the upload', async (t) => {
    const server = await startRelay(t)
    const page = await (await device(t, server, 'ann')).open()
    await page.evaluate(() => {
      const { put } = IDBObjectStore.prototype
      IDBObjectStore.prototype.put = function (value, key) {
        if (value.length > 1e5) throw new DOMException('full', 'QuotaExceededError')
        return put.call(this, value, key)
      }
    })
    assert.equal(await statusOf(server, await add(page, 1, 300_000)), 200)
    assert.deepEqual(await page.evaluate('stored()'), [])
  })
})

it('on plain HTTP, `add` waits for the upload', async (t) => {
  const server = await relay(t, [...FILES, '--static-dir', site, '--allow-origin', '*'])
  const page = await load(await openInsecure(t, `http://${server.address}`))
  await page.evaluate("void start({ url: `ws://${location.host}/ws`, room: 'r' })")
  const file = await add(page, 1, 2_500_000)
  assert.deepEqual(
    [await page.evaluate('isSecureContext'), await statusOf(server, file)],
    [false, 200],
  )
})
