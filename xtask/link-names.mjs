// Minifies the names that link the WebAssembly modules to their script. Pages download each name
// twice, and no JavaScript minifier can change them.
import { createHash } from 'node:crypto'
import { HEADER_BYTES, leb, sections, sized } from './wasm-format.mjs'

/** The ids of the import and export sections. */
const LINK_SECTIONS = [2, 7]

/** @param {Buffer<ArrayBuffer>} wasm */
const namesIn = (wasm) => {
  const module = new WebAssembly.Module(wasm)
  const links = [...WebAssembly.Module.imports(module), ...WebAssembly.Module.exports(module)]
  return links.filter(({ kind }) => kind !== 'memory').map(({ name }) => name)
}

/** @type {(wasm: Buffer, short: Map<string, string>) => Buffer} */
const rename = (wasm, short) => {
  const parts = [...sections(wasm)].map(({ id, body }) => {
    if (LINK_SECTIONS.includes(id))
      for (const [from, to] of short) body = body.replaceAll(sized(from), () => sized(to))
    return Buffer.from(leb(id) + sized(body), 'latin1')
  })
  return Buffer.concat([wasm.subarray(0, HEADER_BYTES), ...parts])
}

/**
 * @param {Buffer<ArrayBuffer>[]} modules The first has only names that all the others have too.
 * @param {string} script wasm-bindgen's script, which serves them all.
 */
export const minifyLinkNames = (modules, script) => {
  const names = [...new Set(modules.flatMap(namesIn))]
  const short = new Map(names.map((name, i) => [name, `$${i.toString(36)}`]))
  // Numbers would also match in another release's module, so one import identifies the interface: a
  // mix fails to link.
  short.set(names[0], `abi_${createHash('sha256').update(names.join()).digest('hex').slice(0, 8)}`)
  return {
    modules: modules.map((wasm) => rename(wasm, short)),
    script: script.replace(/\w+/g, (word) => short.get(word) ?? word),
  }
}
