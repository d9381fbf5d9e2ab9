import assert from 'node:assert/strict'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { it } from 'node:test'
import { orderFunctions } from '../../xtask/order-functions.mjs'
import { leb, sized } from '../../xtask/wasm-format.mjs'

const section = (id, items) => leb(id) + sized(leb(items.length) + items.join(''))

it('similar functions become neighbours, and exports keep their results', (t) => {
  const folder = mkdtempSync(path.join(tmpdir(), 'conflux-order-'))
  t.after(() => rmSync(folder, { recursive: true }))
  const file = path.join(folder, 'module.wasm')
  // Each function returns a float with these eight bytes.
  const constants = ['similar1', 'DISTINCT', 'similar2']
  writeFileSync(
    file,
    [
      '\0asm\x01\0\0\0',
      section(1, ['\x60\0\x01\x7c']),
      section(
        3,
        constants.map(() => leb(0)),
      ),
      section(
        7,
        constants.map((_, i) => sized(`f${i}`) + leb(0) + leb(i)),
      ),
      section(
        10,
        constants.map((bytes) => sized(`\0\x44${bytes}\x0b`)),
      ),
    ].join(''),
    'latin1',
  )
  orderFunctions(file)
  assert.match(readFileSync(file, 'latin1'), /similar1.*similar2.*DISTINCT/s)
  const { exports } = new WebAssembly.Instance(new WebAssembly.Module(readFileSync(file)))
  constants.forEach((bytes, i) =>
    assert.equal(exports[`f${i}`](), Buffer.from(bytes).readDoubleLE()),
  )
})
