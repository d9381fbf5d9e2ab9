// Connects a document to a node.
import { createUndo } from '../addons/undo/undo.js'
import { DocumentLink } from '../sync/document/document-link.js'

/** @import { Conflux } from '../api/context.js' */
/** @import { Connect } from '../sync/document/shared-document.js' */

/** @type {(conflux: Conflux) => Connect} */
export const connector = (conflux) => (document) =>
  new DocumentLink(document, { conflux, createUndo })
