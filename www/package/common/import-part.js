// Waits for a script that a page downloads only when it first needs it.
import { fail } from './errors.js'

/** A call or the page's first state may wait for the download, in ms. */
const LONGEST_DOWNLOAD = 10_000

/**
 * Rejects with `CANNOT_LOAD`.
 * @type {<Part>(importing: Promise<Part>) => Promise<Part>}
 */
export const importPart = (importing) =>
  new Promise((resolve, reject) => {
    /** @param {string} why */
    const giveUp = (why) =>
      reject(fail('CANNOT_LOAD', `a part of the package cannot be loaded (${why})`))
    const timer = setTimeout(giveUp, LONGEST_DOWNLOAD, 'its download takes too long')
    importing.then(resolve, (error) => giveUp(error.message)).finally(() => clearTimeout(timer))
  })
