// The top of the panel for a reducer's node, and what a document's view has in common with it.
import { make } from '../../common/dom.js'
import { namesIn } from './change-log.js'

/** @import { AnyNode } from '../../api/context.js' */

/** @type {Record<string, string>} */
const ROLES = {
  leader: 'leader',
  judge: 'judge',
  candidate: 'candidate',
  learner: 'learner',
  follower: '',
  guest: '',
}

/** @type {(title: string, className: string, ...children: Node[]) => HTMLElement} */
export const section = (title, className, ...children) =>
  make('section', { className }, make('h3', { textContent: title }), ...children)

/** @type {(id: string, name: string, notes: unknown[]) => HTMLElement} */
export const personRow = (id, name, notes) =>
  make(
    'li',
    {},
    make('b', { textContent: name, title: id }),
    make('span', { textContent: notes.filter(Boolean).join(', ') }),
  )

/**
 * Says whether the node is connected.
 * @param {HTMLElement} element
 * @param {AnyNode | undefined} node
 * @param {(status: ReturnType<AnyNode['status']>) => string} nameOfPhase
 */
export const drawState = (element, node, nameOfPhase) => {
  const status = node?.status()
  const isWell = status?.phase === 'member' && status.connected && !status.paused
  element.className = isWell ? 'state' : 'state bad'
  if (!status) element.textContent = 'not open'
  else if (status.paused) element.textContent = 'frozen'
  else if (status.isolated) element.textContent = 'offline'
  else if (status.connected) element.textContent = nameOfPhase(status)
  else element.textContent = `not connected${status.reason ? `: ${status.reason}` : ''}`
}

/**
 * @param {AnyNode} node
 * @param {ReturnType<AnyNode['status']>} status
 */
const membersOf = (node, status) => {
  const names = namesIn(node)
  // A room has no members: who says something about itself is known.
  const ids =
    status.members.length > 0
      ? status.members
      : [...new Set([status.id, ...names.keys()])].filter(Boolean)
  return ids.map((id) => {
    const doing = [
      id === status.id && 'you',
      id === status.leaderId && (status.members.length > 0 ? 'leader' : 'judge'),
      id === status.id && id !== status.leaderId && ROLES[status.role],
      status.learners.includes(id) && id !== status.id && 'learner',
      status.adopted.includes(id) && 'adopted from a closed tab',
      status.hidden.includes(id) && 'hidden',
    ]
    return personRow(id, names.get(id) ?? id, doing)
  })
}

export class NodeView {
  #state = make('p')
  #waits = make('p')
  #who = make('ul')
  sections = [make('section', {}, this.#state, this.#waits), section('Nodes', 'who', this.#who)]

  /** @param {AnyNode | undefined} node */
  draw(node) {
    drawState(this.#state, node, ({ phase }) => phase)
    if (!node) return
    const status = node.status()
    this.#waits.textContent = status.pending === 0 ? '' : `${status.pending} pending`
    this.#who.replaceChildren(...membersOf(node, status))
  }
}
