// Tests of the lab as a visitor uses it, and that it shows in a page what happens natively.
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { readFile } from 'node:fs/promises'
import { after, before, describe, it } from 'node:test'
import { startRelay } from '../node/support.mjs'
import { engine, launch, ROUNDS } from './support.mjs'

let browser, relay

before(async () => {
  relay = await startRelay({ args: ['--static-dir', process.env.CONFLUX_SITE ?? 'target/demo'] })
  browser = await launch()
})
after(async () => {
  await browser.close()
  await relay.stop()
})

/** In Firefox, Playwright adds `<style>body {}</style>` before a screenshot, and the page's policy forbids it. */
const playwrights = `sha256-${createHash('sha256').update('body {}').digest('base64')}`

const open = async (link = '', options = {}) => {
  const context = await browser.newContext({ reducedMotion: 'reduce', ...options })
  // Without a user interface, nobody could allow it.
  if (engine === 'chromium') await context.grantPermissions(['clipboard-read', 'clipboard-write'])
  const page = await context.newPage()
  page.on('pageerror', ({ message, stack }) => assert.ok(message.includes(playwrights), `the lab threw: ${message} ${stack}`))
  page.on('console', (message) => assert.notEqual(message.type(), 'error', message.text()))
  await page.goto(`http://${relay.address}/lab/${link && `#${link}`}`)
  await page.waitForFunction(() => Boolean(globalThis.lab?.run))
  return page
}

const scenes = (page) => page.$$eval('#list [data-link]', (all) => all.map((scene) => scene.dataset.link))
const text = (page, selector) => page.textContent(selector)
/** What there is to see, and the lines up to now. */
const seen = (page) => page.evaluate(() => ({ see: lab.run.see(), lines: lab.run.lines(0) }))
const goTo = (page, at) =>
  page.$eval('#line', (line, at) => Object.assign(line, { value: at }).dispatchEvent(new Event('input')), at)
const picture = (page) => page.locator('#stage').screenshot()

/** What somebody gets who pastes what was copied. */
const pasted = async (page) => {
  await page.evaluate(() => document.body.append(Object.assign(document.createElement('textarea'), { id: 'paste' })))
  await page.focus('#paste')
  await page.keyboard.press(process.platform === 'darwin' ? 'Meta+V' : 'Control+V')
  return page.inputValue('#paste')
}

/** By how much the colours of two pictures differ at most, of 255. The browser smooths edges a little differently each time. */
const difference = async (pictures) => {
  const page = await browser.newPage()
  const urls = pictures.map((png) => `data:image/png;base64,${png.toString('base64')}`)
  const most = await page.evaluate(async (urls) => {
    const read = async (src) => {
      const image = Object.assign(new Image(), { src })
      await image.decode()
      const canvas = new OffscreenCanvas(image.width, image.height).getContext('2d')
      canvas.drawImage(image, 0, 0)
      return canvas.getImageData(0, 0, image.width, image.height).data
    }
    const [one, other] = await Promise.all(urls.map(read))
    return one.reduce((most, value, i) => Math.max(most, Math.abs(value - other[i])), 0)
  }, urls)
  await page.close()
  return most
}

describe('the lab', () => {
  it('tells the first scene to somebody who only clicks on Continue', async () => {
    const page = await open()
    assert.equal(await text(page, '#title'), 'Five nodes elect a leader')
    await page.$eval('#speed', (speed) => (speed.value = speed.max))
    const told = new Set()
    for (let step = 1; step <= 3; step++) {
      told.add(await text(page, '#text'))
      await page.click('#next button:has-text("Continue")')
      await page.waitForSelector('#next .primary:not(:has-text("Pause"))')
    }
    assert.equal(told.size, 3)
    await page.click('#next button:has-text("Next: ")')
    assert.equal(await text(page, '#title'), 'A write reaches a majority')
    await page.context().close()
  })

  it('plays every scene to its end, and something breaks where a mistake was made, and nowhere else', async () => {
    const page = await open()
    const all = await scenes(page)
    assert.ok(all.length >= 12)
    for (const link of all) {
      await page.click('#browse')
      await page.click(`#list [data-link="${link}"]`)
      await goTo(page, await page.evaluate(() => lab.film.end))
      const { broken, breaks } = await page.evaluate(() => ({ broken: lab.run.isBroken(), breaks: lab.scene.breaks }))
      assert.equal(broken, breaks, link)
      assert.equal((await text(page, '#kicker')).startsWith('This must never happen'), breaks, link)
    }
    await page.context().close()
  })

  it('shows the same, forwards and back, as data and as a picture', async () => {
    const page = await open('scene=overwrite')
    const same = await page.evaluate(() => {
      const { run, film } = lab
      const now = () => JSON.stringify([run.see(), run.lineCount()])
      const shown = []
      run.goTo(0)
      while (run.now() < film.end) {
        run.step()
        shown.push([run.now(), now()])
      }
      let random = 1
      for (let i = 0; i < 200; i++) {
        random = (random * 48271) % 0x7fffffff
        const [at, before] = shown[random % shown.length]
        run.goTo(at)
        if (now() !== before) return `another situation at ${at}`
      }
      return shown.length > 100
    })
    assert.equal(same, true)
    const times = await page.evaluate(() => lab.film.steps.map((step) => step.at + 7000))
    const pictures = []
    for (const at of times) {
      await goTo(page, at)
      pictures.push(await picture(page))
    }
    for (const [i, at] of [...times.entries()].reverse()) {
      await goTo(page, at)
      assert.ok((await difference([pictures[i], await picture(page)])) < 16, `the picture at ${at}`)
    }
    assert.ok((await difference(pictures.slice(0, 2))) > 100, 'other moments look different')
    await page.context().close()
  })

  it('copies a link that shows somebody else the same, also without a page', async () => {
    const page = await open('scene=write')
    await page.click('#stage [data-node="1"]')
    await page.click('#details button:has-text("Kill")')
    await page.click('#step')
    await page.click('#stage [data-node="2"]')
    await page.click('#details button:has-text("write y")')
    for (let i = 0; i < 20; i++) await page.click('#step')
    assert.equal(await text(page, '#kicker'), 'Your own run')
    // The button says "Copied" only for a moment.
    await page.evaluate(() => new MutationObserver(() => (window.label ??= document.querySelector('#copy').textContent)).observe(document.querySelector('#copy'), { childList: true }))
    await page.click('#copy')
    await page.waitForFunction(() => window.label === 'Copied')
    const [, link] = (await pasted(page)).split('#')
    // Where the browser does not allow that, one can copy it by hand.
    await page.evaluate(() => Object.defineProperty(navigator, 'clipboard', { value: undefined }))
    const [dialog] = await Promise.all([page.waitForEvent('dialog').then((it) => it.dismiss().then(() => it)), page.click('#copy')])
    assert.ok(dialog.defaultValue().endsWith(link))
    assert.ok(link.length < 160, link)
    const other = await open(link)
    assert.deepEqual(await seen(other), await seen(page))
    const sum = new URLSearchParams(link).get('sum')
    assert.equal(native([link, link])[0], sum)
    await page.context().close()
    await other.context().close()
  })

  it('says so when a link shows something else than its author saw', async () => {
    const page = await open('scene=write&at=400000&v=0.0.1&sum=aaaaa')
    assert.match(await text(page, '#text'), /made with version 0\.0\.1/)
    await page.context().close()
  })

  it('does in a page what it does natively, in runs of all simulators', async () => {
    const page = await open()
    const kinds = ['seed', 'seed', 'tabs', 'rooms']
    const links = Array.from({ length: 12 * ROUNDS }, (_, i) => `${kinds[i % 4]}=${i + 1}&steps=2000`)
    const sums = await page.evaluate((links) => {
      const Run = lab.run.constructor
      const svg = document.createElementNS('http://www.w3.org/2000/svg', 'svg')
      return links.map((link) => {
        const run = new Run(svg, link)
        run.goTo(run.film().end)
        const { searchParams } = new URL(`http://x/?${run.link()}`)
        run.free()
        return searchParams.get('sum')
      })
    }, links)
    assert.deepEqual(sums, native(links))
    await page.context().close()
  })

  it('shows what breaks with each known mistake of the docs, also if the core panics', async () => {
    const docs = await readFile(new URL('../../docs/internals/verification.md', import.meta.url), 'utf8')
    const all = [...docs.matchAll(/\/lab\/#([^)]+)\)/g)].map(([, link]) => link)
    assert.ok(all.length > 30)
    // A native test follows all of them.
    const links = all.filter((link, i) => i % 20 < ROUNDS)
    const page = await open()
    for (const link of links) {
      await page.evaluate((link) => (location.hash = link), link)
      await page.waitForFunction((link) => lab.link === link, link)
      await goTo(page, await page.evaluate(() => lab.film.end))
      assert.equal(await text(page, '#kicker'), 'This must never happen', link)
    }
    await page.context().close()
  })

  it('finds out which of all clicks were needed to break something', async () => {
    const page = await open('scene=split-vote')
    await page.click('#stage [data-node="0"]')
    await page.click('#details button:has-text("write x")')
    await page.click('#stage [data-node="0"]')
    await page.selectOption('#mistake', { label: 'Half of the nodes count as a majority.' })
    await page.click('#stage [data-node="3"]')
    await page.click('#details button:has-text("read x")')
    await goTo(page, await page.evaluate(() => lab.film.end))
    assert.equal(await text(page, '#title'), 'Two nodes lead the same term.')
    await page.waitForSelector('#led li')
    assert.match(await text(page, '#led'), /^Of this run's 3 steps, these are enough:.*make this mistake in the code: Half of/)
    assert.equal(await page.locator('#led li').count(), 1)
    await page.click('#led button')
    assert.notEqual(await text(page, '#kicker'), 'This must never happen', 'it begins a little before')
    await goTo(page, await page.evaluate(() => lab.film.end))
    assert.equal(await text(page, '#title'), 'Two nodes lead the same term.')
    await page.context().close()
  })

  it('lets one open and close tabs, and guests come and go', async () => {
    const page = await open('scene=outlive')
    const act = async (place, what) => {
      await page.click(`#stage .place[data-node="${place}"], #stage .node[data-node="${place}"][role="button"]`)
      await page.click(`#details button:has-text("${what}")`)
      await page.click(`#stage .place[data-node="${place}"], #stage .node[data-node="${place}"][role="button"]`)
    }
    const wait = (ms) => page.evaluate((ms) => lab.run.play(lab.run.now() + ms * 1000), ms)
    await act(2, 'Open it')
    await wait(500)
    await act(2, 'write x')
    await wait(100)
    await act(2, 'Crash it')
    await wait(100)
    await act(0, 'Open it')
    await wait(500)
    await act(0, 'read x')
    await wait(300)
    await page.click('#step')
    assert.match(await text(page, '#happened'), /tab 1 ✓ reads x = 1/)
    await page.evaluate(() => (location.hash = 'scene=judge-dies'))
    await page.waitForFunction(() => lab.scene.id === 'judge-dies')
    await act(1, 'Somebody enters')
    await wait(500)
    await act(1, 'write x')
    await wait(300)
    await act(4, 'Kill it')
    await act(4, 'Start it again')
    await act(1, 'Crash it')
    await act(3, 'Somebody enters')
    await wait(2000)
    await act(3, 'read x')
    await wait(500)
    await page.click('#step')
    assert.match(await text(page, '#happened'), /g2 ✓ reads x = 1/)
    await page.context().close()
  })

  it('can be used with the keyboard', async () => {
    const page = await open('scene=write')
    const now = () => page.evaluate(() => lab.run.now())
    const before = await now()
    await page.keyboard.press('ArrowRight')
    assert.ok((await now()) > before)
    await page.keyboard.press('Home')
    assert.equal(await now(), before)
    await page.focus('#stage [data-node="3"]')
    await page.keyboard.press('Enter')
    assert.match(await text(page, '#details h2'), /^n4/)
    await page.context().close()
  })

  it('draws seven nodes while they work', async (t) => {
    const began = performance.now()
    const page = await open('seed=6&nodes=7&steps=3000&at=400000', { reducedMotion: 'no-preference' })
    t.diagnostic(`loaded after ${Math.round(performance.now() - began)} ms`)
    const frames = await page.evaluate(async () => {
      document.getElementById('play').click()
      const from = performance.now()
      let frames = 0
      while (performance.now() < from + 2000) {
        await new Promise(requestAnimationFrame)
        frames += 1
      }
      return frames / 2
    })
    t.diagnostic(`${frames} frames a second with 7 nodes`)
    assert.ok(frames > 0)
    await page.context().close()
  })
})

/** Runs situations without a page. Gives the hash of what there is to see at the end of each. */
const native = (links) => {
  return execFileSync(process.env.CONFLUX_LAB ?? 'target/debug/conflux-lab', links, { encoding: 'utf8' }).trim().split('\n')
}
