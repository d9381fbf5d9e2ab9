// Cursors and avatars in plain HTML with a plain node, under a Content Security Policy.
import assert from 'node:assert/strict'
import { after, it } from 'node:test'
import { packageDir, snippets } from '../node/support.mjs'
import { listening } from '../relay/app-server.mjs'
import { startConnection } from './connection.mjs'
import { serve } from './static.mjs'
import { openReducedMotion } from './reduced-motion.mjs'
import { eventually, launch, openContext, openPage } from './support.mjs'

const [[recipe], [restyled], [onTop]] = await Promise.all([
  snippets('docs/presence.md', 'js'),
  snippets('docs/presence.md', 'css'),
  snippets('docs/reference/documents.md', 'css'),
])
const POLICY =
  "default-src 'self'; script-src 'self' 'wasm-unsafe-eval'; connect-src http://127.0.0.1:* ws://127.0.0.1:*; " +
  "trusted-types conflux; require-trusted-types-for 'script'"
const as = (type, body) => (response) => response.setHeader('content-type', type) && body

const origin = await serve({ after }, packageDir, {
  '/': (response) =>
    response.setHeader('content-security-policy', POLICY) &&
    `<!doctype html><link rel="stylesheet" href="style.css"><script type="module" src="app.js"></script>
    <header></header><main><p><b></b></p></main>`,
  '/style.css': as(
    'text/css',
    `body { height: 2000px } header { height: 100px } main { height: 300px; overflow: auto; border: 7px solid }
    p { margin: 0; padding: 500px 80px } b { display: block; width: 20px; height: 20px } ${restyled.code}`,
  ),
  '/panel.css': as(
    'text/css',
    `main { overflow: visible; background: #eee } p { height: 200px; padding: 0; overflow: auto; background: #cde }
    b { margin: 150px 80px 500px; background: teal }
    .dialog { position: fixed; inset: 150px 500px 350px 200px; padding: 20px; background: white; border: solid }`,
  ),
  '/on-top.css': as('text/css', onTop.code),
  '/1.svg': as('image/svg+xml', '<svg xmlns="http://www.w3.org/2000/svg"/>'),
  '/store.js': `import conflux from './browser.js'
    addEventListener('securitypolicyviolation', (event) => reportError(new Error(event.violatedDirective)))
    globalThis.findAll = (selector, root = document) => [
      ...root.querySelectorAll(selector),
      ...[...root.querySelectorAll('*')].flatMap((it) => (it.shadowRoot ? findAll(selector, it.shadowRoot) : [])),
    ]
    const { url, user } = Object.fromEntries(new URLSearchParams(location.search))
    const tabs = { cluster: 'c', channel: { name: 'broadcast' } }
    const place = url ? { channel: { url, room: 'r', headers: { user } } } : tabs
    export const node = (globalThis.node = conflux({ ...place, methods: {}, reduce: () => [] }))`,
  '/board.js': "export { node as board } from './store.js'",
  '/app.js': recipe.code
    .replace('conflux-wasm/shared', './shared.js')
    .replace('\ncursors(', '\nglobalThis.widget = cursors('),
})
const browser = await launch()
after(() => browser.close())

// WebKit's driver has no locators, so these use the page's `findAll`, which enters shadow roots.
const allOf = (selector) => `(globalThis.findAll?.(${JSON.stringify(selector)}) ?? [])`
const readAll = (page, selector, read) => page.evaluate(`${allOf(selector)}.map(${read})`)
const hasCount = (page, selector, count) =>
  eventually(page, `${allOf(selector)}.length === ${count}`)
const readOne = async (page, selector, read) => {
  await hasCount(page, selector, 1)
  return (await readAll(page, selector, read))[0]
}
const addStyle = (page, href) =>
  page.evaluate(`new Promise((resolve) => document.head.append(
    Object.assign(document.createElement('link'), { rel: 'stylesheet', href: '${href}', onload: () => resolve() })
  ))`)

const open = async (context, query = '') => {
  const page = await openPage(context, `${origin}/?${query}`)
  await hasCount(page, '[part~=own]', 1)
  return page
}
const openTwo = async (t, context = openContext(t, browser)) => {
  const first = await open(await context)
  // Like a duplicated tab, it starts with the first one's sessionStorage.
  const [second] = await Promise.all([
    first.waitForEvent('popup'),
    first.evaluate('void open(location)'),
  ])
  second.on('pageerror', assert.fail)
  await hasCount(second, '[part~=own]', 1)
  return [first, second]
}
const boxOf = (page, selector) =>
  readOne(page, selector, (it) => it.getBoundingClientRect().toJSON())

