// The package's types in each supported version of TypeScript, and in the API reference.
import assert from 'node:assert/strict'
import { readFileSync, readdirSync } from 'node:fs'
import path from 'node:path'
import { it } from 'node:test'
import { compile, root, run } from './project.mjs'

for (const version of ['typescript-5.0', 'typescript-5', 'typescript', 'typescript-7']) {
  it(`the three files of docs/methods.md compile with ${version}`, () =>
    compile(version, 'tsconfig.versions.json'))
}

it("a server's types compile with TypeScript 5", () =>
  compile('typescript-5', 'tsconfig.node.json'))

it('docs/api is what `cargo xtask reference` writes', () => {
  const written = path.join(root, 'reference')
  run('typedoc/bin/typedoc', '--options', 'xtask/typedoc.json', '--out', written)
  assert.deepEqual(readdirSync('docs/api'), readdirSync(written))
  for (const name of readdirSync(written)) {
    const read = (folder) => readFileSync(path.join(folder, name), 'utf8')
    assert.ok(read('docs/api') === read(written), `${name} is out of date`)
  }
})
