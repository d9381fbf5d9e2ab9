/** @type {Storage} */
let kept

/**
 * Returns `localStorage`. WebKit sets that to `null` in `window.close()`, before `pagehide`, but an
 * earlier reference still works. A server has none: Node.js warns about its own, which all users
 * would share.
 */
export const local = () => (kept = (globalThis.document && globalThis.localStorage) ?? kept)