/** Waits until the only cursor is so far from the top left of an element. */
const pointsAt = async (page, selector, [dx, dy] = [0, 0]) => {
  for (let tries = 0; ; tries++) {
    const [tip, { x, y }] = [await boxOf(page, '[part=arrow]'), await boxOf(page, selector)]
    if (Math.hypot(tip.x - x - dx, tip.y - y - dy) < 1) return
    assert.ok(tries < 300, `the cursor is at ${tip.x - x}, ${tip.y - y}`)
    await page.evaluate('new Promise(requestAnimationFrame)')
  }
}
const noCursor = (page) => hasCount(page, '[part=cursor]', 0)
const avatarsIn = async (page, count) => {
  await hasCount(page, '[part~=avatar]', count)
  const describe = (it) => `${it.title}: ${getComputedStyle(it).backgroundColor}`
  return (await readAll(page, '[part~=avatar]', describe)).sort()
}
const glideOf = (page) =>
  readOne(page, '[part=cursor]', (it) => getComputedStyle(it).transitionDuration)

it('a cursor stays on its content through layout, scrolling and zoom, and leaves', async (t) => {
  const [ann, bob] = await openTwo(t)
  await ann.evaluate("scrollTo(0, 60), document.querySelector('main').scrollTop = 400")
  await bob.evaluate(
    "document.body.style.margin = '90px', document.querySelector('main').scrollTop = 300",
  )
  const { x, y } = await boxOf(ann, 'b')
  await ann.mouse.move(x, y)
  await pointsAt(bob, 'b')
  await ann.evaluate("document.querySelector('main').scrollTop += 30")
  await pointsAt(bob, 'b', [0, 30])
  await ann.evaluate('widget.update({ of: node, view: { x: 20, y: 30, zoom: 2 } })')
  await bob.evaluate('widget.update({ of: node, view: () => ({ x: 5, zoom: 6 }) })')
  await pointsAt(bob, 'p', [185, 1500])
  assert.equal(await bob.evaluate("document.querySelector('main').scrollHeight"), 1020)

  assert.equal(await glideOf(bob), '0.08s')
  await ann.mouse.move(x, 5)
  await noCursor(bob)
  await ann.mouse.move(x, y)
  await hasCount(bob, '[part=cursor]', 1)
  await ann.evaluate("widget.update({ of: node, area: 'sidebar' })")
  await noCursor(bob)
  await bob.evaluate("widget.update({ of: node, area: 'sidebar' })")
  await hasCount(bob, '[part=cursor]', 1)
  await ann.evaluate('widget.destroy()')
  await noCursor(bob)
})

it('a second finger neither moves a cursor nor takes it away', async (t) => {
  const [ann, bob] = await openTwo(t)
  const touch = (type, isPrimary, offset) =>
    ann.evaluate(`(() => {
      const main = document.querySelector('main')
      const { x, y } = main.getBoundingClientRect()
      const at = { clientX: x + ${offset}, clientY: y + ${offset} }
      main.dispatchEvent(new PointerEvent('${type}', { pointerType: 'touch', isPrimary: ${isPrimary}, ...at }))
    })()`)
  await touch('pointerdown', true, 50)
  await pointsAt(bob, 'main', [50, 50])
  for (const type of ['pointerdown', 'pointermove', 'pointerleave']) await touch(type, false, 200)
  await ann.evaluate('node.presence.update({ isDone: true })')
  await eventually(bob, "JSON.stringify(node.presence.all()).includes('isDone')")
  await bob.evaluate('new Promise((resolve) => requestAnimationFrame(resolve))')
  await pointsAt(bob, 'main', [50, 50])
})

it('a cursor does not glide for a user who prefers reduced motion', async (t) => {
  const [ann, bob] = await openTwo(t, openReducedMotion(t))
  const { x, y } = await boxOf(ann, 'p')
  await ann.mouse.move(x + 10, y + 10)
  assert.equal(await glideOf(bob), '0s')
})

/** Two pages in which `p` is a scrolling child. Ann points at `b` inside it. */
const openPanels = async (t) => {
  const [ann, bob] = await openTwo(t)
  for (const page of [ann, bob]) await addStyle(page, '/panel.css')
  const { x, y } = await boxOf(ann, 'b')
  await ann.mouse.move(x, y)
  await pointsAt(bob, 'b')
  return { ann, bob, x, y }
}
const scrollPanel = (page, top) => page.evaluate(`document.querySelector('p').scrollTop = ${top}`)

