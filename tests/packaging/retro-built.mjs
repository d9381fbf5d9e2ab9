// Builds the retro example for production, and sets up its boards, members and outages.
import { eventually } from '../relay/support.mjs'
import {
  addCard,
  createBoard,
  createLink,
  createProject,
  hasCards,
  join,
  logIn,
  openDevice,
  startBuilt,
} from './retro-app.mjs'

export const project = createProject()
await project.run('npm run build')

export const VIEWING = 'text=You can only view this board.'
export const REMOVED = 'h1:text-is("You no longer have access")'
export const UNSENT = 'Offline. Your changes are kept here, and are sent later.'

/** Starts the server, and has Ann create a board with one card. */
export const setUp = async (t, title) => {
  const server = await startBuilt(t, project)
  const ann = await logIn(await openDevice(t, server.address), 'Ann')
  await createBoard(ann, title)
  await addCard(ann, 'Went well', 'Friday demos')
  return { server, ann }
}

/** Notes whether a selector ever matches, from now on and after reloads. */
export const watchFor = async (page, selector) => {
  const watch = (selector) =>
    new MutationObserver(() => {
      if (document.querySelector(selector)) sessionStorage[selector] = 'seen'
    }).observe(document, { subtree: true, childList: true, attributes: true, characterData: true })
  await page.addInitScript(watch, selector)
  await page.evaluate(watch, selector)
  return () => page.evaluate((selector) => selector in sessionStorage, selector)
}

/** Lets a test cut a page's sockets while its HTTP requests work, or delay what they send. */
export const controlSockets = async (page) => {
  const [sockets, held] = [[], []]
  let state = 'open'
  await page.routeWebSocket(/conflux/, (socket) => {
    if (state === 'cut') return socket.close()
    const server = socket.connectToServer()
    socket.onMessage((it) => (state === 'held' ? held.push([server, it]) : server.send(it)))
    sockets.push(Object.assign(socket, { isPage: true }), server)
  })
  await page.reload()
  await page.waitForSelector('conflux-avatars [part~=own]')
  return {
    hold: () => (state = 'held'),
    /** Loses what the open sockets send. New ones work. */
    mute() {
      for (const socket of sockets) if (socket.isPage) socket.onMessage(() => {})
    },
    drop() {
      state = 'open'
      held.length = 0
    },
    async cut() {
      state = 'cut'
      for (const socket of sockets.splice(0)) await socket.close()
    },
    async mend() {
      state = 'open'
      for (const [server, message] of held.splice(0)) server.send(message)
    },
  }
}

export const changeMember = async (owner, change) => {
  await owner.click('header > button:text-is("Share")')
  await change(owner.locator('dialog li:has-text("Ben")'))
  await owner.keyboard.press('Escape')
}
export const setRole = (role) => (row) => row.locator('select').selectOption(role)
export const remove = (row) => row.getByText('Remove').click()

export const typeAtEnd = async (page, text) => {
  await page.locator('main textarea').first().press('End')
  await page.keyboard.type(text)
}
export const hasUnsaved = (page, text) =>
  eventually(async () => (await page.getByLabel('Not saved').inputValue()).trim() === text)
export const boxOf = (page, selector) => page.locator(selector).boundingBox()
export const controlsOf = (page) =>
  page
    .locator('main')
    .locator('button, input, .handle, textarea:read-write')
    .filter({ visible: true })

/** Ann's board with a second card, and Ben as an editor whose sockets the test controls. */
export const setUpEditor = async (t) => {
  const { server, ann } = await setUp(t, 'Sprint 44')
  await addCard(ann, 'Actions', 'Saved')
  const ben = await join(t, await createLink(ann, 'editor'), 'Ben')
  const sockets = await controlSockets(ben)
  await hasCards(ben, 'Actions', ['Saved'])
  return { server, ann, ben, sockets }
}
