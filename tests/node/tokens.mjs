// A relay that checks tokens, and tokens for it.
import { createHmac } from 'node:crypto'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import os from 'node:os'
import path from 'node:path'
import { after } from 'node:test'
import { startRelay } from './support.mjs'

const key = 'k'.repeat(40)

/** Signs exactly these claims. By default they expire in ten minutes. */
export const signWith = (key, claims) => {
  const parts = [{ alg: 'HS256' }, { exp: Date.now() / 1000 + 600, ...claims }]
  const text = parts
    .map((part) => Buffer.from(JSON.stringify(part)).toString('base64url'))
    .join('.')
  return `${text}.${createHmac('sha256', key).update(text).digest('base64url')}`
}

export const sign = (claims, seconds = 600) =>
  signWith(key, { exp: Date.now() / 1000 + seconds, sub: 'user', ...claims })

/** Starts a relay until the end of the file. Only the `judge` role judges. Returns its URL. */
export const relayWithTokens = async (...args) => {
  const folder = await mkdtemp(path.join(os.tmpdir(), 'conflux-key-'))
  await writeFile(path.join(folder, 'key'), key)
  const relay = await startRelay({
    args: ['--memory', '--auth-key', path.join(folder, 'key'), ...args],
  })
  after(async () => {
    await relay.stop()
    await rm(folder, { recursive: true })
  })
  return `ws://${relay.address}/ws`
}
