// The parts of WebAssembly's binary format that packing needs. Bytes are held in latin1 strings.

export const HEADER_BYTES = 8

/**
 * Encodes a number as unsigned LEB128.
 * @type {(n: number) => string}
 */
export const leb = (n) =>
  n < 128 ? String.fromCharCode(n) : String.fromCharCode((n & 127) | 128) + leb(n >> 7)

/** Prefixes bytes with their length. */
export const sized = (/** @type {string} */ bytes) => leb(bytes.length) + bytes

/** Reads LEB128 numbers and length-prefixed bytes in sequence. */
export const reader = (/** @type {string} */ bytes) => {
  let at = 0
  /** @returns {number} */
  const number = () => {
    const byte = bytes.charCodeAt(at++)
    return byte > 127 ? (byte & 127) + 128 * number() : byte
  }
  const chunk = () => {
    const length = number()
    at += length
    return bytes.slice(at - length, at)
  }
  return { number, chunk, hasMore: () => at < bytes.length }
}

/** @param {Buffer} wasm */
export function* sections(wasm) {
  const { number, chunk, hasMore } = reader(wasm.toString('latin1', HEADER_BYTES))
  while (hasMore()) yield { id: number(), body: chunk() }
}
