// The top of the panel for a document: its errors, data, pending changes and users. It also works
// while the document has no node, because the engine is loading or cannot load.
import { make } from '../../common/dom.js'
import { hostOf } from '../../common/host-of.js'
import { internalsOf } from '../../common/source.js'
import { describeChange, namesIn } from './change-log.js'
import { DataTree, preview } from './data-tree.js'
import { drawState, personRow, section } from './node-view.js'

/** @import { AnyNode } from '../../api/context.js' */
/** @import { Shared } from '../../types/shared.js' */
/** @typedef {[title: string, details: string]} Line */

/** How many pending changes are listed. */
const MAX_PENDING = 10
/** In characters. An app's own message may have any length. */
const MAX_MESSAGE = 1000

const DENIALS = {
  login: 'The user must log in. Changes stay pending until then.',
  forbidden: 'This user has no access to the room.',
  unknown: 'The server has not let this page in: see its log.',
}

/** @type {Record<string, string>} */
const PHASES = { member: 'connected', forming: 'connecting', refused: 'stopped' }

/** @type {(document: Shared<any>) => Line[]} */
const errorsOf = (document) => {
  const { error, access, denial, outdated } = document.status()
  const rejections = internalsOf(document)?.document.connection?.rejections ?? []
  /** @type {(error: any) => Line} */
  const lineOf = ({ code = 'Error', message }) => [`${code}`, `${message}`.slice(0, MAX_MESSAGE)]
  // An error that stops the document also rejects its changes.
  const lines = [error ?? [], rejections.filter((it) => it.message !== error?.message)]
  return /** @type {Line[]} */ ([
    access === 'denied' && ['No access', DENIALS[denial ?? 'unknown']],
    outdated && ['Outdated', 'The document has a newer version. Reload this page.'],
    ...lines.flat().map(lineOf),
  ]).filter(Boolean)
}

/** @type {(document: Shared<any>, node?: AnyNode) => Line[]} */
const pendingOf = (document, node) => {
  const { pending } = document.status()
  if (pending === 0) return []
  if (!node) {
    const [before, now] = [document.getState(), document.get()]
    const keys = Object.keys(now).filter((key) => now[key] !== before[key])
    return [[`${pending} waiting`, keys.join(', ')]]
  }
  /** @type {Line[]} */
  const lines = [...(hostOf(node)?.performs ?? [])]
    .slice(0, MAX_PENDING)
    .map(({ name, args }) =>
      name === 'dispatch' ? describeChange(args[0]) : [name, preview(args).replace(/^\[|\]$/g, '')],
    )
  // The rest includes uploads, and the edits of a held gesture.
  const rest = pending - lines.length
  return rest > 0 ? [...lines, [`${rest} ${lines.length > 0 ? 'more' : 'waiting'}`, '']] : lines
}

/** @type {(document: Shared<any>, node: AnyNode) => HTMLElement[]} */
const usersOf = (document, node) => {
  const [{ id: own, members, adopted }, names] = [node.status(), namesIn(node)]
  const { user, access } = document.status()
  const tabs = members.filter((id) => !adopted.includes(id))
  return [...new Set([...names.keys(), ...tabs])].map((id) => {
    const unnamed = node.room ? (id === own && user) || 'anonymous' : `Tab ${id}`
    const notes = id === own ? ['you', access === 'read' && 'read-only'] : []
    return personRow(id, names.get(id) ?? unnamed, notes)
  })
}

/**
 * Leaves equal lines alone, so that the user can select their text.
 * @type {(list: HTMLElement, lines: Line[]) => void}
 */
const drawLines = (list, lines) => {
  if (list.textContent === lines.map((line) => line.join(' ')).join('')) return
  list.replaceChildren(
    ...lines.map(([title, details]) => make('li', {}, make('b', {}, title), ` ${details}`)),
  )
}

export class DocumentView {
  #document
  #state = make('p')
  #errors = make('ul')
  #errorSection = section('Errors', 'errors', this.#errors)
  #note = make('p')
  #data = new DataTree()
  #pending = make('ul')
  #allSaved = make('p', { textContent: 'None.' })
  #who = make('ul')
  #unlisted = make('p', { textContent: 'Others appear when they set their presence.' })

  /** @param {Shared<any>} document */
  constructor(document) {
    this.#document = document
    const { room, name } = internalsOf(document)?.options ?? {}
    const place = make('p', {}, room ? `Room "${room}"` : `"${name}", shared between tabs`)
    this.sections = [
      make('section', {}, this.#state, place),
      this.#errorSection,
      section('Data', '', this.#note, make('div', { className: 'data' }, this.#data.element)),
      section('Pending changes', 'pending', this.#pending, this.#allSaved),
      section('Users', 'who', this.#who, this.#unlisted),
    ]
  }

  /** @param {AnyNode | undefined} node */
  draw(node) {
    const document = this.#document
    drawState(this.#state, node, ({ phase, waitingForJudge }) =>
      waitingForJudge ? 'waiting for the server' : (PHASES[phase] ?? phase),
    )
    const [errors, pending] = [errorsOf(document), pendingOf(document, node)]
    drawLines(this.#errors, errors)
    this.#errorSection.hidden = errors.length === 0
    this.#note.textContent = document.status().hasState ? '' : 'The saved data has not loaded.'
    this.#data.draw(document.get())
    drawLines(this.#pending, pending)
    this.#allSaved.hidden = pending.length > 0
    this.#who.replaceChildren(...(node ? usersOf(document, node) : []))
    this.#unlisted.hidden = !node?.room || this.#who.childElementCount > 1
  }
}
