// `node xtask/size.mjs FOLDER [--check]`: prints what a browser downloads of the package in this
// folder, and compares it with size.txt, which records how large that may be. With --check, fails
// if it has grown by more than two percent.
import { readFile } from 'node:fs/promises'
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import { gzipSync } from 'node:zlib'
import { build } from 'esbuild'

/** What pages load: the module, the entry with all that it imports, and two workers. */
const FILES = ['conflux_bg.wasm', 'browser.js', 'timer.js', 'ports.js']

/**
 * The files that a browser downloads, bundled and minified.
 * @param {string} folder The package.
 */
export const downloads = (folder) =>
  Promise.all(
    FILES.map(async (name) => {
      const file = path.join(folder, name)
      if (name.endsWith('.wasm')) return { name, bytes: await readFile(file) }
      // What few programs need is loaded by those.
      const external = ['./offline.js']
      const { outputFiles } = await build({
        entryPoints: [file],
        external,
        bundle: true,
        minify: true,
        format: 'esm',
        write: false,
        logLevel: 'error',
      })
      return { name, bytes: Buffer.from(outputFiles[0].contents) }
    }),
  )

/** @param {Uint8Array} bytes */
export const gzipped = (bytes) => gzipSync(bytes, { level: 9 }).length

/** @param {string} folder */
const report = async (folder) => {
  let total = 0
  console.log('what a browser downloads, minified, gzip -9:')
  for (const { name, bytes } of await downloads(folder)) {
    total += gzipped(bytes)
    console.log(
      `  ${name.padEnd(16)}${String(bytes.length).padStart(8)} bytes, ${String(gzipped(bytes)).padStart(7)} gzipped`,
    )
  }
  console.log(`  ${'total'.padEnd(16)}${' '.repeat(16)}${String(total).padStart(7)} gzipped`)
  const recorded = Number(await readFile(new URL('size.txt', import.meta.url), 'utf8'))
  if (total <= recorded * 1.02) return
  console.log(`xtask/size.txt says ${recorded}: find out why it has grown, or write ${total} there`)
  if (process.argv.includes('--check')) process.exitCode = 1
}

if (import.meta.url === pathToFileURL(process.argv[1]).href) await report(process.argv[2])
