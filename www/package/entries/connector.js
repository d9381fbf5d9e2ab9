// Connects a document to a node.
import { createUndo } from '../addons/undo/undo.js'
import { fail } from '../common/errors.js'
import { DocumentConnection } from '../sync/document/document-connection.js'

/** @import { Conflux } from '../api/context.js' */
/** @import { ChangeMigrator } from '../sync/connection/old-changes.js' */
/** @import { Connect } from '../sync/document/shared-document.js' */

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
const changeMigrator = (model, migrate, reduce, unsaved) => async (saved, changes) =>
  (await loadMigration()).changeMigrator(model, migrate, reduce, unsaved)(saved, changes)

/** @type {(conflux: Conflux) => Connect} */
export const connector = (conflux) => (document, headStart) =>
  new DocumentConnection(document, { conflux, createUndo, changeMigrator, headStart })
