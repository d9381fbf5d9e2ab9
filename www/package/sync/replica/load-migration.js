// Downloads the conversion of an older version's changes when a page first needs it.
import { importPart } from '../../common/import-part.js'

/** @import { ChangeMigrator } from './old-changes.js' */

/** @type {ChangeMigrator} */
export const changeMigrator = (model, migrate, reduce, unsaved) => async (saved, changes) => {
  const part = await importPart(import('./sharedmigration.js'))
  return part.changeMigrator(model, migrate, reduce, unsaved)(saved, changes)
}
