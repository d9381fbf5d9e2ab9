// Places similar functions of a WebAssembly module close together, because gzip only finds
// repetitions within 32 KB.
import { execFileSync } from 'node:child_process'
import { appendFileSync, readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { leb, reader, sections, sized } from './wasm-format.mjs'

const CODE_SECTION = 10
/** Functions are compared by their byte sequences of this length. */
const GRAM_BYTES = 4
/** The weight that earlier functions keep each time another one is placed. */
const DECAY = 0.95
/** What rustc and wasm-bindgen use. The optimised module no longer lists them. */
const FEATURES = ['bulk-memory', 'multivalue', 'nontrapping-float-to-int', 'reference-types']

/**
 * Greedily picks the function that shares the most rare sequences with those just placed. Returns
 * indices into `bodies`.
 */
const bySimilarity = (/** @type {string[]} */ bodies) => {
  const functions = bodies.map((body, index) => ({
    index,
    score: 0,
    grams: new Set(Array.from(body, (_, at) => body.slice(at, at + GRAM_BYTES))),
  }))
  const usersByGram = new Map()
  for (const one of functions) {
    for (const gram of one.grams) usersByGram.set(gram, [...(usersByGram.get(gram) ?? []), one])
  }
  const remaining = new Set(functions)
  return bodies.map(() => {
    const next = [...remaining].reduce((best, one) => (one.score > best.score ? one : best))
    remaining.delete(next)
    for (const one of remaining) one.score *= DECAY
    for (const gram of next.grams) {
      const users = usersByGram.get(gram)
      for (const one of users) one.score += 1 / users.length / one.grams.size
    }
    return next.index
  })
}

/**
 * Rewrites the module in `file`. Skips development builds: only `shrink` in build.rs strips the
 * list of features.
 */
export const orderFunctions = (/** @type {string} */ file) => {
  const wasm = readFileSync(file)
  const module = new WebAssembly.Module(wasm)
  if (WebAssembly.Module.customSections(module, 'target_features').length > 0) return
  const code = reader([...sections(wasm)].filter(({ id }) => id === CODE_SECTION)[0].body)
  const bodies = Array.from({ length: code.number() }, code.chunk)
  const order = bySimilarity(bodies)
  // Each function is named after its position. wasm-opt sorts by name, renumbers all references and
  // drops the names.
  const imported = WebAssembly.Module.imports(module).filter(
    ({ kind }) => kind === 'function',
  ).length
  const names = bodies.map(
    (_, index) => leb(imported + index) + sized(String(order.indexOf(index)).padStart(6, '0')),
  )
  const functionNames = leb(1) + sized(leb(names.length) + names.join(''))
  appendFileSync(file, leb(0) + sized(sized('name') + functionNames), 'latin1')
  // The levels run no passes, but make wasm-opt write compact code.
  const flags = [
    '--reorder-functions-by-name',
    '--optimize-level=2',
    '--shrink-level=2',
    ...FEATURES.map((name) => `--enable-${name}`),
  ]
  execFileSync(process.execPath, [
    createRequire(import.meta.url).resolve('binaryen/bin/wasm-opt'),
    file,
    ...flags,
    '-o',
    file,
  ])
}
