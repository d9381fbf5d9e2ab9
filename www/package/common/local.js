/** @type {Storage} */
let kept

/**
 * Returns `localStorage`. WebKit sets that to `null` in `window.close()`, before `pagehide`, but an
 * earlier reference still works.
 */
export const local = () => (kept = globalThis.localStorage ?? kept)
