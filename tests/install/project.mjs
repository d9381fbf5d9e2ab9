// Runs a project of `create-conflux` as its README describes.
import assert from 'node:assert/strict'
import { execFile, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, symlinkSync } from 'node:fs'
import { readFile, writeFile } from 'node:fs/promises'
import path from 'node:path'
import { promisify, stripVTControlCharacters } from 'node:util'
import { holdWasm } from '../browser/hold-wasm.mjs'
import { openPage } from '../browser/support.mjs'
import { freePort } from '../node/support.mjs'
import { eventually } from '../relay/support.mjs'
import { shot } from '../site/host.mjs'

export const FRAMEWORKS = ['react', 'vue', 'svelte', 'solid', 'none']

export const npm = (args, options) =>
  promisify(execFile)('npm', args, options).catch(({ message, stdout }) =>
    assert.fail(message + stdout),
  )

/** In tests/packaging, `typescript` is version 6. This gives a project version 7 by that name. */
export const linkTypeScript = (cwd) => {
  const installed = path.join(process.env.CONFLUX_PACKAGING, 'node_modules/@typescript/native')
  mkdirSync(path.join(cwd, 'node_modules'), { recursive: true })
  symlinkSync(installed, path.join(cwd, 'node_modules/typescript'))
}

/**
 * Starts a script that serves the app, and calls `use` with its address. Ends it as Ctrl-C does.
 */
export const serving = async (script, { manager = 'npm', ...options }, use) => {
  const port = await freePort()
  const separator = manager === 'npm' ? ['--'] : []
  const child = spawn(manager, ['run', script, ...separator, '--port', port], {
    ...options,
    env: { ...(options.env ?? process.env), PORT: port },
    detached: true,
    stdio: ['ignore', 'pipe', 'inherit'],
  })
  const closed = once(child, 'close')
  let output = ''
  const address = await new Promise((resolve, reject) => {
    child.stdout.on('data', (chunk) => {
      const found = /http:\/\/[\w.]+:\d+\//.exec(stripVTControlCharacters((output += chunk)))
      if (found) resolve(found[0])
    })
    closed.then(() => reject(new Error(`${manager} run ${script} ended: ${output}`)))
  })
  try {
    await use(address, child)
  } finally {
    if (child.signalCode === null) process.kill(-child.pid, 'SIGINT')
    await closed
  }
}

/** Adds, checks and removes a to-do in two tabs, or with `devices` in two browser profiles. */
export const sharesTodos = async (browser, address, share) => {
  const contexts = [await browser.newContext()]
  if (share === 'devices') contexts.push(await browser.newContext())
  const [one, two] = [
    await openPage(contexts[0], address),
    await openPage(contexts.at(-1), address),
  ]
  for (const text of ['milk', '<b>tea</b>']) {
    await one.fill('form input', text)
    await one.press('form input', 'Enter')
  }
  await two.click('label:has-text("<b>tea</b>")')
  await one.waitForSelector('main li:nth-child(2) :checked')
  await shot(one, 'template')
  for (const text of ['milk', '<b>tea</b>']) await one.click(`[aria-label="Remove ${text}"]`)
  await two.waitForSelector('main li', { state: 'detached' })
  for (const context of contexts) await context.close()
}

/** In production, a project without a login shows that instead of its list. */
export const admitsNobody = async (browser, address) => {
  const context = await browser.newContext()
  const page = await openPage(context, address)
  await page.waitForSelector('text=admits nobody until you add a login')
  assert.ok(await page.isHidden('form'))
  await shot(page, 'template-without-login')
  await context.close()
}

/** Gives a project with a server a login that takes everybody for Ann. */
export const addLogin = async ({ cwd }) => {
  const file = path.join(cwd, 'src/server.ts')
  const code = await readFile(file, 'utf8')
  await writeFile(
    file,
    code.replace(/console\.warn.*\s+return null/, "return { sub: 'ann', role: 'write' }"),
  )
}

export const addTodo = async (page, text) => {
  await page.fill('form input', text)
  await page.press('form input', 'Enter')
}

/**
 * In the template with a document and a server: a first visitor sees the list and edits it while the
 * `.wasm` file is held back.
 */
export const showsFirstView = async (browser, address) => {
  const author = await browser.newContext()
  const visitor = await browser.newContext({ viewport: { width: 390, height: 700 } })
  const one = await openPage(author, address)
  await addTodo(one, 'bread')
  // Another browser has it only once it is saved.
  const witness = await browser.newContext()
  await (await openPage(witness, address)).waitForSelector('main li:has-text("bread")')
  const loadEngine = await holdWasm(visitor)
  const two = await openPage(visitor, address)
  await two.click('label:has-text("bread")')
  await two.waitForSelector('main li :checked')
  await addTodo(two, 'jam')
  await two.waitForSelector('.waiting')
  await shot(two, 'template-first-view')
  loadEngine()
  await one.waitForSelector('main li :checked')
  await two.waitForSelector('body:not(.waiting)')
  for (const text of ['bread', 'jam']) await one.click(`[aria-label="Remove ${text}"]`)
  await two.waitForSelector('main li', { state: 'detached' })
  for (const context of [author, witness, visitor]) await context.close()
}

/** Waits until a page shows this message. */
const shows = (page, message) => page.getByRole('alert').getByText(message).waitFor()