it('a cursor over a scrolling child shows only where that is scrolled equally', async (t) => {
  const { ann, bob, x, y } = await openPanels(t)
  await scrollPanel(bob, 40)
  await noCursor(bob)
  await scrollPanel(ann, 40)
  await pointsAt(bob, 'b', [0, 40])
  await scrollPanel(ann, 90)
  await noCursor(bob)
  await ann.mouse.move(x, y + 100)
  await pointsAt(bob, 'p', [80, 250])

  // The events of a captured pointer do not tell what is under it.
  await ann.evaluate(
    "onpointerdown = (event) => document.querySelector('main').setPointerCapture(event.pointerId)",
  )
  await ann.mouse.down()
  await ann.mouse.move(x, y)
  await noCursor(bob)
})

it('over a scrolling child, no cursor passes to or from a release that knows only [x, y]', async (t) => {
  const { ann, bob } = await openPanels(t)
  const sent = await ann.evaluate(
    "node.presence.all().find((it) => it.isOwn).value['conflux:cursor']",
  )
  assert.ok(!Number.isFinite(sent[0]), 'such a release shows what starts with two numbers')
  await ann.evaluate("node.presence.update({ 'conflux:cursor': [80, 150] })")
  await noCursor(bob)
  await ann.evaluate("node.presence.update({ 'conflux:cursor': [80, 250] })")
  await pointsAt(bob, 'p', [80, 250])
})

for (const [how, code] of [
  ['its own cursors', "cursors(panel, { of: node, area: 'panel' })"],
  ['a view', 'widget.update({ of: node, view: () => ({ y: -panel.scrollTop }) })'],
]) {
  it(`with ${how}, a scrolling child shows a cursor at any scroll position`, async (t) => {
    const { ann, bob, x, y } = await openPanels(t)
    await scrollPanel(bob, 40)
    await noCursor(bob)
    for (const page of [ann, bob])
      await page.evaluate(`import('/shared.js').then(({ cursors }) => {
        const panel = document.querySelector('p')
        ${code}
      })`)
    await ann.mouse.move(x + 5, y)
    await pointsAt(bob, 'b', [5, 0])
  })
}

it("the guide's z-index, a modal dialog and a popover are above the content and its cursors", async (t) => {
  const { bob } = await openPanels(t)
  await bob.evaluate(() => {
    const fields = { id: 'dialog', className: 'dialog', textContent: 'Create a board' }
    const { document } = globalThis
    document.querySelector('header').append(Object.assign(document.createElement('dialog'), fields))
  })
  const isOnTop = (code) =>
    bob.evaluate(`(() => {
      ${code}
      const { x, y } = dialog.getBoundingClientRect()
      return document.elementFromPoint(x + 5, y + 5) === dialog
    })()`)
  assert.equal(await isOnTop('dialog.show()'), false)
  // Now the hit test finds the cursors too.
  await bob.evaluate("document.querySelector('conflux-cursors').style.pointerEvents = 'auto'")
  assert.ok(await isOnTop('dialog.close(); dialog.showModal()'))
  assert.ok(await isOnTop("dialog.close(); dialog.popover = 'auto'; dialog.showPopover()"))
  await addStyle(bob, '/on-top.css')
  assert.ok(await isOnTop('dialog.popover = null; dialog.show()'))
})

it('a guest keeps a generated name, a color and one cursor through an outage and a reload', async (t) => {
  const [ann, bob] = await openTwo(t)
  const before = await avatarsIn(bob, 2)
  assert.match(before.join(), /^(\w+ \w+: oklch\(.*?\),?){2}$/)
  const { x, y } = await boxOf(ann, 'p')
  await ann.evaluate('node.simulate({ isolated: true })')
  await ann.mouse.move(x + 10, y + 10)
  await ann.evaluate('node.simulate({ isolated: false })')
  await pointsAt(bob, 'p', [10, 10])
  await ann.reload()
  await noCursor(bob)
  assert.deepEqual(await avatarsIn(ann, 2), before)
  await ann.mouse.move(x + 20, y + 10)
  await pointsAt(bob, 'p', [20, 10])

  const name = '<img src=x onerror=alert(1)>'
  await ann.evaluate(`node.presence.update({ name: '${name}', color: 'url(x)' })`)
  await eventually(bob, `${allOf('[part=cursor]')}[0]?.textContent.includes('${name}')`)
  assert.equal(await readOne(bob, '[part~=own]', (it) => getComputedStyle(it).borderRadius), '8px')
  await ann.evaluate("node.presence.set({ name: {}, color: [], 'conflux:cursor': 'xy' })")
  await noCursor(bob)
})

