// Waits for a script that a page downloads only when it first needs it.
import { fail } from './errors.js'

/**
 * A call or the page's first state may wait so many seconds for the download. A timer counts them, so
 * those in which the page stands still do not count.
 */
const LONGEST_DOWNLOAD = 10

/**
 * Rejects with `CANNOT_LOAD`.
 * @type {<Part>(importing: Promise<Part>) => Promise<Part>}
 */
export const importPart = (importing) =>
  new Promise((resolve, reject) => {
    /** @param {string} why */
    const giveUp = (why) =>
      reject(fail('CANNOT_LOAD', `a part of the package cannot be loaded (${why})`))
    /** @param {number} left */
    const tick = (left) =>
      left ? (timer = setTimeout(tick, 1000, left - 1)) : giveUp('its download takes too long')
    /** @type {ReturnType<typeof setTimeout> | undefined} */
    let timer
    tick(LONGEST_DOWNLOAD)
    importing.then(resolve, (error) => giveUp(error.message)).finally(() => clearTimeout(timer))
  })
