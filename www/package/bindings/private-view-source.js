// What `useView` shows: a node's private view, or until that arrives, one that a server has
// rendered.
import { globalMap } from '../common/global-map.js'
import { hostOf } from '../common/host-of.js'
import { loginStamp } from '../common/login.js'
import { internalsOf, isHistory, nodeOf, watchNode } from '../common/source.js'
import { privateViewOf, selectorFor } from './private-view.js'

/** @import { Source } from './bindings.js' */
/** @import { Select } from './private-view.js' */

/**
 * For each server-rendered view, the login during which it was first shown, or `null` once a node's
 * own view has replaced it. The rendered view must not reappear with the next node, which may
 * belong to another user.
 * @type {WeakMap<object, string | null>}
 */
const logins = /* @__PURE__ */ globalMap('viewLogins')

/** @type {(rendered: { view?: unknown }, isLoading: boolean) => boolean} */
const isStillValid = (rendered, isLoading) => {
  if (!isLoading) logins.set(rendered, null)
  if (!logins.has(rendered)) logins.set(rendered, loginStamp())
  return isLoading && logins.get(rendered) === loginStamp()
}

/**
 * Takes a node, a document, or the result of `withFirstView`. A history has no view, because the
 * server computes views only from the current state.
 * @type {(select?: Select, caller?: string) => Source}
 */
export const viewOf = (select = (state) => state, caller = 'useView') => {
  /** @param {any} source */
  const find = (source) => {
    const { node } = hostOf(source) ?? { node: nodeOf(source) }
    return node && !isHistory(node) ? privateViewOf(caller, node, select) : undefined
  }
  /** @type {(source: unknown) => { view?: unknown } | undefined} */
  const renderedOf = (source) =>
    internalsOf(source)?.rendered ?? /** @type {object | undefined} */ (hostOf(source)?.rendered)
  return {
    watch(source, callback) {
      const watch = () => find(source)?.watch(selectorFor(source, select), callback) ?? (() => {})
      return watchNode(source, watch, callback)
    },
    read(source) {
      const [own, rendered] = [find(source), renderedOf(source)]
      return rendered && isStillValid(rendered, own?.isLoading ?? true) ? rendered.view : own?.value
    },
    first: (source) => renderedOf(source)?.view,
  }
}
