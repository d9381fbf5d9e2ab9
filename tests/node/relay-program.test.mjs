// The script of the npm package conflux-relay that finds its binary.
import assert from 'node:assert/strict'
import { cpSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import os from 'node:os'
import path from 'node:path'
import { it } from 'node:test'
import { launcher } from '../../xtask/pack-relay.mjs'

it("names each reason why this platform's package can be missing", (t) => {
  const folder = mkdtempSync(path.join(os.tmpdir(), 'conflux-relay-'))
  t.after(() => rmSync(folder, { recursive: true }))
  cpSync('relay/npm', folder, { recursive: true })
  writeFileSync(path.join(folder, 'package.json'), JSON.stringify(launcher('0.0.0')))
  const { program } = createRequire(import.meta.url)(folder)
  assert.throws(program, {
    code: 'MISSING_PEER',
    message: /--omit=optional.*lockfile is from another platform.*cargo install/,
  })
})
