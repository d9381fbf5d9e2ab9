// The playground. Apart from typing and the phone layout, these tests run in all three engines.
import assert from 'node:assert/strict'
import { glob, readFile } from 'node:fs/promises'
import path from 'node:path'
import { it } from 'node:test'
import { fromFragment, toFragment } from '../../www/site/playground/fragment.js'
import { leftOut } from '../browser/support.mjs'
import { PHONE, folder, openWebsite, overflows, shot } from './host.mjs'
import { REDUCE, add, crash, formed, load, opener, shows } from './playground.mjs'

const { url, browser, requests } = await openWebsite()
const open = opener({ url, browser })

it('shares the state, continues without a crashed leader, and loses nothing when all nodes crash', async (t) => {
  const page = await open(t)
  await formed(page)
  await add(page, 'A', 'milk')
  await shows(page, '#B pre', '"bread", "milk"')
  await add(page, 'B', 'milk')
  await shows(page, '#B output', 'milk is already on the list')
  const leader = await page.evaluate("document.querySelector('[data-role=leader]').id")
  const survivor = leader === 'A' ? 'B' : 'A'
  await crash(page, leader)
  await add(page, survivor, '<b>tea</b>')
  await shows(page, `#${survivor} pre`, '<b>tea</b>')
  await shot(page, 'playground')
  for (const id of [...'ABC'].filter((id) => id !== leader)) await crash(page, id)
  for (const id of 'ABC') await crash(page, id)
  await formed(page)
  for (const id of 'AB') await shows(page, `#${id} pre`, '"bread", "milk", "<b>tea</b>"')
})

it('runs a document of createShared, with undo and validate', async (t) => {
  const page = await open(t)
  await formed(page)
  await page.evaluate("document.querySelector('#shared').click()")
  await shows(page, '#A pre', 'Picnic')
  await formed(page)
  await add(page, 'A', 'tea')
  await shows(page, '#B pre', '"tea"')
  await shot(page, 'playground-shared')
  await page.evaluate("document.querySelector('#A form:last-child button').click()")
  await shows(page, '#B pre', '"items": []')

  const source = fromFragment(await page.evaluate('location.hash'))
  await load(page, source.replace('Picnic', 'Locked').replace('merge:', "validate: () => 'No', $&"))
  await shows(page, '#A pre', 'Locked')
  await add(page, 'A', 'tea')
  await shows(page, '#A output', 'No')
})

it('shows each kind of error at its line', async (t) => {
  const page = await open(t)
  await formed(page)
  for (const [source, problem, needsCall] of [
    [`${REDUCE}\n\nconst methods = {,}`, 'Line 3: Unexpected token'],
    [`\nimport x from 'x'`, 'Line 2: The playground cannot import'],
    [`${REDUCE}\nconst methods = import.meta`, 'Line 2: '],
    [`${REDUCE}\n0<!--a;\`\n}; for (;;); () => { //\``, 'Line 3: '],
    [REDUCE, 'must declare `methods`'],
    [`${REDUCE}\nconst methods = {}\n\nthrow new Error('at the top')`, 'Line 4: at the top'],
    [`const methods = {}\nfunction reduce() { throw new Error('no state') }`, 'Line 2: no state'],
    [`${REDUCE}\nconst methods = {}\nsetTimeout(() => { throw new Error('later') })`, 'later'],
    [`${REDUCE}\nconst methods = {\n  first: (item) => missing,\n}`, 'Line 3: ', 'first'],
    [
      `const methods = { second: (item) => item }\nfunction reduce(state = 0, action) {\n\n  return action ? action.a.b : state\n}`,
      'Line 4: ',
      'second',
    ],
  ]) {
    await load(page, source)
    if (needsCall) await shows(page, '#A form', needsCall).then(() => add(page, 'A', 'x'))
    await shows(page, '#problem', problem)
    if (problem.startsWith('Line'))
      await page.waitForFunction("document.querySelector('.cm-lint-marker-error') !== null")
  }
  await page.evaluate("location.hash = '#code=%%%'")
  await shows(page, '#problem', 'damaged')
  await formed(page)
  assert.match(await page.evaluate('location.hash'), /%%%/)
})

