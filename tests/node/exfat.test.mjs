// A node's folder on a real exFAT disk, which cannot hold the socket that locks it.
import assert from 'node:assert/strict'
import { execFileSync, spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { it } from 'node:test'
import { needs, needsLinux } from '../needs.mjs'
import { closeAll, imported as conflux, methods, reduce } from './support.mjs'

const skip = needs('exfat') || needsLinux || (process.getuid() !== 0 && 'needs root')

it('a folder on exFAT keeps the state, and is for one node at a time', { skip }, async (t) => {
  const root = mkdtempSync(path.join(os.tmpdir(), 'conflux-exfat-'))
  t.after(() => rmSync(root, { recursive: true }))
  const [image, disk] = [path.join(root, 'image'), path.join(root, 'disk')]
  mkdirSync(disk)
  writeFileSync(image, Buffer.alloc(8 << 20))
  const mounted = spawnSync('sh', [
    '-c',
    'mkfs.exfat "$0" && mount -t exfat-fuse -o loop "$0" "$1"',
    image,
    disk,
  ])
  if (mounted.status !== 0) {
    t.diagnostic(String(mounted.stderr))
    return t.skip('needs FUSE and a loop device')
  }
  const start = () =>
    conflux({
      id: 'a',
      clusterSize: 1,
      channel: { name: 'memory' },
      storage: { name: 'file', path: path.join(disk, 'a') },
      methods,
      reduce,
    })
  const nodes = [start()]
  try {
    await nodes[0].perform('append', [1])
    nodes.push(start())
    assert.equal(
      (await new Promise((resolve) => nodes[1].on('error', resolve))).code,
      'STORAGE_LOCKED',
    )
    await nodes[0].close()
    await nodes[1].perform('append', [2])
    assert.deepEqual(nodes[1].getState(), [1, 2])
  } finally {
    await closeAll(nodes)
    execFileSync('umount', ['--lazy', disk])
  }
})
