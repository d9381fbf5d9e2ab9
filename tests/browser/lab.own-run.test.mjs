// The lab once a visitor acts: the story follows their run, and the controls are within reach.
/* global lab */
import assert from 'node:assert/strict'
import { readFile } from 'node:fs/promises'
import { after, before, describe, it } from 'node:test'
import { withHeader } from '../../www/site/header.js'
import { startRelay } from '../node/support.mjs'
import { launch, leftOut } from './support.mjs'

const site = process.env.CONFLUX_SITE ?? 'target/demo'
const DESKTOP = { viewport: { width: 1280, height: 800 } }
const TABLET = { viewport: { width: 1024, height: 768 } }
const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true }
const emulated = leftOut({ others: 'only Chromium emulates a phone' })
const doubleClicks = leftOut({ firefox: 'its driver sends two single clicks' })

let browser, relay

before(async () => {
  relay = await startRelay({ args: ['--static-dir', site] })
  browser = await launch()
})
after(async () => {
  await browser.close()
  await relay.stop()
})

const addSiteHeader = async (page) => {
  const body = withHeader(await readFile(`${site}/lab/index.html`, 'utf8'), 'lab/', '/source')
  const css = await readFile(new URL('../../www/site/header.css', import.meta.url), 'utf8')
  await page.route('**/lab/', (route) => route.fulfill({ contentType: 'text/html', body }))
  await page.route('**/header.css', (route) =>
    route.fulfill({ contentType: 'text/css', body: css }),
  )
}

const open = async (t, link, { header, ...options } = DESKTOP) => {
  const context = await browser.newContext({ reducedMotion: 'reduce', ...options })
  const page = await context.newPage()
  const errors = []
  page.on('pageerror', (error) => errors.push(error))
  t.after(async () => {
    await context.close()
    assert.deepEqual(errors, [])
  })
  if (header) await addSiteHeader(page)
  await page.goto(`http://${relay.address}/lab/#${link}`)
  await page.waitForFunction(() => Boolean(globalThis.lab?.run))
  return page
}

const node = (number) => `#stage [data-node="${number - 1}"][role="button"]`
const control = (text) => `#details button:text-is("${text}")`
const now = (page) => page.evaluate(() => lab.run.now())
const card = (page) => page.innerText('#story')
const events = (page) =>
  page.evaluate(() =>
    lab.run
      .lines(0)
      .map(({ text }) => text)
      .join('\n'),
  )

/** Drags the timeline to a time in µs, or to its end. */
const scrub = (page, at) =>
  page.$eval(
    '#line',
    (line, at) => Object.assign(line, { value: at ?? line.max }).dispatchEvent(new Event('input')),
    at,
  )

/** The end of the first scene, where n4 leads term 1. */
const afterElection = async (t, options) => {
  const page = await open(t, 'scene=election', options)
  await scrub(page)
  return page
}

const partition = async (page, ...names) => {
  for (const name of names) await page.click(`button[data-half]:text-is("${name}")`)
  await page.click('button:text-is("Partition")')
}

/** Whether an element is inside the window, and nothing covers it. Does not scroll. */
const isInView = (page, selector) =>
  page.$eval(selector, (element) => {
    const { x, y, width, height, right, bottom } = element.getBoundingClientRect()
    const isInside = x >= 0 && y >= 0 && right <= innerWidth && bottom <= innerHeight
    return isInside && element.contains(document.elementFromPoint(x + width / 2, y + height / 2))
  })

