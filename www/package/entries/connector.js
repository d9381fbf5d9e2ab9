// Connects a document to a node.
import { createUndo } from '../addons/undo/undo.js'
import { DocumentConnection } from '../sync/document/document-connection.js'

/** @import { Conflux } from '../api/context.js' */
/** @import { Connect } from '../sync/document/shared-document.js' */

/** @type {(conflux: Conflux) => Connect} */
export const connector = (conflux) => (document, headStart) =>
  new DocumentConnection(document, { conflux, createUndo, headStart })
