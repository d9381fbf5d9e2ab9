// Minifies the names that link the WebAssembly module to its script. Pages download each name twice, and no JavaScript
// minifier can change them.
import { createHash } from 'node:crypto'

const HEADER_BYTES = 8
/** The ids of the import and export sections. */
const LINK_SECTIONS = [2, 7]

/** Encodes a number as unsigned LEB128. @type {(n: number) => number[]} */
const leb = (n) => (n < 128 ? [n] : [(n & 127) | 128, ...leb(n >> 7)])

/** A name as the module stores it, after its length. */
const stored = (/** @type {string} */ name) => String.fromCharCode(...leb(name.length)) + name

/** @param {Buffer} wasm */
function* sections(wasm) {
  for (let at = HEADER_BYTES; at < wasm.length;) {
    const id = wasm[at++]
    let size = 0
    for (let shift = 0, more = true; more; shift += 7) {
      size |= (wasm[at] & 127) << shift
      more = wasm[at++] > 127
    }
    yield { id, body: wasm.toString('latin1', at, at + size) }
    at += size
  }
}

/**
 * @param {Buffer<ArrayBuffer>} wasm
 * @param {string} script wasm-bindgen's script for that module.
 */
export const minifyLinkNames = (wasm, script) => {
  const module = new WebAssembly.Module(wasm)
  const links = [...WebAssembly.Module.imports(module), ...WebAssembly.Module.exports(module)]
  const names = links.filter(({ kind }) => kind !== 'memory').map(({ name }) => name)
  const short = new Map(names.map((name, i) => [name, `$${i.toString(36)}`]))
  // Numbers would also match in another release's module, so one import identifies the interface: a mix fails to link.
  short.set(names[0], `abi_${createHash('sha256').update(names.join()).digest('hex').slice(0, 8)}`)
  const parts = [...sections(wasm)].flatMap(({ id, body }) => {
    if (LINK_SECTIONS.includes(id)) for (const [from, to] of short) body = body.replaceAll(stored(from), () => stored(to))
    return [Buffer.from([id, ...leb(body.length)]), Buffer.from(body, 'latin1')]
  })
  return {
    wasm: Buffer.concat([wasm.subarray(0, HEADER_BYTES), ...parts]),
    script: script.replace(/\w+/g, (word) => short.get(word) ?? word),
  }
}
