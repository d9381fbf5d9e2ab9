// The keys of a `Map` in its JSON form, which is stored: see converter.js.

/** @import { Id } from './scope.js' */

/** @param {string} key */
const isEscaped = (key) => {
  if (key[0] !== '#') return false
  const digits = key.replace(/^#+/, '')
  return Number.isFinite(Number(digits)) && `${Number(digits)}` === digits
}

/** @param {Id} key */
export const encodeKey = (key) => (typeof key === 'number' || isEscaped(key) ? `#${key}` : key)

/** @param {string} key */
export const decodeKey = (key) => {
  if (!isEscaped(key)) return key
  return key.startsWith('##') ? key.slice(1) : Number(key.slice(1))
}
