// Bytes as text, for localStorage and base64.

/** So many arguments fit on the stack in every browser. */
const PIECE = 8192

/**
 * One character for each byte.
 * @param {Uint8Array} bytes
 */
export const toText = (bytes) => {
  let text = ''
  for (let at = 0; at < bytes.length; at += PIECE)
    text += Reflect.apply(String.fromCharCode, null, bytes.subarray(at, at + PIECE))
  return text
}

export const toBytes = (text = '') => {
  const bytes = new Uint8Array(text.length)
  for (let at = 0; at < text.length; at++) bytes[at] = text.charCodeAt(at)
  return bytes
}
