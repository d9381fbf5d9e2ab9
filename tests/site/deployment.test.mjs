// A new deployment of the website replaces the old one while its pages are cached or open.
import assert from 'node:assert/strict'
import { existsSync, readFileSync, readdirSync } from 'node:fs'
import path from 'node:path'
import { it } from 'node:test'
import { freeze, keepAssets, listAssets } from '../../www/site/assets.mjs'
import { serve } from '../browser/static.mjs'
import { folderWith } from '../relay/support.mjs'
import { folder } from './host.mjs'

const DAY = 86_400_000

it('has no script or WebAssembly module whose name stays when it changes', () => {
  const names = readdirSync(folder, { recursive: true }).filter((name) => /\.(js|wasm)$/.test(name))
  const listed = JSON.parse(readFileSync(path.join(folder, 'assets.json'), 'utf8'))
  assert.ok(names.length > 10)
  assert.deepEqual(
    names.filter((name) => !(name in listed)),
    [],
  )
})

it("keeps an earlier deployment's files for 30 days after they were replaced", async (t) => {
  const deploy = async (version, live, day) => {
    const site = folderWith({
      'index.html': '<script src="app.js"></script>',
      'app.js': '',
      'lazy.js': version,
    })
    freeze(site, ['app.js', 'lazy.js'])
    listAssets(site)
    await keepAssets(site, await serve(t, live), day * DAY)
    return site
  }
  const first = await deploy('1', folderWith(), 0)
  const lazy =
    /"(.*)app.js"/.exec(readFileSync(path.join(first, 'index.html'), 'utf8'))[1] + 'lazy.js'
  const third = await deploy('3', await deploy('2', first, 100), 129)
  assert.equal(readFileSync(path.join(third, lazy), 'utf8'), '1')
  assert.equal(existsSync(path.join(await deploy('4', third, 131), lazy)), false)
})
