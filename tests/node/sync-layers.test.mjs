// The folders of the document and its engine, as docs/internals/stores.md describes them.
import assert from 'node:assert/strict'
import { readFileSync, readdirSync } from 'node:fs'
import { it } from 'node:test'

const root = new URL('../../www/package/sync/', import.meta.url)
const LAYERS = [
  ['data'],
  ['merge'],
  ['patches'],
  ['node'],
  ['replica'],
  ['document', 'store', 'text'],
]

it('each folder imports code and types only from the layers below it', () => {
  assert.deepEqual(readdirSync(root).sort(), LAYERS.flat().sort())
  for (const [level, folders] of LAYERS.entries()) {
    for (const folder of folders) {
      const allowed = [folder, ...LAYERS.slice(0, level).flat()]
      for (const file of readdirSync(new URL(folder, root))) {
        const source = readFileSync(new URL(`${folder}/${file}`, root), 'utf8')
        for (const [, sibling, library] of source.matchAll(/'\.\.\/(\w+)\/|from '(\w+)/g))
          assert.ok(allowed.includes(sibling ?? library), `${file} imports ${sibling ?? library}`)
      }
    }
  }
})