describe('the story of a run that the visitor has changed', () => {
  it('names the leader that the diagram shows, at every time', async (t) => {
    const page = await afterElection(t)
    const killed = await now(page)
    await page.click(node(4))
    await page.click(control('Kill'))
    assert.match(await card(page), /has no leader[^]*n4 is dead[^]*they can elect a leader/)
    const titles = new Set()
    for (const ms of [1400, ...Array.from({ length: 24 }, (_, i) => i * 20), -50]) {
      await scrub(page, killed + ms * 1000)
      const title = await page.textContent('#title')
      const [leader] = await page.locator('#stage .leader .name').allTextContents()
      assert.equal(/^(n\d) leads/.exec(title)?.[1], leader, `${ms} ms after the kill`)
      assert.equal((await card(page)).includes('n4 is dead'), ms >= 0)
      titles.add(title)
    }
    for (const title of ['n2 leads term 2', 'An election is under way', 'n4 leads term 1'])
      assert.ok(titles.has(title), title)
  })

  it('says that the lab is paused, and plays on from the card', async (t) => {
    const page = await afterElection(t)
    await page.click(node(4))
    await page.click(control('Kill'))
    assert.ok(await isInView(page, '#play'))
    assert.ok(await page.isVisible('#paused:has-text("Press Play")'))
    await page.$eval('#speed', (speed) => (speed.value = speed.max))
    await page.click('#next button:text-is("Play on")')
    await page.waitForSelector('#title:has-text("n2 leads term 2")')
    assert.ok(await page.isHidden('#paused'))
    await page.click('#next button:text-is("Discard my run")')
    assert.equal(await page.textContent('#title'), 'Five nodes elect a leader')
  })

  it('explains a minority and its waiting write, and lists the partition', async (t) => {
    const page = await afterElection(t)
    assert.ok(await page.isHidden('#cut'))
    await partition(page, 'n4', 'n5')
    assert.match(
      await page.innerText('#happened'),
      /partitioned: n4 and n5 cannot reach n1, n2 and/,
    )
    assert.ok(await page.isVisible('#cut:text-is("cut link")'))
    await page.click(node(4))
    await page.click(control('write x'))
    assert.match(await card(page), /n4 still acts as the leader of term 1/)
    await scrub(page)
    assert.match(
      await card(page),
      /n4 and n5 each reach only 2 of 5 voters.*neither elect a leader nor/,
    )
    assert.match(await card(page), /n4 has a request that waits/)
    assert.match(await events(page), /n4 steps down: no majority has responded/)
    await page.click('button:text-is("Reconnect all")')
    assert.match(await page.innerText('#happened'), /All links are reconnected/)
    await scrub(page)
    assert.match(await card(page), /reaches 5 of 5 voters[^]*n4 ✓ x = 1 is committed/)
    assert.doesNotMatch(await card(page), /waits/)
  })

  it('drops the script of a scene when a bug is chosen', async (t) => {
    const page = await open(t, 'scene=overwrite')
    await page.selectOption('#mistake', { label: 'A retried write is applied twice.' })
    await scrub(page)
    assert.match(await card(page), /n4 leads term 1[^]*A retried write is applied twice/)
    assert.doesNotMatch(await card(page), /new leader|partition/)
    await page.click('#next button:text-is("Discard my run")')
    assert.equal(await page.inputValue('#mistake'), '0')
  })

  it('does not tell a scene before it has begun', async (t) => {
    const page = await open(t, 'scene=write&at=0')
    assert.doesNotMatch(await card(page), /is the leader/)
    await page.$eval('#speed', (speed) => (speed.value = speed.max))
    await page.click('#play')
    await page.waitForSelector('#kicker:has-text("Tour 2 of 5 · 1/3")')
    assert.equal(await page.textContent('#play'), 'Play')
  })
})

