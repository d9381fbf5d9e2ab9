// The templates under `vite dev` with two windows: edits of the reducer, and starting over.
import assert from 'node:assert/strict'
import { readFileSync, realpathSync, writeFileSync } from 'node:fs'
import { after, it } from 'node:test'
import { freePort, packageDir } from '../node/support.mjs'
import { project } from '../relay/app-server.mjs'
import { start } from '../relay/support.mjs'
import { templateFiles } from '../relay/template-app.mjs'
import { launch, openContext, openPage } from './support.mjs'

const browser = await launch()
after(() => browser.close())

for (const share of ['tabs', 'devices']) {
  it(`${share}: ten edits keep every earlier to-do as it was`, { timeout: 180_000 }, async (t) => {
    const files = templateFiles(share)
    files['src/store.ts'] += 'window.node = node'
    // Vite serves a linked package only from its workspace.
    const plugins = share === 'devices' ? "conflux({ server: 'src/server.ts' })" : ''
    files['vite.config.ts'] = `import { conflux } from 'conflux-wasm/vite'
      export default { plugins: [${plugins}], server: { fs: { allow: ['.', ${JSON.stringify(packageDir)}] } } }`
    const [cwd, port] = [realpathSync(project(files)), await freePort()]
    const args = ['node_modules/vite/bin/vite.js', '--host', '127.0.0.1', '--port', port]
    const vite = start(t, process.execPath, args, { cwd, env: { ...process.env, NO_COLOR: '1' } })
    await vite.logged(/Local:/)
    const [context, pages, warnings] = [await openContext(t, browser), [], []]
    context.on('console', (it) => /\([A-Z_]+\)$/.test(it.text()) && warnings.push(it.text()))
    context.on('dialog', (dialog) => dialog.accept())
    for (let i = 0; i < 2; i++) pages.push(await openPage(context, `http://127.0.0.1:${port}/`))

    const onNode = async (page, code) => {
      await page.waitForFunction('window.node')
      return page.evaluate(code)
    }
    const texts = (page) =>
      onNode(page, 'node.read().then(() => node.getState().map((it) => it.text))')
    const reloadedBy = (step) =>
      Promise.all([...pages.map((page) => page.waitForEvent('load')), step()])
    const expected = []
    for (let edit = 1; edit <= 10; edit++) {
      const file = `${cwd}/src/reducer.ts`
      const code = readFileSync(file, 'utf8').replace(
        /text: [^,]+/,
        `text: action.text + ' v${edit}'`,
      )
      await Promise.all(pages.map(texts))
      await reloadedBy(() => writeFileSync(file, code))
      const page = pages[edit % 2]
      await onNode(page, "node.perform('add', ['a'])")
      expected.push(`a v${edit}`)
      assert.deepEqual(await Promise.all(pages.map(texts)), [expected, expected])
    }
    assert.deepEqual([warnings, vite.log.match(/conflux.*(replay|DIVERGED).*/)], [[], null])

    const startOver = async () => {
      await pages[0].keyboard.press('Alt+Shift+D')
      await reloadedBy(() => pages[0].getByRole('button', { name: 'Start over' }).click())
    }
    await startOver()
    await onNode(pages[1], "node.perform('add', ['b'])")
    assert.deepEqual(await Promise.all(pages.map(texts)), [['b v10'], ['b v10']])

    // Another kind of state, which tabs refuse to open.
    await reloadedBy(() => writeFileSync(`${cwd}/src/main.ts`, "import './store'"))
    await Promise.all(pages.map(texts))
    const reducer = 'export const reduce = (state = { count: 0 }) => state'
    await reloadedBy(() => writeFileSync(`${cwd}/src/reducer.ts`, reducer))
    await onNode(pages[0], 'node.ready.catch(() => {})')
    await startOver()
    for (const page of pages)
      assert.deepEqual(await onNode(page, 'node.read().then(() => node.getState())'), { count: 0 })
  })
}
