import assert from 'node:assert/strict'
import { it } from 'node:test'
import { minifyLinkNames } from '../../xtask/link-names.mjs'

const sized = (bytes) => [bytes.length, ...bytes]
const text = (name) => sized(Buffer.from(name))

/**
 * A minified module that imports a function and exports it as `name`, with a script that calls it.
 */
const release = (name) => {
  const [types, imports, exports] = [
    [1, 0x60, 0, 1, 0x7f],
    [1, ...text('host'), ...text('answer'), 0, 0],
    [1, ...text(name), 0, 0],
  ].map(sized)
  const wasm = Buffer.from([
    0,
    ...Buffer.from('asm'),
    1,
    0,
    0,
    0,
    1,
    ...types,
    2,
    ...imports,
    7,
    ...exports,
  ])
  const { modules, script } = minifyLinkNames(
    [wasm],
    `return new WebAssembly.Instance(module, { host: { answer: () => 7 } }).exports.${name}()`,
  )
  return { wasm: modules[0], script }
}
const run = ({ script }, { wasm }) => new Function('module', script)(new WebAssembly.Module(wasm))

it('a minified module links to its own script, and not to one with another interface', () => {
  const [old, current] = ['corenode_read', 'corenode_destroy'].map(release)
  assert.doesNotMatch(current.wasm + current.script, /corenode/)
  assert.equal(run(current, current), 7)
  assert.throws(() => run(old, current), WebAssembly.LinkError)
})