/** In every template: a refused to-do is not lost, and a to-do is added once. */
export const keepsRefusedText = async (browser, address) => {
  const context = await browser.newContext()
  const page = await openPage(context, address)
  const field = page.locator('form input')
  await field.fill('rice')
  await page.dblclick('form button')
  await field.fill('oats')
  for (let i = 0; i < 2; i++) await field.press('Enter')
  await page.waitForSelector('main li:has-text("oats")')
  const messages = await page.getByRole('alert').textContent()
  assert.deepEqual([await page.locator('main li').count(), messages], [2, ''])

  await addTodo(page, 'rice')
  await shows(page, '"rice" is already on the list.')
  assert.equal(await field.inputValue(), 'rice')

  // The user types on before the refusal arrives.
  await field.evaluate((input) => {
    input.form.requestSubmit()
    input.value = 'salt'
  })
  await shows(page, 'Not added: rice')
  assert.equal(await field.inputValue(), 'salt')
  await field.press('Enter')
  await page.waitForSelector('main li:has-text("salt")')
  assert.equal(await page.getByRole('alert').textContent(), 'Not added: rice×')
  await page.getByRole('button', { name: 'Dismiss' }).click()
  assert.equal(await page.getByRole('alert').textContent(), '')
  for (const text of ['rice', 'oats', 'salt']) await page.click(`[aria-label="Remove ${text}"]`)
  await page.waitForSelector('main li', { state: 'detached' })
  await context.close()
}

/** In the template with a document: two tabs see each other, type in one text, and undo. */
export const looksCollaborative = async (browser, address) => {
  const context = await browser.newContext()
  const pages = [await openPage(context, address), await openPage(context, address)]
  const [one, two] = pages
  const haveNotes = async (text) => {
    for (const page of pages)
      await page.waitForFunction((it) => document.querySelector('textarea').value === it, text)
  }
  const button = (name) => one.getByRole('button', { name })
  for (const page of pages) await page.locator('[part~=avatar]').nth(1).waitFor()
  await one.hover('form')
  await two.waitForSelector('[part~=arrow]')
  assert.ok((await button('Undo').isDisabled()) && (await button('Redo').isDisabled()))

  await two.getByLabel('Notes').pressSequentially('on Monday')
  await haveNotes('on Monday')
  await one.getByLabel('Notes').press('Home')
  await one.keyboard.insertText('Shop ')
  await haveNotes('Shop on Monday')
  // The other user's caret is still at the end.
  await two.keyboard.insertText('!')
  await haveNotes('Shop on Monday!')
  await button('Undo').click()
  await haveNotes('on Monday!')
  await button('Redo').click()
  await haveNotes('Shop on Monday!')

  await two.keyboard.insertText(' long'.repeat(2000))
  await shows(two, 'notes: That is too long.')
  await shows(two, 'Not saved: Shop on Monday! long long')
  await haveNotes('Shop on Monday!')
  for (const _ of [1, 2]) await two.getByRole('button', { name: 'Dismiss' }).first().click()

  await addTodo(two, 'figs')
  await one.click('[aria-label="Remove figs"]')
  await two.waitForSelector('main li', { state: 'detached' })
  await button('Undo').click()
  await two.click('[aria-label="Remove figs"]')
  await one.waitForSelector('main li', { state: 'detached' })
  await context.close()
}

/**
 * In the template with a document, under `npm run dev`: the method rejects a duplicate, the schema
 * names the field that it refuses, and an edited method applies to the same list.
 */
export const followsRules = async (browser, address, cwd) => {
  const context = await browser.newContext()
  const [one, two] = [await openPage(context, address), await openPage(context, address)]
  await addTodo(one, 'milk')
  await two.waitForSelector('main li:has-text("milk")')
  await addTodo(two, 'milk')
  await shows(two, '"milk" is already on the list.')
  await addTodo(two, 'x'.repeat(201))
  await shows(two, 'todos.1.text: That is too long.')
  assert.equal(await two.inputValue('form input'), 'x'.repeat(201))

  // Vite reloads a page without a framework, and replaces the modules of the others.
  const pages = [one, two]
  const panel = "document.querySelector('conflux-devtools')"
  for (const page of pages) await page.evaluate(`${panel}.id = 'old'`)
  const file = path.join(cwd, 'src/rules.ts')
  const code = await readFile(file, 'utf8')
  await writeFile(file, code.replace('{ id, text,', '{ id, text: text.toUpperCase(),'))
  for (const page of pages) await page.waitForFunction(`${panel}?.id === ''`)
  await two.reload()
  await addTodo(two, 'tea')
  await one.waitForSelector('[aria-label="Remove TEA"]')
  assert.deepEqual(
    (await one.locator('li label').allTextContents()).map((text) => text.trim()),
    ['milk', 'TEA'],
  )
  await context.close()
}

/**
 * In the template with a reducer and a server, under `npm run dev`: two windows of one browser are
 * two users, and an edited method applies to the same list. Leaves "milk" and "TEA" on it.
 */
export const hasTwoUsers = async (browser, address, cwd) => {
  const context = await browser.newContext()
  const ann = await openPage(context, `${address}?conflux-user=ann`)
  const bob = await openPage(context, `${address}?conflux-user=bob`)
  await addTodo(ann, 'milk')
  await bob.click('[aria-label="Remove milk"]')
  await shows(bob, 'Only ann can remove this.')
  await addTodo(bob, ' ')
  await shows(bob, 'Write something.')

  const file = path.join(cwd, 'src/methods.ts')
  const code = await readFile(file, 'utf8')
  await writeFile(file, code.replace('performId, text,', 'performId, text: text.toUpperCase(),'))
  // Once Vite serves the new code, it has also begun to restart the server.
  const served = async () => (await fetch(`${address}src/methods.ts`)).text()
  await eventually(async () => (await served()).includes('toUpperCase'))
  // Without the query, a window stays its user.
  await bob.goto(address)
  await addTodo(bob, 'tea')
  await ann.click('[aria-label="Remove TEA"]')
  await shows(ann, 'Only bob can remove this.')
  await bob.waitForSelector('main li:has-text("milk")')
  await context.close()
}
