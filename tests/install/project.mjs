// Runs a project of `create-conflux` as its README describes.
import assert from 'node:assert/strict'
import { execFile, spawn } from 'node:child_process'
import { once } from 'node:events'
import { promisify, stripVTControlCharacters } from 'node:util'
import { openPage } from '../browser/support.mjs'
import { freePort } from '../node/support.mjs'
import { shot } from '../site/host.mjs'

export const FRAMEWORKS = ['react', 'vue', 'svelte', 'solid', 'none']

export const npm = (args, options) =>
  promisify(execFile)('npm', args, options).catch(({ message, stdout }) =>
    assert.fail(message + stdout),
  )

/**
 * Starts a script that serves the app, and calls `use` with its address. Ends it as Ctrl-C does.
 */
export const serving = async (script, options, use) => {
  const child = spawn('npm', ['run', script, '--', '--port', await freePort()], {
    ...options,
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
    closed.then(() => reject(new Error(`npm run ${script} ended: ${output}`)))
  })
  try {
    await use(address)
  } finally {
    process.kill(-child.pid, 'SIGINT')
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
  await one.waitForSelector('li:nth-child(2) :checked')
  await shot(one, 'template')
  for (const text of ['milk', '<b>tea</b>']) await one.click(`[aria-label="Remove ${text}"]`)
  await two.waitForSelector('li', { state: 'detached' })
  for (const context of contexts) await context.close()
}
