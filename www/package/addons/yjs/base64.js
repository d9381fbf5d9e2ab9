// Yjs updates are bytes, and actions are JSON.

/** So many arguments fit on the stack in every browser. */
const PIECE = 8192

/** @param {Uint8Array} bytes */
export const toBase64 = (bytes) => {
  let text = ''
  for (let at = 0; at < bytes.length; at += PIECE)
    text += String.fromCharCode(...bytes.subarray(at, at + PIECE))
  return btoa(text)
}

/** @param {string} base64 */
export const fromBase64 = (base64) => {
  const text = atob(base64)
  const bytes = new Uint8Array(text.length)
  for (let at = 0; at < text.length; at++) bytes[at] = text.charCodeAt(at)
  return bytes
}
