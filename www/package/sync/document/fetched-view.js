// Shows the state that has come with a document's first token, like one that a server has
// rendered. If anything is in the way, the page waits for its node as usual.
import { ShownView } from './shown-view.js'
import { fail } from '../../common/errors.js'
import { jobs } from '../../common/finishing.js'
import { freeze } from '../../common/freeze.js'
import { listen } from '../../common/listen.js'
import { LOGIN_KEY, loginStamp } from '../../common/login.js'
import { reconcile } from '../replica/reconcile.js'
import { Converter } from '../data/converter.js'
import { documentParts } from '../data/document-parts.js'
import { isEqual } from '../data/scope.js'
import { pick } from '../data/values.js'

/** @import { HeadStart } from '../../common/channel.js' */
/** @import { Slices } from '../data/values.js' */
/** @import { SharedDocument } from './shared-document.js' */

/**
 * The stored values as the node would show them: with dates, maps, sets and local properties.
 * Returns nothing if the user has edited the default of one of them, because that edit would vanish
 * from the screen.
 * @type {(document: SharedDocument, stored: Slices) => Slices | undefined}
 */
const toShown = ({ options, state, initial }, stored) => {
  const { parts } = documentParts(options)
  const converter = new Converter(parts)
  const [shown, defaults] = [state, initial].map((doc) => converter.toJson({ doc }).doc)
  if (Object.keys(stored).some((key) => !isEqual(shown[key], defaults[key]))) return undefined
  const pass = { cache: new WeakMap(), rechecks: 0, freezes: false }
  return converter.fromJson({ doc: reconcile(shown, stored, parts[0].scope, pass) }).doc
}

/**
 * Drops a view when its user logs out in any tab, or may no longer see the room.
 * @type {(document: SharedDocument, view: ShownView, login: string) => void}
 */
const watchAccess = (document, view, login) => {
  const drop = () => {
    if (document.firstView === view)
      document.dropFirstView(fail('NOT_SENT', 'the user logged out before Conflux had loaded'))
  }
  const logouts = (jobs().onLogout ??= new Set()).add(drop)
  const unlisten = listen([[globalThis, 'storage', ({ key }) => key === LOGIN_KEY && drop()]])
  const check = () => {
    const { status, connection } = document
    if (login !== loginStamp() || status.access === 'denied' || connection?.host.ending.wasDeleted)
      drop()
    if (document.firstView === view) return
    document.listeners.delete(check)
    logouts.delete(drop)
    unlisten()
  }
  document.listeners.add(check)
}

/** @type {(document: SharedDocument, json: string, head: HeadStart) => void} */
export const showFirstView = (document, json, head) => {
  if (head.login !== loginStamp() || !document.isWaitingForState) return
  const { index, epoch, state } = JSON.parse(json)
  const values = toShown(document, state.doc)
  if (!values) return
  const view = new ShownView(document)
  view.stored = freeze({ ...document.initial, ...pick(values, Object.keys(state.doc)) })
  view.base = { state, index }
  view.add(values, index)
  head.epoch = epoch
  document.connection?.startFromView()
  watchAccess(document, view, head.login)
}