it("another user's color may be a theme's variable, and never loads an image", async (t) => {
  const [ann, bob] = await openTwo(t)
  const generated = /^oklch\(0.53/
  for (const [i, [color, expected]] of [
    ['var(--none, url(/chosen))', generated],
    ['var(--none, image-set("/chosen" 1x))', generated],
    ['var(--none, \\75 rl(/chosen))', generated],
    ['env(none,/**/URL(/chosen))', generated],
    ['var(--brand, rgb(1 2 3))', /^var\(--brand/],
    ['color-mix(in srgb, teal, hsl(calc(10 * (2 + 3)) 50% 50%))', /^color-mix/],
  ].entries()) {
    await ann.evaluate((it) => globalThis.node.presence.update(it), { name: `Ann ${i}`, color })
    const avatar = `[part=avatar][title="Ann ${i}"]`
    assert.match(await readOne(bob, avatar, (it) => it.style.getPropertyValue('--color')), expected)
  }
})

it('two users with one name have two avatars, and a user with two tabs has one', async (t) => {
  const { site } = await listening(t, {
    allowOrigins: [origin],
    authorize: ({ headers }) => ({ sub: headers.user, name: 'Alex', role: 'write' }),
    profile: ({ sub }) => ({ id: sub, picture: `/${sub}.svg` }),
  })
  const context = await openContext(t, browser)
  const [first, , other] = await Promise.all(
    [1, 1, 2].map((id) => open(context, `url=${site}/conflux&user=${id}`)),
  )
  await first.evaluate("node.presence.update({ name: 'The boss' })")
  await other.waitForFunction(() => {
    const all = globalThis.node.presence.all().filter(({ profile }) => profile)
    return all.length === 3 && all.some(({ value }) => value.name)
  })
  const pictures = (part) =>
    `${allOf(`[part${part}] img`)}.filter((it) => it.checkVisibility({ visibilityProperty: true }))`
  await eventually(other, `${pictures('=avatar')}.length === 1`)
  const avatars = await avatarsIn(other, 2)
  assert.equal(new Set(avatars).size, 2)
  assert.ok(avatars.every((it) => it.startsWith('Alex: ')))
  // A missing picture leaves the initials.
  await eventually(other, `${pictures('~=own')}.length === 0`)
})

it('avatars stay during a short reconnect, and leave after a longer outage', async (t) => {
  const { site } = await listening(t, {
    allowOrigins: [origin],
    authorize: ({ headers }) => ({ sub: headers.user, name: headers.user, role: 'write' }),
  })
  const connection = await startConnection(t, site)
  const pages = [
    await open(await openContext(t, browser), `url=${connection.origin}/conflux&user=Ann`),
    await open(await openContext(t, browser), `url=${site}/conflux&user=Bob`),
  ]
  const inBoth = (run) => Promise.all(pages.map(run))
  const presenceHas = async (count) => {
    for (const page of pages) {
      await eventually(page, `node.presence.all().length === ${count}`)
      await page.evaluate('new Promise(requestAnimationFrame)')
    }
  }
  await inBoth((page) => hasCount(page, '[part=avatar]:is([title=Ann], [title=Bob])', 1))
  await inBoth((page) => readAll(page, '[part=avatar]', (it) => void (globalThis.other = it)))
  const areShown = () => inBoth((page) => page.evaluate('other.isConnected'))
  // The test decides when the timers of the avatars fire, so that a slow machine cannot fail it.
  await inBoth((page) =>
    page.evaluate(() => {
      const { setTimeout, clearTimeout } = globalThis
      const timers = (globalThis.timers = new Set())
      globalThis.setTimeout = (run, ms, ...args) =>
        ms === 3500 ? timers.add(run) && run : setTimeout(run, ms, ...args)
      globalThis.clearTimeout = (timer) => timers.delete(timer) || clearTimeout(timer)
    }),
  )
  const passTime = () => inBoth((page) => page.evaluate('timers.forEach((run) => run())'))

  connection.set('down')
  await presenceHas(1)
  assert.deepEqual(await areShown(), [true, true])
  connection.set('up')
  await presenceHas(2)
  await passTime()
  await presenceHas(2)
  assert.deepEqual(await areShown(), [true, true])

  connection.set('down')
  await presenceHas(1)
  await passTime()
  await inBoth((page) => avatarsIn(page, 1))
})
