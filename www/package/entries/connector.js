// Connects a document to a node.
import { createUndo } from '../addons/undo.js'
import { DocumentLink } from '../bindings/stores/document/document-link.js'

/** @import { Conflux } from '../api/context.js' */
/** @import { Connect } from '../bindings/stores/document/shared-document.js' */

/** @type {(conflux: Conflux) => Connect} */
export const connector = (conflux) => (document) =>
  new DocumentLink(document, { conflux, createUndo })
