// A program in a URL fragment: `#code=`, and then its UTF-8 bytes in base64url.

/** @param {string} source */
export const toFragment = (source) => {
  const binary = Array.from(new TextEncoder().encode(source), (byte) =>
    String.fromCharCode(byte),
  ).join('')
  return `#code=${btoa(binary).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '')}`
}

/**
 * Returns `undefined` if the fragment has no program, and throws if it is damaged.
 * @param {string} fragment
 */
export const fromFragment = (fragment) => {
  const code = new URLSearchParams(fragment.slice(1)).get('code')
  if (code === null) return undefined
  const binary = atob(code.replaceAll('-', '+').replaceAll('_', '/'))
  return new TextDecoder('utf-8', { fatal: true }).decode(
    Uint8Array.from(binary, (character) => character.charCodeAt(0)),
  )
}
