// Runs a copy of the retro board, and uses it as a person does.
import assert from 'node:assert/strict'
import { cpSync, mkdtempSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { after } from 'node:test'
import { holdWasm } from '../browser/hold-wasm.mjs'
import { launch, openContext, openPage } from '../browser/support.mjs'
import { freePort } from '../node/support.mjs'
import { eventually, run, start } from '../relay/support.mjs'
import { EXAMPLE } from './tutorial-steps.mjs'
import { shot } from './vite-app.mjs'

const tools = process.env.CONFLUX_PACKAGING
const browser = await launch()
after(() => browser.close())

/** The browser profiles that each test has opened. */
const profiles = new WeakMap()
const profilesOf = (t) => profiles.get(t) ?? profiles.set(t, []).get(t)

/**
 * Starts an app's server, which stops after the test's pages have closed. Otherwise a page that is
 * still downloading Conflux would report the failed download, and fail the test.
 */
export const startServer = (t, command, args, options) => {
  t.after(() => Promise.all(profilesOf(t).map((context) => context.close())))
  return start(t, command, args, { ...options, killSignal: 'SIGTERM' })
}

/** A project with these files of the example, or with all. */
export const createProject = (names = ['.']) => {
  const cwd = mkdtempSync(path.join(tools, 'retro-'))
  const PATH = [path.join(tools, 'node_modules/.bin'), process.env.PATH].join(path.delimiter)
  const env = { ...process.env, PATH, NO_COLOR: '1' }
  for (const name of names)
    cpSync(path.join(EXAMPLE, name), path.join(cwd, name), { recursive: true })
  return {
    cwd,
    env,
    write(files) {
      for (const [name, code] of Object.entries(files)) writeFileSync(path.join(cwd, name), code)
    },
    run: (command) =>
      run('sh', ['-c', command], { cwd, env }).catch((it) => assert.fail(it.stdout + it.stderr)),
    async serve(t, command = 'dev', port) {
      port ??= await freePort()
      const args = [command, '--host', '127.0.0.1', '--port', port]
      const server = startServer(t, 'vite', args, { cwd, env })
      await server.logged(/Local/)
      return Object.assign(server, { port, address: `http://127.0.0.1:${port}/` })
    },
  }
}

/** Starts a project's production build. */
export const startBuilt = async (t, { cwd, env }, port) => {
  port ??= await freePort()
  const [SESSION_SECRET, SEAL_KEY] = ['a', 'b'].map((it) => it.repeat(64))
  const USERS = '{ "Ann": "demo", "Ben": "demo", "Cleo": "demo" }'
  const server = startServer(t, process.execPath, ['dist-server/start.js'], {
    cwd,
    env: { ...env, NODE_ENV: 'production', PORT: port, SESSION_SECRET, SEAL_KEY, USERS },
  })
  const address = `http://127.0.0.1:${port}/`
  await eventually(() => fetch(address).catch(() => false))
  return Object.assign(server, { port, address })
}

export const deploy = async (t, project, port) => {
  await project.run('npm run build')
  return startBuilt(t, project, port)
}

/** With `CONFLUX_SHOTS`, saves a page in both themes, also at a phone's width. */
export const shots = async (page, name) => {
  if (!process.env.CONFLUX_SHOTS) return
  const desktop = page.viewportSize()
  for (const [suffix, size] of [
    ['', desktop],
    ['-phone', { width: 390, height: 844 }],
  ]) {
    await page.setViewportSize(size)
    for (const colorScheme of ['dark', 'light']) {
      await page.emulateMedia({ colorScheme })
      await shot(page, `${name}${suffix}-${colorScheme}`)
    }
  }
  await page.setViewportSize(desktop)
}

/** Opens the board in a new browser profile. */
export const openDevice = async (t, address, options) => {
  const context = await browser.newContext({ viewport: { width: 1160, height: 620 }, ...options })
  profilesOf(t).push(context)
  t.after(() => context.close())
  return openPage(context, address)
}

/** The same, but the page's engine waits until the test calls `page.loadEngine()`. */
export const openFirstView = async (t, address) => {
  const context = await openContext(t, browser)
  profilesOf(t).push(context)
  const loadEngine = await holdWasm(context)
  return Object.assign(await openPage(context, address), { loadEngine })
}

/** A board's address. Before the tutorial's last step, any id names a board. */
export const boardAt = (address, id = '6f1e7c52-3b0a-4d8e-9a41-2c5d7e9f0b13') =>
  `${address}boards/${id}`

/** Code for a page that gets its document. It shares the connection of the page's components. */
export const BOARD = `import('/src/board.ts').then(({ openBoard }) =>
  (globalThis.board ??= openBoard(location.pathname.split('/')[2])))`

export const fromBoard = (page, expression) =>
  page.evaluate(`${BOARD}.then((board) => ${expression})`)

export const hasStatus = (page, text) =>
  page.waitForFunction((text) => document.querySelector('.status')?.textContent === text, text)

export const logIn = async (page, user, password = 'demo') => {
  await page.fill('[name=user]', user)
  await page.fill('[name=password]', password)
  await page.click('text=Log in')
  return page
}

export const column = (page, name) => page.locator(`main section[aria-label="${name}"]`)

export const addCard = async (page, name, text) => {
  const field = column(page, name).getByPlaceholder('Add a card')
  await field.fill(text)
  await field.press('Enter')
}

/** Waits until a column has exactly these cards. */
export const hasCards = (page, name, texts) =>
  page.waitForFunction(
    ([name, texts]) => {
      const fields = document
        .querySelector(`main [aria-label="${name}"]`)
        ?.querySelectorAll('textarea')
      return fields && [...fields].map(({ value }) => value).join('|') === texts.join('|')
    },
    [name, texts],
  )

/** Starts another round of votes, and confirms that it replaces the last result. */
export const startNextRound = (page) => {
  page.once('dialog', (dialog) => dialog.accept())
  return page.click('text=Start voting')
}

/** Votes for the card at this position on the board, and waits for the server's answer. */
export const vote = async (page, index) => {
  const card = page.locator('main li').nth(index)
  await card.getByText('Vote', { exact: true }).click()
  await card.locator('[aria-pressed=true]').waitFor()
}

export const isRejected = (page, message) => page.waitForSelector(`.toast:text-is("${message}")`)

/** Draws a chart, and chooses it in the first card's file input. */
export const attachChart = (page, imageHeight = 240) =>
  page.evaluate(async (imageHeight) => {
    const canvas = new OffscreenCanvas(640, imageHeight)
    const context = canvas.getContext('2d')
    context.fillStyle = '#e3f3ea'
    context.fillRect(0, 0, 640, imageHeight)
    for (const [i, height] of [170, 182, 160, 176, 124, 98, 88, 84].entries()) {
      context.fillStyle = i < 4 ? '#9fcdb4' : '#1f7a4d'
      context.beginPath()
      context.roundRect(42 + i * 72, 214 - height, 52, height, 8)
      context.fill()
    }
    const input = document.querySelector('[type=file]')
    const file = new File([await canvas.convertToBlob()], 'chart.png', { type: 'image/png' })
    Object.defineProperty(input, 'files', { value: [file] })
    input.dispatchEvent(new Event('change', { bubbles: true }))
  }, imageHeight)

/** Creates a board on the page with the list, and returns its id. */
export const createBoard = async (page, title = 'Sprint 42') => {
  // In Firefox, `fill` assigns the value, which React does not take for the user's input.
  await page.getByPlaceholder('Title of a new board').pressSequentially(title)
  await page.click('text=Create')
  await page.waitForSelector(`h1:text-is("${title}")`)
  return page.url().split('/').at(-1)
}

/** Returns a new invitation link from the Share dialog. */
export const createLink = async (page, role) => {
  await page.click('header > button:text-is("Share")')
  await page.getByLabel('Invite as').selectOption(role)
  await page.click('text=Create link')
  const link = await page.getByLabel('Invitation link').inputValue()
  await page.keyboard.press('Escape')
  return link
}

/** Follows an invitation link in a new browser profile, through the login. */
export const join = async (t, link, user, options) => {
  const page = await logIn(await openDevice(t, link, options), user)
  await page.click('text=Join the board')
  await page.waitForSelector(`conflux-avatars [title*=${user}]`)
  return page
}
