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

/** A statement that moves the times of files back, as if so many days had passed. */
export const passDays = (days) => `UPDATE conflux_files SET touched = touched - ${days} * 86400;
  UPDATE conflux_about SET value = value - ${days} * 86400 WHERE what LIKE 'files unused %'`

/** Returns a function that runs SQL in a relay's data folder. Needs `sqlite3`. */
export const sqlite = (data) => (statement) =>
  run('sqlite3', ['-cmd', '.timeout 10000', path.join(data, 'rooms.sqlite'), statement])