it('stops a program that hangs or floods the page, and runs the next one', async (t) => {
  const page = await open(t, toFragment(`${REDUCE}\nconst methods = {}\nfor (;;);`))
  await shows(page, '#problem', 'did not respond')
  await load(page, `${REDUCE}\nconst methods = { spin(item) { for (;;); } }`)
  await formed(page)
  await add(page, 'A', 'x')
  await shows(page, '#problem', 'did not respond')
  // Just over the limit. Many more take so long in Firefox that the worker counts as hung.
  await load(
    page,
    `${REDUCE}\nconst methods = {}\nMessagePort.prototype.addEventListener = function () { for (let i = 0; i < 600; i++) this.postMessage({ type: 'result' }) }`,
  )
  await shows(page, '#problem', 'too many messages')
  await load(page, `${REDUCE}\nconst methods = { fine: (item) => item }`)
  await shows(page, '#A form', 'fine')
  await add(page, 'A', 'x')
  await shows(page, '#B pre', '"x"')
})

it("gives a program neither the network nor the site's storage", async (t) => {
  const target = `${url}leak`
  const page = await open(
    t,
    toFragment(`${REDUCE}
    const event = (target) => new Promise((resolve, reject) => Object.assign(target, { onopen: resolve, onsuccess: resolve, onerror: reject }))
    const attempts = [
      () => fetch('${target}', { mode: 'no-cors' }),
      () => import('${target}'),
      () => importScripts('${target}'),
      () => event(new WebSocket('${target.replace('http', 'ws')}')),
      () => event(new EventSource('${target}')),
      () => event(indexedDB.open('site')),
      () => document.title,
    ]
    let results
    Promise.allSettled(attempts.map(async (attempt) => attempt())).then((all) => (results = all.map(({ status }) => status).join()))
    const methods = { report: (item) => results ?? new Error('not yet') }`),
  )
  await formed(page)
  await page.waitForFunction(
    () =>
      document.querySelector('#B pre').textContent.includes('"') ||
      document.querySelector('#A form button').click(),
    null,
    { polling: 100 },
  )
  const [results] = JSON.parse(await page.evaluate("document.querySelector('#B pre').textContent"))
  assert.equal(results, Array(7).fill('rejected').join())
  assert.deepEqual(
    requests.filter((request) => request.includes('leak')),
    [],
  )
})

it('runs every example that the docs link to it, and commits its first click', async (t) => {
  const pages = await Array.fromAsync(
    glob(['*.html', 'reference/*.html'], { cwd: path.join(folder, 'docs') }),
  )
  const texts = await Promise.all(
    pages.map((name) => readFile(path.join(folder, 'docs', name), 'utf8')),
  )
  const fragments = new Set(texts.flatMap((text) => text.match(/#code=[\w-]+/g) ?? []))
  assert.ok(fragments.size >= 5)
  const page = await open(t)
  for (const [index, fragment] of [...fragments].entries()) {
    // The extra method shows that this program is the one that runs.
    await load(page, `${fromFragment(fragment)}\nmethods.example${index} = () => {}`)
    await shows(page, '#A fieldset', `example${index}`)
    await formed(page)
    assert.equal(
      await page.evaluate("document.querySelector('#problem').textContent"),
      '',
      fromFragment(fragment),
    )
    await page.evaluate("document.querySelector('#A form button').click()")
    await shows(page, '#A output', 'Committed')
  }
})

it(
  'runs an edit on a phone, and keeps it in the URL',
  leftOut({ webkit: 'the driver cannot set a viewport' }),
  async (t) => {
    const page = await open(t, '', PHONE)
    await formed(page)
    await page.click('.cm-line')
    await page.keyboard.press('Control+End')
    await page.keyboard.type(
      "methods.cheer = function () { return this && methods.add.call(this, 'ü') }",
    )
    await shows(page, '#A fieldset', 'cheer')
    await page.click('#A button:text-is("cheer")')
    await shows(page, '#B pre', '"ü"')
    assert.equal(await overflows(page), false)
    await shot(page, 'playground-phone')
    await page.reload()
    await shows(page, '#A fieldset', 'cheer')
  },
)
