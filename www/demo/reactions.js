// Reactions float over everybody's board. They are broadcasts, so nothing stores them.
import { $, make, tint } from './dom.js'

/** They are drawn, because not every system has an emoji font. */
const REACTIONS = [
  {
    label: 'Thumbs up',
    color: '#3b82f6',
    path: 'M2 10h4v11H2zM8 10l4-8q3 0 3 3l-1 4h6q2.4 .5 2 3l-2 7q-.6 2-2.5 2H8z',
  },
  {
    label: 'Heart',
    color: '#e5484d',
    path: 'M12 21.5l-8.4-8.6a5.7 5.7 0 0 1 8.4-7.7 5.7 5.7 0 0 1 8.4 7.7z',
  },
  {
    label: 'Party',
    color: '#f0a81c',
    path: 'M1 23L7 7l10 10zM11 6l1-5 2.4.5-1 5zM14.5 8l6-6L22 3.5l-6 6zM17.5 10.6l5-1L23 12l-5 1z',
  },
]

/** @param {(typeof REACTIONS)[number]} reaction */
const iconOf = ({ label, color, path }) => {
  const icon = make('span', { className: 'icon', role: 'img', ariaLabel: label })
  icon.innerHTML = `<svg viewBox="0 0 24 24"><path fill="${color}" d="${path}"/></svg>`
  return icon
}

/**
 * @param {import('../package/types/index.js').Node<any, any>} node
 * @param {{ name: string, hue: number }} me
 */
export const offerReactions = (node, me) => {
  for (const kind of REACTIONS) {
    const { label } = kind
    const onclick = () => node.broadcast({ label, name: me.name, hue: me.hue, x: Math.random() })
    $('react').append(make('button', { type: 'button', onclick }, iconOf(kind)))
  }
  node.on('broadcast', ({ value }) => {
    const kind = REACTIONS.find(({ label }) => label === value?.label)
    // A hidden tab runs no animations, and would show them all when it is opened.
    if (document.hidden || !kind) return
    const name = make('small', { textContent: String(value.name).slice(0, 24) })
    const reaction = tint(make('div', { className: 'reaction' }, iconOf(kind), name), value.hue)
    reaction.style.right = `${2 + 22 * value.x}%`
    reaction.onanimationend = () => reaction.remove()
    $('reactions').append(reaction)
  })
}
