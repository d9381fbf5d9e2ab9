// Helpers for tests of files.
import { createHash } from 'node:crypto'
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import { packageDir } from '../node/support.mjs'
import { run } from './support.mjs'

export const { openFiles } = await import(pathToFileURL(path.join(packageDir, 'files.js')).href)

export const FILES = ['--files', '1000000000']

export const idOf = (bytes) => createHash('sha256').update(bytes).digest('hex')

/** Bytes that differ for each seed, and do not compress. */
export const content = (seed, size) =>
  createHash('shake128', { outputLength: size }).update(String(seed)).digest()

export const photo = (seed, size) => new Blob([content(seed, size)], { type: 'image/jpeg' })

export const hashOf = async (blob) => idOf(Buffer.from(await blob.arrayBuffer()))

export const COUNT_CHUNKS = 'SELECT count(*) FROM conflux_file_chunks'

/** How many pieces of files are in a relay's data folder. Needs `sqlite3`. */
export const countChunks = async (data) =>
  Number(
    await run('sqlite3', ['-cmd', '.timeout 10000', path.join(data, 'rooms.sqlite'), COUNT_CHUNKS]),
  )
