// Performs of a room that outlive their page: made without a connection, and sent by the next page,
// in order and once.
import assert from 'node:assert/strict'
import { after, before, describe, it } from 'node:test'
import { startConnection } from './connection.mjs'
import { untilStored } from './databases.mjs'
import { ROUNDS, crash, launch, openContext, openPage, startSite, unlocked } from './support.mjs'

describe('performs that outlive their page', () => {
  let browser, site
  before(async () => {
    site = await startSite()
    browser = await launch()
  })
  after(async () => {
    await browser.close()
    await site.stop()
  })

  /**
   * Opens a page of the room. `node` is there at once, `refused` has what was refused of earlier
   * pages.
   */
  const open = async (context, room, { offline, origin = site.origin } = {}) => {
    const page = await openPage(context, `${origin}/blank.html`)
    await start(page, room, offline)
    return page
  }
  /**
   * The same after the room's earlier pages have closed: the new node can take their queues at
   * once.
   */
  const reopen = async (context, room, { origin } = site) => {
    const page = await openPage(context, `${origin}/blank.html`)
    await unlocked(page, 'conflux:queue:')
    await start(page, room)
    return page
  }
  /** Makes a node of the room in a page. */
  const start = (page, room, offline) =>
    page.evaluate(
      async ([room, offline]) => {
        const { default: conflux } = await import('/conflux-wasm/browser.js')
        const node = conflux({
          channel: { name: 'websocket', url: `ws://${location.host}/ws`, room },
          offline,
          optimistic: true,
          methods: {
            append: (word) => word,
            once(word) {
              return this.getProvisionalState().includes(word)
                ? new Error(`${word} is there already`)
                : word
            },
          },
          reduce: (state = [], action) => (action === null ? state : [...state, action]),
        })
        globalThis.refused = []
        node.on('rejected', ({ name, args, error }) =>
          globalThis.refused.push([name, args, error.message]),
        )
        globalThis.node = node
      },
      [room, offline],
    )
  const state = (page) => page.evaluate('node.getState()')
  /**
   * Waits until storage has what was performed last in a page, a call with this text, or until that
   * call is committed.
   */
  const stored = (page, word) =>
    untilStored(
      page,
      'conflux:queue:',
      async (text) => text.includes(JSON.stringify([word])) || (await state(page)).includes(word),
    )
  const settled = (page) =>
    page.waitForFunction("node.status().phase === 'member' && node.status().pending === 0")

  it('closed in the train, opened at home: they arrive in order, and a refusal is told', async (t) => {
    const context = await openContext(t, browser)
    const page = await open(context, 'train')
    await page.evaluate(() => globalThis.node.perform('append', ['a']))
    await site.restart('SIGKILL', async () => {
      await page.waitForFunction('!node.status().connected')
      await page.evaluate(() => {
        for (const [name, word] of [
          ['append', 'b'],
          ['once', 'a'],
          ['append', 'c'],
        ])
          globalThis.node.perform(name, [word]).catch(() => {})
      })
      assert.equal(await page.evaluate('node.status().pending'), 3)
      assert.deepEqual(await page.evaluate('node.getProvisionalState()'), ['a', 'b', 'c'])
      await stored(page, 'c')
      await page.close()
    })
    const other = await openContext(t, browser)
    const elsewhere = await open(other, 'train')
    await elsewhere.evaluate(() => globalThis.node.perform('append', ['meanwhile']))
    const later = await reopen(context, 'train')
    await settled(later)
    assert.deepEqual(await state(later), ['a', 'meanwhile', 'b', 'c'])
    assert.deepEqual(await later.evaluate('refused'), [['once', ['a'], 'a is there already']])
  })

  it('what is done while nobody has noticed that the network is gone arrives, too, although the page was closed', async (t) => {
    const context = await openContext(t, browser)
    const connection = await startConnection(t, site.origin)
    const page = await open(context, 'tunnel', connection)
    await page.evaluate(() => globalThis.node.perform('append', ['a']))
    connection.set('silent')
    await page.evaluate(() => {
      for (const word of ['b', 'c']) globalThis.node.perform('append', [word]).catch(() => {})
    })
    assert.ok(await page.evaluate('node.status().connected'))
    await stored(page, 'c')
    await page.close()
    connection.set('up')
    const later = await reopen(context, 'tunnel', connection)
    await settled(later)
    assert.deepEqual([await state(later), await later.evaluate('refused')], [['a', 'b', 'c'], []])
  })

  it('what a page performs while it is left arrives', async (t) => {
    const context = await openContext(t, browser)
    const page = await open(context, 'left')
    await page.evaluate(() => globalThis.node.perform('append', ['a']))
    await page.evaluate(() =>
      addEventListener('pagehide', () => void globalThis.node.perform('append', ['b'])),
    )
    await page.reload()
    await start(page, 'left')
    await settled(page)
    assert.deepEqual(await state(page), ['a', 'b'])
  })

  it('a page shows and sends what all closed pages have left, the oldest page first', async (t) => {
    const context = await openContext(t, browser)
    const connection = await startConnection(t, site.origin)
    const pages = []
    for (let i = 0; i < 4; i++) pages.push(await open(context, 'own', connection))
    for (const page of pages) await page.evaluate('node.ready')
    for (const [i, page] of pages.entries()) {
      await page.evaluate((word) => {
        globalThis.node.simulate({ isolated: true })
        globalThis.node.perform('append', [word]).catch(() => {})
      }, `${i}`)
      await stored(page, `${i}`)
    }
    const last = pages.pop()
    for (const page of pages) await page.close()
    await last.reload()
    connection.set('down')
    await unlocked(last, 'conflux:queue:')
    await start(last, 'own')
    await last.waitForFunction('node.getProvisionalState().length === 4')
    assert.deepEqual(await last.evaluate('node.getProvisionalState()'), [...'0123'])
    connection.set('up')
    await settled(last)
    assert.deepEqual(await state(last), [...'0123'])
  })

  it('a refusal is told by the page that was refused, or by the next one', async (t) => {
    const context = await openContext(t, browser)
    for (let round = 0; round < 5 * ROUNDS; round++) {
      const room = `refusals-${round}`
      const page = await open(context, room)
      await page.evaluate(async (room) => {
        const { node } = globalThis
        await node.perform('append', ['x'])
        // The answers come in several turns.
        node.subscribe(() => {
          for (const end = performance.now() + 3; performance.now() < end;);
        })
        for (let i = 0; i < 60; i++) {
          node.perform(i % 3 ? 'append' : 'once', ['x', i]).catch(() => {
            localStorage[room] = `${localStorage[room] ?? ''} ${i}`
          })
        }
      }, room)
      await page.waitForFunction((room) => localStorage[room]?.length > 6, room, { polling: 1 })
      await page.reload()
      await start(page, room)
      await settled(page)
      const told = await page.evaluate(
        (room) => [
          ...localStorage[room].trim().split(' ').map(Number),
          ...globalThis.refused.map(([, [, i]]) => i),
        ],
        room,
      )
      assert.equal(new Set(told).size, 20)
      await page.close()
    }
  })

  it('a page that closes before anything has arrived leaves it to the next one, and reports no refusal', async (t) => {
    const context = await openContext(t, browser)
    const [one, two, three] = [
      await open(context, 'relayed'),
      await open(context, 'relayed'),
      await open(context, 'other'),
    ]
    await three.evaluate('node.close()')
    for (const page of [one, two]) await page.evaluate('node.ready')
    await site.restart('SIGKILL', async () => {
      for (const [page, word] of [
        [one, 'a'],
        [two, 'b'],
      ]) {
        await page.waitForFunction('!node.status().connected')
        await page.evaluate((word) => {
          globalThis.node.perform('append', [word]).catch(() => {})
        }, word)
        await stored(page, word)
        await page.close()
      }
      await unlocked(three, 'conflux:queue:')
      await start(three, 'relayed')
      await three.waitForFunction('node.status().pending === 2')
      await three.evaluate(() => globalThis.node.close())
      assert.deepEqual(await three.evaluate('refused'), [])
    })
    const last = await reopen(context, 'relayed')
    await last.waitForFunction('node.getState().length === 2')
    assert.deepEqual(await state(last), ['a', 'b'])
  })

  it('reports one that a method rejects, with its name and arguments', async (t) => {
    const content = `import conflux from '/conflux-wasm/browser.js'
      globalThis.node = conflux({
        channel: { name: 'websocket', url: '/ws', room: 'seats' },
        optimistic: true,
        offline: 'me',
        methods: {
          book(seat) {
            return this.getProvisionalState().includes(seat) ? new Error('Seat ' + seat + ' is taken') : seat
          },
        },
        reduce: (seats = [], seat) => (seat ? [...seats, seat] : seats),
      })
      node.on('rejected', ({ name, args, error }) => alert(error.message + '. You wanted to ' + name + ': ' + args))`
    const open = async (context) => {
      const page = await openPage(context, `${site.origin}/blank.html`)
      await unlocked(page)
      await page.evaluate('globalThis.alerts = []; void (alert = (text) => alerts.push(text))')
      await page.addScriptTag({ type: 'module', content })
      await page.waitForFunction('globalThis.node')
      return page
    }
    const [ann, bob] = [await openContext(t, browser), await openContext(t, browser)]
    const page = await open(ann)
    await page.evaluate(async () => {
      await globalThis.node.ready
      globalThis.node.simulate({ isolated: true })
      for (const seat of ['7', '8']) globalThis.node.perform('book', [seat]).catch(() => {})
    })
    await stored(page, '8')
    await page.close()
    await (await open(bob)).evaluate(() => globalThis.node.perform('book', ['7']))
    const again = await open(ann)
    await again.waitForFunction('alerts.length > 0')
    assert.deepEqual(await again.evaluate('alerts'), ['Seat 7 is taken. You wanted to book: 7'])
    await settled(again)
    assert.deepEqual(await state(again), ['7', '8'])
  })

  it('nobody else sends them, and destroy() deletes them', async (t) => {
    const context = await openContext(t, browser)
    for (const end of ['close', 'destroy']) {
      const ann = await open(context, end, { offline: 'ann' })
      await ann.evaluate(() => globalThis.node.ready)
      await ann.evaluate(() => {
        globalThis.node.simulate({ isolated: true })
        globalThis.node.perform('append', ['of Ann']).catch(() => {})
      })
      await stored(ann, 'of Ann')
      await ann.evaluate((end) => globalThis.node[end](), end)
      await ann.close()
      const bob = await open(context, end, { offline: 'bob' })
      await bob.evaluate(() => globalThis.node.perform('append', ['of Bob']))
      assert.deepEqual(await state(bob), ['of Bob'])
      await bob.close()
      const again = await open(context, end, { offline: 'ann' })
      await settled(again)
      assert.deepEqual(await state(again), end === 'close' ? ['of Bob', 'of Ann'] : ['of Bob'])
    }
  })

  it('pages that are killed at any moment lose nothing that was stored, and do nothing twice', async (t) => {
    const context = await openContext(t, browser)
    const pages = 10 * ROUNDS
    for (let page = 0; page < pages; page++) {
      const tab = await open(context, 'killed')
      await tab.evaluate((page) => {
        let count = 0
        // Some wait for their outcome, some do not, and the connection comes and goes.
        setInterval(() => {
          for (let i = 0; i < Math.random() * 4; i++)
            globalThis.node.perform('append', [`${page} ${count++}`]).catch(() => {})
          globalThis.node.simulate({ isolated: Math.random() < 0.5 })
        }, 5)
      }, page)
      // Some get something done before that.
      if (page % 2) await stored(tab, `${page} 0`)
      await tab.waitForTimeout(Math.random() * 300)
      await crash(tab)
    }
    const last = await reopen(context, 'killed')
    await settled(last)
    const words = await state(last)
    const next = new Map()
    for (const word of words) {
      const [page, count] = word.split(' ').map(Number)
      assert.equal(count, next.get(page) ?? 0, `${word} is twice, or not in order`)
      next.set(page, count + 1)
    }
    assert.ok(next.size >= pages / 2, 'half of the pages have got something done')
  })

  it('says when storage fails, and leaves no half of what happened, of which the next page would do something twice', async (t) => {
    const context = await openContext(t, browser)
    const page = await open(context, 'full')
    const left = await page.evaluate(async () => {
      const { add } = IDBObjectStore.prototype
      let isStored = false
      // Storage takes the perform, and not its outcome.
      IDBObjectStore.prototype.add = function (...record) {
        const isQueue = this.transaction.db.name.startsWith('conflux:queue:')
        if (isQueue && isStored) throw new DOMException('full', 'QuotaExceededError')
        isStored = isQueue && new TextDecoder().decode(record[0]).includes('["a"]')
        return add.apply(this, record)
      }
      const told = new Promise((resolve) => globalThis.node.on('error', resolve))
      await globalThis.node.ready
      await globalThis.node.perform('append', ['a'])
      await told
      // Nothing more is sent until the log is deleted.
      await globalThis.node.perform('append', ['b'])
      const { name } = (await indexedDB.databases()).find(({ name }) =>
        name.startsWith('conflux:queue:'),
      )
      const done = (request) =>
        new Promise((resolve) => (request.onsuccess = () => resolve(request.result)))
      const database = await done(indexedDB.open(name))
      return [
        (await told).code,
        await done(database.transaction('records').objectStore('records').count()),
      ]
    })
    assert.deepEqual(left, ['STORAGE_FAILED', 0])
  })

  it('is for rooms', async (t) => {
    const context = await openContext(t, browser)
    const page = await openPage(context, `${site.origin}/blank.html`)
    const why = await page.evaluate(async () => {
      const { default: conflux } = await import('/conflux-wasm/browser.js')
      try {
        conflux({
          cluster: 'x',
          channel: { name: 'broadcast' },
          offline: true,
          methods: {},
          reduce: () => 0,
        })
      } catch (error) {
        return error.message
      }
    })
    assert.match(why, /`offline` is for rooms/)
  })
})
