// Yjs updates are bytes, and actions are JSON.
import { toBytes, toText } from '../../common/byte-text.js'

/** @param {Uint8Array} bytes */
export const toBase64 = (bytes) => btoa(toText(bytes))

/** @param {string} base64 */
export const fromBase64 = (base64) => toBytes(atob(base64))
