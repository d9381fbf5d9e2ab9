// Reactions float over everybody's board. They are broadcasts, so nothing stores them.
import { $, make, tint } from './dom.js'

const REACTIONS = [
  ['👍', 'Thumbs up'],
  ['❤️', 'Heart'],
  ['🎉', 'Party'],
]

/**
 * @param {import('../package/types/index.js').Node<any, any>} node
 * @param {{ name: string, hue: number }} me
 */
export const offerReactions = (node, me) => {
  for (const [emoji, ariaLabel] of REACTIONS) {
    const onclick = () => node.broadcast({ emoji, name: me.name, hue: me.hue, x: Math.random() })
    $('react').append(make('button', { type: 'button', textContent: emoji, ariaLabel, onclick }))
  }
  node.on('broadcast', ({ value }) => {
    // A hidden tab runs no animations, and would show them all when it is opened.
    if (document.hidden || !REACTIONS.some(([emoji]) => emoji === value?.emoji)) return
    const name = make('small', { textContent: String(value.name).slice(0, 24) })
    const reaction = tint(make('div', { className: 'reaction' }, value.emoji, name), value.hue)
    reaction.style.right = `${2 + 22 * value.x}%`
    reaction.onanimationend = () => reaction.remove()
    $('cursors').append(reaction)
  })
}
