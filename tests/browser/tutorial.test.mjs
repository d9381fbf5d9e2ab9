// Follows docs/tutorial.md as it is written, in an empty folder, with only the package's tarball.
import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtemp, readFile, readdir, rm, writeFile } from 'node:fs/promises'
import os from 'node:os'
import path from 'node:path'
import { after, before, describe, it } from 'node:test'
import { runCommand } from '../command.mjs'
import { packageDir } from '../node/support.mjs'
import { launch, openPage } from './support.mjs'

const text = await readFile('docs/tutorial.md', 'utf8')

/** The contents of the file that the tutorial shows under this name. */
const file = (name) => {
  const found = new RegExp(`\`${name.replace('.', '\\.')}\`:\\n\\n\`\`\`\\w+\\n([\\s\\S]*?)\`\`\``).exec(text)
  assert.ok(found, `the tutorial has ${name}`)
  return found[1]
}

describe('the tutorial', () => {
  let folder, server, browser, address
  before(async () => {
    folder = await mkdtemp(path.join(os.tmpdir(), 'conflux-tutorial-'))
    const npm = path.dirname(packageDir)
    const tarball = path.join(npm, (await readdir(npm)).find((name) => name.endsWith('.tgz')))
    await runCommand('npm', ['init', '-y'], { cwd: folder })
    await runCommand('npm', ['install', '--offline', '--no-audit', '--no-fund', tarball], { cwd: folder })
    for (const name of ['index.html', 'app.js', 'serve.mjs']) await writeFile(path.join(folder, name), file(name))
    server = spawn(process.execPath, ['serve.mjs'], { cwd: folder, env: { ...process.env, PORT: '0' } })
    const [line] = await once(server.stdout, 'data')
    address = /http:\S+/.exec(String(line))[0]
    browser = await launch()
  })
  after(async () => {
    await browser.close()
    server.kill()
    await once(server, 'exit')
    await rm(folder, { recursive: true })
  })

  it('gives an app that works as it says', async () => {
    const context = await browser.newContext()
    const open = () => openPage(context, address)
    const add = async (page, thing) => {
      await page.waitForFunction("document.querySelector('form').onsubmit !== null")
      await page.fill('input', thing)
      await page.press('input', 'Enter')
    }
    const shows = (page, things) =>
      page.waitForFunction((things) => [...document.querySelectorAll('li')].map((li) => li.textContent).join() === things.join(), things)
    const [one, two] = [await open(), await open()]
    await add(one, 'milk')
    await shows(one, ['milk'])
    await shows(two, ['milk'])
    await add(two, 'milk')
    await two.waitForSelector('p:has-text("milk is on the list")')
    await add(two, 'eggs')
    await shows(one, ['milk', 'eggs'])
    await one.click('li:has-text("milk")')
    await shows(two, ['eggs'])
    await one.close()
    await two.close()
    const later = await open()
    await shows(later, ['eggs'])
    await context.close()
  })

  const says = (page, count) => page.waitForSelector(`button:text-is("${count}")`)
  const countsEverywhere = async (pages) => {
    for (const [clicks, page] of pages.entries()) {
      await says(page, clicks)
      await page.waitForFunction("document.querySelector('button').onclick !== null")
      await page.click('button')
      for (const other of pages) await says(other, clicks + 1)
    }
  }

  it('serves the README’s page, whose counter two tabs share', async () => {
    const [, page] = /```html\n([\s\S]*?)```/.exec(await readFile('README.md', 'utf8'))
    await writeFile(path.join(folder, 'readme.html'), page)
    const context = await browser.newContext()
    const open = () => openPage(context, `${address}readme.html`)
    await countsEverywhere([await open(), await open()])
    await context.close()
  })
})