describe('the controls', () => {
  for (const [name, options] of Object.entries({ DESKTOP, TABLET, PHONE })) {
    for (const header of [false, true]) {
      const title = `are in view (${name.toLowerCase()}${header ? ', on the website' : ''})`
      it(title, options.isMobile ? emulated : {}, async (t) => {
        const page = await afterElection(t, { ...options, header })
        const press = (selector) => (options.hasTouch ? page.tap(selector) : page.click(selector))
        await press(node(4))
        const wanted = [
          control('Kill'),
          control('write x'),
          control('n1'),
          node(1),
          node(4),
          '#play',
        ]
        for (const selector of wanted) assert.ok(await isInView(page, selector), selector)
        await press(control('Kill'))
        for (const selector of [control('Restart'), '#title'])
          assert.ok(await isInView(page, selector), selector)
        if (options === DESKTOP)
          for (const selector of ['[data-click="H"]', '#happened li:nth-child(5)', '#logs'])
            assert.ok(await isInView(page, selector), selector)
        for (const selector of ['[data-half="0"]', '[data-click="P1"]:text-is("Partition")'])
          await press(selector)
        await press('[data-click="H"]')
        assert.match(await events(page), /partitioned: n1 cannot[^]*All links are reconnected/)
        assert.ok(await page.isVisible(control('Restart')), 'the node is still selected')
        assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth))
      })
    }
  }

  it('close on Escape, on a click on the background, and with their button', async (t) => {
    const page = await afterElection(t)
    for (const deselect of [
      () => page.keyboard.press('Escape'),
      () => page.click('#stage', { position: { x: 5, y: 5 } }),
      () => page.click('[aria-label="Deselect"]'),
    ]) {
      await page.click(node(2))
      await page.click(control('read x'))
      await page.click('#step')
      assert.match(await page.textContent('#details h2'), /^n2/)
      await deselect()
      assert.equal(await page.textContent('#details h2'), 'Break something')
    }
  })

  it('close on a tap on the background', emulated, async (t) => {
    const page = await afterElection(t, PHONE)
    await page.tap(node(2))
    await page.tap('#stage', { position: { x: 5, y: 5 } })
    assert.equal(await page.textContent('#details h2'), 'Break something')
  })

  it('take a click that began before the node changed', async (t) => {
    const page = await afterElection(t)
    await page.click(node(4))
    await page.click(control('write x'))
    await page.hover(control('Kill'))
    await page.mouse.down()
    for (let i = 0; i < 10; i++) await page.$eval('#step', (step) => step.click())
    await page.mouse.up()
    assert.match(await events(page), /n4 is killed/)
  })

  it('do not restart a node on a double click on Kill', doubleClicks, async (t) => {
    const page = await afterElection(t)
    await page.dblclick(node(4))
    await page.dblclick(control('Kill'))
    assert.match(await events(page), /n4 is killed$/)
  })

  it('refuse a partition with every node on one side', async (t) => {
    const page = await afterElection(t)
    for (let i = 0; i < 5; i++) await page.click(`[data-half="${i}"]`)
    assert.ok(await page.isDisabled('button:text-is("Partition")'))
    assert.ok(await page.isVisible('text=Leave at least one node'))
  })

  it('show "Copy link" again after two clicks', async (t) => {
    const page = await open(t, 'scene=election')
    await page.evaluate(async () => {
      navigator.clipboard.writeText = async () => {}
      const copy = document.getElementById('copy')
      const timers = []
      window.setTimeout = (callback) => timers.push(callback)
      await copy.onclick()
      await copy.onclick()
      for (const callback of timers) callback()
    })
    assert.equal(await page.textContent('#copy'), 'Copy link')
  })
})

it('the logs scroll under the names, and stay where the visitor left them', async (t) => {
  const page = await open(t, 'scene=overwrite')
  await scrub(page)
  const scrolled = () => page.$eval('#logs', (logs) => logs.scrollLeft)
  assert.ok((await scrolled()) > 0)
  assert.ok(await isInView(page, '#logs thead tr > :first-child'), 'the corner covers the numbers')
  await page.$eval('#logs', (logs) => (logs.scrollLeft = 0))
  await page.click('#step')
  assert.equal(await scrolled(), 0)
})

describe('a scene that has paused', () => {
  const goToCard = (page, words) =>
    page.evaluate((words) => {
      const line = document.getElementById('line')
      line.value = lab.film.steps.find(({ text }) => text.includes(words)).at
      line.dispatchEvent(new Event('input'))
    }, words)
  const entries = (page, kind) => page.locator(`#logs .entry${kind}:text-is("y=2")`).count()

  it('shows the entry that its card speaks of', async (t) => {
    const write = await open(t, 'scene=write')
    await goToCard(write, 'not committed yet')
    assert.deepEqual([await entries(write, ''), await entries(write, '.committed')], [1, 0])
    const majority = await open(t, 'scene=lost-majority')
    await goToCard(majority, 'the pending write is committed')
    assert.equal(await entries(majority, '.committed'), 3)
    const figure = await open(t, 'scene=figure-8')
    await goToCard(figure, 'Is it committed?')
    assert.deepEqual([await entries(figure, ''), await entries(figure, '.committed')], [3, 0])
  })

  it('continues with the Enter key, step after step', async (t) => {
    const page = await open(t, 'scene=election')
    await page.focus('#next button')
    for (const step of [1, 2]) {
      await page.keyboard.press('Enter')
      await page.waitForFunction((step) => lab.step === step && !lab.playing, step)
    }
  })
})
