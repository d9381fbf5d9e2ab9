// Connects a document to a node.
import { createUndo } from '../addons/undo/undo.js'
import { fail } from '../common/errors.js'
import { DocumentLink } from '../sync/document/document-link.js'

/** @import { Conflux } from '../api/context.js' */
/** @import { ChangeMigrator } from '../sync/connection/old-changes.js' */
/** @import { Connect } from '../sync/document/shared-document.js' */

const loadMigration = () =>
  import('./sharedmigration.js').catch((error) => {
    throw fail('CANNOT_LOAD', `a part of the package cannot be loaded (${error.message})`)
  })

/** @type {ChangeMigrator} */
const changeMigrator = (model, migrate, reduce) => async (saved, changes) =>
  (await loadMigration()).changeMigrator(model, migrate, reduce)(saved, changes)

/** @type {(conflux: Conflux) => Connect} */
export const connector = (conflux) => (document) =>
  new DocumentLink(document, { conflux, createUndo, changeMigrator })
