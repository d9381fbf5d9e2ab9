// The files of a document: those of whichever node it has. Calls wait for its engine.
import { call } from '../common/errors.js'
import { badArgument } from '../common/options.js'
import { followNode, internalsOf, nodeOf, watchNode } from '../common/source.js'

/** @import { AnyNode } from '../api/context.js' */
/** @import { Internals } from '../common/source.js' */
/** @import { Files } from '../types/files.js' */
/** @import { Shared } from '../types/shared.js' */

/** @type {WeakMap<object, Files>} */
const opened = new WeakMap()
/** @type {readonly never[]} */
const NO_UPLOADS = []

/** @type {(shared: Shared<any>, filesOf: (node: AnyNode) => Files) => Files} */
export const documentFiles = (shared, filesOf) => {
  const { document } = /** @type {Internals} */ (internalsOf(shared))
  const known = opened.get(document)
  if (known) return known
  followNode(shared, (node) => {
    // That resumes the uploads of earlier pages.
    filesOf(node)
    return node.on('rejected', ({ name, args, error }) => {
      if (name === 'files.add') document.reject(error, { method: name, args })
    })
  })
  const loaded = () => shared.loaded().then(filesOf)
  /** @type {Files & { __v_skip: true }} */
  const files = {
    // Vue must not wrap it.
    __v_skip: true,
    add: async (blob) => (await loaded()).add(blob),
    get: async (file, options) => (await loaded()).get(file, options),
    copy: async (file, options) => (await loaded()).copy(file, options),
    remove: async (file) => (await loaded()).remove(file),
    show(image, file) {
      if (!image?.dataset) throw badArgument('show', 'an <img> element', image)
      image.dataset.state = 'loading'
      return followNode(shared, (node) => filesOf(node).show(image, file))
    },
    uploads: () => {
      const node = nodeOf(shared)
      return node ? filesOf(node).uploads() : NO_UPLOADS
    },
    subscribe(callback) {
      if (typeof callback !== 'function') throw badArgument('subscribe', 'a function', callback)
      return watchNode(
        shared,
        (node) => filesOf(node).subscribe(callback),
        () => call(callback),
      )
    },
  }
  opened.set(document, files)
  return files
}
