// What the page tells its user. Messages lie over the board, so that none of them moves it.
import { $, make } from './dom.js'

/** @import { HandedBack } from '../package/types/index.js' */
/** @import { TextEdit } from '../package/types/text.js' */
/** @import { Source } from './board.js' */

/** @type {ReturnType<typeof setTimeout> | undefined} */
let hush

/**
 * Shows a text for some seconds.
 * @param {string} text
 */
export const tell = (text) => {
  $('note').textContent = text
  $('note').hidden = false
  clearTimeout(hush)
  hush = setTimeout(() => ($('note').hidden = true), 6_000)
}

/** @param {Error} error */
export const fail = (error) => tell(error.message)

/**
 * Resolves with whether the user agrees.
 * @type {(question: string, consequence: string, yes: string) => Promise<boolean>}
 */
export const ask = (question, consequence, yes) => {
  const dialog = /** @type {HTMLDialogElement} */ ($('question'))
  $('question-title').textContent = question
  $('consequence').textContent = consequence
  $('yes').textContent = yes
  dialog.returnValue = ''
  dialog.showModal()
  return new Promise((resolve) => (dialog.onclose = () => resolve(dialog.returnValue === 'yes')))
}

/**
 * What the user had typed in a refused perform. The steps of an undo have no `view`.
 * @param {HandedBack} entry
 */
const wordsOf = ({ method, args }) => {
  if (method !== 'write') return ''
  const [, { steps }] = /** @type {[string, TextEdit]} */ (args)
  return steps.map(({ view, insert }) => (view ? insert : '')).join('')
}

/** @param {readonly HandedBack[]} entries */
const showRefused = (entries) => {
  const words = entries.map(wordsOf).join('')
  const dismiss = () => entries.forEach((entry) => entry.dismiss())
  $('refused').hidden = !words
  if (!words) return dismiss()
  $('refused').replaceChildren(
    `${entries.find(wordsOf)?.message} Not saved: `,
    make('q', {}, words),
    make('button', { type: 'button', onclick: dismiss }, 'Close'),
  )
}

/**
 * Shows the node's connection and errors, and hands back typing that was refused.
 * @param {Source} node
 */
export const showStatus = (node) => {
  /** @type {readonly HandedBack[] | undefined} */
  let refused
  const show = () => {
    const { connected, phase, pending, isolated, hasState, reason, handedBack } = node.status()
    const isRunning = phase === 'forming' || phase === 'member'
    const isAway = isRunning && !connected && (phase === 'member' || isolated || reason !== null)
    $('loading').hidden = hasState || !isRunning
    $('loading').textContent = isAway ? 'The board cannot be loaded yet.' : 'Loading the board…'
    $('away').hidden = !isAway
    const work = pending > 0 ? 'Your changes wait here until it is back.' : 'You can keep working.'
    // Tabs share their storage, so the others may still get the changes of one that is cut off.
    $('away').textContent = isolated
      ? 'The devtools have cut this tab off.'
      : `There is no connection. ${work}`
    if (handedBack !== refused) showRefused((refused = handedBack))
  }
  node.on('status', show)
  node.on('provisional', show)
  node.on('error', (error) => ['RELAY', 'DESTROYED'].includes(error.code) || fail(error))
  node.on('rejected', ({ name, error }) => name === 'files.add' && fail(error))
  show()
}
