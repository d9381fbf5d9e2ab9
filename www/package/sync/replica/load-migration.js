// Downloads the conversion of an older version's changes when a page first needs it.
import { fail } from '../../common/errors.js'

/** @import { ChangeMigrator } from './old-changes.js' */

/** The page shows nothing while it waits for the download, in ms. */
const LONGEST_DOWNLOAD = 10_000

/** @returns {Promise<typeof import('./sharedmigration.js')>} */
const loadMigration = () =>
  new Promise((resolve, reject) => {
    /** @param {string} why */
    const giveUp = (why) =>
      reject(fail('CANNOT_LOAD', `a part of the package cannot be loaded (${why})`))
    const timer = setTimeout(giveUp, LONGEST_DOWNLOAD, 'its download takes too long')
    import('./sharedmigration.js')
      .then(resolve, (error) => giveUp(error.message))
      .finally(() => clearTimeout(timer))
  })

/** @type {ChangeMigrator} */
export const changeMigrator = (model, migrate, reduce, unsaved) => async (saved, changes) =>
  (await loadMigration()).changeMigrator(model, migrate, reduce, unsaved)(saved, changes)
